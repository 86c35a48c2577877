#!/bin/sh
# executions.sh RAFTSIM - a finding is executed as seldom as possible, and the other workers continue meanwhile.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

# nodes/counted.h describes $BUG, $DEAF and the file `log`.
let_nodes_write
build_node counted
set -- run --node ./counted.so --profile calm --nodes 3 --steps 20 --no-shrink
export BUG DEAF=0

# logged WORD - prints how often the node has noted it, and empties the log.
logged() {
    grep -c "$1" log
    : >log
}

# ---- violations ----

# One repetition records the choices and the actions, and only for the first finding of a signature. Its command is tried once.
BUG=panic
expect_json 1 'findings | length == 5 and .[0].artefact != null and (.[1:] | all(.artefact == null and .again != null))' \
    "$@" --seeds 1..5 --keep-going -j 1
equal "$(logged run)" 7 "executions"
gzip -dc raftsim-out/*.run >saved
has saved "expect violation panic"

# This would hang if no worker ran during the repetition.
BUG="wait"
expect_json 1 '[findings[] | .seed] == [range(1; 61)] and (findings | all(.kind == "violation"))' \
    "$@" --seeds 1..60 --steps 100000 --keep-going -j 2 --hang-after 10s
: >log

# ---- stalls ----

BUG=stall DEAF=100000
expect_json 3 'finding | .artefact != null and (.trace | length) == 20' "$@" --seeds 1..5 --keep-going -j 2
equal "$(logged end)" 7 "runs to the limit"
step=$(query finding.step) last=$(query 'finding.trace[-1]')
expect_json 3 "finding | .step == $step and .trace[-1] == $last" replay raftsim-out/*-progress.run

# The worker's run, its repetition, its command, and one replay of the recorded actions.
: >log
exits 3 "$@" --seed 1 --level 0 --out once
equal "$(logged run)" 4 "executions"

# If the actions do not stall again, the search for others is short.
BUG=seeded
exits 3 "$@" --seed 1 --level 0 --out once
[ "$(logged run)" -le 25 ] || fail "saving a stall takes too many executions"
BUG=stall

# The scenario of a known stall reaches the limit only if the user asks.
exits 0 shrink raftsim-out/*-progress.run -o stall.scn
echo 'progress/* | deaf | stall.scn' >known
: >log
expect 0 "0 failed, 5 known" "$@" --seeds 1..5 --known known
equal "$(logged end)" 5 "runs to the limit"
expect 3 "0 failed, 5 known" "$@" --seeds 1..5 --known known --warnings-as-errors
prints "every run ended early"
equal "$(logged end)" 6 "runs to the limit"
DEAF=150
expect 2 "stale entry" "$@" --seeds 1..1 --known known --warnings-as-errors

# A stall that does not repeat is nondeterminism.
BUG=once DEAF=100000
: >log
expect_json 4 'finding | .kind == "nondeterminism" and .original.kind == "stalled"' "$@" --seed 1

# ---- the shares of the time ----

BUG=stall
expect 3 "% their probes" "$@" --seed 1 -v
expect_json 3 'summary.time_use | .stalls > 0 and .repetitions > 0 and .shrinking == 0' "$@" --seed 1 -v
expect_json 0 'summary | has("time_use") | not' run --node hosted:raft --seeds 1..20
expect_json 0 "summary | .digest == \"$(query summary.digest)\" and (.time_use | .runs > 0 and .probes > 0 and .stalls == 0)" \
    run --node hosted:raft --seeds 1..20 -v
finish
