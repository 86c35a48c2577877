#!/bin/sh
# hosted_digests.sh RAFTSIM [--rewrite] - short campaigns of hosted nodes, with and without threads, have the digests of hosted.golden.
# Together they pass through every phase of a run, so a change that is meant to leave all runs alone can be checked.
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

# node DIRECTORY NAME - builds a node of another test.
node() { _nodes=$root/tests/$1 && build_node "$2"; }

# digest NODE SEEDS OPTION...
digest() {
    name=$1 seeds=$2
    shift 2
    exits 0 run --node "$name" --seeds "1..$seeds" "$@" -j 1 --format json
    echo "$name $seeds${*:+ $*}: $(query 'summary | "\(.steps) \(.digest)"')" >>digests
}

node data/nodes template
node faults/setup_phase spared
library "$root/tests/threads/nodes/locking_node.c" threaded.so -D_GNU_SOURCE -I"$root/sdk/c/include"

for profile in swarm reads changes load independent adversary; do digest hosted:raft 12 --profile $profile; done
for level in 0 1 2; do digest hosted:raft 13 --level $level; done
digest hosted:raft 2 --set warm-up=300
digest hosted:raft 6 --machine kv
digest ./template.so 26
digest ./spared.so 13
export CASE='mutex status'
digest ./threaded.so 13

golden=$root/tests/digests/hosted.golden
if [ "${2:-}" = --rewrite ]; then
    cp digests "$golden"
else
    diff "$golden" digests || fail "the runs have changed"
fi
finish
