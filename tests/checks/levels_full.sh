#!/bin/sh
# levels_full.sh RAFTSIM - no level has a false positive in 20,000 seeds.
# suite: full
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

for level in 0 1 2; do
    exits 0 run --level "$level" --seeds 1..20000 --nodes 1..7
    has out "20000 passed"
done
finish
