#!/bin/sh
# server_findings.sh RAFTSIM - a bug of an executable is found, shrunk, kept and compared, and its correct twin passes.
# suite: all
# shellcheck source=tests/executables/lib.sh
. "$(dirname "$0")/lib.sh"

require python3

template 'my server'
expect 0 '1 passed' run --node 'my server/sample.server' --nodes 3 --seed 1 --steps 300

# Each injected bug of the template fails its scenario on three nodes. Without the bug, that scenario passes.
for scenario in "$root"/tests/executables/bugs/*.scn; do
    rm -rf wrong && cp -R 'my server' wrong
    patch --quiet --strip=1 --directory=wrong --input="${scenario%.scn}.patch" || fail "the patch of $scenario does not apply"
    exits 0 replay "$scenario" --node 'my server/sample.server'
    expect 1 'violation key-value' replay "$scenario" --node wrong/sample.server
done

# No node stays away after the faults if it may be the only voter.
sed -i '1i voters = 1' 'my server/sample.server'
exits 0 run --node 'my server/sample.server' --nodes 3 --seeds 1..3 --steps 20 --coverage -j 1
grep -q 'nodes left out  *never' out || fail 'a node is left out of the liveness phase'

# This store does not look at the results of its writes.
program correct "$programs/store.c"
program unsynced "$programs/store.c" -Dfsync=isatty
program racing "$programs/store.c" -DRACE
program ticking "$programs/store.c" -DTICKS
for name in correct unsynced racing ticking; do
    printf '%s\n' "server = ./$name" "client = ./$name client" 'election-timeout = 1s' 'requires = no-file-errors' >$name.server
done

expect 0 '4 passed' run --node correct.server --nodes 1 --seeds 1..4 --steps 300 --check-determinism -j 1
lacks out 'bytes of their packets'
cp correct.server next.server
exits 0 run --node correct.server --upgrade next.server --nodes 1 --seeds 1..2 --steps 300 -j 1

# The timers of a thread that wakes every millisecond do not use up the steps of a seed.
count_writes() {
    exits 0 run --node "$1" --nodes 1 --seeds 1..4 --steps 300 --profile calm -j 1
    writes=$(sed -n 's/^achieved: \([0-9]*\) writes.*/\1/p' out)
}
count_writes correct.server
usual=$writes
count_writes ticking.server
[ $((4 * writes)) -gt $((3 * usual)) ] || fail "idle timers leave only $writes of $usual writes"

# Starts are slow, so the faults end after 66 of them. These seeds would otherwise have over 100 each.
exits 0 run --node correct.server --nodes 1 --seeds 1..2 --steps 3200 --profile crashy -j 1
[ "$(sed -n 's/^achieved: .* \([0-9]*\) crashes.*/\1/p' out)" -le 150 ] || fail 'the seeds have too many crashes'

# No system call lies in the window of this race.
printf '%s\n' 'cluster 1' 'run 1s' 'stall n1 250ms in "store_entry"' 'put n1 k1 v1' 'run 270ms' 'crash n1' 'restart n1' 'run 1s' 'get n1 k1' \
    'run 1s' >race.scn
exits 0 replay race.scn --node correct.server
expect 1 'was delayed in store_entry' replay race.scn --node racing.server
exits 0 keep race.scn --node racing.server

printf '%s\n' 'server = ./correct' 'client = python3 -S /project/retrying.py' 'election-timeout = 1s' >retrying.server
cp "$programs/retrying.py" .
# The scenario's times are scaled to the election timeout, so each of these pauses lasts 0.6 s.
printf '%s\nrun 90ms\n' 'cluster 1' 'put n1 k1 v1' 'get n1 k1' 'put n1 k1 v2' 'get n1 k1' 'get n1 k1' >retry.scn
expect 1 'stale read or repeated write: get n1 k1 returns v1' replay retry.scn --node retrying.server
echo 'allows = repeated-writes' >>retrying.server
exits 0 replay retry.scn --node retrying.server
exits 0 run --node retrying.server --nodes 1 --seed 1 --steps 20
lacks out 'never exercised'

exits 1 run --node unsynced.server --nodes 1 --profile crashy --steps 200 --seeds 1..50 -j 1
[ -s "$(echo raftsim-out/unsynced*.html)" ] || fail 'the finding has no report'
still_fails raftsim-out/unsynced*.scn --node unsynced.server
if is_full; then exits 1 run --node unsynced.server --base correct.server --nodes 1 --profile crashy --steps 200 --seeds 1..50 -j 1; fi
finish
