#!/bin/sh
# findings.sh RAFTSIM - a finding is printed and saved, and its files and printed commands reproduce it.
# also: sanitizers
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq iconv

# reproduces - the command that the last output printed finds the violation again.
reproduces() {
    sed -n 's/^  reproduce: //p' out >command.sh
    [ -s command.sh ] || fail "no command is printed"
    command_exits 1 sh command.sh
    prints "violation promise-durable"
}

expect 1 "violation promise-durable" run --node mutant:P01 --seeds 1..50 --out found
lacks out "coverage points"
saved=$(echo found/P01-seed-*-promise-durable.run)
[ -f "$saved" ] || fail "no saved run among: $(ls found)"
has out "report:    ${saved%.run}.html"
has "${saved%.run}.html" "violation promise-durable"
reproduces
command_exits 1 sh -c "$(cat command.sh) --out again"
cmp "$saved" "again/${saved#found/}" || fail "the same seed gave another saved run"
exits 1 replay "$saved"
reproduces
expect 1 "election won" run --node mutant:P01 --seeds 1..50 --out found --sometimes

# A saved run replaces an earlier file of the same run, and never that of another run.
seed=${saved#*-seed-} seed=${seed%%-*}
for options in "" "--steps 999" "--check promise-durable" "" "--steps 999"; do
    # shellcheck disable=SC2086 # The options are words.
    exits 1 run --node mutant:P01 --seed "$seed" $options --out names
done
name=P01-seed-$seed-promise-durable
equal "$(cd names && echo ./*.run)" "./$name-2.run ./$name-3.run ./$name.run" "the saved runs"
equal "$(find names -name '*.tmp')" "" "temporary files"

# The directory is not UTF-8 and a shell would split its name, or it looks like an option.
odd=$(printf "odd \377'\$(x)")
expect_json 1 'findings | length == 1' run --node mutant:P01 --seeds 1..50 --out "$odd"
iconv -f UTF-8 -t UTF-8 out >converted || fail "the JSON is not UTF-8"
exits 1 replay "$odd"/*.run
reproduces
expect 1 "scenario:  ./-found/" run --node mutant:P01 --seeds 1..50 --out -found

# A stall names what the cluster waits for and the state of each node.
expect 3 "stalled progress" run --node mutant:T03 --seeds 1..300 --nodes 3..5 --check progress --no-shrink --out stalls -v
cp out stall.txt
stall='finding | .kind == "stalled" and (.waits_for[0] | test("^n[1-9] .* n[1-9]$")) and (.state | length) >= .nodes
    and (.state[0] | startswith("n1 (")) and any(.state[]; test("^n[1-9] \\(live quorum\\) leads term [0-9]+, transfers leadership to"))'
expect_json 3 "$stall" replay stalls/*.run --no-fork
expect_json 3 "$stall" replay stalls/*.run
query 'finding | .waits_for[], .state[]' | while read -r line; do has stall.txt "    $line"; done

# A node that keeps its id after its disk was wiped violates Raft. --keep-going counts the findings of each kind.
expect_json 1 'finding.kind == "violation"' run --set wipe-same-id=1 --seeds 1..1000 --check all,-progress --no-shrink
expect 1 "violation vote-once" run --set wipe-same-id=1 --seeds 1..300 --check vote-once --keep-going --no-shrink
count=$(grep -c '^violation vote-once' out)
[ "$count" -gt 1 ] || fail "--keep-going stops at the first finding"
equal "$(awk '/^  vote-once.* +[0-9]+ +[0-9]+$/ { sum += $2 } END { print sum }' out)" "$count" "the findings in the table"
exits 0 run --set wipe-same-id=0 --seeds 1..100
finish
