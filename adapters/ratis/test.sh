#!/bin/sh
# test.sh RAFTSIM NODE - two findings are reproduced. With FULL=1, all are, runs are deterministic, the standalone
# reproductions work, the known-findings file accepts a campaign, and RATIS-2605 shows only in the release without its fix.
# raftsim starts a JVM for each scenario, which takes seconds.
# shellcheck source=adapters/scripts/test_lib.sh
. "$(dirname "$(realpath "$0")")/../scripts/test_lib.sh"
if ! $is_full; then
    reproduces "$node" "$here/findings/stale-read.scn" "$here/findings/unsynced-vote.scn"
    exit
fi

reproduces "$node" "$here"/findings/*.scn
# check-node has replayed the scenarios of the entries.
sed 's,findings/[a-z-]*\.scn,,' "$here/known.txt" >known.txt
expect 0 ' passed, 0 failed' run --node "$node" --known known.txt --set stall-limit=8 --seeds 1..4 --check-determinism --no-shrink -j 1
reproduces_alone 9
older_findings_reproduce
expect 0 '2 passed' replay "$here"/findings/3.2.0/heartbeat-*.scn --node "$node" --expect pass
! "$here/build.sh" old --version 3.1.3 2>out || fail "3.1.3 was built"
grep -F 'Ratis 3.1.3 is not supported' out || fail "$(cat out)"
