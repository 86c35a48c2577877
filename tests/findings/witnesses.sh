#!/bin/sh
# witnesses.sh RAFTSIM - a finding about a commit, a read or a vote shows its consequence, and a safe design that fails is told the way out.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

# ---- the report prefers a case with a witness ----

lost='^  consequence: n[0-9].* could now elect n[0-9], which lacks entry [0-9]+ \(.*\), so that committed write can be lost$'
expect_json 1 'finding.witness == false and (finding.evidence[-1].text | startswith("consequence: none in this run"))' \
    run --node hosted:C01 --no-shrink
exits 1 run --node hosted:C01 --out figure8 -j 1
matches out "$lost"
has figure8/*.scn "in which this finding has a witness"
lacks out "early warning"
has figure8/hosted_C01-*.html "can be lost"
exits 1 run --node hosted:C01 --out parallel -j 2 -v
prints "first found in: seed 1,"
equal "$(cat parallel/*.scn)" "$(cat figure8/*.scn)" "the scenario with two workers"
sed '/^expect violation/d' figure8/*.scn >kept.scn
exits 1 replay kept.scn
matches out "$lost"
exits 0 replay kept.scn --node hosted:raft

expect 1 "before the read began, and the read would miss its writes" run --node hosted:RD01 --check read-quorum --no-shrink
expect 1 " lead term " run --node hosted:P02 --check vote-once

# ---- a safe design that the rules do not know ----

# Half of an even number of voters commits, and elections still need a majority.
half='s/if (is_quorum(n, copies)) commit_to/if (2 * __builtin_popcountll(copies) >= __builtin_popcountll(n->sim.config.voters)) commit_to/'
template half "$half"
set -- --node ./half.so --nodes 4 --seeds 1..40
expect 1 "consequence: none in this run" run "$@" --no-shrink
prints commit_quorum "--ignore commit-quorum/too-few-copies"
exits 1 run "$@" --no-shrink -v
command_exits 0 sh -c "$(sed -n 's/^  note: this is an early warning; .* run: //p' out) --seeds 1..20"
prints "level 0;"
exits 0 run "$@" --ignore commit-quorum/too-few-copies
template declared "$half" 's/^    \.start = start,/& .commit_quorum = {[4] = 2},/'
exits 0 run --node ./declared.so --nodes 4 --seeds 1..40
expect_json 1 'finding.check == "committed-durability" and finding.witness' \
    run --node hosted:C15 --ignore commit-quorum/too-few-copies --check commit-quorum,committed-durability --no-shrink

template noops 's/LOG_MAX = 512/LOG_MAX = 1 << 20/' \
    's/if (n->role == HOST_LEADER) replicate_to_all(n);/if (n->role == HOST_LEADER) append(n, \&(struct entry){.term = n->term});/'
expect 3 "or run with --level 1" run --node ./noops.so --seed 1
exits 0 run --node ./noops.so --seeds 1..20 --level 1

# ---- the note about harm belongs to the message ----

expect 0 "early warning" explain state-machine-safety/commit-wrong-entry
expect 0 "protects availability" explain pre-vote/too-few-pre-votes
exits 0 explain election-safety/two-leaders
lacks out "early warning"
expect 0 "no longer has that rule" explain election-safety/follows-unelected-node
echo "election-safety/follows-unelected-node | An entry of an earlier release" >known.txt
exits 0 run --node hosted:raft --seeds 1..5 --known known.txt
finish
