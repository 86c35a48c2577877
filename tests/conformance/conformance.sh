#!/bin/sh
# conformance.sh RAFTSIM - the tests of check-node allow for unusual but correct nodes, count only what has happened, and find
# nondeterminism and bugs that campaigns seldom reach.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq
variant node

# checks CODE VARIANT [NODE] - check-node exits with the code. Its records stay in `out`.
checks() {
    export VARIANT="$2"
    exits "$1" check-node "${3:-./node.so}" --format json
}

# record TEST CONDITION - the record of the test whose name contains that text meets the condition.
record() { holds "map(select(.shows | contains(\"$1\"))) | length == 1 and (.[0] | $2)"; }
passed() { record "$1" '.answer == "held"'; }
failed() { record "$1" '.answer == "failed"'; }
skipped() { record "$1" ".answer == \"not supported\" and (.needs | contains(\"$2\"))"; }

# ---- correct nodes ----

checks 0 "forgets no_sync no_crashes"
skipped "sends a vote only" "synced writes"
skipped "when a majority holds it durably" "synced writes"

checks 0 "ticks first_sync"
passed "wins an election"
passed "replicates a command"
# A scenario that reproduces a failure states each round of ticks, so its `timeout` is not repeated.
printf '%s\n' 'mode manual' 'timeout n1' 'expect role n1 follower' 'timeout n1' 'expect role n1 candidate' 'expect death' >rounds.scn
expect 1 "no node has died" replay rounds.scn --node ./node.so

checks 0 asks_few
passed "wins an election"
passed "remembers its vote"

checks 0 "ticks late_apply"
exits 0 replay "$root/scenarios" --node ./node.so
printf '%s\n' 'mode manual' 'timeout n1' settle 'propose n1 "x"' 'heartbeat n1' settle 'heartbeat n1' settle 'heartbeat n1' settle \
    'expect converged' >late.scn
expect 1 "the state machines differ, although the logs agree" replay late.scn --node ./node.so

# This core serves reads only as the leader.
mkdir core && cp "$root"/raft/*.c core && rm core/example.c core/storage.c
edit "$root/raft/host/core.c" leader_reads.c \
    's/^static void read_state(.*/&\n    struct node *n = node;\n    if (n->raft.role != RAFT_LEADER) return n->sim.host->reply(n->sim.host, id, HOST_REFUSED, 0);/'
library leader_reads.c leader_reads.so -O0 -I"$root/raft/host" -I"$root/raft" -I"$root/sdk/c/include" core/*.c
expect 0 "needs reads at a follower" replay "$root/scenarios/machines/snapshot.scn" --node ./leader_reads.so

# ---- tests whose subject does not happen ----

set -- "compacts its log" "by a snapshot" "restores its own snapshot" "has compacted more" "follow the state of its snapshot"
checks 0 ""
for name; do passed "$name"; done
checks 0 no_snapshot
for name; do skipped "$name" ""; done
passed "up to date that was cut off"

# ---- hints ----

checks 1 no_timer
record "wins an election" '.hint | contains("start() must set a timer")'
checks 1 mute
record "wins an election" '.hint | contains("although its timers fire")'
checks 1 "ticks undeclared"
record "wins an election" '.hint | contains("not within four election timeouts")'
checks 1 bad_vote
record "wins an election" '.hint == null and (.reason | contains("4294967295"))'

# ---- determinism ----

for cause in by_rand by_static by_address; do
    checks 1 $cause
    record "is deterministic" '(.reason | contains("in the same process")) and (.hint | contains("rand()"))'
done
checks 1 by_pid
record "is deterministic" '(.reason | contains("in two processes")) and (.hint | contains("getpid()"))'
expect 1 "hint: the usual causes are getpid()" check-node ./node.so
# An ordinary violation is no nondeterminism.
checks 1 "" hosted:P01
skipped "is deterministic" "the failure of an earlier test"

# ---- rare bugs, at the lowest and the highest level of the node ----

# finds TEST SCRIPT... - the template fails the test after these edits.
finds() {
    name=$1
    shift
    rm -rf buggy.d
    variant buggy "$@"
    for level in "$lowest" ""; do
        checks 1 "$level" ./buggy.so
        failed "$name"
        is_full || [ "$lowest" = level1 ] || break
    done
}
lowest=level0
finds "becomes leader again" '/n->match\[peer\] = 0;/d'
finds "becomes leader again" '/n->next\[peer\] = last(n) + 1;/d'
finds "the sole voter" '/^static void append(/,/^}/{/advance_commit(n);/d}'
finds "has compacted more" 's/^        reply.index = n->base;.*/&\n        reply.accepted = m->type != APPEND;/'
lowest=level1
finds "whose log is behind" 's/ && is_up_to_date;/;/'
finish
