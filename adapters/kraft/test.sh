#!/bin/sh
# test.sh RAFTSIM NODE - the findings are reproduced. With FULL=1, runs are deterministic, the standalone reproductions
# work, the known-findings file accepts a campaign but not a new bug, and a checkout is built.
# shellcheck source=adapters/scripts/test_lib.sh
. "$(dirname "$(realpath "$0")")/../scripts/test_lib.sh"
reproduces "$node" "$here"/findings/*.scn
$is_full || exit 0

expect 0 '2 passed' run --node "$node" --seeds 2..3 --check-determinism
# The second run would show buffers that the first one has left. The wall clock has a known finding.
expect 0 '10 passed' run --node "$node" --seeds 1..10 --check-determinism --profile load --nodes 3 --steps 400 \
    --set apply-mode=1 --set append-linger-ms=0 --set wall-clock=0
cp "$here/reproduce/pom.xml" .
mvn --batch-mode --quiet --strict-checksums validate dependency:copy-dependencies
! java -cp 'target/dependency/*' "$here/reproduce/Reproduce.java" >out 2>&1 || fail "Reproduce.java reproduces nothing"
[ "$(grep -cE '^(twoQuorums|twoLeaders|unsyncedCopy|earlyCommit): ' out)" -eq 4 ] || fail "Reproduce.java: $(cat out)"
campaign_passes 1..100 # From 100 seeds on, one run may end at a limit of raftsim.
injected_bug_is_found 1..200 unsynced-vote promise-durable/vote-not-durable

# The classes of the release stand for those of a checkout.
for module in clients server-common raft; do
    mkdir -p "kafka/$module/src/main/java" "kafka/$module/build/classes/java/main"
    (cd "kafka/$module/build/classes/java/main" && jar --extract --file "$node.d/kafka-$module"-*.jar)
done
"$here/build.sh" checkout --path kafka
reproduces ./checkout "$here/findings/two-quorums.scn"
touch kafka/raft/src/main/java/Edited.java
! "$here/build.sh" stale --path kafka 2>out || fail "stale classes were built"
grep -F 'Edited.java is newer than its classes' out || fail "$(cat out)"
! "$here/build.sh" old --version 4.3.1 2>out || fail "4.3.1 was built"
grep -F 'Kafka 4.3.1 is not supported' out || fail "$(cat out)"
