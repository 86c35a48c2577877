/* adversary.c - carries out one move after the other. */
#include "adversary.h"

#include "cluster/faults/fault.h"
#include "cluster/faults/moment.h"
#include "cluster/world/view_change.h"
#include "group.h"
#include "held_packets.h"
#include "leader_round.h"
#include "move_choice.h"
#include "move_table.h"
#include "move_timed.h"
#include "repeated_reply.h"
#include "split_crash.h"

/* Some groups never become quiet, and some moves cannot have their effect. */
constexpr int NODE_EVENTS_MAX = 64;
constexpr int RETRIES_MAX = 4;

/* The first move only lets the nodes start. */
void adversary_begin(struct cluster *c) {
    if (!adversary_chooses(c, CHOICE_ADVERSARY, 0)) return;
    cluster_cover(c, COVERAGE_ADVERSARY);
    c->adversary = (struct adversary){.is_active = true,
                                      .move = {.kind = MOVE_RESTART,
                                               .has_effect = true,
                                               .group = cluster_ids(c),
                                               .events = NODE_EVENTS_MAX * cluster_count(c)}};
    c->adversary.preferred = group_choose_node(c, cluster_voters(c));
    c->adversary.has_rounds =
        cluster_has_clients(c) && adversary_chooses(c, CHOICE_LEADER_ROUNDS, 0);
    if (c->adversary.has_rounds) leader_round_begin_first(c);
}

/* ---- the beginning and the end of a move ---- */

/* An ageing voter may time out, and must not win. */
static void connect(struct cluster *c, const struct move *m) {
    group_connect(c, m->group);
    FOR_EACH_NODE (id, m->ageing) fault_isolate(c, id);
}

/* A disk that stays slow for several moves lets appends, snapshots and terms pile up behind one write. */
static void choose_slow_disk(struct cluster *c, struct move *m) {
    if (m->kind == MOVE_ELECT) m->slow &= ~m->group;
    if (m->slow != 0 && !adversary_chooses(c, CHOICE_STAY_SLOW, 0)) m->slow = 0;
    if (m->slow == 0 && adversary_chooses(c, CHOICE_SLOW_DISK, 0))
        m->slow = node_bit(group_choose_node(c, m->group));
    m->is_disturbed = m->is_disturbed || (m->slow & m->group) != 0;
}

static void begin_move(struct cluster *c) {
    struct move *m = &c->adversary.move;
    const struct move_choice choice = move_choose(c);
    const node_id id = choice.actor;
    *m = (struct move){.kind = choice.kind,
                       .actor = id,
                       .target = choice.target,
                       .leader = group_is_leader(c, id) ? id : cluster_view(c, id)->leader,
                       .slow = m->slow & ~node_bit(id),
                       .events = NODE_EVENTS_MAX * cluster_count(c),
                       .releases = choice.repeats};
    move_table[m->kind].plan(c, m);
    if (m->group == 0) return;
    if (choice.reaches_all) m->group = cluster_ids(c);
    m->group &= ~choice.shunned;
    c->adversary.interrupted = 0;
    if (m->end_us == 0) {
        held_packets_begin_move(c);
        choose_slow_disk(c, m);
    }
    connect(c, m);
}

static void note_effect(struct cluster *c, struct move *m) {
    const struct move_row *row = &move_table[m->kind];
    if (m->has_effect || row->has_effect == nullptr || !row->has_effect(c, m)) return;
    m->has_effect = true;
    if (m->is_disturbed) return;
    cluster_cover(c, row->point);
    cluster_cover(c, row->point + 1);
}

static void end_move(struct cluster *c, const struct move *m) {
    const struct move_row *row = &move_table[m->kind];
    if (row->has_effect != nullptr && !m->has_effect && !m->is_disturbed)
        cluster_cover(c, row->point);
    if (m->repeated.source != 0) held_packets_release(c, WITHHELD_REPEATED);
    if (m->releases) {
        held_packets_release(c, WITHHELD_OUTLIVING);
        c->adversary.abandoned.actor = 0;
    }
}

/* ---- the next event ---- */

static bool may_arrive(struct cluster *c, const struct move *m, struct packet *p) {
    return p->withheld == WITHHELD_NO && m->requests == 0 &&
           node_set_has(m->group & ~m->deaf, p->target) && !held_packets_choose(c, p);
}

/* Such a timer is part of the node's reaction, and no timeout. */
static bool continues_at_timer(const struct cluster *c, node_id id) {
    constexpr int AT_ONCE_US = 100;
    const struct process *p = &c->processes[id];
    return p->may_have_delayed_task || p->has_deferred || p->shutdown == SHUTDOWN_BEGUN ||
           (p->timer_us != 0 && p->timer_us <= AT_ONCE_US);
}

static bool may_happen(struct cluster *c, const struct move *m, struct event event) {
    const node_id id = event_node(event);
    const bool takes_part = id == m->actor || node_set_has(m->group, id);
    switch (event_type(event)) {
    case EVENT_PACKET: return may_arrive(c, m, network_packet(&c->network, event.item));
    case EVENT_SYNC: return !node_set_has(m->slow, id) && (takes_part || m->group != 0);
    case EVENT_TIMER: return takes_part && (m->kind == MOVE_WAIT || continues_at_timer(c, id));
    case EVENT_CLIENT:
    case EVENT_OPERATOR:
    case EVENT_FAULT: return false;
    default: return true;
    }
}

/* Even the shortest timer counts for something, so that a node cannot tick for ever. */
static uint64_t timer_length_us(const struct cluster *c, node_id id) {
    constexpr int TICKS_PER_HEARTBEAT_MAX = 128;
    const struct process *p = &c->processes[id];
    const uint64_t least_us = 1 + c->config.heartbeat_us / TICKS_PER_HEARTBEAT_MAX;
    if (p->timer_us != 0) return p->timer_us > least_us ? p->timer_us : least_us;
    return p->timer == NODE_TIMER_HEARTBEAT ? c->config.heartbeat_us : c->config.election_us_max;
}

static bool may_fire(const struct cluster *c, const struct move *m, node_id id) {
    if ((m->has_effect && !m->lingers) || m->requests > 0 || node_set_has(m->slow, id))
        return false;
    if (m->ageing != 0 && (!node_set_has(m->ageing, id) || cluster_view(c, id)->leader == 0))
        return false;
    return timer_length_us(c, id) <= m->timers_us[id];
}

/* The first request precedes everything else, so that it meets the state in which it was chosen. */
static bool take_reaction(struct cluster *c, struct move *m, struct event *out) {
    if (m->end_us != 0) return timed_take_event(c, m, out);
    if (m->requests > 0 && (!m->has_begun || cluster_backlog(c, m->actor) == 0)) return false;
    for (uint32_t i = 0; i < c->queue.count; i++) {
        if (!may_happen(c, m, queue_at(&c->queue, i))) continue;
        *out = queue_take(&c->queue, i);
        m->events--;
        return true;
    }
    return false;
}

static bool take_timer(struct cluster *c, struct move *m, struct event *out) {
    for (uint32_t i = 0; i < c->queue.count; i++) {
        const struct event event = queue_at(&c->queue, i);
        if (event_type(event) != EVENT_TIMER || !may_fire(c, m, event_node(event))) continue;
        m->has_begun = true;
        m->timers_us[event_node(event)] -= timer_length_us(c, event_node(event));
        *out = queue_take(&c->queue, i);
        return true;
    }
    return false;
}

struct event adversary_take_event(struct cluster *c) {
    if (c->adversary.has_rounds) return leader_round_take_event(c);
    struct move *m = &c->adversary.move;
    struct event event;
    const bool goes_on = m->events > 0 && !repeated_reply_is_due(m);
    if (goes_on && take_reaction(c, m, &event)) return event;
    note_effect(c, m);
    if (goes_on && take_timer(c, m, &event)) return event;
    return (struct event){.due_us = c->clock_us, .key = event_key(EVENT_FAULT, 0)};
}

/* True if the packet was held back, and belongs to the newest term, so that its target cannot reject it. */
static bool may_mislead(const struct cluster *c, const struct packet *p) {
    return p->is_late && c->term_max != 0 &&
           (p->led_term == c->term_max || p->answered_term == c->term_max);
}

void adversary_before(struct cluster *c, struct event event) {
    if (c->adversary.has_rounds) {
        leader_round_before(c, event);
        return;
    }
    split_crash_before(c, event);
    if (event_type(event) != EVENT_PACKET) return;
    if (may_mislead(c, network_packet(&c->network, event.item)))
        c->adversary.has_ended = adversary_chooses(c, CHOICE_END_AFTER_LATE, event_node(event));
    repeated_reply_choose(c, event.item);
}

/* ---- the adversary's own events ---- */

static void request(struct cluster *c, struct move *m) {
    m->requests--;
    m->has_begun = true;
    if (!node_set_has(group_running(c), m->actor)) return;
    if (node_has_tasks(c->impl)) fault_schedule(c, m->actor);
    move_table[m->kind].request(c, m);
}

static bool may_retry(const struct cluster *c, const struct move *m) {
    return move_table[m->kind].retry != nullptr && !m->has_effect && !m->is_disturbed &&
           m->retries < RETRIES_MAX && node_set_has(group_running(c), m->actor);
}

/* Some nodes send, apply or compact only at their ticks. */
static void allow_ticks(const struct cluster *c, struct move *m) {
    FOR_EACH_NODE (id, m->group | node_bit(m->actor)) m->timers_us[id] = c->config.heartbeat_us;
}

static void retry(struct cluster *c, struct move *m) {
    m->retries++;
    m->has_sent = false;
    if (m->retries > 1) allow_ticks(c, m);
    move_table[m->kind].retry(c, m);
    if (m->ageing != 0) connect(c, m);
}

/* Returns false if the move is over. */
static bool continue_move(struct cluster *c, struct move *m) {
    const bool has_split = split_crash_end(c);
    if (m->events == 0) return false;
    if (has_split) return true;
    if (repeated_reply_is_due(m)) {
        repeated_reply_release(c);
    } else if (m->requests > 0) {
        request(c, m);
    } else if (m->ageing != 0) {
        FOR_EACH_NODE (id, m->ageing) m->timers_us[id] = 0;
        m->ageing = 0;
        connect(c, m);
    } else if (may_retry(c, m)) {
        retry(c, m);
    } else if (m->has_effect && !m->lingers && m->group != 0 &&
               adversary_chooses(c, CHOICE_LINGER, 0)) {
        m->lingers = true;
        allow_ticks(c, m);
    } else {
        return false;
    }
    return true;
}

void adversary_act(struct cluster *c) {
    struct move *m = &c->adversary.move;
    if (c->adversary.has_rounds) {
        leader_round_act(c);
    } else if (!continue_move(c, m)) {
        end_move(c, m);
        begin_move(c);
    }
}

/* ---- the steps of the nodes ---- */

/* A timer has done its work once its node sends. Only in the last retry does a leader get all its time,
 * because a call may take many heartbeats to time out. */
static void note_packets(struct cluster *c, struct move *m, node_id id) {
    if (m->kind == MOVE_OUTLAST) return;
    if ((id == m->actor || id == m->leader) && m->retries < RETRIES_MAX) m->timers_us[id] = 0;
    if (id != m->actor) return;
    if (m->releases && !m->has_sent) {
        cluster_cover(c, COVERAGE_REPLIES_HELD);
        held_packets_release(c, WITHHELD_OUTLIVING);
    }
    m->has_sent = true;
}

static void choose_interruption(struct cluster *c, node_id id, uint32_t changes) {
    constexpr int LOG_REPLACED = VIEW_TRUNCATED | VIEW_INSTALLED;
    constexpr int RARE =
        VIEW_ELECTED | LOG_REPLACED | VIEW_MEMBERS_APPENDED | VIEW_MEMBERS_COMMITTED;
    struct adversary *a = &c->adversary;
    const bool is_rare = (changes & RARE) != 0;
    const enum choice_label label = is_rare ? CHOICE_STOP_AT_RARE : CHOICE_STOP_AT_COMMON;
    const bool interrupts = adversary_chooses(c, label, id);
    if (interrupts) {
        note_effect(c, &a->move);
        a->move.events = 0;
        a->move.is_disturbed = true;
        a->interrupted = id;
    }
    if ((interrupts || (changes & LOG_REPLACED)) && adversary_chooses(c, CHOICE_NEW_PREFERRED, id))
        a->preferred = id;
}

/* If the logs are hidden, a write to the disk is the only sign that one has changed. */
static uint32_t find_changes(const struct cluster *c) {
    const bool has_written = c->level < LEVEL_LOG && c->effects.write != 0;
    return view_changes(c) | (has_written ? VIEW_APPENDED : 0);
}

static void observe_move(struct cluster *c, enum event_type type) {
    struct move *m = &c->adversary.move;
    const node_id id = c->record.node;
    const uint32_t changes = find_changes(c);
    if (changes != 0) c->adversary.restarted &= ~node_bit(id);
    if (m->group == 0 || m->ageing != 0) return;
    if (m->end_us != 0) {
        timed_observe(c, m);
        if (m->kind != MOVE_CATCH_UP) return;
        if (id == m->actor && changes != 0) choose_interruption(c, id, changes);
        moment_inject_faults(c, type);
        return;
    }
    split_crash_count_election(c, changes);
    if (split_crash_observe(c, type)) return;
    if (m->has_begun && c->driver->sent(c) > 0) note_packets(c, m, id);
    if (id == m->actor && c->effects.read_count > 0) m->has_ended_read = true;
    if (changes != 0) choose_interruption(c, id, changes);
}

void adversary_observe(struct cluster *c, enum event_type type) {
    if (c->adversary.has_rounds) leader_round_observe(c, type);
    else observe_move(c, type);
}
