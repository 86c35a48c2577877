/* convergence.c - decides whether the live quorum has converged. */
#include "liveness.h"

#include "client.h"

/* A longer log than that of the leader stays as it is until the leader has a new entry. */
static bool has_log(const struct cluster *c, const struct node_view *v,
                    const struct node_view *leader) {
    if (v->last > leader->last) return !cluster_has_new_entry(c, leader);
    return v->last == leader->last && v->last_term == leader->last_term;
}

/* The node has every entry of the leader, and has committed and applied what it must. A node that
 * had lost entries votes again, once the leader has sent it an entry of its own term. */
static bool has_converged(const struct cluster *c, node_id id, const struct node_view *leader) {
    const struct process *p = &c->processes[id];
    const struct node_view *v = cluster_view(c, id);
    uint64_t commit = cluster_final_commit(c, leader);
    if (v->is_recovering && cluster_has_new_entry(c, leader)) return false;
    return p->is_alive && v->term == leader->term && has_log(c, v, leader) && v->commit == commit &&
           cluster_has_applied(c, id, commit);
}

/* A node that reports its commands may skip other entries, so states are compared, not indexes. Below
 * level 2 a restarted node is only known to catch up if a client writes, because a leader without an
 * entry of its term commits nothing (5.4.2). */
static bool have_same_state(const struct cluster *c) {
    node_set members = cluster_live_members(c);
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

bool liveness_has_converged(const struct cluster *c) {
    if (!client_all_are_done(c)) return false;
    if (cluster_is_reported(c) && !have_same_state(c)) return false;
    if (c->level < LEVEL_LOG && !c->has_changed) return true;
    node_id leader = cluster_leader(c, c->live_quorum);
    if (leader == 0 || cluster_view(c, leader)->transfer != 0) return false;
    struct node_members m;
    c->impl->members(cluster_node_const(c, leader), &m);
    /* A leader must leave a joint configuration, and step down once it is removed (D 4.2.2, 4.3). */
    if (m.outgoing != 0 || !node_set_has(m.voters, leader)) return false;
    if (c->level < LEVEL_LOG) return true;
    FOR_EACH_NODE (id, c->live_quorum & node_members_all(&m))
        if (!has_converged(c, id, cluster_view(c, leader))) return false;
    return true;
}
