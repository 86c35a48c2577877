#!/bin/sh
# test.sh RAFTSIM NODE - the findings are reproduced, and legal runs give none. With FULL=1, the campaign passes with the known
# findings but not with an injected bug, and each older version, Debian's package and a checkout build and have their findings.
# shellcheck source=adapters/scripts/test_lib.sh
. "$(dirname "$(realpath "$0")")/../scripts/test_lib.sh"
reproduces "$node" "$here"/findings/*.scn
known_bugs 44
"$raftsim" replay "$here/unseen-commit.scn" "$here/two-transfers.scn" "$here/idle-restart.scn" "$here/unapplied-removal.scn" --node "$node"
"$raftsim" replay "$here/unreadable-log.scn" "$here/batched-change.scn" "$here/joint-snapshot.scn" --node "$node"
# With asynchronous writes, only the watchdog ends the leadership of a node whose disk hangs.
sed '/^cluster/a set option async-storage-writes 1' "$here"/../../scenarios/bugs/D01-*.scn >hung.scn
expect 0 '1 passed' replay hung.scn --node "$node"
# The target of a transfer is replaced if it has not applied the configuration.
expect 0 'transfers leadership to n1' replay "$here/unapplied-target.scn" --node "$node" --trace
expect 0 'transfers leadership to n4' replay "$here/late-change.scn" --node "$node" --trace
# A stall is excused only if the live quorum lacks a node that the restarted one needs.
expect 0 '1 passed' replay "$here/forgotten-commit.scn" --node "$node"
"$raftsim" replay "$here"/findings/3.*/ --node "$node" --expect pass # They are fixed in the pinned version.
for writes in async-storage-writes background-sync; do
    expect 0 ' passed, 0 failed' run --node "$node" --known "$here/known.txt" --seeds 1..10 --set $writes=1 --check-determinism
done

# refuses TEXT ARGUMENT... - the build exits with 3 after one line with the text.
refuses() {
    text=$1 code=0
    shift
    "$here/../scripts/build.sh" "$@" >out 2>&1 || code=$?
    if [ $code -ne 3 ] || [ "$(wc -l <out)" -ne 1 ] || ! grep -F "$text" out; then fail "build.sh $*: exit $code, $(cat out)"; fi
}
refuses "etcd-raft 3.3.27 is not supported" etcd-raft@3.3.27
refuses "is not a checkout of etcd's raft" etcd-raft --path .
(export GOPROXY=off && refuses "cannot get go.etcd.io/raft/v3@v3.99.0: " etcd-raft@3.99.0)
refuses "needs a version with three numbers, not 3.6" etcd-raft@v3.6
# A proxy's answer has several lines.
mkdir stub && cat >stub/go <<'END' && chmod +x stub/go
#!/bin/sh
printf '{\n\t"Error": "%s"\n}\n' '404 Not Found\n\tserver response: unknown revision' && exit 1
END
(PATH=$PWD/stub:$PATH && refuses "404 Not Found server response: unknown revision" etcd-raft@3.5.999)
mkdir -p future/tracker && touch future/raft.go future/rawnode.go && printf 'module go.etcd.io/raft/v3\r\ngo 1.999\r\n' >future/go.mod
(export GOTOOLCHAIN=local && refuses "needs Go 1.999" etcd-raft --path future)
$is_full || exit 0

campaign_passes 1..500
injected_bug_is_found 1..2000 unsaved-vote promise-durable/
(cd "$here" && go run ./reproduce) >out 2>&1 && fail "the reproduction shows no divergence"
grep -F 'node 1 applied "y=2", node 2 "x=1"' out || fail "the reproduction prints: $(cat out)"

older_findings_reproduce
"$raftsim" replay "$here/findings/3.4.13" --node build/adapters/etcd-raft@3.5.0.so --expect pass
for version in 3.4.13 3.5.0 3.6.0; do
    campaign_passes 1..100 "build/adapters/etcd-raft@$version.so" "$here/known-${version%.*}.txt"
done

"$raftsim" replay "$here/demoted.scn" --node "$(build_version debian)"

cp -R "$(go list -m -f '{{.Dir}}' go.etcd.io/raft/v3@v3.6.0)" "my checkout" && chmod -R u+w "my checkout"
reproduces "$("$here/../scripts/build.sh" etcd-raft --path "my checkout")" "$here"/findings/3.6.0/*.scn

# A new leader serves reads before its first commit. Its read index is then too old. Two known findings have that signature, but
# other conditions. A stale read may be found first.
cp -R "$(cd "$here" && go list -m -f '{{.Dir}}' go.etcd.io/raft/v3)" early-reads && chmod -R u+w early-reads
sed -i '/case pb.MsgReadIndex:/,/^\tcase /s/!r.committedEntryInCurrentTerm()/false/' early-reads/raft.go
checkout=$("$here/../scripts/build.sh" etcd-raft --path early-reads)
expect 1 "--known file: linearizable-reads/old-read-index" run --node "$checkout" --known "$here/known.txt" --seeds 1..1000 --no-shrink --keep-going \
    --check all,linearizable-reads

# A heartbeat reply does not resume a probe.
cp -R "$(cd "$here" && go list -m -f '{{.Dir}}' go.etcd.io/raft/v3)" paused-probe && chmod -R u+w paused-probe
sed -i '/case pb.MsgHeartbeatResp:/,/^$/{/pr.MsgAppFlowPaused = false/d}' paused-probe/raft.go
checkout=$("$here/../scripts/build.sh" etcd-raft --path paused-probe)
expect 3 '--known file: progress/' run --node "$checkout" --known "$here/known.txt" --seeds 1..2000 --no-shrink

# The index of a pending change ignores its position in the proposal.
cp -R "$(cd "$here" && go list -m -f '{{.Dir}}' go.etcd.io/raft/v3)" early-change && chmod -R u+w early-change
sed -i '/r.pendingConfIndex = /s/ + uint64(i)//' early-change/raft.go
checkout=$("$here/../scripts/build.sh" etcd-raft --path early-change)
expect 1 'config is already joint' replay "$here/batched-change.scn" --node "$checkout"
expect 1 'batched-proposals=1' run --node "$checkout" --known "$here/known.txt" --seeds 1..2000 --no-shrink --check panic
