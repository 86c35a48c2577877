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
    expect_json 0 'summary.base.signatures | all(.status == "fixed")' run --node "$_base" --base "$_node" "$@"
    expect_json "$status" 'finding.scenario != null and (summary.base.signatures | any(.status == "new"))' \
        run --node "$_node" --base "$_base" "$@"
}
adds_bug 1 mutant:P02 raft --seeds 1..400 --steps 300
adds_bug 1 hosted:P01 hosted:raft --seeds 1..4 --steps 100 --machine bank
holds 'summary.base.node == "hosted:raft+bank"'
adds_bug 3 hosted:E06 hosted:raft --seeds 1..128

exits 0 new-node python old
exits 0 new-node python new
edit old/node.py new/node.py '/self.vote = candidate/{n;d}'
chmod +x new/node.py
adds_bug 1 new/node.py old/node.py --seeds 1..2 --steps 40 --nodes 3
# The commands that a finding prints name the node, and not the base.
expect 1 "--node new/node.py" run --node new/node.py --base old/node.py --seed 1 --steps 40 --nodes 3
lacks out "--node old/node.py"

if command -v c++ >/dev/null && exits 0 new-node cpp --threads threads && (cd threads && CXXFLAGS=-O0 make libnode.so >/dev/null); then
    mv threads/libnode.so threaded.so
    edit "$root/sdk/cpp/threads/template/journal.hpp" threads/journal.hpp '/fdatasync/d'
    command_exits 0 env CXXFLAGS=-O0 make -C threads libnode.so
    adds_bug 1 threads/libnode.so ./threaded.so --seeds 1..2 --steps 100 --nodes 3
else
    fail "the template with threads does not build"
fi

# No base excuses nondeterminism.
variant random
command_exits 4 env VARIANT=by_static "$raftsim" run --node ./random.so --base hosted:raft --seeds 1..4 --steps 100 --check-determinism
prints nondeterminism
finish
