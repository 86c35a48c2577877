/* count.c - recognizes the events of coverage_point.h by the views and effects of nodes. */
#include "count.h"

/* ---- configurations ---- */

void count_members(struct cluster *c, node_id id, const struct node_members *before,
                   const struct node_members *m) {
    if (m->learners != 0) cluster_cover(c, COVERAGE_LEARNER);
    if (cluster_view(c, id)->role != NODE_LEADER) return;
    cluster_cover(c, COVERAGE_CHANGE);
    /* Before any request, a leader can only append the first configuration, perhaps voter by voter. */
    if (c->circumstances.met[MET_MEMBERSHIP_CHANGE] != 0)
        cluster_meet_members(c, m, m->outgoing != 0);
    if (m->outgoing != 0) cluster_cover(c, COVERAGE_CHANGE_JOINT);
    else if (before->outgoing != 0) cluster_cover(c, COVERAGE_JOINT_LEFT);
    if (!node_set_has(members_voting(m), id)) cluster_cover(c, COVERAGE_LEADER_REMOVED);
}

/* ---- steps ---- */

static bool other_leads(const struct cluster *c, node_id id) {
    for (node_id i = 1; i <= cluster_count(c); i++) {
        const struct process *p = &c->processes[i];
        if (i != id && p->is_alive && cluster_view(c, i)->role == NODE_LEADER) return true;
    }
    return false;
}

/* True if the node has no vote in the configuration that it acts on. */
static bool is_outsider(struct cluster *c, node_id id) {
    struct node_members m = cluster_members(c, id);
    return !node_set_has(members_voting(&m), id);
}

/* True if the last entries of the node each have another term, and no node knows of their commit. */
static bool follows_fallen_leaders(struct cluster *c, node_id id) {
    constexpr int SERIES = 8;
    uint64_t last = cluster_view(c, id)->last;
    for (node_id i = 1; i <= cluster_count(c); i++)
        if (cluster_view(c, i)->commit + SERIES >= last) return false;
    const void *node = cluster_node(c, id);
    if (cluster_view(c, id)->snapshot.index + SERIES >= last) return false;
    for (uint64_t i = last - SERIES; i < last; i++)
        if (c->impl->entry(node, i).term == c->impl->entry(node, i + 1).term) return false;
    return true;
}

static void count_role(struct cluster *c, node_id id, enum node_role role) {
    switch (role) {
    case NODE_FOLLOWER: return;
    case NODE_PRECANDIDATE: cluster_cover(c, COVERAGE_PREVOTE); break;
    case NODE_CANDIDATE: break;
    case NODE_LEADER:
        cluster_cover(c, COVERAGE_ELECTION);
        if (other_leads(c, id)) cluster_cover(c, COVERAGE_TWO_LEADERS);
        if (id > 31) cluster_cover(c, COVERAGE_HIGH_ID);
        if (follows_fallen_leaders(c, id)) cluster_cover(c, COVERAGE_FALLEN_LEADERS);
        return;
    }
    if (is_outsider(c, id)) cluster_cover(c, COVERAGE_OUTSIDER_CANDIDATE);
}

/* True if this step is about the leader's request to start an election. The packet then came from
 * the leader of the term, which was handing over to this node, and makes no promise: an answer to a
 * pre-vote would make one. */
static bool is_handed_over(const struct cluster *c, node_id id, uint64_t term) {
    node_id source = c->record.source;
    if (source == 0 || c->record.received != nullptr || !c->processes[source].is_alive)
        return false;
    const struct node_view *leader = cluster_view(c, source);
    return leader->role == NODE_LEADER && leader->term == term && leader->transfer == id;
}

/* A transfer is done when its target wins the election that the leader's request has started. */
static void count_transfer(struct cluster *c, node_id id, const struct node_view *before) {
    const struct node_view *after = cluster_view(c, id);
    struct process *p = &c->processes[id];
    if (after->term == before->term + 1 && is_handed_over(c, id, before->term))
        p->transfer_term = after->term;
    bool is_elected = before->role != NODE_LEADER && after->role == NODE_LEADER;
    if (is_elected && after->term == p->transfer_term) cluster_cover(c, COVERAGE_TRANSFER_DONE);
    if (before->transfer != after->transfer && after->role == NODE_LEADER)
        cluster_cover(c, after->transfer != 0 ? COVERAGE_TRANSFER : COVERAGE_TRANSFER_GIVEN_UP);
}

static void count_roles(struct cluster *c, node_id id, const struct node_view *before) {
    const struct node_view *after = cluster_view(c, id);
    bool is_new_term = before->term != after->term, is_new_role = before->role != after->role;
    if (is_new_term || is_new_role || before->transfer != after->transfer)
        count_transfer(c, id, before);
    if (!is_new_term && !is_new_role) return;
    if (before->role == NODE_LEADER) cluster_meet(c, MET_STEP_DOWN, node_bit(id));
    bool stands = after->role == NODE_PRECANDIDATE || after->role == NODE_CANDIDATE;
    if (before->role == NODE_CANDIDATE && stands && (is_new_term || is_new_role))
        cluster_cover(c, COVERAGE_SPLIT_VOTE);
    if (before->role == NODE_LEADER && is_new_term) cluster_cover(c, COVERAGE_DEPOSED);
    if (!is_new_role) return;
    if (before->role == NODE_LEADER && !is_new_term && !is_outsider(c, id))
        cluster_cover(c, COVERAGE_QUORUM_LOST);
    count_role(c, id, after->role);
}

static void count_log(struct cluster *c, node_id id, const struct node_view *before) {
    const struct node_effects *e = &c->effects;
    const struct node_view *after = cluster_view(c, id);
    if (e->save_from != 0 && e->save_from <= before->last) cluster_cover(c, COVERAGE_TRUNCATED);
    if (e->save_from != 0 && after->last - after->snapshot.index > c->log_max[id] / 4 * 3)
        cluster_cover(c, COVERAGE_LOG_NEARLY_FULL);
    if (after->role != NODE_LEADER || after->commit == before->commit) return;
    cluster_cover(c, COVERAGE_COMMIT);
    if (e->apply_to != 0 && e->answer_from != e->apply_from) cluster_cover(c, COVERAGE_OLD_TERM);
}

void count_step(struct cluster *c, node_id id, const struct node_view *before) {
    if (before->is_recovering && !cluster_view(c, id)->is_recovering)
        cluster_cover(c, COVERAGE_RECOVERED);
    count_roles(c, id, before);
    count_log(c, id, before);
}

/* ---- attempts ---- */

/* A leader may refuse a change that alters nothing, and any change while one is uncommitted. */
static bool is_fair_change(struct cluster *c, node_id id, const struct node_view *before,
                           const struct node_event *event) {
    if (before->commit != before->last || before->last_term != before->term) return false;
    if (!c->effects.refused) return true;
    struct node_members m = cluster_members(c, id);
    return m.outgoing == 0 && m.voters != event->u.change.voters;
}

/* A leader stays cut off for good only in the liveness phase. The only voter needs neither a
 * pre-vote nor contact with other nodes. */
void count_timeout(struct cluster *c, node_id id, const struct node_view *before) {
    enum node_role role = cluster_view(c, id)->role;
    bool is_cut_off = before->role == NODE_LEADER && c->is_liveness_phase &&
                      !node_set_has(c->reach, id) &&
                      (c->config.check_quorum & CONFIG_OPTION_ALL) == CONFIG_OPTION_ALL;
    bool starts_election = before->role == NODE_FOLLOWER && c->processes[id].has_pre_vote &&
                           (role == NODE_PRECANDIDATE || role == NODE_CANDIDATE);
    if (!is_cut_off && !starts_election) return;
    if ((cluster_members(c, id).voters & ~node_bit(id)) == 0) return;
    cluster_cover(c, is_cut_off ? COVERAGE_TRY_CHECK_QUORUM : COVERAGE_TRY_PRE_VOTE);
}

void count_attempt(struct cluster *c, node_id id, const struct node_view *before,
                   const struct node_event *event) {
    if (event->type == NODE_COMPACT) cluster_cover(c, COVERAGE_TRY_SNAPSHOT);
    if (event->type == NODE_TIMEOUT) count_timeout(c, id, before);
    if (event->type == NODE_RECEIVE && before->is_recovering &&
        c->processes[event->u.packet.source].is_alive &&
        cluster_view(c, event->u.packet.source)->role == NODE_LEADER)
        cluster_cover(c, COVERAGE_TRY_RECOVERY);
    if (before->role != NODE_LEADER) return;
    if (event->type == NODE_READ) cluster_cover(c, COVERAGE_TRY_READ);
    if (event->type == NODE_PROPOSE && event->u.propose.type == NODE_SESSION)
        cluster_cover(c, COVERAGE_TRY_SESSION);
    if (event->type == NODE_CHANGE && is_fair_change(c, id, before, event))
        cluster_cover(c, COVERAGE_TRY_CHANGE);
    /* Below level 1, no stage of the liveness phase shows that a transfer has worked. */
    if (event->type == NODE_TRANSFER && c->level >= LEVEL_ROLE && event->u.target != id &&
        (cluster_members(c, id).voters >> event->u.target & 1))
        cluster_cover(c, COVERAGE_TRY_TRANSFER);
}
