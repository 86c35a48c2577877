#!/bin/sh
# base_nodes.sh RAFTSIM - `run --base` with nodes of node.h, state machines, programs and threads, and with a node that is slow or
# nondeterministic. tests/docs/docs_workflows.sh has nodes in Go.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq python3

# adds_bug CODE NODE BASE OPTION... - the node has a new finding, which does not fail a change that removes it.
adds_bug() {
    status=$1 _node=$2 _base=$3
    shift 3
    expect_json 0 'summary.base.signatures | all(.status == "fixed" or .status == "not-seen")' run --node "$_base" --base "$_node" "$@"
    expect_json "$status" 'finding.scenario != null and (summary.base.signatures | any(.status == "new"))' \
        run --node "$_node" --base "$_base" "$@"
}
adds_bug 1 mutant:P02 raft --seeds 1..400 --steps 300
adds_bug 1 hosted:P01 hosted:raft --seeds 1..4 --steps 100 --machine bank
holds 'summary.base.node == "hosted:raft+bank"'
adds_bug 3 hosted:C10 hosted:raft --seeds 1..32 --nodes 1 --steps 100

exits 0 new-node python old
exits 0 new-node python new
apply_patch python_unsaved_vote --directory new
adds_bug 1 new/node.py old/node.py --seeds 1..2 --steps 40 --nodes 3 --profile calm
# The commands that a finding prints name the node, and not the base.
expect 1 "--node new/node.py" run --node new/node.py --base old/node.py --seed 1 --steps 40 --nodes 3 --profile calm
lacks out "--node old/node.py"

# The template with threads is compiled once. In the second library, its calls of fdatasync() do nothing.
exits 0 new-node cpp --threads threads
command_exits 0 c++ -std=c++17 -fPIC -Ithreads/include -c threads/node.cpp
echo '__attribute__((visibility("hidden"))) int fdatasync(int file) { return 0; }' >unsynced.c
command_exits 0 c++ -shared -pthread node.o -o threaded.so
command_exits 0 c++ -shared -pthread node.o -x c unsynced.c -o unsynced.so
adds_bug 1 ./unsynced.so ./threaded.so --seeds 1..2 --steps 100 --nodes 3 --profile calm

# No base excuses nondeterminism.
build_node variant random.so
command_exits 4 env VARIANT=by_static "$raftsim" run --node ./random.so --base hosted:raft --seeds 1..4 --steps 100 --check-determinism
prints nondeterminism
finish
