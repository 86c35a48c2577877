#!/bin/sh
# held_properties.sh RAFTSIM - a passing summary names the safety properties that held, and none that was off or violated.
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

# held LINE ARGUMENT... - raftsim passes, and prints that line.
held() {
    line=$1
    shift
    exits 0 "$@"
    equal "$(grep ^held out)" "$line" "raftsim $*"
}

logs='leader append-only, log matching, leader completeness'
held "held: election safety, $logs, state machine safety" run --seeds 1..20
lacks out 'not checked'

set -- run --node hosted:raft --seeds 1..5
held "held: election safety, $logs, state machine safety" "$@"
held 'held: election safety, state machine safety' "$@" --level 1
prints "not checked: $logs (logs are hidden)"
held 'held: state machine safety' "$@" --level 0
held 'held: log matching' "$@" --check log-matching
held '' "$@" --check vote-once
held "held: $logs, state machine safety" "$@" --ignore election-safety/too-few-votes

edit "$root/sdk/c/template/node.c" wrong.c 's/ && is_up_to_date//'
library wrong.c wrong.so -O0 -I"$root/sdk/c/include"
set -- run --node ./wrong.so --nodes 1..3 --seeds 1..60 --no-shrink
exits 1 "$@" --keep-going
lacks out 'log matching'
echo 'leader-completeness/* | any log wins' >known
held 'held in the runs that passed: election safety, leader append-only, log matching, state machine safety' "$@" --known known

library "$data/kv_store.c" store.so -O0 -I"$root/sdk/c/include" -I"$root/sdk/c/template"
set -- run --node ./store.so --seeds 1..2 --level 0
held 'held: linearizability of each key' "$@"
exits 0 "$@" --shard 1/1 --format json
mv out shard.json
held 'held: linearizability of each key' merge shard.json
finish
