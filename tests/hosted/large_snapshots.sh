#!/bin/sh
# large_snapshots.sh RAFTSIM - a few seeds have a snapshot of more than 4 MiB. They find a limit on the size of a message, and pass nodes
# that send the snapshot in one packet, in chunks of the given size, or in small ones of their own.
# suite: all
# shellcheck source=tests/e2e/lib.sh
. "$(dirname "$0")/../e2e/lib.sh"
require jq

constant() { sed -n "s/.*PROFILE_LARGE_SNAPSHOT_$1 = \([0-9]*\).*/\1/p" "$root/sim/run/profile.h"; }
seeds=$(seq "$(constant FIRST)" "$(constant EVERY)" 8000)

# each_seed NODE OPTION... - prints the exit code for each of those seeds.
each_seed() {
    for seed in $seeds; do
        "$raftsim" run --seed "$seed" --no-shrink --node "$@" >out 2>err && echo 0 || echo $?
    done
}
passes() { equal "$(each_seed "$@" | sort -u)" 0 "the exit codes of $*"; }

library "$root/sdk/c/template/node.c" whole.so -I"$root/sdk/c/include"
passes ./whole.so
passes hosted:raft
passes hosted:raft --set chunk=100
passes hosted:raft --set byte-time=50us

edit "$root/raft/host/core.c" small.c 's/clamp(config->chunk_max, [^)]*)/clamp(config->chunk_max, 1024)/'
mkdir core && cp "$root"/raft/*.c core && rm core/example.c core/storage.c
library small.c small.so -I"$root/raft/host" -I"$root/raft" -I"$root/sdk/c/include" core/*.c
passes ./small.so

edit "$root/sdk/c/template/node.c" limited.c 's/^    m.term = n->term;/&\n    if (m.type == SNAPSHOT \&\& n->snapshot.size > 4 << 20) return;/'
library limited.c limited.so -I"$root/sdk/c/include"
each_seed ./limited.so >codes
matches codes '^3$'
finish
