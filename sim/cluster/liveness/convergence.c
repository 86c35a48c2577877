/* convergence.c - decides whether the live quorum has converged. */
#include "liveness.h"

#include "cluster/workload/client.h"

/* In a run with membership changes, nodes report their configurations, even if a setting limits the
 * checks to level 0. */
node_set liveness_members(const struct cluster *c) {
    if (c->level == LEVEL_CALLS && !c->has_changed) return c->live_quorum & cluster_voters(c);
    node_id leader = cluster_leader(c, c->live_quorum);
    if (leader == 0) return 0;
    struct node_members members = cluster_members(c, leader);
    return (c->live_quorum & node_members_all(&members)) | node_bit(leader);
}

uint64_t liveness_progress(const struct cluster *c, node_id id) {
    return c->level >= LEVEL_LOG ? cluster_view(c, id)->commit : c->processes[id].applied;
}

bool liveness_has_new_entry(const struct cluster *c, const struct node_view *leader) {
    return leader->last_term == leader->term || node_facts(c->impl)->appends_noop ||
           c->config.client_us > 0 || goal_has_final_requests(&c->goal);
}

/* A leader that appends a no-op at each heartbeat is always ahead of its followers. The first entry of
 * its term still counts, because it commits the earlier ones (5.4.2). */
uint64_t liveness_final_entry(const struct cluster *c, node_id leader) {
    const struct node_view *v = cluster_view(c, leader);
    const void *node = cluster_node(c, leader);
    uint64_t index = v->last;
    if (!c->processes[leader].is_alive) return index;
    const uint64_t required = v->term == c->goal.noop_term ? c->goal.noop_index : 0;
    for (; index > v->snapshot.index && index > required; index--) {
        if (c->impl->entry(node, index).type != NODE_NOOP) break;
        bool is_first = index - 1 == v->snapshot.index;
        if ((is_first ? v->snapshot.term : c->impl->entry(node, index - 1).term) != v->term) break;
    }
    return index;
}

uint64_t liveness_final_commit(const struct cluster *c, node_id leader) {
    const struct node_view *v = cluster_view(c, leader);
    return liveness_has_new_entry(c, v) ? liveness_final_entry(c, leader) : v->commit;
}

/* If a node hides its commit index, an upper bound of it is enough. The exception is the leader's
 * last configuration: the operator acts on it, so a later command of a client must prove that it is
 * committed. */
static bool has_final_commit(const struct cluster *c, node_id id, uint64_t final) {
    uint64_t commit = cluster_view(c, id)->commit, change = c->processes[id].members_index;
    if (node_knows_commit(c->impl)) return commit >= final;
    bool leads = cluster_view(c, id)->role == NODE_LEADER;
    if (leads && cluster_has_clients(c) && commit < change && change <= final) return false;
    return cluster_commit_bound(c, id) >= final;
}

/* A node of host.h applies only commands, so it is enough that it has applied the last committed
 * command. */
static bool has_applied(const struct cluster *c, node_id id, uint64_t commit) {
    uint64_t applied = c->processes[id].applied;
    if (!cluster_hides_writes(c)) return applied == commit;
    return applied >= c->reports.command_index || commit < c->reports.command_index;
}

/* Two differences count only if the leader has an entry of its own term. Without one, a follower
 * does not truncate a longer log (5.3), and a node that has lost entries does not vote again. */
enum lag liveness_lag(const struct cluster *c, node_id id, node_id leader_id) {
    const struct node_view *v = cluster_view(c, id), *leader = cluster_view(c, leader_id);
    if (!c->processes[id].is_alive) return LAG_DOWN;
    if (v->term != leader->term) return LAG_TERM;
    if (v->last < liveness_final_entry(c, leader_id)) return LAG_MISSING_ENTRIES;
    if (v->last > leader->last && liveness_has_new_entry(c, leader)) return LAG_EXCESS_ENTRIES;
    if (v->last <= leader->last && v->last_term != leader->last_term) return LAG_CONFLICT;
    if (!has_final_commit(c, id, liveness_final_commit(c, leader_id))) return LAG_COMMIT;
    if (!has_applied(c, id, v->commit)) return LAG_APPLY;
    if (v->is_recovering && liveness_has_new_entry(c, leader)) return LAG_RECOVERY;
    return LAG_NONE;
}

/* A node of host.h need not apply entries other than commands, so this compares the state machines,
 * and not the applied indexes. Below level 2 they must agree only if a client writes. Otherwise a
 * restarted node may never catch up, because a leader without an entry of its term commits nothing
 * (5.4.2). */
static bool have_same_state(const struct cluster *c) {
    node_set members = liveness_members(c);
    if (members == 0) return false;
    bool must_agree = c->level >= LEVEL_LOG || cluster_has_clients(c);
    const struct process *first = &c->processes[node_set_first(members)];
    FOR_EACH_NODE (id, members) {
        const struct process *p = &c->processes[id];
        if (!p->is_alive || (must_agree && p->state != first->state)) return false;
        /* A node that is still restoring a snapshot may time out as soon as it resumes. */
        if (p->resume_us > c->clock_us) return false;
        if (c->level >= LEVEL_ROLE && p->view.term != first->view.term) return false;
    }
    return true;
}

bool liveness_lacks_replies(const struct cluster *c) {
    constexpr int UNANSWERED_MIN = 16;
    const struct unanswered *u = &c->goal.unanswered;
    if (u->count < UNANSWERED_MIN) return false;
    FOR_EACH_NODE (id, liveness_members(c))
        if (c->processes[id].applied < u->older_index) return false;
    return true;
}

static bool has_newer_log(const struct node_view *a, const struct node_view *b) {
    return a->last_term != b->last_term ? a->last_term > b->last_term : a->last > b->last;
}

node_id liveness_newest_log(const struct cluster *c) {
    node_id newest = 0;
    FOR_EACH_NODE (id, c->live_quorum) {
        if (!c->processes[id].is_alive) continue;
        if (newest == 0 || has_newer_log(cluster_view(c, id), cluster_view(c, newest))) newest = id;
    }
    return newest;
}

node_id liveness_find_shutdown(const struct cluster *c) {
    FOR_EACH_NODE (id, cluster_ids(c))
        if (c->processes[id].shutdown == SHUTDOWN_BEGUN && c->processes[id].hung_us != UINT64_MAX)
            return id;
    return 0;
}

bool liveness_has_converged(const struct cluster *c) {
    if (!client_all_are_done(c) || liveness_find_shutdown(c) != 0) return false;
    if (cluster_hides_writes(c) && !have_same_state(c)) return false;
    if (c->level < LEVEL_LOG && !c->has_changed) return true;
    node_id leader = cluster_leader(c, c->live_quorum);
    if (leader == 0 || cluster_view(c, leader)->transfer != 0) return false;
    /* A leader that waits for a sync may have appended a change that its view does not show yet. */
    if (c->has_changed && c->processes[leader].is_behind) return false;
    struct node_members m = cluster_members(c, leader);
    /* A leader must leave a joint configuration, and step down once it is removed (D 4.2.2, 4.3). */
    if (m.outgoing != 0 || !node_set_has(m.voters, leader)) return false;
    if (c->level < LEVEL_LOG) return true;
    FOR_EACH_NODE (id, c->live_quorum & node_members_all(&m))
        if (liveness_lag(c, id, leader) != LAG_NONE) return false;
    return true;
}
