#!/bin/sh
# dialect_names.sh RAFTSIM - the name of a node with dialects works in each command, and a wrong one lists the right ones.
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

expect 0 "conflicts: ticks" list dialects
expect 2 "'taks' is no state machine" run --node hosted:raft+taks
prints ", tasks," ", no-check-quorum"
expect 2 "the dialects polls and ticks cannot be combined; ticks conflicts with: polls" run --node hosted:raft+polls+ticks
expect 2 "asks-few and no-pre-vote cannot be combined" run --node hosted:raft+asks-few+no-pre-vote
exits 2 run --node hosted:raft+tasks+
exits 2 run --node hosted:nobody+tasks
exits 2 run --node raft+tasks

# A state machine still follows the node, and an upgrade has dialects of its own.
expect_json 0 'summary.node == "hosted:raft+bank"' run --node hosted:raft+bank --seeds 1
expect_json 0 'summary.node == "hosted:raft+tasks+bank"' run --node hosted:raft+tasks --machine bank --seeds 1
expect_json 0 'summary.node == "hosted:raft+quiet-start->hosted:raft+eager-start"' \
    run --node hosted:raft+quiet-start --upgrade hosted:raft+eager-start --seeds 1

# The order of the names does not matter, and runs are deterministic.
exits 0 run --node hosted:raft+forwards+deferred-status+sync-first --seeds 1..10 --check-determinism --format json
digest=$(jq -r 'select(.type == "summary").digest' out)
expect_json 0 "summary.digest == \"$digest\"" run --node hosted:raft+sync-first+deferred-status+forwards --seeds 1..10

# The saved run and the shrunk scenario name the node.
search 20 '.check == "promise-durable"' --node hosted:P01+late-sends+forwards
expect 1 "injected bug: a vote is sent before" run --node hosted:P01+late-sends+forwards --seed "$seed" --check promise-durable --out saved
expect_json 3 'finding.check == "promise-durable"' replay saved/*.run
expect_json 3 '.[0].node == "hosted:P01+late-sends+forwards"' replay saved/*.scn
finish
