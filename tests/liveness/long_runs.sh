#!/bin/sh
# long_runs.sh RAFTSIM - some default seeds have a warm-up before or after their faults, which shows leaks and narrow counters. Its findings shrink to a `load`.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

# found NAME CODE - the default campaign finds the node, and the finding replays from its saved run and from a short scenario.
found() {
    exits "$2" run --node "./$1.so" --seeds 1..3000 --out "$1"
    exits "$2" replay "$1"/*.run --node "./$1.so"
    exits 0 replay "$1"/*.scn --node "./$1.so"
    cat "$1"/*.scn >shrunk.scn
    matches shrunk.scn '^load n[1-5] [0-9]{3,4}\b'
    [ "$(grep -cv '^#' shrunk.scn)" -le 30 ] || fail "the scenario of $1 is long"
}

# quota NAME LEAK - a leader refuses commands while it has 4,096 uncommitted bytes, and counts LEAK bytes too many for each.
quota() {
    template "$1" 's/^    uint64_t votes;.*/&\n    uint64_t uncommitted;/' 's/^    n->role = HOST_LEADER;/&\n    n->uncommitted = 0;/' \
        's/^        if (e->size == 0) continue;/&\n        if (n->role == HOST_LEADER \&\& e->term == n->term) n->uncommitted -= e->size;/' \
        's/ || size > COMMAND_MAX/& || n->uncommitted + size > 4096/' "s/^    memcpy(e.command, command, size);/&\n    n->uncommitted += size + $2;/"
}
quota leaks 4
found leaks 3
quota exact 0
exits 0 run --node ./exact.so --seeds 1..400

# The node reads only 10 bits of a stored index.
template narrow 's/^        memcpy(&saved, record.bytes, sizeof saved);/&\n        if (saved.is_snapshot) saved.index %= 1024;/' \
    's/^            replace_from(n, saved.index, /            if (saved.index > last(n) + 1) return;\n&/'
found narrow 1

# A node that has installed a snapshot takes none of its own, so its log fills up after the faults.
template hoards 's/^struct node {/&\n    bool has_installed;/' 's/^            persist_snapshot(n);/&\n            n->has_installed = true;/' \
    's/^    if (n->commit == n->base/& || n->has_installed/'
exits 3 run --node ./hoards.so --seeds 1..6000 --out hoards
exits 0 replay hoards/*.scn --node ./hoards.so

# ---- the length of a run ----

long=150
expect_json 0 'summary.steps > 5000' run --node ./exact.so --seed $long
expect_json 0 'summary.steps < 5000' run --node ./exact.so --seed $long --steps 500
expect_json 0 'summary.steps < 5000' run --node ./exact.so --seed $long --set warm-up=0
expect_json 0 'summary.steps > 5000' run --seed 2 --profile calm --steps 100 --set warm-up=2000

# A node that never compacts its log keeps room for the faults.
exits 0 run --node hosted:raft+no-snapshots --seed 2 --profile crashy --set warm-up=2000 --export unbounded.scn
has unbounded.scn crash

# ---- the statement ----

for node in raft hosted:raft ./exact.so; do
    printf '%s\n' 'cluster 3' 'mode manual' 'timeout n1' settle 'load n1 1500' 'expect commit n1 >= 1501' >load.scn
    exits 0 replay load.scn --node "$node"
done
printf '%s\n' 'cluster 3' 'mode manual' 'load leader 5' >leaderless.scn
expect 1 'there is no leader' replay leaderless.scn
finish
