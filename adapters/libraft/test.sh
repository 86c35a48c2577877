#!/bin/sh
# test.sh RAFTSIM NODE [--full] - the findings are reproduced, the other scenarios pass, and runs are deterministic. With --full,
# campaigns find two of the bugs that lose committed entries, and the known-findings file accepts those findings but not a new one.
# shellcheck source=adapters/scripts/test_lib.sh
. "$(dirname "$(realpath "$0")")/../scripts/test_lib.sh"
reproduces "$node" "$here"/findings/*.scn
"$raftsim" replay "$here"/*.scn --node "$node"
expect 0 ", links tcp, ids once, voters-min 2, digest " run -v --node "$node" --nodes 3 --profile calm --seeds 1..50 \
    --known "$here/known.txt" --check-determinism
$is_full || exit 0

# Each check fires in more than one seed of 20. The campaign must get past the library's other bugs.
for check in match-truth commit-quorum; do
    expect 1 "violation $check " run --node "$node" --nodes 3 --seeds 1..200 --check $check --keep-going --no-shrink
done
campaign_passes 1..1000
injected_bug_is_found 1..1000 snapshot-without-state state-machine-safety/snapshot-wrong-state

# The installed files stand in for a built checkout.
mkdir -p "my checkout/.libs" "my checkout/include"
cp "$(cc -print-file-name=libraft.so)"* "my checkout/.libs"
cp /usr/include/raft.h "my checkout/include"
other=$("$here/../scripts/build.sh" libraft --path "my checkout")
ldd "$other" | grep -F "my checkout/.libs/libraft.so" || fail "the node does not use the library of the checkout"
reproduces "$other" "$here/findings/two-leaders.scn"
