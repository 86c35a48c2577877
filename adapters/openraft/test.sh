#!/bin/sh
# test.sh RAFTSIM NODE [--full] - the findings are reproduced, and runs are deterministic. With --full, the known-findings file accepts
# those findings but not a new one, and the standalone reproduction and the scenarios of earlier releases show their bugs.
# shellcheck source=adapters/test_lib.sh
. "$(dirname "$(realpath "$0")")/../test_lib.sh"
# shellcheck source=adapters/cargo_lib.sh
. "$here/../cargo_lib.sh"
reproduces "$node" "$here"/findings/*.scn
expect 0 ' passed, 0 failed' run --node "$node" --known "$here/known.txt" --seeds 1..10 --check-determinism
$is_full || exit 0

campaign_passes 1..2000
# The library does not wait until its vote is durable.
injected_bug_is_found 1..200 src/store.rs 's/^        sync.await.map(Ok).expect("sync")/        Ok(drop(sync))/' promise-durable/
example_reproduces snapshot_with_gap
older_findings_reproduce
