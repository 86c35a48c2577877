#!/bin/sh
# test.sh RAFTSIM NODE - the findings are reproduced, and runs are deterministic. With FULL=1, the known-findings file accepts
# those findings but not a new one, the standalone reproductions and the scenarios of 0.9 show their bugs, and a checkout builds.
# shellcheck source=adapters/scripts/test_lib.sh
. "$(dirname "$(realpath "$0")")/../scripts/test_lib.sh"
# shellcheck source=adapters/scripts/cargo_lib.sh
. "$here/../scripts/cargo_lib.sh"
reproduces "$node" "$here"/findings/*.scn
expect 0 '6 passed' replay "$here"/*.scn --node "$node"
expect 0 ' passed, 0 failed' run --node "$node" --known "$here/known.txt" --seeds 1..10 --check-determinism

# The main branch is a workspace, whose crates inherit its version.
mkdir -p main/openraft
printf '[workspace.package]\nversion = "0.11.0"\n' >main/Cargo.toml
printf '[package]\nname = "openraft"\nversion = { workspace = true }\n' >main/openraft/Cargo.toml
build_is_refused 'not 0.11.0' --path main
build_is_refused 'not 0.10' --version 0.10
build_is_refused 'not 0.10.1' --version 0.10.1
build_is_refused 'has no crate openraft' --path .
$is_full || exit 0

campaign_passes 1..500
injected_bug_is_found 1..200 unsynced-vote promise-durable/
for example in early_purge skipped_entry snapshot_with_gap spliced_log; do
    example_reproduces $example --no-default-features --features v0-9
done
older_findings_reproduce
older=build/adapters/openraft@0.9.26.so
expect 0 '6 passed' replay "$here"/*.scn --node $older
campaign_passes 1..200 $older "$here/known-0.9.txt"

# A yanked release builds, and one that does not exist is refused.
expect 1 'is less up-to-date than its own' replay "$here/equal-vote.scn" --node "$(build_version 0.9.14)"
build_is_refused 'crates.io has no release 0.9.99' --version 0.9.99

# A checkout is built with its changes. Two of them restore how 0.9.14 grants votes, which the build must detect in the source.
copy_crate openraft 'a checkout' --no-default-features --features v0-9
sed -i 's/replication channel closed/edited in the checkout/' 'a checkout/src/core/raft_core.rs'
sed -i 's/vote_granted: granted/vote_granted: false/' 'a checkout/src/raft/message/vote.rs'
sed -i 's/if resp.vote_granted && /if /' 'a checkout/src/engine/engine_impl.rs'
edited=$("$raftsim" adapters build openraft --path 'a checkout')
expect 1 'edited in the checkout' replay "$here/findings/0.9.26/snapshot-for-ended-stream.scn" --node "$edited" --expect pass
expect 1 'is less up-to-date than its own' replay "$here/equal-vote.scn" --node "$edited"
