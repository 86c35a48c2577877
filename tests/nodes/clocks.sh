#!/bin/sh
# clocks.sh RAFTSIM - a node gets its simulated clocks from the C library, and a lease that follows the wall clock is found.
# suite: all
# also: sanitizers
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

compile() {
    ${CC:-cc} -fPIC -O0 -w -I"$root/include" -I"$root/raft" -I"$root/sdk/c/include" -I"$root/raft/host" "$@" ||
        fail "cannot compile $*"
}
compile -c "$root"/raft/*.c
rm example.o storage.o

# core NAME EXPRESSION - builds raft/host/core.c, which takes its time in microseconds from the expression.
core() {
    edit "$root/raft/host/core.c" "$1.c" "s/now_us = raftsim_now(&n->sim)/now_us = $2/"
    compile -shared -include time.h "$1.c" ./*.o -o "$1.so"
}
read_clock() { echo "({ struct timespec t; clock_gettime($1, \\&t); t.tv_sec * 1000000 + t.tv_nsec \\/ 1000; })"; }
core plain 'raftsim_now(\&n->sim) + 0'
core monotonic "$(read_clock CLOCK_MONOTONIC)"
core realtime "$(read_clock CLOCK_REALTIME)"
core wall 'raftsim_wall(\&n->sim)'

exits 0 run --node ./plain.so --seeds 1..40 --format json
expect_json 0 "summary.digest == \"$(query summary.digest)\"" run --node ./monotonic.so --seeds 1..40

set -- --profile reads --seeds 1..5000 --set wall-jump=300ms
exits 1 run --node ./wall.so "$@" --format json --out found
expect_json 1 "finding.seed == $(query finding.seed)" run --node ./realtime.so "$@" --no-shrink
exits 0 run --node ./wall.so --profile reads --seed "$(query finding.seed)" --set wall-jump=0
matches found/*.scn 'clock n[0-9]+ wall (back|forward)'

scenario=$root/scenarios/read/lease-wall-clock.scn
exits 0 replay "$scenario" --node ./plain.so
exits 1 replay "$scenario" --node ./wall.so

printf 'clock n1 wall back 1000000000s\nclock n1 wall back 1000000000s\n' >far.scn
expect 1 "more than 50 years" replay far.scn
finish
