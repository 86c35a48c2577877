#!/bin/sh
# test.sh RAFTSIM NODE - the findings are reproduced. With FULL=1, the known-findings file accepts those findings but not a new
# one, runs are deterministic, a checkout builds and loses a finding with its fix, and the bugs also show without raftsim.
# shellcheck source=adapters/scripts/test_lib.sh
. "$(dirname "$(realpath "$0")")/../scripts/test_lib.sh"
reproduces "$node" "$here"/findings/*.scn
"$raftsim" replay "$here/last-peer.scn" "$here/deposed-voter.scn" --node "$node"
$is_full || exit 0

campaign_passes 1..50
expect 0 ' passed, 0 failed' run --node "$node" --known "$here/known.txt" --seeds 1..20 --no-shrink --check-determinism

# edit FILE SCRIPT - changes the checkout, and builds it.
edit() {
    sed -e "$2" "my checkout@1/$1" >edited
    ! cmp -s edited "my checkout@1/$1" || fail "the edit no longer applies to $1"
    mv edited "my checkout@1/$1"
    checkout=$("$here/../scripts/build.sh" dragonboat --path "my checkout@1")
}
cp -R "$(cd "$here" && go list -m -f '{{.Dir}}' github.com/lni/dragonboat/v4)" "my checkout@1" && chmod -R u+w "my checkout@1"
edit internal/tan/record.go 's/errors.Is(err, ErrZeroedChunk) ||/& errors.Is(err, ErrCRCMismatch) ||/'
expect 0 '1 passed' replay "$here/findings/torn-record.scn" --node "$checkout" --expect pass

# Tan no longer syncs a new term or vote. The scenarios are left out, because the first edit has fixed one.
edit internal/tan/db.go 's/ || stateSyncChange(u.State, st)//'
sed 's/| findings[^ ]* */| /' "$here/known.txt" >known.txt
expect 1 promise-durable/ run --node "$checkout" --known known.txt --seeds 1..200 --no-shrink --check all,promise-durable

code=0
(cd "$here" && go build -o "$work/reproduce" ./reproduce) && ./reproduce >out || code=$?
cat out
[ $code -eq 1 ] || fail "the standalone reproductions exit with $code"
[ "$(grep -c ': reproduced$' out)" -eq 5 ] || fail "a standalone reproduction no longer shows its bug"
