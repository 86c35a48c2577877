#!/bin/sh
# threads_limits.sh RAFTSIM - threads that pile up behind a lock that is never released are a deadlock. Any other node that reaches a
# limit of the runtime leaves the run undecided.
# suite: all
# shellcheck source=tests/threads/lib.sh
. "$(dirname "$0")/lib.sh"

exercised failing.so "${CC:-cc}" -O0 "$nodes/failing_exercise.c"
printf '%s\n' 'cluster 1' 'run 3s' >long.scn

export CASE=holder_ends
expect 1 "whose holder has ended" replay --node ./failing.so long.scn
export CASE=holder_waits
expect 1 "whose holder waits without a timeout" replay --node ./failing.so long.scn
prints "deadlock behind a lock in await_nobody" "[condition]: await_nobody"

# This deadlock was released under the signature of the limit.
expect_json 1 'finding.signature == "panic/panicked/deadlock-behind-a-lock-in-await_nobody"' \
    run --node ./failing.so --seeds 1..20 --nodes 1 --profile calm --no-shrink
echo 'panic/panicked/too-many-threads | the lock is never released' >known.txt
exits 0 run --node ./failing.so --seed "$(query finding.seed)" --nodes 1 --profile calm --no-shrink --known known.txt

# Each event starts a thread, and one statement replaces the thousand events that the deadlock needs.
export CASE=keeps-mutex
{
    printf '%s\n' 'cluster 1' 'mode manual' 'timer n1'
    seq -f 'at 2s propose n1 c0.%g' 1100
} >events.scn
exits 0 shrink events.scn --node ./failing.so -j 1 -o short.scn
[ "$(grep -c 'n1' short.scn)" -le 5 ] || fail "short.scn is long"
has short.scn "deadlock behind a lock"

# is_undecided CASE REASON STACK - the trace shows where the threads are.
is_undecided() {
    export CASE="$1"
    expect 3 "$2" replay --node ./failing.so long.scn --trace
    prints "$3"
}
is_undecided holder_sleeps "more threads than the simulator can run" "]: pass_lock"
is_undecided start_too_many "more threads than the simulator can run" "1022 threads [ready]: bystander"
is_undecided fill_heap "a heap that is larger than the simulator can hold" "[running]: fill_heap"
is_undecided use_end_of_huge_block "a heap that is larger than the simulator can hold" "use_end_of_huge_block"
export CASE=use_start_of_huge_blocks
exits 0 replay --node ./failing.so long.scn

# With a schedule, each unlock wakes all the threads that wait. That is no busy loop.
export CASE=release_herd
printf '%s\n' 'cluster 1' 'mode manual' 'timer n1' 'shuffle n1 5' 'timer n1' >herd.scn
expect 3 "more threads than the simulator can run" replay --node ./failing.so herd.scn
finish
