#!/bin/sh
# github_actions.sh RAFTSIM - annotations and the step summary of GitHub Actions.
# also: sanitizers
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

printf 'cluster 3\nmode manual\ntimeout n1\nsettle\nexpect leader n2\n' >bad.scn
exits 1 replay bad.scn --github
matches out '^::error file=bad.scn,line=5,col=8,title=unmet::expected leader n2, but'
exits 1 replay bad.scn
! grep '^::' out || fail "an annotation outside GitHub Actions"

export GITHUB_ACTIONS=true GITHUB_STEP_SUMMARY="$work/summary.md"
exits 1 run --node mutant:P01 --nodes 3 --seeds 1..30 --keep-going
prints "only the first finding of each signature is shown"
equal "$(grep -c '^::error title=violation ' out)" "$(grep -cE '^ +[0-9]+ +[0-9]+  ' out)" "the number of annotations"
matches out '^::error title=violation election-safety%2C seed [0-9]+::step [0-9]+: .*%0A.* run --seed [0-9]+'
grep -A1 '^```mermaid$' summary.md | grep -q '^sequenceDiagram$' || fail "the summary has no diagram"
[ $(($(grep -c '^```' summary.md) % 2)) -eq 0 ] || fail "a code block of the summary is not closed"

# The annotation and the summary describe the run of the diagram and the scenario, as the terminal does.
search 50 '.signature == "log-retention/committed-entry-deleted"' --node hosted:R01 --nodes 3
rm summary.md
exits 1 run --node hosted:R01 --nodes 3 --seed "$seed"
grep '^::error' out >annotation
sed -n '/^violation/,/^  \(usual cause\|rule\)/{/^  rule/d;/^ /s/^ *//p}' out >shrunk
[ "$(wc -l <shrunk)" -ge 3 ] || fail "the finding has no evidence"
while read -r line; do has annotation "$line" && has summary.md "$line"; done <shrunk
has annotation "%0Ashrunk scenario:%0A"

# With JSON, annotations go to standard error.
exits 1 run --node mutant:P01 --nodes 3 --format json --no-shrink
! grep '^::' out || fail "an annotation among the JSON"
matches err '^::error'
finish
