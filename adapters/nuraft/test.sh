#!/bin/sh
# test.sh RAFTSIM NODE - the findings are reproduced, and runs are deterministic. With FULL=1, the known-findings file accepts
# those findings but not a new one, the shared library gives the same runs, and the lost writes also show without raftsim.
# shellcheck source=adapters/scripts/test_lib.sh
. "$(dirname "$(realpath "$0")")/../scripts/test_lib.sh"
reproduces "$node" "$here"/findings/*.scn

# digest NODE OPTION... - prints the digest of a campaign that passes.
digest() {
    expect 0 ' passed, 0 failed' run -v --known "$here/known.txt" --no-shrink --seeds $seeds --node "$@" >&2
    grep -o 'digest [0-9a-f]*' out
}
if $is_full; then seeds=1..1000; else seeds=1..20; fi
one=$(digest "$node" -j 1 --check-determinism)
two=$(digest "$node" -j 2)
[ "$one" = "$two" ] || fail "one worker gives $one, and two give $two"
$is_full || exit 0

# A prefix without the static library.
mkdir -p "my prefix/lib"
ln -s "$NURAFT_PREFIX/include" "my prefix"
cp "$NURAFT_PREFIX/lib/libnuraft.so" "my prefix/lib"
shared=$(digest "./$("$here/../scripts/build.sh" nuraft --path "my prefix")")
[ "$one" = "$shared" ] || fail "the static library gives $one, and the shared one gives $shared"

injected_bug_is_found 1..1000 unsynced-entries commit-quorum/too-few-copies@not-synced

c++ -std=c++23 -Wall -Wextra -isystem "$NURAFT_PREFIX/include" "$here/reproduce/lost_writes.cpp" "$NURAFT_PREFIX/lib/libnuraft.a" \
    -pthread -o lost_writes
for bug in stale-match empty-log-vote two-removals old-term; do
    code=0
    ./lost_writes $bug || code=$?
    [ $code -eq 1 ] || fail "the standalone reproduction $bug exits with $code"
done
