#!/bin/sh
# known_warnings.sh RAFTSIM - a scenario that no longer applies, and a hit of an entry with the rate 0, are warnings.
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

# No packet is in flight, so the scenario shows nothing about its bug.
printf '%s\n' 'mode manual' 'deliver n1 -> n2' >impossible.scn
echo 'vote-once/* | a bug | impossible.scn' >known
set -- run --seeds 1..2 --steps 10 --known known
expect 0 "warning: known:1: impossible.scn no longer applies: 1 of its actions is impossible" "$@"
lacks out "stale entry"
expect 2 "no longer applies" "$@" --warnings-as-errors
for shard in 1 2; do exits 0 "$@" --shard $shard/2 --format json && mv out $shard.json; done
expect_json 0 'records("warning") | map(select(.kind == "stale-entry")) | length == 1' merge 1.json 2.json
expect 2 "no longer applies" merge 1.json 2.json --warnings-as-errors

# One hit is no significant excess, and the rate need not even be testable.
set -- run --node mutant:P01 --nodes 3 --check promise-durable
exits 1 "$@" --no-shrink --format json
seed=$(query finding.seed)
rm -r raftsim-out
echo 'promise-durable/* | rare | | rate 0/100' >known
set -- "$@" --seeds "1..$seed" --known known
expect 0 "warning: known:1: promise-durable/* accepted 1 run, although its rate is 0/100" "$@"
scenario=$(sed -n 's/.*with the known bug: //p' out)
expect 3 "suspect promise-durable" replay "$scenario" --expect pass
expect 3 "Its seed is $seed; shrink it with: " "$@" --no-shrink --warnings-as-errors
command_exits 1 sh -c "$(sed -n 's/.*shrink it with: //p' err)"
exits 0 "$@" --no-shrink --format json && mv out all.json
expect 0 "although its rate is 0/100" merge all.json
prints "run --seed $seed "
echo 'promise-durable/* | rare | | rate 1/100' >known
exits 0 "$@"
lacks out "although"
finish
