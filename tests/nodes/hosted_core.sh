#!/bin/sh
# hosted_core.sh RAFTSIM [SEEDS] - no check fires on the core as a node of host.h (examples/core) at any level, every capability
# that it declares works, and its runs are deterministic.
# also: sanitizers
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

core=${raftsim%/*}/examples/libcore.so
for level in 0 1 2 3; do
    exits 0 run --node "$core" --level $level --nodes 1..7 --seeds "1..${2:-150}" --warnings-as-errors
done
exits 0 run --node "$core" --seeds 1..20 --check-determinism
finish
