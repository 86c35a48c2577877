#!/bin/sh
# variants.sh RAFTSIM - bugs with one message have different variants, which patterns, groups, shrinking and merge distinguish.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

# finds MUTANT CHECK SIGNATURE [OPTION]... - with that check alone, the first finding has the signature.
finds() {
    mutant=$1 check=$2 signature=$3
    shift 3
    expect 1 "--known file: $check/$signature | REASON" run -v --node "hosted:$mutant" --check "$check" --seeds 1..3000 --no-shrink "$@"
}
finds RD01 read-quorum leader-not-confirmed@replies-missing
finds RD09 linearizable-reads stale-read@only-voter --nodes 1
search 5000 '.variant == "at-follower"' --node hosted:RD09 --check linearizable-reads --set voters-min=3 \
    --ignore linearizable-reads/old-read-index --profile reads --nodes 3
expect_json 1 '.[0].variant == "new-leader"' replay "$root/fuzz/mutants/scenarios/RD09.scn" --node hosted:RD09 --expect pass
finds C15 commit-quorum too-few-copies@not-synced
search 1000 '.signature == "match-truth/match-not-durable" and .variant == "never-stored"' --node hosted:R08 --check match-truth

# The leaders of this node refuse every command. In a cluster of four, they also say that a task is blocked.
template node \
    's/^static void \*start(.*/static const char *stacks(void *node) {\
    return ((struct node *)node)->sim.config.node_count == 4 ? "task apply\\nblocked in Log.apply(x) for ever" : "task not blocked in f";\
}\n&/' \
    's/^    \.start = start,/& .stacks = stacks, .variations = HOST_TASKS,/' \
    's/ | HOST_TIMER_RESETS//' \
    '/^static void propose(/,/^}/s/n->role != HOST_LEADER/true/'
set -- --node ./node.so --nodes 3..4 --profile calm --steps 30 --seeds 1..8
stall=progress/not-converged/clients blocked=blocked-in-Log.apply-x-

# The first finding of each variant is saved, and its scenario keeps the variant.
expect_json 3 "findings | all(.signature == \"$stall\" and .variant == if .nodes == 4 then \"$blocked\" else \"requests-refused\" end)" \
    run "$@" --keep-going
cp out shard.json
holds 'findings | group_by(.variant) | length == 2 and all(.[0].scenario != null)'
for variant in $blocked requests-refused; do
    scenario=$(query "findings | map(select(.variant == \"$variant\"))[0].scenario" shard.json)
    expect_json 3 ".[0].variant == \"$variant\"" replay "$scenario" --expect pass
done

# accepts PATTERN CODE CONDITION - run and merge leave the findings that meet the condition.
accepts() {
    echo "$1 | A test" >known.txt
    code=$2 condition=$3
    shift 3
    expect_json "$code" "$condition" run "$@" --known known.txt --no-shrink
    expect_json "$code" "$condition" merge shard.json --known known.txt
}
all="summary.known == $(query 'findings | length' shard.json)"
accepts $stall 0 "$all" "$@"
accepts 'progress/*/clients' 0 "$all" "$@"
accepts "$stall@blocked-in-Log.*" 3 '[findings[].variant] | unique == ["requests-refused"]' "$@"
accepts 'progress/*@requests-refused' 3 "[findings[].variant] | unique == [\"$blocked\"]" "$@"

# A wildcard stands for any text, in each part of a signature.
for pattern in 'progress/*clients*' 'progress/not-*@*'; do accepts "$pattern" 0 "$all" "$@"; done

for pattern in $stall@refused read-quorum/*@blocked-in-f monotonic/term-decreased@*; do
    echo "$pattern | A test" >known.txt
    rejects "the message has no such variant; see 'raftsim list variants'" run "$@" --known known.txt
done
expect 0 "@blocked-in-CALL" list variants
prints linearizable-reads/stale-read @only-voter
finish
