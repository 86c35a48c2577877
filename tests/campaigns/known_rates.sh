#!/bin/sh
# known_rates.sh RAFTSIM - --update-rates measures the rates of known findings, and a campaign or a merge fails if one is exceeded.
# suite: all
# also: sanitizers
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require xmllint

# Only the rates change: not the comments, the line breaks, the other clauses or the permissions.
set -- --node mutant:C15 --check commit-quorum --steps 300
options="--steps 300 --check commit-quorum"
write() { printf '\357\273\277# rate 1/2 | kept\r\n\r\ncommit-quorum/* | rate of 3/4%s \r\n  hung | b |  | %s  | when crash\nundecided | c |%s' "$@"; }
write '' 'rate 5/6' '' >known
chmod 640 known
exits 0 run "$@" --seeds 1..100 --known known --update-rates --format json
runs=$(query 'summary.known_entries["commit-quorum/*"] | .runs - .unrated_runs')
seeds=$(query 'summary | .runs - .sometimes["run of the adversary"]')
holds "$runs < summary.known and $seeds < 100"
rest="100 with-adversary $options"
write " | rate $(query summary.known)/$rest" "rate 0/$rest" " | rate 0/$rest" >expected
cmp known expected || fail "the rewritten file differs: $(cat known)"
equal "$(stat -c %a known)" 640 "the permissions"
expect_json 0 'records("warning") == [] and summary.known > 0' run "$@" --seeds 101..200 --known known

# A merge of all shards writes the same rates.
write '' 'rate 5/6' '' >known
for shard in 1 2; do
    exits 0 run "$@" --seeds 1..100 --known known --shard $shard/2 --format json
    cp out $shard.json
done
expect 3 "the file was not changed: the campaign is incomplete" merge 1.json --known known --update-rates
exits 0 merge 1.json 2.json --known known --update-rates
cmp known expected || fail "the merge wrote other rates: $(cat known)"

# Nothing is written from a campaign that is no fair sample.
expect 3 "fewer than 16 runs" run "$@" --seeds 1..3 --known known --update-rates
expect 3 "the campaign stopped at a finding" run --node hosted:P03 --no-shrink --known known --update-rates
rejects "use it with 'merge'" run "$@" --known known --update-rates --shard 1/2
rejects "--update-rates needs --known" run --update-rates
cmp known expected || fail "the file was changed"

# An excess fails the campaign in every format. Shards leave the test to the merge, which needs no file.
set -- "$@" --seeds 1..100 --known known
echo "commit-quorum/* | rare | | rate 10/1000 $options" >known
excess="commit-quorum/* accepted $runs of $seeds runs, but its rate 10/1000 predicts 0.6"
expect 3 "known:1: $excess" run "$@" --no-shrink --junit excess.xml
prints "which its rate leaves out, it accepted "
valid_junit excess.xml
has excess.xml '<failure type="rate"'
command_exits 1 sh -c "$(sed -n 's/.*shrink one with: //p' err) --no-shrink"
expect_json 3 'records("error") | map([.kind, .exit]) == [["rate", 3]]' run "$@" --no-shrink
for shard in 1 2; do
    exits 0 run "$@" --shard $shard/2 --format json
    cp out $shard.json
done
expect 3 "$excess" merge 1.json 2.json
prints "--node mutant:C15"
exits 0 merge 1.json 2.json --known expected

# A merge that accepts the findings itself leaves out the same runs.
exits 1 run --node mutant:C15 --check commit-quorum --steps 300 --seeds 1..100 --keep-going --no-shrink --format json
cp out all.json
expect 3 "$excess" merge all.json --known known

# A rate says nothing about other options.
expect 0 "note: the rates that were measured with $options are not checked in a campaign with --nodes 3 $options" run "$@" --nodes 3

expect 0 "note: the rates of known findings are not checked: the campaign has fewer than 16 runs" run "$@" --seeds "$(query 'finding.seed | "\(.)..\(. + 8)"' all.json)"

# Stalls fail with their own exit code.
echo "progress/* | rare | | rate 0/1000 --nodes 1 --steps 20" >known
expect 3 "its rate 0/1000" run --node mutant:C10 --nodes 1 --steps 20 --seeds 1..20 --no-shrink --known known

# A new bug hides behind a condition that its runs meet by accident. Shrinking takes the condition away, and so shows the bug.
set -- --node hosted:P03 --nodes 5 --seeds 1..20 --known known
echo "promise-durable/* | only in large clusters | | when voters>=4 | rate 0/1000 --nodes 5" >known
expect 1 "has another cause: see other/" run "$@" --out other
prints "suspect promise-durable" "needs 'voters>=4'"
expect 3 "suspect promise-durable" replay other/*-promise-durable.scn --expect pass
# Without a condition to tell them apart, the user gets all the scenarios.
echo "promise-durable/* | rare | | rate 0/1000 --nodes 5" >known
expect 3 "Compare these shrunk runs with the known bug: same/" run "$@" --out same
equal "$(find same -name '*.scn' | wc -l)" 8 "the scenarios"

for rate in 1 2/1 0/0 -1/2 1/2x '1/2 of them' '1/2 with-adversaryx' 1/99999999999999999999; do
    echo "hung | a | | rate $rate" >bad
    rejects "bad:1: invalid rate" run --known bad
done
finish
