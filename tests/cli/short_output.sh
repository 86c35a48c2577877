#!/bin/sh
# short_output.sh RAFTSIM - the default output is short, details are opt-in, and the last line has one shape.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

# ends_in COUNTS - the last line of the last command.
ends_in() {
    tail -n 1 out >last
    matches last "^$1 \(([0-9.]+[kM]? steps?, )?[0-9]+\.[0-9] s\)$"
}

has_at_most() { [ "$(wc -l <out)" -le "$1" ] || fail "the output has $(wc -l <out) lines, more than $1"; }

exits 0 run --seeds 1..300
has_at_most 5
ends_in "300 passed, 0 failed"
lacks out digest
expect 0 "seed 7, " run --seed 7 --nodes 6 --check all,-pre-vote
prints " 6 nodes" "note: disabled checks: pre-vote" "achieved: "
has_at_most 7
expect 0 "coverage points" run --seed 7 --coverage

set -- run --node mutant:R01 --nodes 3 --check state-machine-safety
expect 1 "shrunk scenario:" "$@" --out a/b
for text in "last actions" "original run" "before shrinking" "first found in" "logs:" "saved run"; do lacks out "$text"; done
equal "$(grep -cE '^  (usual cause|rule): ' out)" 1 "the number of causes and rules"
ends_in "[0-9]+ passed, 1 failed"
equal "$(grep -c 'reproduce:' out)" 1 "the number of commands"
# The first message is that of the scenario, whose nodes and indexes differ from those of the run. A title has no double quotes.
equal "$(sed -n '/^violation/{n;s/^  //p;}' out | tr '"' "'")" "$(sed -n 's/^title "\(.*\)"$/\1/p' a/b/*.scn)" "the message"
expect 1 "last actions" "$@" -v
prints "state:" "  logs:" "  rule: " "  saved run: "
matches out "^  (before shrinking \(other node numbers\)|first found in): seed [0-9]+, "

# The usual finding fits in 40 lines with its warnings, and without the line that names the bug of a mutant. Four of these seven are enough, and
# the last ones may take long to shrink.
short=0
for mutant in E01 E03 P01 P03 C14 R01 R10; do
    exits 1 run --node "hosted:$mutant" --nodes 3
    sed -n '/^violation/,/^  explain:/p' out | grep -vc '^  injected bug' >>lengths
    [ "$(tail -n 1 lengths)" -gt 40 ] || [ $((short += 1)) -lt 4 ] || break
done
[ "$short" -eq 4 ] || fail "most findings have more than 40 lines: $(xargs <lengths)"

expect 1 "reproduced the violation of state-machine-safety" replay a/b/*.scn
ends_in "0 passed, 1 failed"
exits 1 replay a/b/*.run
ends_in "0 passed, 1 failed"
exits 0 replay a/b/*.scn --node raft --expect pass
lacks out reproduced
exits 1 replay "$data/short-finding.scn" --expect pass
has_at_most 27
expect 1 "last actions" replay a/b/*.scn --expect pass -v
prints "nodes:"

# The middle of a long scenario is left out.
exits 1 run --node mutant:P01 --format json --shard 1/1
jq -c 'if .type == "finding" then .scenario_text = ([range(1; 101) | "# line \(.)\n"] | add) else . end' out >long.json
expect 1 "61 lines omitted" merge long.json
prints "# line 15" "# line 77" "# line 100"
lacks out "# line 16"

# check-node adds one line of advice, and prints nothing else for a node that passes.
exits 0 check-node naive
equal "$(sed 1d out)" "next: $raftsim run --node naive" "the output after the counts"
sed -i 2d out
ends_in "[0-9]+ passed, 0 failed, [0-9]+ skipped"
exits 0 check-machine kv
ends_in "[0-9]+ passed, 0 failed(, [0-9]+ skipped)?"
exits 0 run --seeds 1..4 --shard 1/2 --format json
mv out shard.json
exits 3 merge shard.json
ends_in "2 passed, 0 failed, 1 error"
finish
