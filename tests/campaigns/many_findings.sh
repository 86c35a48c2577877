#!/bin/sh
# many_findings.sh RAFTSIM - findings are reported correctly when they are many, and when the address space is limited. Sanitizers
# reserve more address space than this test allows.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

# Only the first finding of a signature is run again. A later one must not show the trace of an earlier seed.
export COMPLAINT=full
build_node store
set -- run --machine ./store.so --nodes 1 --profile calm --steps 5000
expect_json 1 'summary != null and (findings | length > 100)' "$@" --seeds 1..110 --keep-going --no-shrink
last='findings | map(select(.trace != null))[-1]'
seed=$(query "$last.seed") trace=$(query "$last.trace")
expect_json 1 'finding.trace | length > 0' "$@" --seed "$seed" --no-shrink
equal "$(query finding.trace)" "$trace" "the trace of seed $seed"

# The report of a mutant holds four runs, and a long run has the largest record of choices.
rm -r raftsim-out
# shellcheck disable=SC3045 # The shells of Linux have it.
ulimit -v 2000000
expect_json 1 'finding.report != null' run --node mutant:P01 --nodes 3
lacks err "memory"
expect_json 1 'finding.report != null' run --machine ./store.so --nodes 9 --profile lossy --seed 1 --steps 100000000
lacks err "memory"
for file in raftsim-out/*.run; do
    expect 1 "violation" replay "$file" --last 1000
    exits 0 report "$file" -o "${file##*/}.html"
    lacks err "memory"
done
finish
