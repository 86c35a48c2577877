#!/bin/sh
# recovery_times.sh RAFTSIM - a campaign reports how long the cluster takes to recover, and `--base` warns if that has become much slower.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

# ---- one campaign ----

set -- run --node hosted:raft --steps 200
exits 0 "$@" --seeds 1..100
matches out '^recovery, in election timeouts: median [0-9.]+, worst [0-9.]+ \(seed [0-9]+\)$'
expect_json 0 'summary.recovery | .runs == 100 and (.distribution | map(.[1]) | add) == 100 and 0 < .median and .median < .worst' \
    "$@" --seeds 1..100 -j 1
holds 'summary.recovery | .distribution[-1][0] <= .worst and .worst <= 1.125 * .distribution[-1][0]'
recovery=$(query summary.recovery)
expect_json 0 "summary.recovery == $recovery" "$@" --seeds 1..100 -j 3
expect_json 0 "summary.recovery.worst == $recovery.worst" "$@" --seed "$(query summary.recovery.worst_seed)"
for shard in 1 2; do exits 0 "$@" --seeds 1..100 --shard $shard/2 --format json && mv out $shard.json; done
expect_json 0 "summary.recovery == $recovery" merge 1.json 2.json
edit 2.json broken.json 's/"distribution":\[\[/&"x",/'
exits 2 merge 1.json broken.json

# A run that fails has not recovered.
expect_json 1 'summary.recovery == null' run --node hosted:P01 --seed 1 --no-shrink

# ---- two builds ----

# node NAME SCRIPT... - builds the C template, edited by the sed scripts.
node() {
    _name=$1
    shift
    template "$_name" 's/ | HOST_PROMPT_REPLICATION//' "$@"
}
timeouts() { echo "s/^    *\.level = .*/& .election_min_us = ${1}000, .election_max_us = ${2}000, .heartbeat_us = ${3}000,/"; }
node old "$(timeouts 150 300 30)"
node shorter "$(timeouts 50 100 10)"
node longer "$(timeouts 750 1500 150)"
# A new leader refuses commands for 15 election timeouts.
node slow "$(timeouts 150 300 30)" 's/^    enum host_role role;/&\n    uint64_t open_us;/' \
    's/^    n->role = HOST_LEADER;/&\n    n->open_us = n->sim.host->now_us + 15 * n->sim.config.election_max_us;/' \
    '/^static void propose(/,/^}/s/^    struct node \*n = node;/&\n    if (n->sim.host->now_us < n->open_us) return n->sim.host->reply(n->sim.host, request, HOST_REFUSED, n->leader);/'
set -- --seeds 1..200 --steps 200

expect 0 "base ./old.so, 200 seeds" run --node ./slow.so --base ./old.so "$@"
matches out '^warning: recovery has become much slower: 50 % of the runs need at least [0-9.]+ election timeouts, against [0-9.]+ in the base; .*; see .*\.scn$'
exits 0 replay raftsim-out/*-slow-recovery.scn
expect_json 3 'records("error") | map(.kind) == ["slow-recovery"]' run --node ./slow.so --base ./old.so "$@" --warnings-as-errors
for shard in 1 2; do exits 0 run --node ./slow.so --base ./old.so "$@" --shard $shard/2 --format json && mv out $shard.json; done
expect 0 "recovery has become much slower" merge 1.json 2.json

pairs='old:slow shorter:old longer:old'
if is_full; then pairs="$pairs old:old old:shorter old:longer"; fi
for pair in $pairs; do
    expect_json 0 'records("warning") | all(.kind != "slow-recovery")' run --node "./${pair%:*}.so" --base "./${pair#*:}.so" "$@"
done
finish
