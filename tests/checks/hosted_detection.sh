#!/bin/sh
# hosted_detection.sh RAFTSIM - the default campaign finds every mutant through host.h, except those that docs/evidence/benchmarks.md lists.
# This is the first of that page's trials. Its seeds are fixed, so the larger budget only allows for a slow machine.
# suite: full
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

exits 0 list nodes
sed -n 's/^mutant:\([^ ]*\) .*/\1/p' out | sort >mutants
sed -n 's/^hosted:\([^ ]*\) .*/\1/p' out | grep -vx raft | sort >hosted
sed -n '/^### Mutants that run only through node.h$/,/^## /s/^| \([A-Z][^|]*\) |.*/\1/p' "$root/docs/evidence/benchmarks.md" |
    tr -s ', ' '\n' | sort >listed
comm -23 mutants hosted | diff listed - || fail "the mutants without hosted:ID: < is documented, > is built"

count=$(wc -l <hosted)
expect 0 "mixed: $count of $count mutants detected" detect --mutants "$(paste -sd, hosted)" --method mixed --trials 1 --budget 60s -q
finish
