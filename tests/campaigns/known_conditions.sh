#!/bin/sh
# known_conditions.sh RAFTSIM - an entry accepts only the findings whose runs meet its conditions, and a new finding does not shrink
# into a known one.
# suite: all
# also: sanitizers
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require xmllint

signature=commit-quorum/too-few-copies
# Slow disks make the bug so frequent that each condition below holds in at least ten findings on average, and fails in as many.
set -- --node hosted:C15 --profile swarm --set sync-time=0..40ms --seeds 1..120 --steps 300 --check commit-quorum --no-shrink --keep-going
exits 1 run "$@" --format json
cp out all.json
all=$(query 'summary.failures')

# accepts CONDITIONS FILTER ARGUMENT... - run and merge accept the findings whose circumstances meet the jq filter, and only those.
accepts() {
    echo "$signature | a bug | | when $1" >known
    others=$(query "findings | map(select(.circumstances | $2 | not) | .seed)" all.json)
    count=$((all - $(echo "$others" | jq length)))
    if [ "$count" -eq 0 ] || [ "$count" -eq "$all" ]; then fail "'$1' holds in $count of $all findings"; fi
    pattern="$signature when $1"
    shift 2
    # A campaign adds a finding, and an error, if a shrunk run misses the conditions.
    expect_json 1 "(records(\"error\") | length) as \$other | (findings | map(.seed)) as \$seeds | \$seeds[:(\$seeds | length) - \$other] == $others and
        summary.known_entries[\"$pattern\"].runs == $count" run "$@" --known known
    expect_json 1 "(findings | map(.seed)) == $others and summary.known_entries[\"$pattern\"].runs == $count" merge all.json --known known
}
accepts 'voters=3' '.voters | any(. == 3)' "$@"
accepts 'voters>=4, batch-max<=4' '(.voters | any(. >= 4)) and .settings["batch-max"] <= 4' "$@"
accepts 'drift!=0%' '.settings.drift != 0' "$@"
accepts 'any crash' '.events | has("crash")' "$@"
# shellcheck disable=SC2016 # a variable of jq
accepts 'any pre-vote=off' '.settings | . as {"pre-vote": $mask} | [range(1; .nodes + .spares + 1)] | any($mask / pow(2; . % 8) | floor % 2 == 0)' "$@"
accepts 'transfer' '.involved - (.events.transfer // []) != .involved' "$@"

# Entries share a pattern, and each has its own count.
printf '%s\n' "$signature | small | | when voters<=3" "$signature | large | | when voters>=4" >known
expect 0 "x $signature when voters<=3: small" run "$@" --known known --junit known.xml
prints "x $signature when voters>=4: large" "0 failed, $all known"
has known.xml "name=\"$signature when voters&#62;=4\""

# Every format names the condition that was not met.
echo "$signature | a bug | | when voters>=1, disk=sectors" >known
unmet="known:1 needs 'disk=sectors': the run had disk=records"
expect 1 "not the known finding: $unmet" run "$@" --known known --junit unmet.xml
valid_junit unmet.xml
has unmet.xml "the run had disk=records"
expect_json 1 "finding.unmet_conditions == [\"$unmet\"]" run "$@" --known known
expect 1 "$unmet" merge all.json --known known --junit merged.xml
has merged.xml "the run had disk=records"

# The results of earlier versions have no circumstances, so only an entry without conditions accepts them.
jq -c 'del(.circumstances)' all.json >old.json
echo "$signature | a bug | | when voters>=1" >known
expect 3 "no shard has shrunk a run" merge all.json --known known
expect 1 "the circumstances of the run were not recorded" merge old.json --known known

# The printed line has the conditions of the shrunk scenario. It accepts the finding and that scenario, but not the same signature from a
# node that needs no snapshot to forget its vote.
set -- --seeds 1..100 --check vote-once
expect 1 "vote-once/vote-forgotten | REASON | when " run --node hosted:P07 "$@" --out p07 -v
scenario=$(echo p07/*.scn)
sed -n "s,.*--known file: \(.*\)REASON |,\1a bug | $scenario |,p" out >known
matches known 'when.* install'
seed=$(sed -n 's/.* run --seed \([0-9]*\) .*/\1/p' out)
expect 0 "1 known" run --node hosted:P07 --seed "$seed" --check vote-once --known known
echo "vote-once/vote-forgotten | a bug | | when install" >known
expect 1 "needs 'install'" run --node hosted:E03 "$@" --known known --no-shrink

# The shrinker prefers three voters. A finding is new here only with four or more, so it keeps them, also when `shrink` continues.
set -- --node hosted:P03 --seed 1 --nodes 5 --profile calm --check all,promise-durable
exits 1 run "$@" --out free
matches free/*.scn '^cluster [123]$'
echo "promise-durable/* | a bug | | when voters<=3" >known
expect 1 "REASON | when voters>=4" run "$@" --known known --out kept
matches kept/*.scn '^cluster 4$'
exits 0 shrink kept/*.scn --known known
matches out '^cluster 4$'
exits 0 shrink kept/*.scn
matches out '^cluster [123]$'

# A crash has the circumstances of its dead process, and shrinks within them, too. An option of the node is a setting like any other.
build_node fragile dies.so
set -- --node ./dies.so --seeds 1..50 --steps 50
expect 1 "REASON | when fragile!=7" run "$@" -v
pattern=$(sed -n 's/.*--known file: \(.*\) | REASON.*/\1/p' out)
echo "$pattern | a crash | | when fragile!=7" >known
expect_json 0 'summary.known > 1' run "$@" --known known
echo "$pattern | a crash | | when fragile=8" >known
expect 1 "needs 'fragile=8': the run had fragile=9" run "$@" --known known --out nine
has nine/*.scn "set option fragile 9"
exits 1 run "$@" --keep-going --no-shrink --format json
cp out dies.json
expect_json 1 'summary.known > 0 and (findings | all(.circumstances.options.fragile == 9))' merge dies.json --known known
echo "hung | a | | when fragile=6" >bad
rejects "bad:1: invalid condition 'fragile=6': expected 'voters', a setting" run "$@" --known bad
prints "fragile=7|8|9"

while IFS=';' read -r conditions error; do
    echo "hung | a | | when $conditions" >bad
    rejects "$error" run --known bad
done <<'END'
crashes;one of the events crash, power-loss
crash,;invalid condition ''
voters=0;a number of voters in 1..63
voters>1;one of = != <= >=
voters = 1;without spaces
any voters=1;'any' needs an event
lease=soon;invalid value 'soon' for lease
latency=1ms..2ms;such as latency-max
pre-vote!=on;expected pre-vote=on or pre-vote=off
leese=1;invalid condition 'leese=1'
leese=on;it names no setting
crash | when joint;two clauses of the same kind
END
printf 'hung | a\nhung | b | | when crash\n' >bad
rejects "bad:2: an earlier entry has the same pattern" run --known bad
finish
