#!/bin/sh
# lab_campaigns.sh RAFTSIM - a solution of the lab gets the cluster sizes of the course, also while shrinking. Its finding describes one
# run, and its summary names the parts that were not tested. The C template stands in for a solution; sdk/lab tests real ones.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

# ---- cluster sizes ----

build_node solution_stale_vote votes.so
set -- run --node ./votes.so --seeds 1..100 -j 1
expect_json 1 '[findings[].nodes] | unique == [3, 5]' "$@" --nodes 3..5 --keep-going --no-shrink
expect_json 1 '[findings[].nodes] | unique == [3, 4]' "$@" --nodes 3..4 --keep-going --no-shrink
expect 1 "    cluster 3" "$@" --nodes 5

# Two votes win, which is wrong with four or five peers.
build_node solution_two_votes two.so
expect 1 "    cluster 5" run --node ./two.so --nodes 5 --seeds 1..100 -j 1

# ---- one run ----

lacks out 'before shrinking'
lacks out 'first found in'
exits 1 run --node ./two.so --nodes 5 --seeds 1..100 -j 1 -v
grep -A 1 -e 'before shrinking' -e 'first found in' out | grep -q ' step ' || fail "-v does not describe the original run"

# A restarted follower never commits again. In the liveness phase it then falls below a commit index that it has reached there.
build_node solution_forgetful forgetful.so
printf '%s\n' 'mode manual' 'timeout n1' settle 'heartbeat n1' settle 'crash n3' liveness >restart.scn
expect 3 "is back at commit index" replay restart.scn --node ./forgetful.so

# ---- the summary ----

set -- --seeds 1..5 --nodes 3
build_node solution whole.so
exits 0 run --node ./whole.so "$@"
lacks out "not checked"
build_node solution_part_c third.so
expect 0 "not checked: snapshots (part D)" run --node ./third.so "$@"
build_node solution_part_b first.so
expect 0 "not checked: crashes (part C), snapshots (part D)" run --node ./first.so "$@"
expect 0 "; commands (part B), crashes (part C), snapshots (part D)" run --node ./first.so "$@" --set client=0
finish
