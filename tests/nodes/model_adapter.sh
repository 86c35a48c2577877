#!/bin/sh
# model_adapter.sh RAFTSIM - the adapter of examples/adapter, which users copy, passes at level 2 and labels every packet. The default
# campaign finds classic bugs in its library by the rule that each one breaks.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq
example=$root/examples/adapter

# toy NAME [SCRIPT]... - builds NAME.so, with a library that the sed scripts have edited.
toy() {
    _name=$1
    shift
    edit "$example/toy.c" "$_name.c" "$@"
    library "$_name.c" "$_name.so" -Og -I"$example" -I"$root/sdk/c/include" "$example/adapter.c"
}

# ---- the correct library ----

toy correct
expect 0 "level 2:" check-node ./correct.so -v
expect 0 " 0 reproduced" check-node --known-bugs ./correct.so
expect_json 0 'summary | .level == 2 and .runs == 100' run --node ./correct.so --seeds 1..100 --nodes 1..7

# A node that stores nothing and never compacts is fast enough to fill the simulator's log, unless clients stop in time.
edit "$example/adapter.c" memory.c '/record_log_sync/d' 's/^    \.level = 2,/&\n    .requirements = HOST_NO_CRASHES,/'
library memory.c memory.so -Og -I"$example" -I"$root/sdk/c/include" "$example/toy.c"
expect_json 0 'summary | .runs == 300' run --node ./memory.so --seeds 1..300 --max-undecided 0

cat >labels.scn <<'SCENARIO'
cluster 3
mode manual
isolate n3
timeout n1
settle
propose n1 "x=1"
settle
expect log n2 1/1..1/2
expect commit n1 2
heal
timeout n3
timeout n3
settle
timeout n2
settle
SCENARIO
exits 0 replay labels.scn --node ./correct.so --trace
prints "n1 -> n2 vote term 1 last 0/0" "n2 -> n1 vote-reply term 1 ok" "n2 -> n3 vote-reply term 2 refused" "n2 -> n3 vote term 3 last 1/2" \
    "n1 -> n2 append term 1 prev 1/1 entries 1 commit 1" "n2 -> n1 append-reply term 1 ok index 2" \
    "n3 -> n2 append-reply term 3 refused index 0"

# ---- bugs ----

# finds NAME SIGNATURE - the default campaign ends with this finding, which names the faulty node and cites an earlier step.
finds() {
    expect_json 1 "finding | .signature == \"$2\" and (\"n\\(.fields.node) \" as \$node | .text | contains(\$node))" \
        run --node "./$1.so" --no-shrink
    holds 'finding | .evidence[0].step > 0 and .evidence[0].step < .step'
}

# A follower commits entries that it has not compared with those of the leader.
toy commit 's/min(m->commit, reply.index)/min(m->commit, t->last)/'
finds commit state-machine-safety/commit-wrong-entry
holds 'finding.text | test("^n[0-9] .* where .* was committed by n[0-9] in step [0-9]+")'

# A voter compares only the lengths of the logs.
toy vote 's/m->index_term != last_term ? m->index_term > last_term : //'
finds vote leader-completeness/vote-for-stale-log
exits 1 check-node --known-bugs ./vote.so
matches out '^reproduced +Of two logs the longer one'

# A leader commits an entry of an earlier term by counting its replicas (figure 8 of the paper).
toy figure8 's/ && t->log\[i\].term == t->state.term; i--/; i--/'
finds figure8 commit-quorum/old-term-entry

# That is safe if the entry is stored on every server (5.4.2).
toy everywhere 's/ && t->log\[i\].term == t->state.term; i--/; i--/' \
    's/if (2 \* copies > t->count)/if (t->log[i].term == t->state.term ? 2 * copies > t->count : copies == t->count)/'
exits 0 run --node ./everywhere.so --seeds 1..100

finish
