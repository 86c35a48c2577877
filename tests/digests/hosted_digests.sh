#!/bin/sh
# hosted_digests.sh RAFTSIM [--rewrite] - short campaigns of hosted nodes, with and without threads, have the digests of hosted.golden.
# Together they pass through every phase of a run, so a change that is meant to leave all runs alone can be checked.
# shellcheck source=tests/digests/lib.sh
. "$(dirname "$0")/lib.sh"

node data/nodes template
node data/nodes kv_store
node faults/setup_phase spared
library "$root/tests/threads/nodes/locking_node.c" threaded.so -D_GNU_SOURCE -I"$root/sdk/c/include"
library "$root/tests/threads/nodes/socket_store.c" sockets.so

for profile in swarm reads changes load independent adversary; do digest hosted:raft 12 --profile $profile; done
for level in 0 1 2; do digest hosted:raft 13 --level $level; done
digest hosted:raft 2 --set warm-up=300
digest hosted:raft 6 --machine kv
for value in 0 1; do digest hosted:raft 13 --set storage-files=$value; done
digest ./template.so 26
digest ./template.so 13 --level 0
digest ./spared.so 13
export CASE='mutex status'
digest ./threaded.so 13
digest ./kv_store.so 26
digest ./sockets.so 6 --nodes 2 --steps 500
compare_with hosted
