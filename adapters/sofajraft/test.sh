#!/bin/sh
# test.sh RAFTSIM NODE [--full] - a finding is reproduced. With --full, all are, runs are deterministic, the standalone reproductions
# work, and the known-findings file accepts a campaign.
# raftsim starts a JVM for each scenario and each test of check-node, which takes seconds.
# check-node: full
# shellcheck source=adapters/test_lib.sh
. "$(dirname "$(realpath "$0")")/../test_lib.sh"
reproduces "$node" "$here/findings/joint-stale-read.scn"
$is_full || exit 0

reproduces "$node" "$here"/findings/*.scn
expect 0 ' passed, 0 failed' run --node "$node" --known "$here/known.txt" --set stall-limit=8 --seeds 1..20 --check-determinism \
    --no-shrink
reproduces_alone 2
! "$here/build.sh" old --version 1.3.15 2>out || fail "1.3.15 was built"
grep -F 'SOFAJRaft 1.3.15 is not supported' out || fail "$(cat out)"
