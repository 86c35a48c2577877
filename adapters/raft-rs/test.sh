#!/bin/sh
# test.sh RAFTSIM NODE [--full] - the findings are reproduced, and runs are deterministic. With --full, the known-findings file accepts
# those findings but not a new one, and the standalone reproductions show their bugs.
# shellcheck source=adapters/test_lib.sh
. "$(dirname "$(realpath "$0")")/../test_lib.sh"
# shellcheck source=adapters/cargo_lib.sh
. "$here/../cargo_lib.sh"
reproduces "$node" "$here"/findings/*.scn
expect 0 ' passed, 0 failed' run --node "$node" --known "$here/known.txt" --seeds 1..20 --check-determinism
$is_full || exit 0

campaign_passes 1..2000
# Votes and acknowledgements do not wait for their sync.
injected_bug_is_found 1..200 src/lib.rs 's/if must_sync {/if false {/' promise-durable/
example_reproduces stale_read
example_reproduces term_used_twice
