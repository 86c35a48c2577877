#!/bin/sh
# upgrades.sh RAFTSIM - rolling upgrades between the released cores and the current one violate nothing. Builds that work
# alone, but not with another build or with other options, fail only in an upgrade.
#
# `released/VERSION/core.tar.gz` has raft/ and its adapter as they were, with their known bugs. That of f9b74b4 repeats the
# reply of a later command to a client whose command arrives late (check exactly-once). Both stall under load.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq
released=$root/tests/compat/released seeds=1..60
if is_full; then seeds=1..1000; fi
tar xzf "$released/f9b74b4/core.tar.gz"
log=$("$raftsim" --version | sed 's/.*-log\([0-9]*\).*/\1/')

# old_core OUTPUT OPTION... - builds the core in the current directory as a library.
old_core() {
    output=$1
    shift
    ${CC:-cc} -shared -fPIC -fvisibility=hidden -Og -w "-DRAFT_LOG_MAX=$log" -DNODE_RAFT=raftsim_node -DNODE_RAFT_NAME='"raft"' "$@" \
        -Iraft -Isim/node -Isim/base -I"$released/f9b74b4/node/raftsim" raft/*.c sim/*/*.c -o "$output" || fail "$output does not build"
}

# campaign CODE OPTION...
campaign() {
    code=$1
    shift
    exits "$code" run --nodes 3..5 --no-shrink --check all,-exactly-once --format json "$@"
}

# finds CODE CHECK OLD NEW - a check fires that neither build violates alone, and the saved run reproduces it.
finds() {
    for node in $(printf '%s\n' "$3" "$4" | uniq); do campaign 0 --node "$node" --seeds "$seeds" --profile swarm --set liveness-load=off; done
    search 1000 ".check == \"$2\"" --node "$3" --upgrade "$4" --nodes 3..5 --check all,-exactly-once --profile swarm --set liveness-load=off
    expect_json "$1" "finding.check == \"$2\"" replay "$(query finding.artefact)"
}

# upgrade_from OLD - without load no check fires. Under load the old core stalls by itself, but the upgrade stays safe.
upgrade_from() {
    for profile in swarm reads changes; do
        campaign 0 --node "$1" --upgrade raft --seeds "$seeds" --profile $profile --set liveness-load=off
    done
    campaign 3 --node "$1" --seeds 1..200 --profile load
    campaign 0 --node "$1" --upgrade raft --seeds 1..30 --profile load --set liveness-load=off --check all,-exactly-once,-progress
}

old_core ./old.so
upgrade_from ./old.so
mkdir 2ea235f
tar xzf "$released/2ea235f/core.tar.gz" -C 2ea235f
apply_patch core_as_library --directory 2ea235f
(cd 2ea235f && old_core ../later.so -DRAFT_SECTOR=512 -DRAFT_SEGMENT_MAX=65536)
upgrade_from ./later.so
campaign 0 --node raft --upgrade raft --seeds "$seeds" # Only options change.

# This build keeps fewer sessions, so they expire at other times.
old_core ./four.so -DRAFT_SESSIONS_MAX=4
finds 1 state-machine-safety ./old.so ./four.so

# This build assumes that all nodes have its batch size.
apply_patch fixed_batch_size
old_core ./fixed.so
finds 3 progress ./fixed.so ./fixed.so

# This build keeps its vote in another place on the disk.
library "$root/examples/minimal/minimal.c" minimal.so
build_node moved_vote new.so
finds 1 vote-once ./minimal.so ./new.so

# The model checker tries an upgrade wherever a node may crash. This build forgets its vote when it starts.
expect 1 "violation vote-once" explore --upgrade mutant:P02 --crashes 1 --proposals 0
matches out "^ *upgrade n1"

# Builds that cannot be combined.
expect 2 "--upgrade './none.so'" run --seed 1 --upgrade ./none.so
expect 2 "another limit" run --seed 1 --upgrade naive
expect 2 "more than two builds" run --seed 1 --node "raft->raft" --upgrade ./old.so
expect 2 "keeps the state machine" run --seed 1 --upgrade raft+kv
finish
