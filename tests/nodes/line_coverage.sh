#!/bin/sh
# line_coverage.sh RAFTSIM - the workers of a campaign and the child of a replay save the gcov counters of a user's library, and
# count nothing twice.
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require gcc gcov

cp "$root/examples/minimal/minimal.c" .
CC=gcc
library minimal.c libmine.so -O0 --coverage -u __gcov_dump -u __gcov_reset

# starts ARGUMENT... - runs raftsim, and prints how often it called start().
starts() {
    rm -f ./*.gcda
    exits 0 "$@"
    gcov --stdout ./*.gcda | sed -n 's/^ *\([0-9#]*\):.*:static void start(.*/\1/p'
}

printf 'cluster 3\nmode manual\ncrash n1\nrestart n1\n' >restart.scn
replayed=$(starts replay restart.scn --node ./libmine.so)
[ "$replayed" -ge 4 ] || fail "a replay with 4 starts counted '$replayed'"

first=$(starts run --node ./libmine.so --seeds 1..40)
second=$(starts run --node ./libmine.so --seeds 41..80)
[ "$first" -ge 120 ] || fail "40 runs of at least 3 nodes counted '$first' starts"
equal "$(starts run --node ./libmine.so --seeds 1..80 -j 2)" "$((first + second))" "starts in two workers"
finish
