#!/bin/sh
# test.sh RAFTSIM NODE - the findings are reproduced. With FULL=1, runs are deterministic, the standalone reproductions
# work, the known-findings file accepts a campaign but not a new bug, and the findings of older releases are reproduced.
# shellcheck source=adapters/scripts/test_lib.sh
. "$(dirname "$(realpath "$0")")/../scripts/test_lib.sh"
reproduces "$node" "$here"/findings/*.scn
expect 0 '1 passed' replay "$here/crash-during-install.scn" --node "$node"
$is_full || exit 0

expect 0 '2 passed' run --node "$node" --seeds 1..2 --check-determinism
! java -cp "$node.d/*" "$here/reproduce/Reproduce.java" >out 2>&1 || fail "Reproduce.java reproduces nothing"
[ "$(grep -cE '^(twoLeaders|lostCommit): ' out)" -eq 2 ] || fail "Reproduce.java: $(cat out)"
campaign_passes 1..50
injected_bug_is_found 1..500 local-reads linearizable-reads/stale-read all,-read-quorum # That check may warn of it first.
older_findings_reproduce
! "$here/build.sh" old --version 0.4 2>out || fail "0.4 was built"
grep -F 'MicroRaft 0.4 is not supported' out || fail "$(cat out)"
