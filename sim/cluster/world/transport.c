/* transport.c - decides what becomes of packets. */
#include "transport.h"

#include <assert.h>
#include <string.h>

#include "cluster/world/wire/wire_traffic.h"
#include "connection.h"
#include "link_quality.h"
#include "presumed_leader.h"
#include "schedule.h"

/* ---- connections ----
 *
 * With links=tcp, packets from one node to another travel as TCP carries them: in order, and once.
 * A packet that takes long holds up those behind it. What is lost is always the rest of a
 * connection: the packet that leaves as the connection breaks, or all that is in flight when a
 * packet finds the link cut or its target down. The next packet goes by a new connection.
 * The segments of an executable always travel so. */

/* The place in the queue of the last packet on the way to `target`; `source` 0: from any node. The
 * result is queue.count if there is none. */
static uint32_t find_last(const struct cluster *c, node_id source, node_id target) {
    for (uint32_t position = c->queue.count; position-- > 0;) {
        struct event event = queue_at(&c->queue, position);
        if (event.key != event_key(EVENT_PACKET, target)) continue;
        const struct packet *p = &c->network.packets[event.item];
        if ((source == 0 || p->source == source) && transport_is_ordered(c, p)) return position;
    }
    return c->queue.count;
}

/* The packet arrives no sooner than those before it. */
static uint64_t wait_in_line(const struct cluster *c, const struct packet *p, uint64_t delay_us) {
    if (!transport_is_ordered(c, p)) return delay_us;
    uint32_t last = find_last(c, p->source, p->target);
    if (last == c->queue.count) return delay_us;
    uint64_t due_us = queue_at(&c->queue, last).due_us;
    return due_us > c->clock_us + delay_us ? due_us - c->clock_us : delay_us;
}

uint32_t transport_next(struct cluster *c, uint32_t slot) {
    const struct packet *packets = c->network.packets;
    uint32_t oldest = slot, place = 0;
    if (!transport_is_ordered(c, &packets[slot])) return slot;
    for (uint32_t position = 0; position < c->queue.count; position++) {
        struct event event = queue_at(&c->queue, position);
        if (event.key != event_key(EVENT_PACKET, packets[slot].target)) continue;
        if (packets[event.item].source != packets[slot].source ||
            !transport_is_ordered(c, &packets[event.item]))
            continue;
        if (packets[event.item].order > packets[oldest].order) continue;
        oldest = event.item;
        place = position;
    }
    if (oldest == slot) return slot;
    struct event later = queue_take(&c->queue, place);
    later.item = slot;
    bool has_room = queue_push(&c->queue, later);
    assert(has_room);
    return oldest;
}

/* ---- leaving ---- */

/* Records the loss or duplication of a packet for observers, who get it after the action that sent
 * the packet. */
static void note_side_action(struct cluster *c, enum action_type type, uint32_t slot) {
    const struct packet *p = network_packet(&c->network, slot);
    if (c->observer == nullptr) return;
    struct action side_action = {.type = type,
                                 .node = p->target,
                                 .source = p->source,
                                 .nth = network_age(&c->network, slot)};
    cluster_add_side_action(c, side_action, p);
}

/* Packets that are held for the same time arrive in the order in which they have left. */
static uint64_t wait_for_hold(const struct cluster *c, const struct packet *p, uint64_t delay_us) {
    const struct episode *e = &c->episode;
    bool is_held =
        e->held_us > c->clock_us + delay_us && p->source == e->second && p->target == e->leader;
    return is_held ? e->held_us - c->clock_us : delay_us;
}

/* Chooses when a packet in flight arrives. */
static void schedule_arrival(struct cluster *c, uint32_t slot) {
    const struct cluster_config *config = &c->config;
    const struct packet *p = network_packet(&c->network, slot);
    uint16_t link = choice_link(p->source, p->target);
    const struct latency_range range = link_quality_latency(c, p);
    uint32_t delay = choice_take(c->choices, CHOICE_DELAY, link, config->delay_us_max + 1);
    uint32_t latency =
        choice_take(c->choices, CHOICE_LATENCY, link, range.max_us - range.min_us + 1);
    if (delay > 0) cluster_cover(c, COVERAGE_DELAY);
    uint64_t delay_us = wait_for_hold(c, p, range.min_us + latency + delay);
    schedule_item(c, p->target, EVENT_PACKET, slot, wait_in_line(c, p, delay_us));
}

bool transport_duplicate(struct cluster *c, uint32_t slot) {
    uint32_t copy = network_copy(&c->network, slot);
    if (copy == 0) return false;
    const struct packet *p = network_packet(&c->network, copy);
    cluster_meet(c, MET_DUPLICATE, node_bit(p->source) | node_bit(p->target));
    schedule_arrival(c, copy);
    return true;
}

static void duplicate_packet(struct cluster *c, uint32_t slot) {
    if (!transport_duplicate(c, slot)) return;
    note_side_action(c, ACTION_DUPLICATE, slot);
    cluster_cover(c, COVERAGE_DUPLICATE);
}

static void leave(struct cluster *c, uint32_t slot) {
    const struct packet *p = network_packet(&c->network, slot);
    uint16_t link = choice_link(p->source, p->target);
    if (p->has_promise && p->promise.type != PROMISE_PREVOTE)
        record_add(c, FACT_LEAVE, p->source)->u.promise = p->promise;
    if (network_is_cut(&c->network, p->source, p->target)) {
        cluster_cover(c, COVERAGE_DROP_CUT);
        network_free(&c->network, slot);
        return;
    }
    network_fly(&c->network, slot);
    if (link_quality_loses(c, p)) {
        cluster_cover(c, COVERAGE_LOSS);
        note_side_action(c, ACTION_DROP, slot);
        network_free(&c->network, slot);
        return;
    }
    schedule_arrival(c, slot);
    if (transport_is_ordered(c, p)) return;
    if (choice_take(c->choices, CHOICE_DUPLICATE, link, 2) != 0) duplicate_packet(c, slot);
}

/* ---- stamps ---- */

void transport_begin_stamps(struct cluster *c) {
    c->stamps.is_on = true;
    memset(c->stamps.newest, 0, (cluster_count(c) + 1) * sizeof c->stamps.newest[0]);
}

static void write_stamps(const struct cluster *c, struct packet *p) {
    p->stamp = cluster_stamp(c);
    p->echo = c->stamps.newest[p->source][p->target];
    if (!c->processes[p->source].is_behind) p->term_max = cluster_view(c, p->source)->term;
}

/* A node rejects a packet of an earlier term (5.1), so no later packet of that node echoes it. */
static void read_stamps(struct cluster *c, const struct packet *p) {
    uint64_t *newest = &c->stamps.newest[p->target][p->source];
    const struct process *target = &c->processes[p->target];
    bool is_stale = !target->is_behind && p->term_max < target->view.term;
    if (*newest < p->stamp && !is_stale) *newest = p->stamp;
    c->record.stamp = p->stamp;
    c->record.echo = p->echo;
}

static void write_steps(const struct cluster *c, struct packet *p) {
    p->sent_step = c->record.number;
    p->echo_step = c->stamps.newest_step[p->source][p->target];
}

static void read_steps(struct cluster *c, const struct packet *p) {
    uint64_t *newest = &c->stamps.newest_step[p->target][p->source];
    if (*newest <= p->sent_step) *newest = p->sent_step;
    else cluster_meet(c, MET_REORDER, node_bit(p->source) | node_bit(p->target));
    c->record.sent_step = c->record.cause.sent_step = p->sent_step;
    c->record.echo_step = p->echo_step;
}

/* ---- sending ---- */

/* Holds the packet back. The limit keeps a node whose disk hangs from filling the network with
 * packets that wait. */
static void hold(struct cluster *c, node_id id, uint32_t slot, uint64_t after) {
    constexpr int HELD_MAX = 64;
    if (c->processes[id].hung_us > c->clock_us && c->network.held_count[id] >= HELD_MAX) {
        cluster_cover(c, COVERAGE_LOSS);
        network_free(&c->network, slot);
        return;
    }
    network_hold(&c->network, slot, after);
}

bool transport_is_valid_promise(const struct cluster *c, const struct promise *p,
                                struct contract_breach *out) {
    if (p->type > PROMISE_PREVOTE)
        *out = (struct contract_breach){"promise.type", MESSAGE_INVALID_PROMISE_TYPE,
                                        .value = p->type};
    else if (p->type != PROMISE_APPEND && (p->candidate == 0 || p->candidate > cluster_count(c)))
        *out = (struct contract_breach){"promise.candidate", MESSAGE_INVALID_PROMISE_CANDIDATE,
                                        .value = p->candidate};
    else return true;
    return false;
}

/* Asks the implementation for the promise of the packet. False: the promise breaks the contract. */
static bool ask_promise(struct cluster *c, node_id id, struct packet *p) {
    struct contract_breach breach;
    p->has_promise = c->impl->promise(p->bytes, p->size, &p->promise);
    if (!p->has_promise) return true;
    if (transport_is_valid_promise(c, &p->promise, &breach)) {
        /* A view that is behind may not show yet that the recovery has ended. */
        bool is_recovering = cluster_view(c, id)->is_recovering && !c->processes[id].is_behind;
        if (p->promise.type == PROMISE_APPEND || !is_recovering) return true;
        breach = (struct contract_breach){"promise.type", MESSAGE_VOTE_WHILE_RECOVERING,
                                          .value = p->promise.type};
    }
    record_add(c, FACT_CONTRACT, id)->u.breach = breach;
    return false;
}

static void note_prevote(struct cluster *c, node_id id, const struct packet *p) {
    if (!p->has_promise || p->promise.type != PROMISE_PREVOTE) return;
    record_add(c, FACT_PREVOTE, id)->u.promise = p->promise;
    c->record.unhashed_count++;
}

/* Notes what the packet shows of a leader and its follower: see check_contact.c. */
static void note_contact(struct cluster *c, struct packet *p) {
    const struct node_view *v = cluster_view(c, p->source);
    if (v->role == NODE_LEADER) p->led_term = v->term;
    struct cause *cause = &c->record.cause;
    p->is_of_timer = cause->event == NODE_TIMEOUT;
    if (cause->source != p->target) return;
    if (c->level == LEVEL_CALLS && cause->is_of_timer) leader_note_answer(c, p->target);
    cause->is_of_timer = false; /* Only the first answer counts. */
    cause->has_reply = true;
    if (v->role == NODE_FOLLOWER && cause->led_term == v->term) p->answered_term = v->term;
}

/* Most steps send, so the small functions that this one calls are compiled into it. */
__attribute__((flatten)) bool transport_send(struct cluster *c, node_id id,
                                             const struct node_packet *packet,
                                             struct packet_content content) {
    if (connection_is_watched(c, id)) connection_send(c, id, packet->target);
    uint32_t slot = network_put(&c->network, id, packet->target, packet->bytes, content.size);
    if (slot == 0) { /* The network is full. */
        c->network.overflow_count++;
        c->network.overflow_step = c->record.number;
        cluster_cover(c, COVERAGE_LOSS);
        return true;
    }
    struct packet *p = network_packet(&c->network, slot);
    if (!ask_promise(c, id, p)) {
        network_free(&c->network, slot);
        return false;
    }
    p->is_segment = content.is_segment;
    p->messages = content.messages;
    note_prevote(c, id, p);
    note_contact(c, p);
    write_steps(c, p);
    if (c->stamps.is_on) write_stamps(c, p);
    if (packet->after > c->processes[id].durable) hold(c, id, slot, packet->after);
    else leave(c, slot);
    return true;
}

void transport_release(struct cluster *c, node_id id, uint64_t write) {
    for (uint32_t slot; (slot = network_release(&c->network, id, write)) != 0;) leave(c, slot);
}

void transport_schedule(struct cluster *c) {
    uint32_t slot;
    for (uint64_t order = 0; (slot = network_after(&c->network, order)) != 0;) {
        order = network_packet(&c->network, slot)->order;
        schedule_arrival(c, slot);
    }
}

/* ---- arriving ---- */

/* Like find_last(), for the packet that has left first. */
static uint32_t find_oldest(const struct cluster *c, node_id source, node_id target) {
    uint32_t oldest = c->queue.count;
    uint64_t order = UINT64_MAX;
    for (uint32_t position = 0; position < c->queue.count; position++) {
        const struct event event = queue_at(&c->queue, position);
        if (event.key != event_key(EVENT_PACKET, target)) continue;
        const struct packet *p = &c->network.packets[event.item];
        if ((source != 0 && p->source != source) || !transport_is_ordered(c, p)) continue;
        if (p->order > order) continue;
        order = p->order;
        oldest = position;
    }
    return oldest;
}

/* Connections to `target` break: all that is in flight is lost. `source` 0: those of all nodes. The
 * oldest packet goes first, so that a recording can name each one without a number. */
static void disconnect_pair(struct cluster *c, node_id source, node_id target) {
    if (c->config.links != LINKS_TCP && node_facts(c->impl)->is_segment == nullptr) return;
    for (uint32_t oldest; (oldest = find_oldest(c, source, target)) < c->queue.count;) {
        uint32_t slot = queue_take(&c->queue, oldest).item;
        cluster_cover(c, COVERAGE_LOSS);
        note_side_action(c, ACTION_DROP, slot);
        network_free(&c->network, slot);
    }
}

void transport_connect(struct cluster *c, node_id id) { disconnect_pair(c, 0, id); }

bool transport_arrive(struct cluster *c, uint32_t slot, struct node_event *out) {
    struct packet *p = network_packet(&c->network, slot);
    bool is_alive = c->processes[p->target].is_alive;
    if (!is_alive || network_is_cut(&c->network, p->source, p->target)) {
        cluster_cover(c, is_alive ? COVERAGE_DROP_CUT : COVERAGE_DROP_DEAD);
        p->order = 0; /* It is not in flight any more: packets behind it move up. */
        disconnect_pair(c, p->source, p->target);
        return false;
    }
    if (connection_is_watched(c, p->target)) connection_receive(c, p->target, p->source);
    if (p->messages.count > 0) wire_traffic_arrive(c, p);
    out->type = NODE_RECEIVE;
    out->u.packet.source = p->source;
    out->u.packet.size = p->size;
    out->u.packet.bytes = p->bytes;
    c->record.received = p->has_promise ? &p->promise : nullptr;
    c->record.cause.has_promise = p->has_promise;
    c->record.cause.is_duplicate = p->is_copy;
    c->record.cause.is_rejected = false;
    c->record.cause.is_of_timer = p->is_of_timer;
    c->record.cause.order = p->order;
    c->record.cause.led_term = p->led_term;
    c->record.cause.answered_term = p->answered_term;
    read_steps(c, p);
    if (c->stamps.is_on) read_stamps(c, p);
    return true;
}
