#!/bin/sh
# signatures.sh RAFTSIM - every command reports a violation with the same signature and fields, and findings are grouped by
# signature.
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

# Users store signatures, so none may disappear.
exits 0 list signatures
cut -d ' ' -f 1 out >listed
grep -vxFf listed "$data/signatures.txt" >missing
is_empty missing

# ---- one violation in each command ----

vote='.signature == "promise-durable/vote-not-durable" and (.fields | keys == ["candidate", "node", "reason", "term"])'
expect_json 1 "finding | $vote" run --node mutant:P01 --seeds 1..50
# shellcheck disable=SC2016 # The variable is for jq.
holds 'finding | .fields as $f | .text | startswith("n\($f.node) sent a vote for n\($f.candidate) in term \($f.term), ")'
saved=$(query finding.artefact) report=$(query finding.report)
grep -v '^expect violation' "$(query finding.scenario)" >unexpected.scn
has "$report" '"violation":{"message":"vote-not-durable","fields":{"node":'
expect_json 1 "finding | $vote" replay "$saved"
expect_json 1 "records(\"scenario\")[0] | $vote" replay unexpected.scn
expect_json 1 "finding | $vote" explore --node mutant:P01 --timeouts 1 --proposals 0
expect_json 1 "any(records(\"situation\")[]; $vote)" check-node mutant:P01
holds 'all(records("situation")[] | select(.answer == "held"); .signature == null and .fields == null)'
expect_json 1 'any(records("known-bug")[]; .signature == "commit-quorum/too-few-copies" and .fields.count < .fields.size)' \
    check-node mutant:C15 --known-bugs

expect_json 3 'finding | .signature == "progress/not-converged/transfer" and .fields.waiting_for == "transfer"' \
    run --node mutant:T03 --nodes 3 --no-shrink

# ---- two messages of one check ----

# This node skips terms in its third election, and applies entry 9 before it commits it.
naive two 's/become_follower(n, n->term + 1);/become_follower(n, n->term + (n->term == 2 ? 3 : 1));/' \
    's/^    n->commit = index;/    n->commit = index - (index == 9);/'
expect_json 1 '[findings[].signature] | unique == ["contract/apply-beyond-commit", "contract/term-jump"]' \
    run --node ./two.so --seeds 1..30 --nodes 3 --keep-going
cp out shard.json
holds '[findings[] | select(.scenario != null).signature] | length == 2 and .[0] != .[1]'
expect 1 contract/term-jump merge shard.json --out merged
prints contract/apply-beyond-commit
for scenario in merged/merged-contract.scn merged/merged-contract-*.scn; do
    grep -v '^expect violation' "$scenario" >unexpected.scn
    exits 1 replay unexpected.scn --node ./two.so --format json
    query 'records("scenario")[0].signature'
done >shrunk
equal "$(tr '\n' ' ' <shrunk)" "contract/apply-beyond-commit contract/term-jump " "the signatures of the shrunk scenarios"
finish
