#!/bin/sh
# check_selection.sh RAFTSIM - --check selects checks, and printed commands and saved scenarios keep the selection.
# also: sanitizers
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

expect_json 1 'findings | map(select(.kind != "undecided").check) == ["election-safety"]' \
    run --node mutant:P01 --check election-safety --profile crashy --seeds 1..20000 --no-shrink

# repeats OPTIONS OPTION... - the command that repeats the finding ends with OPTIONS.
repeats() {
    expected=$1
    shift
    exits 1 run --node mutant:P01 --seeds 1..5000 --nodes 3 --no-shrink --format json "$@"
    equal "$(query 'finding.again | sub(".*--node mutant:P01 ?"; "")')" "$expected" "the command for $*"
}
repeats "--check promise-durable,recovery" --check promise-durable,recovery
repeats "--check promise-durable,recovery" --check recovery --check promise-durable
repeats "--check all,-progress" --check all,-progress
repeats "--check all,-progress" --check -progress
repeats "--check all,progress" --check all,-progress,progress
repeats "--set clients=3 --hang-after 9s" --set clients=3 --hang-after 9s
repeats "--check all,-promise-durable" --check all,-promise-durable
holds 'finding.check != "promise-durable"'

expect 1 "    check not commit-quorum" run --node mutant:C05 --nodes 3..5 --seeds 1..5000 --check all,-commit-quorum --out narrow
still_fails narrow/*.scn
expect_json 1 'finding | .kind == "violation" and .check != "commit-quorum"' replay narrow/*.run
expect_json 1 'finding.check == "commit-quorum"' replay narrow/*.run --check commit-quorum
expect 0 "check commit-quorum" shrink narrow/*.run --check commit-quorum

expect 1 "    check vote-once" explore --node mutant:P01 --check promise-durable,vote-once --out narrow
still_fails narrow/P01-*.scn
exits 0 replay narrow/P01-explored-promise-durable.scn --expect pass --check vote-once
expect 1 " --check promise-durable" replay narrow/P01-explored-promise-durable.scn --check promise-durable
finish
