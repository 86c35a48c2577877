#!/bin/sh
# threads_waits.sh RAFTSIM - a deadline follows its own clock, invalid timeouts fail as on Linux, and a schedule wakes waits spuriously.
# shellcheck source=tests/threads/lib.sh
. "$(dirname "$0")/lib.sh"

# shellcheck disable=SC2086 # The compiler may have several words.
command_exits 0 ${CC:-cc} -w -D_GNU_SOURCE -DAS_PROGRAM -I"$root/include" "$nodes/waiting_exercise.c" -pthread -o native
command_exits 0 ./native
exercised waiting.so "${CC:-cc}" -O0 "$nodes/waiting_exercise.c"

# waits_last JUMP SECONDS - each of the seven kinds of wait for 3 s lasts that long on the wall clock, and 3 s on the other.
waits_last() {
    printf '%s\n' 'cluster 1' 'run 500ms' "clock n1 wall $1" 'run 5s' >jump.scn
    exits 0 replay --node ./waiting.so jump.scn --trace
    [ "$(grep -c "wall wait of $2 s" out) $(grep -c 'monotonic wait of 3 s' out)" = "7 7" ] || fail "wrong waits after a jump $1"
}
export CASE=timeouts
waits_last 'back 2s' 5
waits_last 'forward 2s' 1

for CASE in condition futex; do
    expect_json 1 'finding.signature | endswith("required")' run --node ./waiting.so --seeds 1..1000 --out $CASE
    scenario=$(query finding.scenario)
    matches "$scenario" '^shuffle '
    expect 1 "wakes spuriously in trust_$CASE" replay --node ./waiting.so "$scenario" --trace
    exits 0 run --node ./waiting.so --seeds 1..20 --set schedules=off
done
finish
