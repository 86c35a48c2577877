#!/bin/sh
# base.sh RAFTSIM - `run --base` fails for a bug that a change adds, and for no other, in every format and in shards.
# base_nodes.sh has the other kinds of nodes, and sim/search/compare/tests the rules that judge the counts.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq xmllint

# with STATUS - prints the filter for the rows with that status.
with() { echo "[summary.base.signatures[] | select(.status == \"$1\")]"; }
# compare CODE CONDITION NODE BASE OPTION...
compare() {
    _code=$1 _condition=$2 _node=$3 _base=$4
    shift 4
    rm -rf raftsim-out
    expect_json "$_code" "$_condition" run --node "./$_node.so" --base "./$_base.so" --steps 300 --nodes 3 "$@"
}

build_node template correct.so
build_node unsaved_vote old.so
build_node faster
build_node both_bugs worse.so
build_node stale_vote other.so

# ---- the four statuses ----

# The base runs only the seeds with a finding, and a sample.
compare 0 'summary | .runs == 200 and .base.runs == 12 and .base.signatures == []' correct correct --seeds 1..200
compare 0 "($(with old) | length > 0 and all(.only_node + .only_base == 0)) and summary.known == summary.base.affected" old old --seeds 1..40
compare 0 "($(with old) | any(.only_node > 0 and .only_base > 0)) and ($(with new) == []) and summary.base.runs == 100" faster other --seeds 1..100
compare 0 "$(with fixed) | any(.signature == \"promise-durable/elected-by-volatile-votes\")" correct old --seeds 1..40

# The old bug comes first in every run, so the new one shows only because runs continue past it.
new='["leader-completeness/vote-for-stale-log"]'
compare 1 "($(with new) | map(.signature) == $new) and (findings | map(.found_after.signature) == $new) and
    (summary | .ended == \"finding\" and .runs == 128 and .failures > 1)" worse old --seeds 1..2000
scenario=$(query finding.scenario) failures=$(query summary.failures)
equal "$(echo raftsim-out/*.scn)" "$scenario" "the scenarios"
still_fails "$scenario"
exits 0 replay "$scenario" --node ./old.so --expect pass --check leader-completeness
compare 1 "finding.scenario == \"$scenario\" and summary.failures == $failures" worse old --seeds 1..2000 -j 3

# The base fails only a variation of the scenario, which has other batches. No seed passes, hence the exit status.
build_node panics_if large.so -UCONDITION -DCONDITION=config-\>batch_max/2==4
build_node panics_if small.so -UCONDITION -DCONDITION=config-\>batch_max==4
compare 3 "($(with undecided) | map(.base_fails_varied) == [1]) and findings == [] and summary.known == 0" large small --seed 1 --nodes 1 --steps 20 --profile calm
cp out undecided.json
still_fails raftsim-out/*.scn
expect_json 3 'records("warning") | any(.kind == "undecided-finding" and (.text | endswith(".scn")))' merge undecided.json
expect_json 3 'records("error")[0].kind == "undecided-finding"' merge undecided.json --warnings-as-errors
expect 3 "0 passed, 0 failed, 1 undecided" merge undecided.json

# ---- a crash ----

build_node lonely after4.so -DELECTIONS_MAX=4
search 15 '.kind == "aborted"' --node ./after4.so --steps 300 --nodes 3
compare 1 "finding.kind == \"aborted\" and ($(with new) | length == 1)" after4 correct --seed "$seed"

# ---- formats ----

set -- run --node ./worse.so --base ./old.so --steps 300 --nodes 3 --seeds 1..60 --keep-going
command_exits 1 env GITHUB_STEP_SUMMARY=summary.md "$raftsim" "$@" --github --junit run.xml
prints "::error title=violation leader-completeness" "base ./old.so, 60 seeds; signatures: "
matches out '^new  +verdict +node +base +rule +seed$'
lacks out "old   "
prints "(-v lists them)"
matches out '^  leader-completeness/vote-for-stale-log\S* +suspect +[1-9][0-9]* +0 +[23]  [0-9]+$'
has summary.md "### Comparison with the base"
matches summary.md '^old  +verdict +node +base +rule +seed$'
valid_junit run.xml
has run.xml '<failure type="leader-completeness"'
has run.xml '<skipped message="old finding in '

expect 0 "old   " run --node ./old.so --base ./old.so --steps 300 --nodes 3 --seeds 1..40 -v
exits 0 run --node ./old.so --base ./old.so --steps 300 --nodes 3 --seeds 1..40
[ "$(wc -l <out)" -le 11 ] || fail "a green job prints $(wc -l <out) lines"

# ---- shards ----

counts='summary | [.runs, .digest, (.base.signatures | map([.signature, .variant, .both, .only_node, .only_base]) | sort)]'
exits 1 "$@" --format json
whole=$(query "$counts")
for i in 1 2; do
    exits 1 "$@" --shard $i/2 --format json
    mv out shard$i.json
done
expect_json 1 "($counts) == $whole and (findings | any(.check == \"leader-completeness\"))" merge shard1.json shard2.json shard1.json
expect 1 "::error title=violation leader-completeness/" merge shard1.json shard2.json --github --junit merge.xml
valid_junit merge.xml
has merge.xml '<skipped message="old finding in '
# Two findings of one seed are two test cases.
jq -c '., (select(.type == "finding") | .signature = "election-safety/two-leaders" | .check = "election-safety" | .variant = null | del(.found_after))' shard1.json >two.json
exits 1 merge two.json shard2.json --junit two.xml
has two.xml ' (case '
valid_junit two.xml

# counted SHARD FILTER - prints the shard, after that change of each row that only the node has.
counted() { jq -c "(.base.signatures[]? | select(.both + .only_base == 0)) |= ($2)" "$1"; }
# The merge overrules a shard whose base merely lacked the finding in its own seeds.
counted shard2.json '.only_base = .only_node + 100 | .default_options.only_base = .only_base' | grep -v '"type":"finding"' >lacked.json
expect_json 0 "findings == [] and $(with new) == [] and summary.failures == 0" merge shard1.json lacked.json
# It also fails for a signature that no shard could decide alone.
for i in 1 2; do counted shard$i.json '.only_node = 8 | .default_options.only_node = 8 | .status = "undecided"' | grep -v '"type":"finding"' >few$i.json; done
expect_json 3 'records("error") | any(.kind == "new-finding")' merge few1.json few2.json

counted shard2.json '.both = -1' >malformed.json
expect 2 'malformed.json: the member "base" is malformed' merge shard1.json malformed.json
jq -c 'del(.base)' shard2.json >plain.json
expect 2 "its --base differs" merge shard1.json plain.json
echo 'vote-once/* | a reason' >known.txt
expect 2 "--known cannot be used with shards of --base" merge shard1.json shard2.json --known known.txt

# ---- time, signals and wrong use ----

compare 0 'summary | .ended == "time" and .runs >= 8' correct correct --time 1s
start "$raftsim" run --node ./faster.so --base ./old.so --seeds 1..100000000 --format json
wait_for children "$pid" >/dev/null
kill -TERM "$pid"
ends_with 130
holds 'summary.ended == "interrupted" and findings == []'

# The seeds of an interrupted batch count. This node interrupts its campaign within the first one.
build_node interrupts
compare 130 'summary | .ended == "interrupted" and .runs > 0 and .runs < 128' interrupts correct --seeds 1..2000 -j 1

rejects "--base './missing.so': No such file" run --base ./missing.so
for option in '--known known.txt' --no-shrink --recheck '--continue next' '--until-covered 5' '--seed 1 --trace' '--upgrade raft'; do
    # shellcheck disable=SC2086 # Some options have a value.
    rejects "cannot be used with --base, because" run --base raft $option
done

# The dynamic linker would give both builds the first of these libraries.
for side in a b; do
    mkdir $side
    echo 'int version;' >$side/mine.c
    library $side/mine.c $side/libmine.so -Wl,-soname,libmine.so
    build_node template $side.so -L"$work/$side" -Wl,--no-as-needed,-rpath,"$work/$side" -lmine
done
rejects "the builds need different files of libmine.so" run --node ./a.so --base ./b.so
cp a.so same.so
compare 0 'summary.runs == 1' a same --seed 1
finish
