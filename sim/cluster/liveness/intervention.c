/* intervention.c - the operator in the liveness phase. A correct Raft can stall for ever in the states
 * below, so the operator ends them. Each condition is narrow, because an intervention in any other
 * state could repair the effect of a bug. */
#include "liveness.h"

#include "cluster/faults/fault.h"
#include "cluster/world/active_members.h"
#include "cluster/world/link_quality.h"
#include "cluster/world/node_options.h"
#include "stage.h"

/* ---- delayed packets ---- */

bool liveness_end_delays(struct cluster *c) {
    if (c->config.links != LINKS_TCP && node_facts(c->impl)->is_segment == nullptr) return false;
    if (link_quality_hasten(c, cluster_ids(c), cluster_ids(c)) == 0) return false;
    c->excused_events = c->events;
    return true;
}

/* ---- removed nodes ---- */

/* No leader sends anything to a removed node, so it may never learn of its removal, and start
 * elections for ever (D 4.2.3). */
static void retire(struct cluster *c, node_set nodes) {
    FOR_EACH_NODE (id, nodes) {
        if (!removal_keeps_node(c, id)) fault_stop(c, id);
        c->live_quorum &= ~node_bit(id);
        c->reach &= ~node_bit(id);
        cluster_cover(c, COVERAGE_RETIRED);
    }
}

void liveness_retire(struct cluster *c) {
    if (c->has_changed) retire(c, c->live_quorum & ~active_members_find(c, 0).named);
}

/* liveness_retire() keeps the nodes of a configuration that only an isolated node has in its log,
 * although that configuration can no longer be committed. This shuts them down, too. A
 * configuration that the leader has yet to apply will take effect, so its nodes keep running. */
void liveness_retire_others(struct cluster *c) {
    node_id leader = cluster_leader(c, c->live_quorum);
    struct node_members acting = cluster_members(c, leader), latest = acting;
    if (node_varies(c->impl, HOST_MEMBERS_ON_APPLY)) latest = active_members_latest(c, leader);
    retire(c, c->live_quorum & ~node_members_all(&acting) & ~node_members_all(&latest));
}

/* ---- a stale leader ---- */

static bool has_check_quorum(const struct cluster *c, node_id id) {
    return node_has(c->impl, HOST_CHECK_QUORUM) && node_options(c, id).check_quorum;
}

/* True if a follower of that leader has leader stickiness. A follower need not report who its
 * leader is, so one that names none counts if it is in the leader's term. */
static bool has_sticky_follower(const struct cluster *c, node_id leader) {
    FOR_EACH_NODE (id, c->live_quorum) {
        const struct node_view *v = cluster_view(c, id);
        bool is_of_term = v->role == NODE_FOLLOWER && v->term == cluster_view(c, leader)->term;
        if ((v->leader == leader || (v->leader == 0 && is_of_term)) && has_check_quorum(c, id))
            return true;
    }
    return false;
}

/* Leader stickiness (D 4.2.3) is live only if a leader without a quorum steps down (D 6.2):
 *   1. A, which lacks check-quorum, leads A to E. It appends the removal of C, which nobody gets.
 *   2. B is elected by C and D, and commits an entry on them. Then B and D become unreachable.
 *   3. A, C and E are a quorum, in which only C can win. But A keeps sending heartbeats to E, which
 *      has check-quorum, and so refuses C's pre-votes. A never writes to C, and learns no new term.
 * A leader that reaches a commit quorum would learn of any later leader, so it blocks nobody. */
static node_id find_blocking_leader(const struct cluster *c) {
    FOR_EACH_NODE (id, c->live_quorum) {
        if (!c->processes[id].is_alive || cluster_view(c, id)->role != NODE_LEADER) continue;
        if (has_check_quorum(c, id) || !has_sticky_follower(c, id)) continue;
        struct node_members m = cluster_members(c, id);
        if (!cluster_is_quorum(c, QUORUM_COMMIT, &m, c->live_quorum)) return id;
    }
    return 0;
}

/* ---- a removal that cannot be committed ---- */

/* True if a possible leader has compacted entries that one of the nodes lacks. */
static bool may_need_snapshot(const struct cluster *c, node_set nodes) {
    FOR_EACH_NODE (leader, c->live_quorum) {
        if (!c->processes[leader].is_alive) continue;
        FOR_EACH_NODE (id, nodes)
            if (cluster_view(c, id)->last < cluster_view(c, leader)->snapshot.index) return true;
    }
    return false;
}

/* A node whose removal is not committed yet may depose every leader, because no leader sends it
 * heartbeats (D 4.2.3). The logs still converge, since each leader replicates some entries. But a
 * snapshot of many chunks may never arrive, because the next leader starts again with its own.
 * Returns the disrupting nodes if a snapshot is needed, and if the node with the newest log can win
 * and commit without them. */
static node_set find_disruptors(const struct cluster *c) {
    if (!c->has_changed || c->config.snapshot <= c->config.chunk) return 0;
    node_id newest = liveness_newest_log(c);
    if (newest == 0) return 0;
    struct node_members m = cluster_members(c, newest);
    node_set kept = c->live_quorum & (node_members_all(&m) | node_bit(newest));
    bool is_enough = cluster_is_working_quorum(c, &m, kept & cluster_electors(c));
    return is_enough && may_need_snapshot(c, kept) ? c->live_quorum & ~kept : 0;
}

/* ---- a request that never takes effect ---- */

/* The operator does not shut down a removed node while a request to add it again may still wait in
 * a task of some node. But the request may have been refused or dropped, and the node then deposes
 * every leader. */
static node_set find_only_requested(const struct cluster *c) {
    if (!c->has_changed || !node_has_tasks(c->impl)) return 0;
    struct active_members active = active_members_find(c, 0);
    return c->live_quorum & active.named & ~active.logged;
}

/* ---- a live quorum that has become too small ---- */

static node_set find_needed(const struct cluster *c) {
    return liveness_missing_voters(c) & ~c->unrecoverable;
}

bool liveness_can_widen(const struct cluster *c) { return find_needed(c) != 0; }

/* The nodes that return may bring later terms, which excuse an election. */
static void widen(struct cluster *c) {
    const node_set needed = find_needed(c);
    FOR_EACH_NODE (id, needed) liveness_admit(c, id);
    c->goal.no_election_us = 0;
    c->goal.established.count = 0;
}

/* ---- all of them ---- */

bool liveness_is_blocked(const struct cluster *c) {
    return liveness_can_widen(c) || find_blocking_leader(c) != 0 || find_disruptors(c) != 0 ||
           find_only_requested(c) != 0;
}

void liveness_unblock(struct cluster *c) {
    node_id leader = find_blocking_leader(c);
    if (liveness_can_widen(c)) widen(c);
    else if (leader != 0) fault_crash(c, leader);
    else retire(c, find_disruptors(c) | find_only_requested(c));
}
