#!/bin/sh
# warm_up_probes.sh RAFTSIM - a warm-up checks the durability of its late entries like that of any other.
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

# early NAME INDEX - builds the C template with a follower that acknowledges this one entry before it stores it. The follower
# is blocked in its sync when the leader commits, so only a probe can show that.
early() {
    template "$1" \
        "s/^            persist(n, index);/            if (index <= $2 \&\& $2 <= reply.index) send_message(n, n->leader, reply, 0);\n&/"
}

# An early acknowledgement reaches the leader before the sync ends.
set -- --seed 2 --nodes 3 --profile calm --steps 100 --set warm-up=400 --set latency=1ms..1ms --set sync-time=5ms..5ms --no-shrink

early reached 300
expect 1 'commit-quorum' run --node ./reached.so "$@"

early unreached 9000
exits 0 run --node ./unreached.so "$@"
finish
