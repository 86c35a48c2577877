#!/bin/sh
# upgrades.sh RAFTSIM - rolling upgrades between two builds of the core violate nothing. Builds that work alone, but not with another
# build or with other options, fail only in an upgrade.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq
seeds=1..60
if is_full; then seeds=1..1000; fi

# passes OPTION...
passes() { exits 0 run --nodes 3..5 --seeds "$seeds" --no-shrink "$@"; }

# finds CODE CHECK OLD NEW - a check fires that neither build violates alone, and the saved run reproduces it.
finds() {
    for node in $(printf '%s\n' "$3" "$4" | uniq); do passes --node "$node" --profile swarm --set liveness-load=off; done
    search 1000 ".check == \"$2\"" --node "$3" --upgrade "$4" --nodes 3..5 --profile swarm --set liveness-load=off
    expect_json "$1" "finding.check == \"$2\"" replay "$(query finding.artefact)"
}

build_node stepped_core core.so
for profile in swarm reads changes; do passes --node ./core.so --upgrade raft --profile $profile; done
passes --node raft --upgrade raft # Only options change.

# This build assumes that all nodes have its batch size.
build_node fixed_batch_size fixed.so
finds 3 progress ./fixed.so ./fixed.so

# This build keeps its vote in another place on the disk.
library "$root/examples/minimal/minimal.c" minimal.so
build_node moved_vote new.so
finds 3 vote-once ./minimal.so ./new.so

# The model checker tries an upgrade wherever a node may crash. This build forgets its vote when it starts.
expect 1 "suspect vote-once/" explore --upgrade mutant:P02 --crashes 1 --proposals 0
matches out "^ *upgrade n1"

# Builds that cannot be combined.
expect 2 "--upgrade './none.so'" run --seed 1 --upgrade ./none.so
expect 2 "another limit" run --seed 1 --upgrade naive
expect 2 "more than two builds" run --seed 1 --node "raft->raft" --upgrade ./core.so
expect 2 "keeps the state machine" run --seed 1 --upgrade raft+kv
finish
