#!/bin/sh
# levels_monotonic.sh RAFTSIM - each mutant of node.h that one level finds in 300 seeds is found by all higher levels.
# tests/dialects/levels.py tests the same through host.h.
# suite: full
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

# A false positive would count as a finding of every mutant.
for level in 0 1 2; do exits 0 run --level $level --seeds 1..10000; done

for patch in "$root"/fuzz/mutants/*.patch; do
    ! grep -q '^host.h-only: ' "$patch" || continue
    levels_are_monotonic 300 10000 3 --node "mutant:$(sed -n 's/^id: *//p' "$patch")"
done
finish
