#!/bin/sh
# test.sh RAFTSIM NODE - the findings are reproduced, the other scenarios pass, and runs are deterministic. With FULL=1,
# campaigns find two of the bugs that lose committed entries, and the known-findings file accepts those findings but not a new one.
# shellcheck source=adapters/scripts/test_lib.sh
. "$(dirname "$(realpath "$0")")/../scripts/test_lib.sh"
reproduces "$node" "$here"/findings/*.scn
"$raftsim" replay "$here"/*.scn --node "$node"
expect 0 ", links tcp, ids once, voters-min 2, digest " run -v --node "$node" --nodes 3 --profile calm --seeds 1..50 \
    --known "$here/known.txt" --check-determinism

# The job for pull requests compares two checkouts, for which the installed objects stand in. Those were compiled for a program, and
# cannot refer to stderr from a shared library. Only a trace would use it.
mkdir -p "my checkout/src/.libs"
(
    cd "my checkout/src/.libs"
    ar x "$(cc -print-file-name=libraft.a)"
    objcopy --redefine-sym stderr=unused_stderr libraft_la-tracing.o
    echo 'void *unused_stderr;' | cc -fPIC -x c -c - -o libraft_la-stderr.o
)
cp -R "my checkout" base
for checkout in "my checkout" base; do (cd "$checkout" && "$raftsim" adapters build libraft --path .); done
other=build/adapters/libraft.so
! ldd base/$other | grep -F libraft.so || fail "the node does not use the library of the checkout"
expect 0 "signatures: 0 new" run --node "my checkout/$other" --base base/$other --seeds 1..100
# The library abandons a transfer to a lagging target, and the benchmark asks again.
expect 0 '"lagging-transfer":{"node":{"runs":1,"unrecovered":0,' run --node "$node" --base base/$other --seeds 1..200 --steps 1 --nodes 2 \
    --profile calm --check panic --format json
$is_full || exit 0

# Each check fires in more than one seed of 20. The campaign must get past the library's other bugs.
for check in match-truth commit-quorum; do
    expect 1 "violation $check " run --node "$node" --nodes 3 --seeds 1..200 --check $check --keep-going --no-shrink
done
campaign_passes 1..1000
injected_bug_is_found 1..1000 snapshot-without-state state-machine-safety/snapshot-wrong-state
