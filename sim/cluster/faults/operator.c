/* operator.c - requests leadership transfers and membership changes, and renews machines. */
#include "operator.h"

#include <assert.h>

#include "cluster/world/active_members.h"
#include "cluster/world/guarantee.h"
#include "cluster/world/perform.h"
#include "cluster/world/presumed_leader.h"
#include "cluster/world/schedule.h"
#include "fault.h"

/* A leader refuses a change until it has committed an entry of its term and the previous change. */
constexpr int OPERATOR_TRIES = 8;

/* The kinds of membership change, which are the answers to CHOICE_CHANGE. */
enum change_kind {
    CHANGE_NONE,
    CHANGE_VOTER,        /* The node becomes a voter, whatever it was before. */
    CHANGE_LEARNER,      /* The node becomes a learner, whatever it was before. */
    CHANGE_REMOVE,       /* The node leaves. */
    CHANGE_VOTER_JOINT,  /* CHANGE_VOTER through a joint configuration. */
    CHANGE_REMOVE_JOINT, /* CHANGE_REMOVE through a joint configuration. */
    CHANGE_REPLACE,      /* The node leaves, and another one becomes a voter. */
    CHANGE_MOVE,         /* The voters are a chosen set. */
    CHANGE_HEAL,         /* A spare replaces a member that has stopped permanently. */
    CHANGE_KIND_COUNT
};

static node_set choose_node(struct cluster *c, uint16_t subject) {
    uint32_t count = cluster_count(c);
    return node_bit((node_id)(1 + choice_take(c->choices, CHOICE_CHANGE_NODE, subject, count)));
}

static node_set choose_set(struct cluster *c) {
    node_set set = 0;
    FOR_EACH_NODE (id, cluster_ids(c))
        if (choice_take(c->choices, CHOICE_CHANGE_SET, id, 2) != 0) set |= node_bit(id);
    return set;
}

static node_set lowest(node_set set) { return set & -set; }

enum { FIRST, SECOND }; /* The subjects of the choices of nodes. */

/* Returns the request that turns the present configuration `m` into the chosen one. */
static struct action change_of(struct cluster *c, enum change_kind kind,
                               const struct node_members *m, node_set node) {
    node_set voters = m->voters, learners = m->learners, all = node_members_all(m);
    node_set leaving = 0, joining = 0;
    assert(cluster_count(c) <= NODE_MAX);
    switch (kind) {
    case CHANGE_VOTER:
    case CHANGE_VOTER_JOINT: joining = node; break;
    case CHANGE_LEARNER:
        voters &= ~node;
        learners |= node;
        break;
    case CHANGE_REMOVE:
    case CHANGE_REMOVE_JOINT: leaving = node; break;
    case CHANGE_REPLACE:
        leaving = node;
        joining = choose_node(c, SECOND);
        break;
    case CHANGE_MOVE: voters = choose_set(c); break;
    case CHANGE_HEAL:
        leaving = lowest(all & c->gone);
        if (leaving != 0) joining = lowest(cluster_ids(c) & ~all & ~c->gone);
        break;
    case CHANGE_NONE:
    case CHANGE_KIND_COUNT: assert(false);
    }
    struct action change = {.type = ACTION_RECONFIGURE};
    change.u.wanted.voters = (voters & ~leaving) | joining;
    change.u.wanted.learners = learners & ~leaving & ~change.u.wanted.voters;
    change.u.wanted.is_joint = kind == CHANGE_VOTER_JOINT || kind == CHANGE_REMOVE_JOINT;
    return change;
}

/* The newest leader, or a chosen node, which may be a deposed leader. */
static node_id choose_leader(struct cluster *c) {
    uint32_t chosen = choice_take(c->choices, CHOICE_OPERATOR_TARGET, 0, cluster_count(c) + 1);
    node_set listening = 0;
    FOR_EACH_NODE (id, cluster_ids(c))
        if (cluster_listens(c, id) && cluster_backlog(c, id) == 0) listening |= node_bit(id);
    if (chosen != 0) return node_set_has(listening, (node_id)chosen) ? (node_id)chosen : 0;
    return leader_presumed(c, listening);
}

/* An operator never asks for a configuration that could elect nobody now, nor for one that breaks a
 * guarantee. */
static bool is_allowed(const struct cluster *c, const struct action *request) {
    return (guarantees_broken_by_request(c, request) | guarantees_broken_by(c, request)) == 0;
}

/* Only the views show the members after a change. */
static bool may_change(const struct cluster *c) {
    return node_has(c->impl, HOST_MEMBERSHIP) && cluster_reported_level(c) >= LEVEL_LOG;
}

static void choose_change(struct cluster *c, node_id leader) {
    if (!may_change(c)) return;
    uint32_t kind = choice_take(c->choices, CHOICE_CHANGE, 0, CHANGE_KIND_COUNT);
    if (kind == CHANGE_NONE) return;
    struct node_members m = cluster_members(c, leader);
    struct action change = change_of(c, (enum change_kind)kind, &m, choose_node(c, FIRST));
    bool is_none = change.u.wanted.voters == m.voters && change.u.wanted.learners == m.learners;
    if (kind == CHANGE_HEAL && is_none) return;
    if (kind == CHANGE_HEAL) cluster_cover(c, COVERAGE_REPLACED);
    c->operator.request = change;
    c->operator.tries = OPERATOR_TRIES;
}

void operator_plan_change(struct cluster *c, node_id leader, node_id id) {
    constexpr int PLANNED_KIND_COUNT = 4;
    static const enum change_kind of_voter[PLANNED_KIND_COUNT] = {CHANGE_NONE, CHANGE_LEARNER,
                                                                  CHANGE_REMOVE, CHANGE_MOVE};
    static const enum change_kind of_other[PLANNED_KIND_COUNT] = {CHANGE_NONE, CHANGE_LEARNER,
                                                                  CHANGE_VOTER, CHANGE_VOTER_JOINT};
    if (!operator_exists(c) || !may_change(c)) return;
    uint32_t chosen = choice_take(c->choices, CHOICE_ISOLATION_CHANGE, id, PLANNED_KIND_COUNT);
    struct node_members m = cluster_members(c, leader);
    enum change_kind kind = (node_set_has(m.voters, id) ? of_voter : of_other)[chosen];
    if (kind == CHANGE_NONE) return;
    c->operator.request = change_of(c, kind, &m, node_bit(id));
    if (kind == CHANGE_MOVE) c->operator.request.u.wanted.voters &= ~node_bit(id);
    c->operator.tries = OPERATOR_TRIES;
    schedule_again(c, 0, EVENT_OPERATOR, 0);
}

/* A refused change is requested again at the next tick. */
static void request_change(struct cluster *c, node_id leader) {
    if (c->operator.tries == 0) choose_change(c, leader);
    c->operator.request.node = leader;
    if (c->operator.tries > 0 && !is_allowed(c, &c->operator.request)) c->operator.tries = 0;
    if (c->operator.tries == 0) return;
    if (action_perform(c, &c->operator.request) == ACTION_OK && c->effects.refused) {
        cluster_cover(c, COVERAGE_CHANGE_REFUSED);
        c->operator.tries--;
    } else {
        c->operator.tries = 0;
        c->processes[leader].change_term = cluster_view(c, leader)->term;
        schedule_again(c, 0, EVENT_FAULT, 0); /* Faults during a change find bugs. */
    }
}

void operator_demote(struct cluster *c, node_id leader, node_id id) {
    if (!operator_exists(c) || !may_change(c)) return;
    struct node_members m = cluster_members(c, leader);
    c->operator.request = change_of(c, CHANGE_LEARNER, &m, node_bit(id));
    c->operator.tries = 1;
    request_change(c, leader);
}

/* Many draws name a node that already has its new role, or one that may not get it. */
bool operator_change_now(struct cluster *c, node_id leader, uint32_t voters_min) {
    constexpr int DRAWS_MAX = 8;
    const struct node_members m = cluster_members(c, leader);
    struct action *change = &c->operator.request;
    if (voters_min > node_set_count(m.voters)) voters_min = node_set_count(m.voters);
    for (uint32_t i = 0; i < DRAWS_MAX; i++) {
        choose_change(c, leader);
        if (c->operator.tries == 0) continue;
        c->operator.tries = 0;
        change->node = leader;
        const node_set voters = change->u.wanted.voters;
        if (voters == m.voters && change->u.wanted.learners == m.learners) continue;
        if (node_set_count(voters) < voters_min || !is_allowed(c, change)) continue;
        c->operator.tries = 1;
        request_change(c, leader);
        return true;
    }
    return false;
}

/* Returns false if no transfer was chosen. */
static bool request_transfer(struct cluster *c, node_id leader) {
    if (!node_has(c->impl, HOST_TRANSFERS)) return false;
    uint32_t target = choice_take(c->choices, CHOICE_TRANSFER, 0, cluster_count(c) + 1);
    if (target == 0) return false;
    action_perform(
        c, &(struct action){.type = ACTION_TRANSFER, .source = leader, .node = (node_id)target});
    return true;
}

/* ---- machines ---- */

/* Returns a running machine that was a member, and is in no active configuration; 0: none. */
static node_id find_removed(const struct cluster *c) {
    FOR_EACH_NODE (id, cluster_ids(c) & ~c->gone & ~active_members_find(c, 0).named)
        if (c->disks[id].term > 0) return id;
    return 0;
}

/* Returns an id under which no node has ever started; 0: none. */
static node_id find_unused(const struct cluster *c) {
    FOR_EACH_NODE (node, c->gone)
        if (!c->processes[node].has_memory) return node;
    return 0;
}

/* A removed machine is wiped and starts again under a new id. Under its old id it could vote twice
 * in a term, so that id is never used again. */
static void renew(struct cluster *c) {
    node_id removed = find_removed(c), unused = find_unused(c);
    if (removed == 0) return;
    if (c->config.wipe_same_id != 0) {
        fault_crash(c, removed);
        if (!c->processes[removed].is_alive)
            action_perform(c, &(struct action){.type = ACTION_WIPE, .node = removed});
    } else if (unused != 0) {
        cluster_cover(c, COVERAGE_RENEWED);
        fault_stop(c, removed);
        action_perform(c, &(struct action){.type = ACTION_RESTART, .node = unused});
    }
}

void operator_note_commit(struct cluster *c, node_id leader) {
    struct process *p = &c->processes[leader];
    if (p->view.term == p->change_term && p->view.commit >= p->members_index) p->change_term = 0;
}

bool operator_exists(const struct cluster *c) {
    return c->config.operator_us > 0 && node_has(c->impl, HOST_MEMBERSHIP | HOST_TRANSFERS);
}

/* During a long isolation the operator asks only for the planned change, which others would undo. */
void operator_tick(struct cluster *c) {
    assert(!c->is_liveness_phase);
    if (c->isolation.node != 0) {
        node_id leader = c->operator.tries > 0 ? choose_leader(c) : 0;
        if (leader != 0) request_change(c, leader);
        return;
    }
    if (choice_take(c->choices, CHOICE_RENEW, 0, 2) != 0) {
        renew(c);
        return;
    }
    node_id leader = choose_leader(c);
    if (leader == 0 || cluster_reserves_log(c, leader)) return;
    if (!request_transfer(c, leader)) request_change(c, leader);
}
