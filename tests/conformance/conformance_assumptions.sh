#!/bin/sh
# conformance_assumptions.sh RAFTSIM - check-node assumes neither a no-op at the start of a term, nor that a leader accepts a
# request which it may refuse.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

# answered ANSWER TEST - the test whose name contains that text has this answer in `out`.
answered() { holds "map(select(.shows | contains(\"$2\")) | .answer) == [\"$1\"]"; }

# core NAME ADAPTER - builds NAME.so from the adapter and the directory `core`.
core() { library "$2" "$1.so" -O0 -I"$root/raft/host" -I"$root/raft" -I"$root/sdk/c/include" core/*.c; }
mkdir core && cp "$root"/raft/*.c core && rm core/example.c core/storage.c

# ---- refusals ----

# This core refuses promotions and transfers. REFUSAL says when: at once, in its next timer, or never.
cat >refusals.c <<'END'
static void refuse(struct node *n, uint64_t id) {
    if (strcmp(getenv("REFUSAL"), "at-once") == 0) n->sim.host->reply(n->sim.host, id, HOST_REFUSED, 0);
    if (strcmp(getenv("REFUSAL"), "late") == 0) n->refused = id;
}
static void refusing_timer(void *node, uint64_t id) {
    struct node *n = node;
    if (n->refused != 0) n->sim.host->reply(n->sim.host, n->refused, HOST_REFUSED, 0);
    n->refused = 0;
    timer(n, id);
}
static void refusing_change(void *node, uint64_t id, const struct host_members *wanted, bool is_joint) {
    struct node *n = node;
    if (wanted->voters & n->raft.members.learners) refuse(n, id);
    else change(n, id, wanted, is_joint);
}
static void refusing_transfer(void *node, uint64_t id, uint32_t target) { refuse(node, id); }
END
edit "$root/raft/host/core.c" refuses.c 's/^struct node {/&\n    uint64_t refused;/' \
    's/^const struct host_impl /#include "refusals.c"\n&/' 's/^    \.\(timer\|change\|transfer\) = /&refusing_/'
core refuses refuses.c
for REFUSAL in at-once late; do
    export REFUSAL
    exits 0 check-node ./refuses.so --format json
    holds 'map(select(.needs // "" | contains("accepts the request"))) | length == 2'
    answered "not supported" "with an empty disk"
    answered "not supported" "transfers leadership"
done
export REFUSAL=never
exits 1 check-node ./refuses.so --format json
answered failed "with an empty disk"
answered failed "transfers leadership"

# ---- no no-op ----

# This leader also steps down when a quorum has been silent for two heartbeat intervals, so it is often elected again.
variant steps_down '/^    append(n, &(struct entry){.term = n->term});/s/append.*/n->heard = n->earlier = UINT64_MAX, replicate_to_all(n);/' \
    's/^    uint32_t vote, leader;/&\n    uint64_t heard, earlier;/' \
    's/^    const uint64_t next = n->next\[from\];/&\n    n->heard |= bit(from);/' \
    's/^    (void)id;/&\n    const bool is_alone = n->role == HOST_LEADER \&\& !is_quorum(n, n->heard | n->earlier);/' \
    's/^    const bool is_alone.*/&\n    n->earlier = n->heard, n->heard = bit(n->sim.config.id);/' \
    's/^    n->earlier = n->heard.*/&\n    if (is_alone) return n->role = HOST_FOLLOWER, n->leader = 0, reset_timer(n);/'
exits 0 check-node ./steps_down.so --format json
answered held "becomes leader again"

# This core refuses changes and holds back reads until it has committed a command. It gets every verdict that the real one gets.
edit "$root/raft/leader.c" core/leader.c 's/^static bool is_noop_due(.*/&\n    return false;/'
core no_noop "$root/raft/host/core.c"
for option in "" --known-bugs; do
    # shellcheck disable=SC2086 # An empty option is no argument.
    set -- $option --format json
    exits 0 check-node hosted:raft "$@"
    answers=$(jq -sc 'map(.answer)' out)
    exits 0 check-node ./no_noop.so "$@"
    holds "map(.answer) == $answers"
done
finish
