#!/bin/sh
# explore.sh RAFTSIM - the model checker completes, stops at its limits, saves its counterexample, and resumes from a file.
# also: sanitizers
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq
result='records("exploration")[0]'

expect 0 "passed: no check fails in any state within these bounds" explore --timeouts 1
expect 0 "up to this depth" explore --depth 5 -j 2
expect 3 "reached its memory limit" explore --timeouts 3 --max-memory 1M
printf 'mode manual\ntimeout n1\nsettle\n' >begun.scn
expect_json 0 "$result | .complete and .crashes == 1" explore begun.scn --timeouts 0 --proposals 0 --crashes 1

expect 0 "1 corruption" explore --timeouts 1 --proposals 0 --corruptions 1
expect_json 0 "$result"' | .["damaged entries"] == 1 and .end == "every check held in every state within these bounds"' \
    explore --timeouts 1 --proposals 0 --corruptions 1

# States do not hold the history that these checks need, so a search with them alone would test nothing.
expect 2 "cannot run these checks" explore --check read-quorum,leader-lease

expect 1 "violation election-safety" explore --node mutant:P01 -j 3 --out found -v
prints "at depth 3"
expect 3 "suspect promise-durable" replay found/P01-explored-promise-durable.scn --expect pass
still_fails found/P01-explored-promise-durable.scn
still_fails found/P01-explored-election-safety.scn

# A resumed search reaches what an uninterrupted one reaches.
reached() {
    exits 0 explore --timeouts 1 --format json "$@"
    query "$result | {depth, states, scenes, moves}"
}
whole=$(reached)
stopped=$(reached --depth 7 --continue x.search)
[ "$whole" != "$stopped" ] || fail "--depth does not stop the search"
equal "$(reached --depth 7 --continue x.search)" "$stopped" "a search that is resumed with the same depth"
equal "$(reached --continue x.search)" "$whole" "a resumed search"

rejects '"1 timeout"' explore --timeouts 2 --continue x.search
prints '"2 timeouts"'
rejects '"node build ' explore --timeouts 1 --node mutant:P01 --continue x.search
head -c 2000 x.search >cut.search
rejects "corrupt" explore --continue cut.search
rejects "saved search" explore --continue begun.scn

# A search that cannot be saved leaves the previous file intact.
cp x.search kept.search
! (trap '' XFSZ; ulimit -f 8; "$raftsim" explore --timeouts 1 --depth 9 --continue x.search) >out 2>err || fail "a full disk is not reported"
has err "x.search: File too large"
cmp x.search kept.search || fail "the previous file is lost"
finish
