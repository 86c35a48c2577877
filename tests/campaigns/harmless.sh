#!/bin/sh
# harmless.sh RAFTSIM - a run continues past a finding that a known entry marks as harmless, and a later bug in it is still reported.
# suite: all
# also: sanitizers
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq xmllint

# ---- a harmless bug alone ----

# With slow clients and long partitions, half of the seeds show the bug.
build_node stays
stays=check-quorum/leads-without-quorum
set -- run --node ./stays.so --seeds 1..30 --nodes 3 --steps 600 --profile split --set check-quorum=on --no-shrink \
    --set client=200ms --set fault=300ms
expect_json 1 "findings | length >= 3 and all(.signature == \"$stays\")" "$@" --keep-going
cp out all.json
count=$(query summary.failures)
expect_json 0 'summary.continued == 0' "$@" --check all,-check-quorum
complete="summary.digest == \"$(query summary.digest)\""

# The runs are as long as without the check. Each counts once, although it may have the finding many times.
echo "$stays | Leaders stay | | harmless" >known
counted="summary | .known == 0 and .failures == 0 and .continued == $count and .known_entries[\"$stays\"].runs == $count"
expect_json 0 "($counted) and $complete" "$@" --known known -j 3 --check-determinism
for shard in 1 2; do exits 0 "$@" --known known --shard $shard/2 --format json && mv out $shard.json; done
expect_json 0 "($counted) and $complete" merge 1.json 2.json
expect 0 "note: $count runs continued past a harmless finding" "$@" --known known --junit known.xml --update-rates
prints "30 passed"
valid_junit known.xml
matches known.xml "name=\"$stays\".*<skipped"
has known "rate $count/30"

# The runs of a shard without the file have ended at the finding.
expect_json 0 "summary | .known == $count and .continued == 0" merge all.json --known known

# Conditions apply as to any entry.
echo "$stays | Leaders stay | | when voters=1 | harmless" >known
expect 1 "not the known finding" "$@" --known known

# ---- a later bug in the same run ----

# This leader counts its copy of an entry before it is durable. In one of 150 runs, a crash then loses the entry.
early=commit-quorum/too-few-copies@not-synced lost=leader-completeness/elected-without-entry
set -- run --node hosted:C15 --nodes 1 --check commit-quorum,leader-completeness
echo 'commit-quorum/* | An early commit | | harmless' >known
expect_json 1 "finding.signature == \"$lost\" and summary.continued > 0" "$@" --seeds 1..1500 --known known
seed=$(query finding.seed) step=$(query finding.before_shrinking.step) again=$(query finding.again)
saved=$(query finding.artefact) scenario=$(query finding.scenario)
expect_json 1 "finding | .check == \"commit-quorum\" and .step < $step" "$@" --seed "$seed" --no-shrink --out first

# The printed command, the saved run and the scenario show it without the file.
command_exits 1 sh -c "$again --no-shrink --out again"
prints "violation leader-completeness (Raft 5.4) at step $step" "note: ignored signatures: commit-quorum/"
expect 1 "violation leader-completeness" replay "$saved"
expect_json 1 ".[0].signature == \"$lost\"" replay "$scenario" --expect pass
has "$scenario" "ignore $early"
exits 0 fmt --check "$scenario"
exits 0 shrink "$scenario" -o shorter.scn --time 1
still_fails shorter.scn
expect 1 "violation leader-completeness" "$@" --seed "$seed" --known known --no-shrink --export exported.scn --trace --last 1
matches out "^ +$step "
expect_json 1 ".[0].signature == \"$lost\"" replay exported.scn --expect pass

# The scenario of an entry passes the harmless findings of other entries, but not those that end a run.
edit "$scenario" lost.scn '/^ignore /d'
expect_json 1 '.[0].warnings[0].signature == "commit-quorum/too-few-copies"' replay lost.scn --expect pass
printf '%s\n' 'commit-quorum/* | An early commit | lost.scn | harmless' "$lost | An entry is lost | lost.scn" >known
expect_json 0 'summary | .known == 1 and .continued == 1' "$@" --seed "$seed" --known known
edit known fatal 's/ | harmless//'
expect 1 "lost.scn now fails with commit-quorum/" "$@" --seed "$seed" --known fatal

# Only the variant of the entry is passed.
expect 1 " explain $early" "$@" --seed "$seed" --no-shrink --ignore commit-quorum/too-few-copies@deleted

# ---- outcomes that cannot be ignored ----

for pattern in 'election-safety/*' election-safety/two-leaders 'acknowledged/*' 'panic/*' hung; do
    echo "$pattern | A test | | harmless" >known
    rejects "known:1: 'harmless' needs a pattern that matches only messages of 'raftsim list ignorable'" run --known known
done
rejects "that message is no early warning" run --ignore election-safety/two-leaders
rejects "expected a signature of 'raftsim list ignorable'" run --ignore 'commit-quorum/*'
printf '%s\n' 'ignore election-safety/two-leaders' 'cluster 3' >wrong.scn
expect 2 "that message is no early warning" replay wrong.scn
expect 0 election-safety/too-few-votes list ignorable
lacks out two-leaders
finish
