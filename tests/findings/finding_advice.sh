#!/bin/sh
# finding_advice.sh RAFTSIM - the text of a finding has its rule and its packets, ends with the commands that lead to a fix, and uses the
# words of the node's language.
# suite: all
# also: sanitizers
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

# runs LABEL CODE - the command after the label in the file `finding` exits with the code.
runs() { command_exits "$2" sh -c "$(sed -n "s/^  $1: *//p" finding)"; }

# ---- the rule, the packets and the commands ----

set -- run --node hosted:C01 --seeds 1..200 -j 1 --nodes 3 --profile split --steps 500 --set batch-max=1
exits 1 "$@"
cp out finding
prints "  consequence: " "  usual cause: The leader commits by counting copies"
lacks out "--known"
matches out '^level 3; off: 2 checks, 4 rules, [0-9] disk faults? \(-v lists them\)$'
equal "$(grep -A 2 '^  reproduce: ' out | cut -d : -f 1 | tr -d '\n')" "  reproduce  explain" "the last lines of the finding"
runs explain 0
prints commit-quorum/old-term-entry
exits 1 "$@" -v
cp out finding
matches out '^  keep: .* keep raftsim-out/.*\.scn$'
runs keep 0
expect 1 "--known file: commit-quorum/old-term-entry" "$@" --no-shrink -v
matches out '^  keep: .* keep raftsim-out/.*\.run$'
prints "checks that are off: recovery, shadow" "  rule: an entry is committed only if it is of the committing term"

printf '%s\n' 'node hosted:C01' 'mode manual' 'set batch-max 1' 'isolate n3' 'timeout n1' 'deliver n1 -> n2 vote' 'timeout n2' settle \
    'timeout n1' settle >harmless.scn
exits 1 replay harmless.scn
cp out finding
prints "consequence: none in this run" "even if no client was harmed yet" "  usual cause: The leader commits" "add --trace"
grep -A 1 'n1 advanced its commit index' out >commit
matches commit '^      packet from n2, sent in step [0-9]+: append-reply '
runs explain 0
runs 'draw it' 0

printf '%s\n' 'mode manual' 'timeout n1' settle 'expect leader n2' >unmet.scn
expect 1 "nodes:" replay unmet.scn
cp out finding
runs explain 0
prints "every expectation of a scenario holds"
runs 'draw it' 0

# ---- the words of the node's language ----

# sample NAME MARK SCRIPT... - builds the edited C template, with the text by which raftsim recognises another language.
sample() {
    _name=$1 _mark=$2
    shift 2
    edit "$root/sdk/c/template/node.c" "$_name.c" 's/ | HOST_TIMER_RESETS//' "\$a const char language[] = \"$_mark\";" "$@"
    library "$_name.c" "$_name.so" -O0 -I"$root/sdk/c/include"
}

sample go ' Go buildinf:'
expect 0 "(need raftsim.TimerResets)" run --node ./go.so --seed 1 -v
prints "or declare raftsim.FileCorruption"
lacks out HOST_
sample rust /rustc/
expect 0 "Capability::Membership" check-node ./rust.so -v
prints "Extension::TimerResets"
lacks out HOST_

sample lab ' Go buildinf: raftsimlab/driver.Register' 's/ && is_up_to_date;/;/'
exits 1 run --node ./lab.so --nodes 4 --seeds 1..300 -j 1 --no-shrink -v
prints "usual cause: RequestVote must compare the last terms first" "n1 is peer 0"
matches out '^  in term [0-9]+, peer [0-3] voted for peer [0-3],'
matches out '^    peer [0-3] +t[0-9]'
for text in HOST_ --known 'are off'; do lacks out "$text"; done
exits 1 replay raftsim-out/lab*.run
prints "usual cause: "
expect_json 1 'finding.text | test("n[1-4] voted")' replay raftsim-out/lab*.run
finish
