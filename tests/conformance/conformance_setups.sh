#!/bin/sh
# conformance_setups.sh RAFTSIM - check-node tests a node however it starts. It skips a test whose set-up fails, is not green if most
# of them do, and gives no hint without evidence.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

# ---- legal starts ----

# This node ignores candidates for an election timeout after each start, and the next one starts an election at once.
quiet='s/^    uint32_t vote, leader;/&\n    uint64_t quiet_us;/
    s/^    recover(n);/&\n    n->quiet_us = host->now_us + config->election_min_us;/
    s/^    memcpy(&m, bytes, sizeof m);/&\n    if (m.type == VOTE \&\& n->sim.host->now_us < n->quiet_us) return;/'
eager='s/^    recover(n);/&\n    if (config->voters >> config->id \& 1) start_election(n);/'
variant quiet "$quiet"
variant eager "$eager"
for node in ./quiet.so ./eager.so; do
    if is_full || [ $node = ./quiet.so ]; then
        export VARIANT="ticks late_apply"
        expect 0 "20 passed, 0 failed" check-node $node
        export VARIANT=level0
        expect 0 "14 passed, 0 failed" check-node $node
    fi
    export VARIANT=
    expect 0 "20 passed, 0 failed" check-node $node
    expect_json 0 'map(select(.answer == "not here")) | length >= 19' check-node $node --known-bugs
    exits 0 replay "$root/scenarios" --node $node
done

# The tests still find a bug in such a node.
variant twice "$quiet" "$eager" 's/ && (n->vote == 0 || n->vote == from)//'
expect 1 "FAIL  votes for one candidate" check-node ./twice.so

# ---- a correct node that cannot be set up: n1 starts no election while it has peers ----

variant passive 's/^    else start_election(n);/    else if (n->sim.config.id > 1 || n->sim.config.node_count == 1) start_election(n);/'
expect 3 "15 of 15 tests could not be set up" check-node ./passive.so -v
prints "commits and applies it (5.3): needs n1 as the leader" "elect n1" "the node wins none of its elections" "5 passed, 0 failed"
lacks out hint:
expect_json 3 '(records("error") | map(.kind)) == ["untested"] and (records("situation") | all(.answer != "failed")) and
    any(.needs == "n1 as the leader" and .answer == "not supported" and .reason != null and .again != null)' check-node ./passive.so
command_exits 0 env VARIANT=level0 "$raftsim" replay "$root/scenarios/conformance" --node ./passive.so
prints "needs n1 as the leader"
export VARIANT=no_timer
expect_json 3 'records("known-bug") | all(.answer == "cannot be told")' check-node --known-bugs ./passive.so
export VARIANT=

# ---- only an unmet expectation or an impossible action in a set-up is a skip, and never for the core ----

scenario() { printf '%s\n' 'mode manual' "$@" >test.scn; }
scenario 'setup "two leaders"' 'elect n1' 'expect leader n2' 'end setup'
expect 0 "needs two leaders" replay test.scn --node ./quiet.so
exits 1 replay test.scn
scenario 'setup "a leader"' 'elect n1' 'end setup' 'expect leader n2'
exits 1 replay test.scn --node ./quiet.so
scenario 'setup "a leader"' 'elect n1' 'end setup'
expect 1 "violation promise-durable" replay test.scn --node hosted:P01

# ---- hints need evidence ----

# All these nodes draw the same timeouts, so they elect nobody after they have restarted together. Their files are in order.
variant lockstep 's/raftsim_election_timeout(&n->sim)/n->sim.config.election_min_us/'
export VARIANT=level0
expect 1 "FAIL  restarts from its disk" check-node ./lockstep.so
lacks out hint:
# This node votes for any log, which loses an entry in a test with a restart.
variant careless 's/ && is_up_to_date;/;/'
exits 1 check-node ./careless.so
lacks out hint:
# This one truncates committed entries, although it syncs and reads its files.
exits 1 check-node hosted:R01
lacks out hint:
# Level 0 skips the test of elections, but a node with other timeouts than it was given still fails.
export VARIANT="level0 ticks undeclared"
expect 1 "hint: the node sends, but not within four election timeouts" check-node ./quiet.so
finish
