#!/bin/sh
# test.sh RAFTSIM NODE - the findings are reproduced, and runs are deterministic, also in the production variant.
# With FULL=1, the known-findings file accepts those findings but not a new one, nothing leaks, older releases and a checkout build,
# and the bugs also show without raftsim.
# shellcheck source=adapters/scripts/test_lib.sh
. "$(dirname "$(realpath "$0")")/../scripts/test_lib.sh"
reproduces "$node" "$here"/findings/*.scn
known_bugs 43 C12 D01 S02
"$raftsim" replay "$here/pre-vote-after-vote.scn" --node "$node" # This legal run must give no finding.
expect 0 'failed to receive whole snapshot' replay "$here/short-snapshot.scn" --node "$node" --trace
expect 3 'suspect monotonic' replay "$here/heartbeat-restores-vote.scn" --node "$node" --expect pass # No other check may report it first.
"$raftsim" replay "$here"/findings/1.1.*/ --node "$node" --expect pass # They are fixed in the pinned version.

# digest OPTION... - prints the digest of a campaign that passes.
digest() {
    expect 0 ' passed, 0 failed' run -v --known "$here/known.txt" --no-shrink "$@" >&2
    grep -o 'digest [0-9a-f]*' out
}
if $is_full; then seeds=1..100; else seeds=1..20; fi
one=$(digest --node "$node" --seeds $seeds -j 1)
two=$(digest --node "$node" --seeds $seeds -j 2)
[ "$one" = "$two" ] || fail "one worker gives $one, and two give $two"

production=$(build_version production) known=$here/known-production.txt
reproduces "$production" "$here"/findings/production/*.scn
expect 0 ' passed, 0 failed' run --node "$production" --known "$known" --seeds 1..4 --no-shrink --check-determinism
$is_full || exit 0

campaign_passes 1..50
digest --node "$node" --seeds 51..150 --check-determinism
injected_bug_is_found 1..2000 refuses-when-deposed acknowledged/refused-but-executed

# A copy of the adapter logs its goroutines and its memory in each of 500 seeds, which take more than a million steps.
# A leak would raise the lowest count of goroutines or the smallest live heap. The highest values depend on single runs.
mkdir -p copy/adapters
cp -R "$here/../scripts" "$here" copy/adapters && chmod -R u+w copy
ln -s "$here/../../sdk" copy
cp "$here/testdata/leaks.go" "copy/adapters/$name"
patch_adapter logs-usage "copy/adapters/$name"
"copy/adapters/$name/build.sh" logging.so
digest --node ./logging.so --seeds 1..500 -j 1
sed -n 's/^usage //p' out >usage
[ "$(wc -l <usage)" -ge 500 ] || fail "the usage is not logged"
lowest() { cut -d ' ' -f "$1" | sort -n | head -n 1; }
[ "$(tail -n 50 usage | lowest 1)" -eq "$(head -n 50 usage | lowest 1)" ] || fail "the goroutines grow"
[ "$(tail -n 50 usage | lowest 2)" -le $((2 * $(sed -n 101,150p usage | lowest 2))) ] || fail "the memory grows"

# The production variant passes, finds the race of the heartbeats by itself, and fails without bbolt's syncs.
"$raftsim" check-node "$production" --known "$known"
campaign_passes 1..300 "$production" "$known"
sed -e '/^monotonic\//d' -e 's/| findings[^ ]* */| /' "$known" >others.txt # The paths of scenarios are relative to the file.
expect 1 '--known file: monotonic/term-decreased' run --node "$production" --known others.txt --seeds 1..1000 --no-shrink \
    --check all,monotonic
patch_adapter unsynced-bolt "copy/adapters/$name"
"copy/adapters/$name/build.sh" unsynced.so --version production
expect 1 'suspect promise-durable' run --node ./unsynced.so --seeds 1..100 --profile calm --check all,promise-durable --no-shrink

# A scenario in which no check fires expects the correct behaviour, and names the release with the fix.
for directory in "$here"/findings/*/; do
    affected=$(build_version "$(basename "$directory")")
    for scenario in "$directory"*.scn; do
        fixed=$(sed -n 's/^# Passes from: //p' "$scenario")
        if [ -n "$fixed" ]; then
            expect 1 '0 passed, 1 failed' replay "$scenario" --node "$affected"
            expect 0 '1 passed' replay "$scenario" --node "$(build_version "$fixed")"
        else
            reproduces "$affected" "$scenario"
        fi
    done
done
oldest=$(build_version 1.1.0)
echo 'progress/*@snapshots-repeat-over-log | This known finding needs no fault | when trailing-logs=0, install' >oldest.txt
expect 0 ' passed, 0 failed' run --node "$oldest" --known oldest.txt --profile calm --seeds 1..5 --no-shrink \
    --check contract,progress,state-machine-safety

# A checkout has the findings of its release.
library=$(cd "$here" && go list -m -f '{{.Dir}}' github.com/hashicorp/raft)
cp -R "$library" "my checkout@1" && chmod -R u+w "my checkout@1"
checkout=$("$here/../scripts/build.sh" hashicorp-raft --path "my checkout@1")
reproduces "$checkout" "$here/findings/stale-commit.scn"
campaign_passes 1..100 "$checkout"

# The production variant uses the checkout's transport.
sed '/^func NewNetworkTransportWithConfig(/,/{$/s/{$/{ panic("the checkout")/' "$library/net_transport.go" >"my checkout@1/net_transport.go"
checkout=$("$here/../scripts/build.sh" hashicorp-raft@production --path "my checkout@1")
expect 1 'the checkout' run --node "$checkout" --seed 1 --no-shrink
cat "$library/net_transport.go" >"my checkout@1/net_transport.go"

# inject FILE EDIT - builds $checkout with the bug that the sed script injects into the library's file.
inject() {
    sed -e "$2" "$library/$1" >"my checkout@1/$1"
    checkout=$("$here/../scripts/build.sh" hashicorp-raft --path "my checkout@1")
    cat "$library/$1" >"my checkout@1/$1"
}

# finds CODE SIGNATURE FILE EDIT - the campaign reports that bug.
finds() {
    inject "$3" "$4"
    expect "$1" "--known file: $2" run --node "$checkout" --known "$here/known.txt" --seeds 1..2000 --no-shrink \
        --check all,leader-completeness,read-quorum
}
finds 1 leader-completeness/vote-for-stale-log raft.go '/^func (r \*Raft) requestVote(/,/^}/s/lastIdx > req.LastLogIndex/false \&\& &/'
finds 1 panic/ raft.go 's/n != req.Size/false/' # This needs a snapshot stream that ends early.
# These need a read at a deposed leader, and an election just after an installation.
finds 1 linearizable-reads/stale-read@earlier-term replication.go 's/s.notifyAll(resp.Success)/s.notifyAll(true)/'
finds 1 leader-completeness/vote-for-stale-log raft.go '/^func (r \*Raft) requestVote(/,/^}/s/r.getLastEntry()/r.getLastLog()/'
# A rejection within a pipeline usually follows a failed write, so a known finding may accept that stall. Its rate then gives a warning.
inject replication.go '/Abort pipeline if not successful/,/}/s/return/continue/'
"$raftsim" run --node "$checkout" --known "$here/known.txt" --seeds 1..2000 --no-shrink >out 2>&1 || true
grep -E -e '--known file: progress/.*@missing-entries|@missing-entries when store-errors=1.* a new bug may hide behind it' out ||
    fail "an ignored rejection within a pipeline is not noticed"
# These two have the signatures of known findings, but not their conditions.
finds 1 '' raft.go 's/v.quorumSize = r.quorumSize()/&; if v.quorumSize > 1 { v.quorumSize-- }/'
grep -E -e '--known file: (linearizable-reads/stale-read@earlier-term|read-quorum/.*@replies-missing)' out || # Either may come first.
    fail "a read with too small a quorum is not found"
finds 3 progress/message-storm/replication@snapshots-repeat replication.go '/StoreUint64(&s.nextIndex, meta.Index+1)/d'

code=0
(cd "$here/reproduce" && go build -o "$work/reproduce" .) && ./reproduce >out || code=$?
cat out
[ $code -eq 1 ] || fail "the standalone reproductions exit with $code"
[ "$(grep -c ': reproduced$' out)" -eq 8 ] || fail "a standalone reproduction no longer shows its bug"
