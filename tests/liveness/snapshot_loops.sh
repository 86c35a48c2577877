#!/bin/sh
# snapshot_loops.sh RAFTSIM - under load, a follower that installs one snapshot after the other has not caught up.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

# slow NAME DELAY SCRIPT... - a snapshot takes DELAY microseconds to arrive, and the follower ignores others meanwhile.
slow() {
    name=$1 delay=$2
    shift 2
    template "$name" 's/^struct node {/&\n    char *snapshot_packet;\n    size_t packet_size;\n    uint32_t sender;/' \
        's/^static void receive(/static void handle(/' 's/^    free(n->log.bytes);/&\n    free(n->snapshot_packet);/' \
        "s/^static void timer(.*/static void receive(void *node, uint32_t from, const void *bytes, size_t size) {\n\
    struct node *n = node;\n\
    struct message m;\n\
    memcpy(\&m, bytes, sizeof m);\n\
    if (m.type != SNAPSHOT || m.term != n->term || m.index <= last(n)) return handle(n, from, bytes, size);\n\
    reset_timer(n);\n\
    if (n->snapshot_packet) return;\n\
    n->snapshot_packet = memcpy(malloc(size), bytes, size), n->packet_size = size, n->sender = from;\n\
    n->sim.host->set_timer(n->sim.host, TIMER + 1, $delay);\n}\n&/" \
        's/^    (void)id;/    if (id != TIMER) {\n        handle(n, n->sender, n->snapshot_packet, n->packet_size);\n        free(n->snapshot_packet), n->snapshot_packet = NULL;\n        return;\n    }/' \
        's/HOST_PROMPT_REPLICATION | //' 's/ | HOST_TIMER_RESETS//' "$@"
}
slow loops 1000000
# This leader keeps the entries that a follower lacks, as long as it has room.
slow retains 1000000 's/^    if (n->commit == n->base) return;/&\n    for (uint32_t peer = 1; n->role == HOST_LEADER \&\& peer <= n->sim.config.node_count; peer++)\n        if (peer != n->sim.config.id \&\& n->match[peer] < n->commit \&\& last(n) - n->base < LOG_MAX - 1) return;/'
# This follower also gets only snapshots, but they are recent.
slow close_behind 100000

printf '%s\n' 'cluster 3' 'set compact-after 4' 'set liveness-load on' 'workload rate 100/s clients 0' 'elect n1' 'isolate n3' 'run 8s' liveness >s.scn
expect 3 "n3 is stuck under load" replay s.scn --node ./loops.so
for node in ./retains.so ./close_behind.so hosted:raft hosted:raft+compacts-at-once+replicates-at-heartbeats; do
    exits 0 replay s.scn --node "$node"
done
exits 3 replay s.scn --node ./loops.so --level 0

# The finding describes the starved follower, even if it has advanced later than one that keeps up.
slow mixed '(n->sim.config.id == 3 ? 400000 + m.index * 77777 % 100000 : 250000)'
sed -e 's/^cluster 3/cluster 5/' -e 's/^isolate n3/&\nisolate n4/' s.scn >two.scn
for seed in 1 2 3 4; do
    expect 3 "; n3 has not advanced" replay two.scn --node ./mixed.so --seed $seed
done

expect_json 3 'finding.variant == "snapshots-repeat"' run --node ./loops.so --seeds 1..500 --no-shrink
exits 0 run --node ./retains.so --seeds 1..80
finish
