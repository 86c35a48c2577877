#!/bin/sh
# lab_campaigns.sh RAFTSIM - a solution of the lab gets the cluster sizes of the course, also while shrinking. Its finding describes one
# run, and its summary names the parts that were not tested. The C template stands in for a solution; sdk/lab tests real ones.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

# solution NAME SCRIPT... - builds the edited C template, with the text by which raftsim recognises a solution.
solution() {
    _name=$1
    shift
    template "$_name" "\$a const char language[] = \" Go buildinf: raftsimlab/driver.Register\";" "$@"
}

# ---- cluster sizes ----

solution votes 's/ && is_up_to_date;/;/'
set -- run --node ./votes.so --seeds 1..100 -j 1
expect_json 1 '[findings[].nodes] | unique == [3, 5]' "$@" --nodes 3..5 --keep-going --no-shrink
expect_json 1 '[findings[].nodes] | unique == [3, 4]' "$@" --nodes 3..4 --keep-going --no-shrink
expect 1 "    cluster 3" "$@" --nodes 5

# Two votes win, which is wrong with four or five peers.
solution two 's/^    return 2 \* __builtin_popcountll(set & voters) > .*/    return __builtin_popcountll(set \& voters) >= 2;/'
expect 1 "    cluster 5" run --node ./two.so --nodes 5 --seeds 1..100 -j 1

# ---- one run ----

lacks out 'before shrinking'
exits 1 run --node ./two.so --nodes 5 --seeds 1..100 -j 1 -v
grep -A 1 'before shrinking' out | grep -q ' step ' || fail "-v does not describe the original run"

# A restarted follower never commits again. In the liveness phase it then falls below a commit index that it has reached there.
solution forgetful 's/^    if (reply.accepted) commit_to/    if (reply.accepted \&\& !n->has_restarted) commit_to/' \
    's/^    uint32_t vote, leader;/&\n    bool has_restarted;/' 's/^    recover(n);/&\n    n->has_restarted = n->term > 0;/'
search 1000 'tostring | contains("is back at commit index")' --node ./forgetful.so --nodes 3
expect 3 "is back at commit index" run --node ./forgetful.so --nodes 3 --seed "$seed" --no-shrink

# ---- the summary ----

set -- --seeds 1..5 --nodes 3
solution whole
exits 0 run --node ./whole.so "$@"
lacks out "not tested"
solution third 's/HOST_SNAPSHOTS | //'
expect 0 "not tested: snapshots (part D)" run --node ./third.so "$@"
solution first 's/\.capabilities = HOST_SNAPSHOTS | /.requirements = HOST_NO_CRASHES, .capabilities = /'
expect 0 "not tested: crashes (part C), snapshots (part D)" run --node ./first.so "$@"
expect 0 "not tested: commands (part B), crashes (part C), snapshots (part D)" run --node ./first.so "$@" --set client=0
finish
