#!/bin/sh
# traced_steps.sh RAFTSIM - a node's log lines, which only a traced run records, add no step after a slow installation of a snapshot.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

# This follower ends the event by restoring its snapshot once more, and logging that.
template node 's/^        send_message(n, from, follow(.*/&\
        if (m.type != SNAPSHOT || n->commit != n->base) return;\
        n->sim.host->restore(n->sim.host, n->base, n->snapshot.bytes, n->snapshot.size);\
        n->sim.host->log(n->sim.host, "restored again");/'

set -- run --node ./node.so --nodes 3 --steps 500 --set install-time=10ms --set compact-after=4 --format json
for seed in $(seq 20); do
    exits 0 "$@" --seed "$seed" --trace
    # The summary is that of the campaign's run, which is not traced.
    equal "$(query 'records("action") | last.step')" "$(query summary.steps)" "the traced steps of seed $seed"
    cat out >>traces
done
has traces "restored again"
finish
