/* liveness.c - the liveness phase: its live quorum, the nodes outside, and when it has settled. How
 * long it may take is in goal.c. */
#include "liveness.h"

#include <assert.h>

#include "client.h"
#include "fault.h"
#include "node_options.h"
#include "perform.h"

#include "active_members.h"
#include "schedule.h"

/* ---- the live quorum ---- */

/* A packet in flight may hold a configuration that is in no log any more because its sender has
 * crashed. A node that adopted this configuration could need votes from outside the live quorum. A late
 * packet, such as an old leader's request to start an election, could disturb a live quorum that has
 * settled. */
static void drop_packets(struct cluster *c) {
    for (uint32_t position = c->queue.count; position-- > 0;) {
        struct event event = queue_at(&c->queue, position);
        if (event_type(event) != EVENT_PACKET) continue;
        queue_take(&c->queue, position);
        cluster_cover(c, COVERAGE_LOSS);
    }
    action_perform(c, &(struct action){.type = ACTION_DROP_ALL});
}

/* The live quorum is the set of nodes in any configuration that still matters, without nodes that are
 * chosen to stay outside. Those of it that take part in elections hold a quorum of each of these
 * configurations. Nodes that are gone stay outside; if a quorum needs them, all that can start
 * again. */
static void choose_live_quorum(struct cluster *c) {
    node_set named = active_members_find(c, 0).named & cluster_ids(c);
    if (!active_members_find(c, named & cluster_electors(c)).is_quorum)
        c->gone &= ~named | c->unrecoverable;
    node_set electors = cluster_electors(c);
    c->live_quorum = named & ~c->gone;
    for (node_id id = 1; id <= cluster_count(c); id++) {
        node_set rest = c->live_quorum & ~node_bit(id);
        if (rest == c->live_quorum || choice_take(c->choices, CHOICE_LIVE_QUORUM, id, 2) == 0)
            continue;
        if (active_members_find(c, rest & electors).is_quorum) c->live_quorum = rest;
    }
    /* More disks are corrupted than Raft survives: nobody can be elected, and only safety counts. */
    if (!active_members_find(c, c->live_quorum & electors).is_quorum) c->goal.stage = GOAL_REACHED;
    if (c->live_quorum != named) cluster_cover(c, COVERAGE_PARTIAL_LIVE_QUORUM);
}

/* ---- the nodes outside ---- */

/* All nodes have the option, and no upgrade has changed one. */
static bool has_option(const struct cluster *c, enum node_support feature, uint32_t option) {
    for (node_id id = 1; id <= cluster_count(c); id++)
        if (c->processes[id].changed > 1) return false;
    return (c->impl->supports & (uint32_t)feature) != 0 && option == CONFIG_OPTION_ALL;
}

static void join(struct cluster *c, node_id a, node_id b) {
    action_perform(c, &(struct action){.type = ACTION_JOIN, .source = a, .node = b});
}

/* Gives a node outside a link to one node of the live quorum. With pre-vote and check-quorum on all
 * nodes it cannot disturb the live quorum, unless the two nodes are a quorum: then it may become
 * leader without the rest of the live quorum hearing of it. */
static void keep_link(struct cluster *c, node_id id) {
    if (!has_option(c, NODE_HAS_PRE_VOTE, c->config.pre_vote)) return;
    if (!has_option(c, NODE_HAS_CHECK_QUORUM, c->config.check_quorum)) return;
    uint32_t count = node_set_count(c->live_quorum);
    uint32_t nth = choice_take(c->choices, CHOICE_OUTSIDE_LINK, id, count);
    node_set rest = c->live_quorum;
    for (; nth > 0; nth--) rest &= rest - 1;
    if (rest == 0 || active_members_find(c, node_bit(id) | (rest & -rest)).is_any_quorum) return;
    join(c, id, node_set_first(rest));
    cluster_cover(c, COVERAGE_OUTSIDE_LINKED);
}

/* Gives a node outside all its links, but a disk that hangs. Requests of clients still reach the
 * node. It may lead at first, until check-quorum finds that none of its writes becomes durable.
 * If it has nothing to write, and never will because there are no clients, it may lead for ever. Some
 * nodes notice only once writes pile up, which idle clients would prevent. */
static void keep_hung(struct cluster *c, node_id id) {
    if (c->goal.is_idle || (c->config.client_us == 0 && c->disks[id].pending == 0)) return;
    if (!has_option(c, NODE_HAS_CHECK_QUORUM, c->config.check_quorum)) return;
    if (!(c->impl->supports & NODE_HAS_PENDING_WRITES)) return;
    if (!c->processes[id].is_alive || c->reach != c->live_quorum)
        return; /* At most one disk hangs. */
    FOR_EACH_NODE (node, c->live_quorum) join(c, id, node);
    c->reach |= node_bit(id);
    struct action hang = {.type = ACTION_HANG, .node = id, .u.until_us = UINT64_MAX};
    action_perform(c, &hang);
    cluster_cover(c, COVERAGE_OUTSIDE_HUNG);
}

static void place_outside(struct cluster *c, node_id id) {
    fault_partition(c, &(struct partition){.shape = PARTITION_ISOLATE, .first = id, .second = id});
    if (node_set_has(c->gone, id)) return;
    uint32_t way = choice_take(c->choices, CHOICE_OUTSIDE, id, OUTSIDE_PLACE_COUNT);
    if (way == OUTSIDE_LINKED) keep_link(c, id);
    if (way == OUTSIDE_HUNG) keep_hung(c, id);
}

/* ---- the beginning ---- */

/* Lets the disk of the node work again, and restarts a node that is down. */
static void revive(struct cluster *c, node_id id) {
    const struct process *p = &c->processes[id];
    if (p->is_alive && p->is_syncing) schedule_again(c, id, EVENT_SYNC, c->config.sync_us_min);
    if (!p->is_alive && !node_set_has(c->gone, id)) schedule_again(c, id, EVENT_RESTART, 0);
}

void liveness_begin(struct cluster *c) {
    action_perform(c, &(struct action){.type = ACTION_END_FAULTS});
    if (c->has_changed || c->goal.has_stay || c->goal.has_transfer) drop_packets(c);
    choose_live_quorum(c);
    c->reach = c->live_quorum;
    for (node_id id = 1; id <= cluster_count(c); id++) {
        revive(c, id);
        if (!node_set_has(c->live_quorum, id)) place_outside(c, id);
    }
    c->is_liveness_phase = true;
    choice_end_faults(c->choices);
    queue_remove(&c->queue, event_key(EVENT_FAULT, 0));
    queue_remove(&c->queue, event_key(EVENT_OPERATOR, 0));
}

/* ---- removed nodes ---- */

static void retire(struct cluster *c, node_id id) {
    fault_stop(c, id);
    c->live_quorum &= ~node_bit(id);
    c->reach &= ~node_bit(id);
    cluster_cover(c, COVERAGE_RETIRED);
}

static void retire_all(struct cluster *c, node_set set) {
    FOR_EACH_NODE (node, set) retire(c, node);
}

void liveness_retire(struct cluster *c) {
    if (c->has_changed)
        retire_all(c, c->live_quorum & ~active_members_find(c, c->live_quorum).named);
}

void liveness_retire_others(struct cluster *c) {
    struct node_members m;
    c->impl->members(cluster_node_const(c, cluster_leader(c, c->live_quorum)), &m);
    retire_all(c, c->live_quorum & ~node_members_all(&m));
}

/* ---- stalls in which no node breaks a rule ---- */

static struct node_members members_of(const struct cluster *c, node_id id) {
    struct node_members m;
    c->impl->members(cluster_node_const(c, id), &m);
    return m;
}

static bool is_quorum_of(const struct node_members *m, node_set set) {
    return node_is_majority(m->voters, m->voters & set) &&
           (m->outgoing == 0 || node_is_majority(m->outgoing, m->outgoing & set));
}

static bool has_check_quorum(const struct cluster *c, node_id id) {
    return (c->impl->supports & NODE_HAS_CHECK_QUORUM) != 0 && node_options(c, id).check_quorum;
}

static bool has_sticky_follower(const struct cluster *c, node_id leader) {
    FOR_EACH_NODE (id, c->live_quorum) {
        if (cluster_view(c, id)->leader == leader && has_check_quorum(c, id)) return true;
    }
    return false;
}

/* Leader stickiness (D 4.2.3) is live only if a leader without a quorum steps down (D 6.2):
 *   1. A, which lacks check-quorum, leads A to E. It appends the removal of C, which nobody gets.
 *   2. B is elected by C and D, and commits an entry on them. Then B and D become unreachable.
 *   3. A, C and E are a quorum, in which only C can win. But A keeps sending heartbeats to E, which
 *      has check-quorum, and so refuses C's pre-votes. A never writes to C, and learns no new term. */
static node_id find_blocking_leader(const struct cluster *c) {
    FOR_EACH_NODE (id, c->live_quorum) {
        if (!c->processes[id].is_alive || cluster_view(c, id)->role != NODE_LEADER) continue;
        if (has_check_quorum(c, id) || !has_sticky_follower(c, id)) continue;
        struct node_members m = members_of(c, id);
        if (!is_quorum_of(&m, c->live_quorum)) return id;
    }
    return 0;
}

/* A node whose removal is not committed yet may depose every leader, since none writes to it (D 4.2.3).
 * Entries still spread from term to term. But a snapshot of many chunks may never arrive, because the
 * next leader starts again with its own. Returns such nodes if a snapshot is needed, and if the node
 * with the best log can be elected without them. */
static node_set find_disruptors(const struct cluster *c) {
    if (!c->has_changed || c->config.snapshot <= c->config.chunk) return 0;
    node_id best = 0;
    uint64_t shortest = UINT64_MAX, compacted = 0;
    FOR_EACH_NODE (id, c->live_quorum) {
        const struct node_view *v = cluster_view(c, id), *b = cluster_view(c, best);
        if (!c->processes[id].is_alive) continue;
        if (v->snapshot.index > compacted) compacted = v->snapshot.index;
        if (best == 0 || v->last_term > b->last_term ||
            (v->last_term == b->last_term && v->last > b->last))
            best = id;
    }
    if (best == 0) return 0;
    struct node_members m = members_of(c, best);
    node_set kept = c->live_quorum & (node_members_all(&m) | node_bit(best));
    for (node_set rest = kept; rest != 0; rest &= rest - 1) {
        uint64_t last = cluster_view(c, node_set_first(rest))->last;
        if (last < shortest) shortest = last;
    }
    return shortest < compacted && is_quorum_of(&m, kept & cluster_electors(c))
               ? c->live_quorum & ~kept
               : 0;
}

bool liveness_is_blocked(const struct cluster *c) {
    return find_blocking_leader(c) != 0 || find_disruptors(c) != 0;
}

void liveness_unblock(struct cluster *c) {
    node_id leader = find_blocking_leader(c);
    if (leader != 0) fault_crash(c, leader);
    else retire_all(c, find_disruptors(c));
}

/* ---- the end ---- */

/* A longer log than that of the leader stays as it is until the leader has a new entry. */
static bool has_log(const struct cluster *c, const struct node_view *v,
                    const struct node_view *leader) {
    if (v->last > leader->last) return !cluster_has_new_entry(c, leader);
    return v->last == leader->last && v->last_term == leader->last_term;
}

/* The node has every entry of the leader, and has committed and applied what it must. A node that
 * had lost entries votes again, once the leader has told it of an entry of its own term. */
static bool has_converged(const struct cluster *c, node_id id, const struct node_view *leader) {
    const struct process *p = &c->processes[id];
    const struct node_view *v = cluster_view(c, id);
    uint64_t commit = cluster_final_commit(c, leader);
    if (v->is_recovering && cluster_has_new_entry(c, leader)) return false;
    return p->is_alive && v->term == leader->term && has_log(c, v, leader) && v->commit == commit &&
           cluster_has_applied(c, id, commit);
}

/* A node that reports its commands may skip other entries, so states are compared, not indexes. Below
 * level 2 a restarted node is only known to catch up if a client writes. */
static bool have_same_state(const struct cluster *c) {
    node_set members = cluster_live_members(c);
    if (members == 0) return false;
    bool must_agree = c->level >= LEVEL_LOG || cluster_has_clients(c);
    const struct process *first = &c->processes[__builtin_ctzll(members)];
    for (node_set rest = members; rest != 0; rest &= rest - 1) {
        const struct process *p = &c->processes[__builtin_ctzll(rest)];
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
    if (m.outgoing != 0 || !node_set_has(m.voters, leader)) return false;
    if (c->level < LEVEL_LOG) return true;
    FOR_EACH_NODE (node, c->live_quorum & node_members_all(&m))
        if (!has_converged(c, node, cluster_view(c, leader))) return false;
    return true;
}
