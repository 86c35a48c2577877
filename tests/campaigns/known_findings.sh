#!/bin/sh
# known_findings.sh RAFTSIM - --known accepts the listed findings in run, merge and check-node, and nothing else.
# suite: all
# also: sanitizers
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require xmllint

# The campaign begins with the violation, because some of its other runs are undecided.
set -- --node mutant:C01 --nodes 3 --steps 500 --check commit-quorum
search 40 '.signature == "commit-quorum/old-term-entry"' "$@"
set -- "$@" --seeds "$seed..$((seed + 99))" --no-shrink
exits 1 run "$@" --keep-going --format json
cp out all.json
failures=$(query 'summary.failures')
old=$(query 'findings | map(select(.signature == "commit-quorum/old-term-entry")) | length')
seeds=$(query 'findings | map(select(.signature == "commit-quorum/old-term-entry") | .seed) | .[:8]')
[ "$old" -gt 1 ] || fail "the campaign has only $old findings"

# The printed line accepts the finding, once it has a reason.
expect 1 "to accept it, add this line to a --known file: commit-quorum/old-term-entry | REASON" run "$@" -v
sed -n 's/.*--known file: //p' out >known
rejects "known:1: the entry needs a reason" run "$@" --known known
printf '\357\273\277# Saved on Windows.\r\n\r\ncommit-quorum/* | issue <7>\r\nundecided | a full log\r\nhung | never\r\n' >known
for jobs in 1 3; do
    expect_json 0 "(findings | length) == 0 and (summary | .runs == 100 and .failures == 0 and .known == $failures and
        (.known_entries[\"commit-quorum/*\"] | del(.unrated_runs)) == {reason: \"issue <7>\", runs: $old, seeds: $seeds})" \
        run "$@" --known known -j $jobs --out clean
done
[ ! -e clean ] || fail "a known finding was saved"
expect 0 "known: $old x commit-quorum/*: issue <7>" run "$@" --known known --junit known.xml
matches out "^note: no finding matched line .*5 of known$"
matches out "^$((100 - failures)) passed, 0 failed, $failures known \("
valid_junit known.xml
has known.xml "<skipped message=\"known finding in $old of the runs: issue &#60;7&#62;\"/>"

# Another message of the same check is a new finding.
echo "commit-quorum/too-few-copies | another bug" >other
expect_json 1 'finding.signature == "commit-quorum/old-term-entry" and summary.known == 0' run "$@" --known other

# A crash can be known, and the campaign continues after it.
build_node dies
expect 1 "to accept" run --node ./dies.so --no-shrink -v
sed -n 's/.*--known file: \(.*\)REASON/\1a crash/p' out >crash
expect_json 0 'summary | .runs == 9 and .known > 1' run --node ./dies.so --seeds 1..9 --known crash
exits 1 check-node ./dies.so
expect 0 "known: " check-node ./dies.so --known crash
matches out '^[0-9]+ passed, 0 failed, [0-9]+ known'
exits 1 check-node ./dies.so --known other
echo "promise-durable/* | always" >always
expect 0 "warning: every run ended early" run --node mutant:P01 --nodes 3 --profile calm --seeds 1..3 --known always

# Shards that accept findings merge like shards whose findings the merge accepts.
for shard in 1 2; do
    exits 0 run "$@" --known known --shard $shard/2 --format json
    cp out $shard.json
done
accepted="(findings | length) == 0 and (summary | .runs == 100 and .failures == 0 and .known == $failures and
    .known_entries[\"commit-quorum/*\"].runs == $old)"
expect_json 0 "$accepted" merge 1.json 2.json
expect_json 0 "$accepted" merge 1.json 2.json --known known
expect_json 0 "$accepted" merge all.json --known known
expect_json 1 "summary.failures == $failures" merge all.json --known other
exits 1 run "$@" --format json
cp out stopped.json
expect 3 "a shard stopped at a known finding" merge stopped.json --known known

# An entry is stale if its scenario passes. The node that the scenario names is not loaded.
mkdir list
edit "$root/fuzz/mutants/scenarios/C01.scn" list/bug.scn 's,^node .*,node ./missing.so,'
printf 'commit-quorum/old-term-entry | figure 8 | bug.scn\nundecided | a full log\n' >list/known
exits 0 run "$@" --known list/known
printf '%s\n' 'node ./missing.so' 'mode manual' 'timeout n1' settle >list/fixed.scn
echo 'commit-quorum/old-term-entry | figure 8 | fixed.scn' >list/known
expect 0 "warning: list/known:1: stale entry: list/fixed.scn no longer fails" run --seeds 1..3 --known list/known
expect 0 "stale entry" check-node raft --known list/known
exits 2 run --seeds 1..3 --known list/known --format json --warnings-as-errors
cp out stale.json
expect 2 "stale entry" merge stale.json
# A new bug may be why the scenario passes, so its finding decides the exit code.
expect 1 "stale entry" run --node hosted:M06 --no-shrink --known list/known --warnings-as-errors
prints "suspect configuration"

# A scenario that fails in another way is a new finding, in every format and after a merge.
printf 'vote-once/* | wrong | bug.scn\ncommit-quorum/* | all\nundecided | full\n' >list/known
expect 1 "list/known:1: new finding: list/bug.scn now fails with commit-quorum/old-term-entry" run "$@" --known list/known --junit other.xml
valid_junit other.xml
has other.xml '<failure type="known-scenario"'
command_exits 1 sh -c "$(sed -n 's/.*; reproduce: //p' err)"
prints "commit-quorum"
for shard in 1 2; do
    expect_json 1 'records("error") | map([.kind, .exit]) == [["known-scenario", 1]]' run "$@" --known list/known --shard $shard/2
    cp out $shard.json
done
expect_json 1 'records("error") | length == 1' merge 1.json 2.json
expect 3 "new finding" check-node mutant:C01 --known list/known
printf 'commit-quorum/old-term-entry | wrong | bug.scn | when voters=1\ncommit-quorum/* | all\nundecided | full\n' >list/known
expect 1 "old-term-entry, but without 'voters=1' (the run had " run "$@" --known list/known
echo "vote-once/* | wrong | $root/fuzz/mutants/scenarios/C10.scn" >list/known
expect 3 "now fails with progress/" run --node mutant:C10 --seeds 1..1 --no-shrink --known list/known

# A reason may begin like a clause, and so may the name of a scenario that exists.
cp list/bug.scn list/harmless
cp list/bug.scn 'list/when a, b=1'
printf 'commit-quorum/old-* | rate 1/2 | harmless\ncommit-quorum/* | when #1, "a" = b | when a, b=1\npanic/*crc-mismatch* | wildcards |\nundecided | full\n' >list/known
expect 0 "known: $old x commit-quorum/old-*: rate 1/2" run "$@" --known list/known
echo "vote-once/* | wrong | gone.scn" >list/known
expect 2 "list/known:1: cannot read the scenario list/gone.scn" run --known list/known

# A clause may stand in any field. No run has 9 voters, so these entries accept nothing.
for fields in 'when voters=9' 'a bug | when voters=9' 'when voters=9 | a bug' 'a bug | | when voters=9'; do
    echo "commit-quorum/* | $fields" >clauses
    expect 1 "clauses:1 needs 'voters=9'" run "$@" --known clauses
done
printf 'commit-quorum/* | when voters=3 | a bug\nundecided | full\n' >clauses
expect 0 "x commit-quorum/* when voters=3: a bug" run "$@" --known clauses
printf 'commit-quorum/* | when many leaders\nundecided | harmless\n' >clauses
expect 0 "warning: clauses:1: 'when many leaders' is no list of conditions" run "$@" --known clauses

exits 0 run "$@" --known clauses --format json && mv out doubtful.json
expect 0 "is no list of conditions" merge doubtful.json

while IFS=';' read -r line error; do
    printf '%b\n' "$line" >bad
    rejects "$error" run --known bad
done <<'END'
* | everything;bad:1: a pattern starts with the name of a check
aborted/SIGABRT/* | any assertion;a crash needs its signal
nondeterminism | flaky;nondeterminism cannot be accepted
vote-once | whole;the pattern is incomplete
vote-once/typo | reason;no such message
vote-once/*;needs a reason
vote-once/*\treason;only '|' separates fields
hung # reason;only '|' separates fields
# comment\rhung\r;bad:2: the entry needs a reason
vote-once/*typo | reason;no such message
panic/typo*crc | reason;no such message
hung | a | when crsh;bad:1: invalid condition 'crsh'
hung | when crsh;bad:1: invalid condition 'crsh'
hung | when crash, any snapshto;bad:1: invalid condition 'any snapshto'
hung | a | rate high;bad:1: invalid rate
hung | a | harmless;bad:1: 'harmless' needs a pattern
hung | REASON | when crash;needs a reason
hung | a | b | c;each field is 'when CONDITIONS'
pre-vote/* | a | | harmless | harmless;two clauses of the same kind
hung | a\nhung | b;bad:2: an earlier entry has the same pattern
h\0000u;line 1 is not text in UTF-8
END
head -c 5000 /dev/zero | tr '\0' x >bad
rejects "more than 4096 bytes" run --known bad
rejects "cannot open missing: No such file" merge all.json --known missing
rejects "Is a directory" run --known list
: >empty
exits 0 run --seeds 1..3 --known empty
finish
