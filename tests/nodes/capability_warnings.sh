#!/bin/sh
# capability_warnings.sh RAFTSIM - a declared capability that never works is a warning in every format, and a correct node gets none.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

# The naive node declares the capability PRETEND, but refuses or ignores every use of it.
edit "$root/sim/node/catalog/node_naive.c" pretender.c 's/\.supports = /&PRETEND | /' \
    's/^    case NODE_FAILED: break;.*/    case NODE_FAILED: out->refused = event->type != NODE_READ; return;/' \
    's/^    case NODE_PROPOSE: /&if (event->u.propose.type == NODE_SESSION) out->refused = true; else /' \
    's/^struct naive {/& bool is_recovering;/' 's/^    n->config = \*config;/& n->is_recovering = disk->is_damaged;/' \
    's/(struct node_view){/&.is_recovering = n->is_recovering, /' \
    's/^    switch (event->type) {/    if (n->is_recovering) { out->timer = NODE_TIMER_ELECTION; return; }\n&/'

# warns FLAG NAME OPTION... - the options disable the checks that would flag the node first.
warns() {
    flag=$1 name=$2
    shift 2
    library pretender.c "$flag.so" -O0 -Dnode_naive=raftsim_node -DPRETEND="$flag"
    expect 0 "$name never worked: the node declares it," run --node "./$flag.so" --seeds 1..300 --steps 500 -q "$@"
    equal "$(wc -l <out)" 1 "the lines about $flag"
}
warns NODE_HAS_CHANGES "membership changes" --profile changes --check all,-progress
warns NODE_HAS_TRANSFERS "leadership transfer" --profile changes --check all,-transfer
warns NODE_HAS_READS reads --set clients=0 --check all,-read-completion
warns NODE_HAS_SESSIONS "client sessions" --check all,-progress --seeds 1..120
warns NODE_HAS_PRE_VOTE pre-vote --set pre-vote=255 --check all,-pre-vote
warns NODE_HAS_CHECK_QUORUM check-quorum --set check-quorum=255 --check all,-check-quorum --seeds 1..1000
warns NODE_HAS_RECOVERY "recovery from corruption" --profile crashy --check election-safety

# ---- every format ----

warning="membership changes never worked"
export GITHUB_STEP_SUMMARY="$work/summary.md"

# reports ARGUMENT...
reports() {
    rm -f summary.md
    expect 0 "warning: $warning" "$@" --junit seeds.xml --github
    has out "::warning title=capability::$warning"
    has summary.md "$warning"
    has seeds.xml "<skipped message=\"warning: $warning"
    tail -n 1 out | grep -q " passed, 0 failed (" || fail "$*: the last line is '$(tail -n 1 out)'"
    expect_json 0 "(records(\"warning\")[0] | .kind == \"capability\" and (.text | startswith(\"$warning\"))) and .[-1].type == \"summary\"" "$@"

    expect 3 "$warning" "$@" --warnings-as-errors --junit seeds.xml --github
    has out "::error title=capability::$warning"
    has seeds.xml '<failure type="capability"'
    tail -n 1 out | grep -q ' 0 failed, [0-9]* errors* (' || fail "the last line of $* counts no error"
}
set -- run --node ./NODE_HAS_CHANGES.so --profile changes --seeds 1..200 --steps 500 --check all,-progress
reports "$@"
expect_json 0 'records("warning") | length == 1' "$@" -q
for shard in $(seq 10); do "$raftsim" "$@" --shard "$shard/10" --format json >"part-$shard.json"; done
holds 'records("warning") == []' part-1.json # One shard has too few runs for a warning.
reports merge part-*.json

# ---- no false warnings ----

expect 0 "never exercised: membership changes" "$@" --seeds 1..5 --warnings-as-errors
expect 0 "never exercised: membership changes" "$@" --set operator=0 --warnings-as-errors
for options in "--steps 5" "--steps 60" "--nodes 1 --set spares=0" "--nodes 2 --steps 100" "--profile calm --steps 300" \
    "--nodes 1 --set spares=0 --profile crashy --set beyond-promise=1" "--profile crashy --steps 100" \
    "--steps 200 --set pre-vote=0 --set check-quorum=0"; do
    # shellcheck disable=SC2086 # The options are words.
    exits 0 run --seeds 1..150 --steps 300 --warnings-as-errors $options
done
finish
