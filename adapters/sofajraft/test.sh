#!/bin/sh
# test.sh RAFTSIM NODE - a finding is reproduced. With FULL=1, all are, runs are deterministic, the standalone reproductions
# work, and the known-findings file accepts a campaign.
# raftsim starts a JVM for each scenario, which takes seconds.
# shellcheck source=adapters/scripts/test_lib.sh
. "$(dirname "$(realpath "$0")")/../scripts/test_lib.sh"
if ! $is_full; then
    reproduces "$node" "$here/findings/joint-stale-read.scn"
    exit
fi

reproduces "$node" "$here"/findings/*.scn "$here"/*.scn
# check-node has replayed the scenarios of the entries.
sed 's,findings/[a-z-]*\.scn,,' "$here/known.txt" >known.txt
expect 0 ' passed, 0 failed' run --node "$node" --known known.txt --set stall-limit=8 --seeds 1..10 --check-determinism --no-shrink -j 1
# The adapter's log replaces its file in so long a run, and probes and restarts read the new one.
expect 0 ' passed, 0 failed' run --node "$node" --known known.txt --seeds 1..2 --profile crashy --nodes 3 --set warm-up=200 --no-shrink -j 1
reproduces_alone 3
! "$here/build.sh" old --version 1.3.15 2>out || fail "1.3.15 was built"
grep -F 'SOFAJRaft 1.3.15 is not supported' out || fail "$(cat out)"
