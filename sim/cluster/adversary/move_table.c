/* move_table.c - the moves. The table is at the end, and move_election.c and move_timed.c have some of its rows. */
#include "move_table.h"

#include "cluster/faults/fault.h"
#include "cluster/faults/operator.h"
#include "cluster/workload/client.h"
#include "cluster/workload/command_clients.h"
#include "cluster/world/connection.h"
#include "cluster/world/perform.h"
#include "group.h"
#include "move_election.h"
#include "move_timed.h"

/* ---- waiting: all timers of the group fire when they are due ---- */

static bool wait_suits(const struct cluster *c, node_id id) { return c->processes[id].is_alive; }

/* This is also the move without an actor, if no node is running. */
static void wait_plan(struct cluster *c, struct move *m) {
    constexpr int EVENTS_MIN = 10;
    constexpr int EVENTS_RANGE = 50;
    m->group = m->actor != 0 ? group_choose(c, m->actor) : cluster_ids(c);
    m->events = EVENTS_MIN + choice_take(c->choices, CHOICE_WAIT_EVENTS, 0, EVENTS_RANGE);
}

/* ---- heartbeats ---- */

/* The peers that would follow the leader, and whose logs differ from its own. */
static node_set differing(const struct cluster *c, node_id leader, node_set among) {
    const struct node_view *own = cluster_view(c, leader);
    node_set set = 0;
    FOR_EACH_NODE (id, among & group_peers(c, leader)) {
        const struct node_view *v = cluster_view(c, id);
        if (v->term <= own->term && (v->last != own->last || v->last_term != own->last_term))
            set |= node_bit(id);
    }
    return set;
}

/* Meeting a later term is an intended end of a leader's move, too. */
static bool has_replicated(const struct cluster *c, const struct move *m) {
    return !group_is_leader(c, m->leader) || differing(c, m->leader, m->group) == 0;
}

/* After a lost packet, many leaders send nothing more until a heartbeat is answered or the call fails.
 * A reset of the connection makes it fail long before its timeout. */
static void wake_leader(struct cluster *c, struct move *m) {
    if (!group_is_leader(c, m->leader)) return;
    m->timers_us[m->leader] = c->config.election_us_max;
    if (m->retries != 2) return;
    FOR_EACH_NODE (id, differing(c, m->leader, m->group)) connection_reset(c, m->leader, id);
}

static bool heartbeat_suits(const struct cluster *c, node_id id) {
    return group_is_leader(c, id) && group_peers(c, id) != 0;
}

static void heartbeat_plan(struct cluster *c, struct move *m) {
    const node_set behind = differing(c, m->actor, cluster_ids(c));
    if (behind != 0 && adversary_chooses(c, CHOICE_REPAIR, m->actor))
        m->group = node_bit(m->actor) | node_bit(group_choose_node(c, behind));
    else m->group = group_choose(c, m->actor);
    wake_leader(c, m);
}

static bool heartbeat_has_effect(const struct cluster *c, const struct move *m) {
    return m->has_sent && has_replicated(c, m);
}

/* ---- the requests of clients ---- */

static bool may_ask(const struct cluster *c, node_id id) {
    return cluster_has_clients(c) && client_may_ask(c, id);
}

static bool knows_leader(const struct cluster *c, node_id id) {
    return group_is_leader(c, id) || group_is_leader(c, cluster_view(c, id)->leader);
}

static void plan_request(struct cluster *c, struct move *m) {
    m->group = node_bit(m->actor) | group_choose_any(c, m->leader);
    m->before = cluster_view(c, m->leader)->last;
    m->requests = 1;
}

static void ask(struct cluster *c, enum action_type type, node_id id) {
    c->workload->send(c, type, may_ask(c, id) ? id : 0);
}

static bool write_suits(const struct cluster *c, node_id id) {
    return group_is_leader(c, id) && may_ask(c, id) && cluster_view(c, id)->transfer == 0;
}

static bool forward_suits(const struct cluster *c, node_id id) {
    return node_varies(c->impl, HOST_FORWARDS) && may_ask(c, id) && !group_is_leader(c, id) &&
           write_suits(c, cluster_view(c, id)->leader);
}

static void write_plan(struct cluster *c, struct move *m) {
    constexpr int BURST_MAX = 32;
    plan_request(c, m);
    m->is_disturbed = c->level < LEVEL_LOG;
    while (m->requests < BURST_MAX && adversary_chooses(c, CHOICE_BURST, m->actor)) m->requests++;
}

static void write_request(struct cluster *c, struct move *m) { ask(c, ACTION_PROPOSE, m->actor); }

static bool write_has_effect(const struct cluster *c, const struct move *m) {
    return cluster_view(c, m->leader)->last != m->before && has_replicated(c, m);
}

static bool read_suits(const struct cluster *c, node_id id) {
    return node_serves_reads(c->impl) && knows_leader(c, id) && may_ask(c, id);
}

/* Without a quorum, the read is meant to stay open. */
static void read_plan(struct cluster *c, struct move *m) {
    plan_request(c, m);
    m->is_disturbed = !group_is_quorum(c, m->leader, m->group);
}

static void read_request(struct cluster *c, struct move *m) { ask(c, ACTION_READ, m->actor); }

static bool read_has_effect(const struct cluster *c, const struct move *m) {
    return m->has_ended_read || !group_is_leader(c, m->leader);
}

static bool sessions_suit(const struct cluster *c, node_id id) {
    return client_last(c) > 0 && write_suits(c, id);
}

static void sessions_plan(struct cluster *c, struct move *m) {
    plan_request(c, m);
    m->requests = client_last(c);
}

/* Each client with a session sends its next operation, or repeats its last one. */
static void sessions_request(struct cluster *c, struct move *m) {
    client_ask_now(c, m->requests + 1, m->actor);
}

/* ---- the requests of the operator ---- */

static bool operator_may_ask(const struct cluster *c, node_id id, capability_set feature) {
    return operator_exists(c) && node_has(c->impl, feature) && group_is_leader(c, id) &&
           cluster_backlog(c, id) == 0 && !cluster_reserves_log(c, id);
}

static bool change_suits(const struct cluster *c, node_id id) {
    return c->level >= LEVEL_LOG && operator_may_ask(c, id, HOST_MEMBERSHIP);
}

/* A leader must refuse a change until it has committed an entry of its term and the last change
 * (D 4.1). It is asked all the same, because that rule may be what is wrong. */
static void change_plan(struct cluster *c, struct move *m) {
    const struct node_view *v = cluster_view(c, m->actor);
    plan_request(c, m);
    m->is_disturbed = v->commit < v->last || cluster_members(c, m->actor).outgoing != 0;
}

/* Logs can hardly conflict among fewer than three voters, and a node that needs fresh ids soon has
 * none left to grow again. */
static void change_request(struct cluster *c, struct move *m) {
    const uint32_t voters_min = adversary_chooses(c, CHOICE_FEW_VOTERS, 0) ? 1 : 3;
    if (!operator_change_now(c, m->actor, voters_min)) m->is_disturbed = true;
}

static bool change_has_effect(const struct cluster *c, const struct move *m) {
    return c->processes[m->actor].members_index > m->before;
}

static node_set other_voters(const struct cluster *c, node_id id) {
    return group_peers(c, id) & cluster_members(c, id).voters;
}

static bool transfer_suits(const struct cluster *c, node_id id) {
    return operator_may_ask(c, id, HOST_TRANSFERS) && other_voters(c, id) != 0;
}

static void transfer_plan(struct cluster *c, struct move *m) {
    const node_set voters = other_voters(c, m->actor);
    m->target = group_choose_node(c, voters);
    m->group = group_choose_quorum(c, m->actor, node_bit(m->actor) | node_bit(m->target), voters);
    FOR_EACH_NODE (id, m->group)
        if (cluster_view(c, id)->term > cluster_view(c, m->actor)->term) m->is_disturbed = true;
    m->requests = 1;
}

static void transfer_request(struct cluster *c, struct move *m) {
    action_perform(
        c, &(struct action){.type = ACTION_TRANSFER, .source = m->actor, .node = m->target});
}

static bool transfer_has_effect(const struct cluster *c, const struct move *m) {
    return group_is_leader(c, m->target);
}

/* The leader stays in office for longer than a transfer may take. */
static void outlast_plan(struct cluster *c, struct move *m) {
    m->group = cluster_ids(c);
    m->timers_us[m->actor] = c->config.election_us_max + 2 * (uint64_t)c->config.heartbeat_us;
}

/* Its held requests then arrive, but nothing comes back. */
static void release_plan(struct cluster *c, struct move *m) {
    m->group = cluster_ids(c);
    m->deaf = node_bit(m->actor);
}

/* ---- moves of one node, during which no packet arrives ---- */

static bool compact_suits(const struct cluster *c, node_id id) {
    const struct process *p = &c->processes[id];
    const bool has_news = p->applied > p->view.snapshot.index && p->applied > p->compacted;
    return (has_news || c->level == LEVEL_CALLS) && !p->is_compacting && fault_may_compact(c, id);
}

static void compact_plan(struct cluster *c, struct move *m) {
    m->before = cluster_view(c, m->actor)->snapshot.index;
    m->requests = 1;
    m->is_disturbed = c->level < LEVEL_LOG;
}

static void compact_request(struct cluster *c, struct move *m) {
    action_perform(c, &(struct action){.type = ACTION_SNAPSHOT, .node = m->actor});
}

static bool compact_has_effect(const struct cluster *c, const struct move *m) {
    return cluster_view(c, m->actor)->snapshot.index > m->before;
}

static bool restart_suits(const struct cluster *c, node_id id) {
    return node_may_crash(c->impl) && (cluster_view(c, id)->term > 0 || c->level == LEVEL_CALLS) &&
           !node_set_has(c->adversary.restarted, id);
}

static void restart_plan(struct cluster *c, struct move *m) {
    m->before = c->processes[m->actor].start_count;
    m->requests = 1;
}

static void restart_request(struct cluster *c, struct move *m) {
    if (!adversary_chooses(c, CHOICE_RESTART_TWICE, m->actor))
        c->adversary.restarted |= node_bit(m->actor);
    if (!fault_shut_down(c, m->actor)) fault_crash(c, m->actor);
}

static bool restart_has_effect(const struct cluster *c, const struct move *m) {
    const struct process *p = &c->processes[m->actor];
    return p->start_count > m->before && p->has_started;
}

/* clang-format off */
const struct move_row move_table[MOVE_KIND_COUNT] = {
    [MOVE_WAIT] = {.label = CHOICE_MOVE_WAIT, .suits = wait_suits, .plan = wait_plan},
    [MOVE_ELECT] = {.label = CHOICE_MOVE_ELECT, .suits = elect_suits, .plan = elect_plan,
        .has_effect = elect_has_effect, .retry = elect_retry, .point = COVERAGE_MOVE_ELECT},
    [MOVE_STAND] = {.label = CHOICE_MOVE_STAND, .suits = stand_suits, .plan = stand_plan,
        .has_effect = stand_has_effect, .retry = elect_retry, .point = COVERAGE_MOVE_STAND},
    [MOVE_WRITE] = {.label = CHOICE_MOVE_WRITE, .suits = write_suits, .plan = write_plan,
        .prefers_newest_leader = true, .request = write_request,
        .has_effect = write_has_effect, .retry = wake_leader, .point = COVERAGE_MOVE_WRITE},
    [MOVE_FORWARD] = {.label = CHOICE_MOVE_FORWARD, .suits = forward_suits, .plan = write_plan,
        .request = write_request,
        .has_effect = write_has_effect, .retry = wake_leader, .point = COVERAGE_MOVE_WRITE},
    [MOVE_HEARTBEAT] = {.label = CHOICE_MOVE_HEARTBEAT, .suits = heartbeat_suits,
        .plan = heartbeat_plan, .prefers_newest_leader = true,
        .has_effect = heartbeat_has_effect, .retry = wake_leader, .point = COVERAGE_MOVE_HEARTBEAT},
    [MOVE_READ] = {.label = CHOICE_MOVE_READ, .suits = read_suits, .plan = read_plan,
        .request = read_request,
        .has_effect = read_has_effect, .retry = wake_leader, .point = COVERAGE_MOVE_READ},
    [MOVE_SESSIONS] = {.label = CHOICE_MOVE_SESSIONS, .suits = sessions_suit, .plan = sessions_plan,
        .request = sessions_request},
    [MOVE_CHANGE] = {.label = CHOICE_MOVE_CHANGE, .suits = change_suits, .plan = change_plan,
        .prefers_newest_leader = true, .request = change_request,
        .has_effect = change_has_effect, .point = COVERAGE_MOVE_CHANGE},
    [MOVE_TRANSFER] = {.label = CHOICE_MOVE_TRANSFER, .suits = transfer_suits, .plan = transfer_plan,
        .request = transfer_request,
        .has_effect = transfer_has_effect, .retry = wake_leader, .point = COVERAGE_MOVE_TRANSFER},
    [MOVE_COMPACT] = {.label = CHOICE_MOVE_COMPACT, .suits = compact_suits, .plan = compact_plan,
        .prefers_newest_leader = true, .request = compact_request,
        .has_effect = compact_has_effect, .point = COVERAGE_MOVE_COMPACT},
    [MOVE_RESTART] = {.label = CHOICE_MOVE_RESTART, .suits = restart_suits, .plan = restart_plan,
        .request = restart_request,
        .has_effect = restart_has_effect, .point = COVERAGE_MOVE_RESTART},
    [MOVE_LEAVE_BEHIND] = {.label = CHOICE_MOVE_LEAVE_BEHIND, .suits = leave_behind_suits,
        .plan = leave_behind_plan},
    [MOVE_CATCH_UP] = {.suits = wait_suits, .plan = catch_up_plan},
    [MOVE_OUTLAST] = {.suits = heartbeat_suits, .plan = outlast_plan},
    [MOVE_RELEASE] = {.suits = heartbeat_suits, .plan = release_plan},
};
/* clang-format on */
