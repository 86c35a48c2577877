#!/bin/sh
# large_snapshots.sh RAFTSIM - a few seeds have a snapshot of more than 4 MiB. They find a limit on the size of a message, and pass nodes
# that send the snapshot in one packet, in chunks of the given size, or in small ones of their own.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

constant() { sed -n "s/.*PROFILE_LARGE_SNAPSHOT_$1 = \([0-9]*\).*/\1/p" "$root/sim/run/seed/profile.h"; }
seeds=$(seq "$(constant FIRST)" "$(constant EVERY)" 8000)
passing_seeds=$(echo "$seeds" | head -n 2)
if is_full; then passing_seeds=$seeds; fi

# passes NODE OPTION...
passes() { for seed in $passing_seeds; do exits 0 run --seed "$seed" --no-shrink --node "$@"; done; }

template whole
passes ./whole.so
passes hosted:raft
passes hosted:raft --set chunk=100
passes hosted:raft --set byte-time=50us

edit "$root/raft/host/core.c" small.c 's/clamp(config->chunk_max, [^)]*)/clamp(config->chunk_max, 256)/'
mkdir core && cp "$root"/raft/*.c core && rm core/example.c core/storage.c
library small.c small.so -Og -I"$root/raft/host" -I"$root/raft" -I"$root/sdk/c/include" core/*.c
passes ./small.so

template limited \
    's/^    add_entries(n, m.index + 1.*/&\n    if (n->scratch.size > 4 << 20) n->sim.host->panic(n->sim.host, "too large", "a message");/'
for seed in $seeds; do "$raftsim" run --seed "$seed" --no-shrink --node ./limited.so >out 2>err || break; done
prints "panicked with too large"
finish
