#!/bin/sh
# false_positives.sh RAFTSIM - no check fires on a correct node, with any profile, cluster size or disk.
# also: tiny
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

scale=1
if is_full; then scale=10; fi

# passes SEEDS OPTION...
passes() {
    seeds=$(($1 * scale))
    shift
    exits 0 run --seeds "1..$seeds" "$@"
}
for profile in $("$raftsim" list profiles | cut -d " " -f 1); do
    for node in raft naive; do passes 30 --nodes 1..9 --profile "$profile" --node $node; done
done
passes 1 --nodes 40..63 --steps 20000 --profile swarm
passes 100 --nodes 1..7 --profile crashy --set disk=sectors
passes 200 --nodes 1..7 --profile crashy --set disk=files --set strict-names=on
# Fast clients and late snapshots fill the log.
passes 20 --nodes 3 --profile crashy --steps 10000 --set client=1000 --set compact-after=128
# The requests of fast clients are not a message storm.
passes 50 --nodes 1..3 --set client=200
passes 20 --check-determinism
finish
