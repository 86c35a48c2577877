/* stage_burst.c - the bursts of requests that the operator sends in several stages. All requests of a
 * burst arrive at the same instant, one with each tick. */
#include "stage.h"

#include "cluster/workload/client.h"
#include "cluster/world/guarantee.h"
#include "cluster/world/perform.h"
#include "cluster/world/schedule.h"

/* A leader gets all of these, so that several of each kind are pending at once, and the later ones
 * arrive during a membership change or a leadership transfer. The other nodes get the last one of
 * each kind. */
static const enum action_type requests[GOAL_BURST_REQUESTS] = {
    ACTION_PROPOSE, ACTION_PROPOSE,     ACTION_READ,        ACTION_PROPOSE,  ACTION_PROPOSE,
    ACTION_PROPOSE, ACTION_READ,        ACTION_RECONFIGURE, ACTION_TRANSFER, ACTION_PROPOSE,
    ACTION_READ,    ACTION_RECONFIGURE, ACTION_TRANSFER};
constexpr int KIND_COUNT = 4;

void burst_begin(struct cluster *c, node_set targets) {
    c->goal.burst.targets |= targets;
    schedule_again(c, 0, EVENT_OPERATOR, 0);
}

/* A node with a full log cannot lead, and its long log may keep the others from winning. */
bool burst_has_room(const struct cluster *c, node_id id) {
    const struct node_view *v = cluster_view(c, id);
    return v->last - v->snapshot.index + cluster_backlog(c, id) < c->log_max[id] / 2 &&
           stage_has_log_space(c);
}

/* The membership change must not alter any quorum, so it makes a node outside the live quorum a
 * learner, or removes it if it is one. If there is no such node, the change asks for the present
 * configuration. */
static bool make_change(const struct cluster *c, struct action *a) {
    if (!node_has(c->impl, HOST_MEMBERSHIP) || c->level < LEVEL_LOG) return false;
    struct node_members m = cluster_members(c, a->node);
    node_set others = cluster_ids(c) & ~c->live_quorum & ~c->goal.absent & ~members_voting(&m);
    a->u.wanted.voters = m.voters;
    a->u.wanted.learners = m.learners ^ (others & -others);
    return m.voters != 0 && guarantees_broken_by(c, a) == 0;
}

/* In every second round the target is the absent member, so that the leader must abort the
 * transfer. */
node_id burst_find_successor(const struct cluster *c, node_id id) {
    const struct goal *g = &c->goal;
    node_set others = c->live_quorum & cluster_members(c, id).voters & ~node_bit(id);
    if (g->absent != 0 && (others == 0 || g->rounds_begun % 2 != 0))
        return node_set_first(g->absent);
    return others != 0 ? node_set_first(others) : id;
}

static bool make_transfer(const struct cluster *c, struct action *a) {
    a->source = a->node;
    a->node = burst_find_successor(c, a->source);
    return node_has(c->impl, HOST_TRANSFERS);
}

/* A transfer or a membership change may depose the leader at any later time. Only the rounds therefore
 * send them, because no later stage requires a leader to stay in office. */
static void send_request(struct cluster *c, enum action_type type, node_id id) {
    if (!c->processes[id].is_alive || c->processes[id].resume_us > c->clock_us) return;
    if ((type == ACTION_PROPOSE || type == ACTION_RECONFIGURE) && !burst_has_room(c, id)) return;
    if (type == ACTION_PROPOSE || type == ACTION_READ) {
        if (type == ACTION_READ ? stage_has_reads(c) : cluster_has_clients(c))
            c->workload->send(c, type, id);
    } else if (c->goal.stage == GOAL_ROUND && c->goal.agenda.has_bursts) {
        struct action a = {.type = type, .node = id};
        if (type == ACTION_TRANSFER ? make_transfer(c, &a) : make_change(c, &a))
            action_perform(c, &a);
    }
}

bool burst_tick(struct cluster *c) {
    struct burst *b = &c->goal.burst;
    if (b->targets == 0) return false;
    schedule_again(c, 0, EVENT_OPERATOR, 0);
    if (b->left == 0) {
        b->node = node_set_first(b->targets);
        b->left = cluster_view(c, b->node)->role == NODE_LEADER ? GOAL_BURST_REQUESTS : KIND_COUNT;
    }
    send_request(c, requests[GOAL_BURST_REQUESTS - b->left], b->node);
    if (--b->left == 0) b->targets &= ~node_bit(b->node);
    return true;
}
