/* event.c - follows packets from the event that sends them to the event that receives them. */
#include "event.h"

#include <assert.h>
#include <string.h>

static struct report_event begin(enum report_kind kind, const struct cluster *c,
                                 const struct performed *p) {
    return (struct report_event){
        .kind = kind, .step = c->steps, .time_us = c->clock_us, .performed = p};
}

/* The slot of the packet of which this one in flight is a copy: the youngest older packet on its
 * link with the same bytes. */
static uint32_t find_original(const struct network *n, const struct packet *copy) {
    uint32_t found = 0;
    for (uint32_t i = 1; i <= n->used; i++) {
        const struct packet *p = &n->packets[i];
        if (p->order == 0 || p->order >= copy->order || p->source != copy->source) continue;
        if (p->target != copy->target || p->size != copy->size) continue;
        if (memcmp(p->bytes, copy->bytes, p->size) != 0) continue;
        if (found == 0 || p->order > n->packets[found].order) found = i;
    }
    assert(found != 0); /* It was in flight when it was doubled, in this action. */
    return found;
}

/* `slot` is 0 if the packet is lost as it leaves. */
static void emit_send(struct event_source *s, const struct cluster *c, const struct performed *p,
                      const struct packet *packet, uint32_t slot) {
    struct report_event event = begin(REPORT_SEND, c, p);
    event.slot = slot;
    if (slot != 0 && packet->is_copy) event.original = find_original(&c->network, packet);
    if (packet->sent_step != 0 && !packet->is_copy) event.held_steps = c->steps - packet->sent_step;
    event.node = packet->source;
    event.peer = packet->target;
    event.message = ++s->message_count;
    event.is_copy = packet->is_copy;
    performed_text_packet(c, packet, event.words, sizeof event.words);
    s->emit(s->context, c, &event);
}

static void emit_end(struct event_source *s, const struct cluster *c, const struct performed *p,
                     const struct packet *packet, enum report_kind kind, uint64_t message) {
    struct report_event event = begin(kind, c, p);
    event.node = packet->target;
    event.peer = packet->source;
    event.message = message;
    event.slot = packet == p->packet ? p->action->slot : 0;
    event.is_copy = packet->is_copy;
    performed_text_packet(c, packet, event.words, sizeof event.words);
    s->emit(s->context, c, &event);
}

/* Packets that have left in this action and are still in flight. */
static void emit_sent(struct event_source *s, const struct cluster *c, const struct performed *p) {
    for (uint32_t slot; (slot = network_after(&c->network, s->last_order)) != 0;) {
        const struct packet *packet = &c->network.packets[slot];
        s->last_order = packet->order;
        emit_send(s, c, p, packet, slot);
        s->previous_holders[slot] = s->holders[slot];
        s->holders[slot] = (struct slot_holder){packet->order, s->message_count};
    }
}

/* Returns the identity of a packet that has been in flight, or 0 if its sending was never reported. */
static uint64_t find_message(const struct event_source *s, const struct network *n,
                             const struct packet *packet) {
    for (uint32_t slot = 1; slot <= n->used; slot++) {
        if (s->holders[slot].order == packet->order) return s->holders[slot].message;
        if (s->previous_holders[slot].order == packet->order)
            return s->previous_holders[slot].message;
    }
    return 0;
}

/* A packet that is lost as it leaves was never in flight, so its sending is reported here. */
static void emit_lost(struct event_source *s, const struct cluster *c, const struct performed *p) {
    const uint32_t slot = p->action->slot;
    const uint64_t message =
        slot != 0 ? s->holders[slot].message : find_message(s, &c->network, p->packet);
    if (message == 0) emit_send(s, c, p, p->packet, 0);
    emit_end(s, c, p, p->packet, REPORT_LOSE, message != 0 ? message : s->message_count);
}

/* Packets that met a cut link as they left. The network says nothing of them; those that had waited
 * for a write are not reported. */
static void emit_cut(struct event_source *s, const struct cluster *c, const struct performed *p) {
    for (const struct fact *f = p->facts; f < p->facts + p->fact_count; f++) {
        if (f->type != FACT_STEP) continue;
        for (uint32_t i = 0; i < c->driver->sent(c); i++) {
            const struct node_packet *sent = &c->effects.packets[i];
            if (sent->after > c->processes[f->node].durable) continue;
            if (!network_is_cut(&c->network, f->node, sent->target)) continue;
            struct packet packet = {.source = f->node, .target = sent->target, .size = sent->size};
            alignas(8) unsigned char bytes[NODE_PACKET_MAX]; /* The node's may lie anywhere. */
            packet.bytes = memcpy(bytes, sent->bytes, sent->size);
            emit_send(s, c, p, &packet, 0);
            emit_end(s, c, p, &packet, REPORT_LOSE, s->message_count);
        }
    }
}

static void emit_action(struct event_source *s, const struct cluster *c,
                        const struct performed *p) {
    struct report_event event = begin(REPORT_ACTION, c, p);
    /* The leader, `source`, takes the step. */
    bool is_transfer = p->action->type == ACTION_TRANSFER;
    event.node = is_transfer ? p->action->source : p->action->node;
    event.peer = is_transfer ? p->action->node : p->action->source;
    performed_text_alone(&s->names, c, p->action, event.words, sizeof event.words);
    s->emit(s->context, c, &event);
}

static void observe(struct observer *self, const struct cluster *c, const struct performed *p) {
    struct event_source *s = (struct event_source *)self;
    switch (p->action->type) {
    case ACTION_DELIVER: /* Without a fact, the target was down or the link cut. */
        emit_end(s, c, p, p->packet, p->fact_count > 0 ? REPORT_RECEIVE : REPORT_LOSE,
                 s->holders[p->action->slot].message);
        break;
    case ACTION_DROP: emit_lost(s, c, p); break;
    case ACTION_DUPLICATE: break; /* The copy itself is sent. */
    case ACTION_CRASH_BEFORE:     /* The action that the crash interrupts follows, and has sent. */
        emit_action(s, c, p);
        return;
    default: emit_action(s, c, p); break;
    }
    if (p->is_early) return;
    emit_sent(s, c, p);
    emit_cut(s, c, p);
}

/* ---- for writers ---- */

node_id event_host(const struct report_event *e) {
    if (e->kind != REPORT_ACTION) return e->node;
    return e->performed->action->type == ACTION_JOIN ? 0 : e->node;
}

static struct node_state state_of_view(const struct cluster *c, const struct node_view *v) {
    const char *role =
        cluster_reported_level(c) >= LEVEL_ROLE ? performed_role_names[v->role] : "up";
    return (struct node_state){role, v->term, cluster_own_index(c, v->commit),
                               cluster_own_index(c, v->last)};
}

struct node_state event_node_state(const struct cluster *c, node_id id) {
    const struct disk *d = &c->disks[id];
    if (c->processes[id].is_alive) return state_of_view(c, cluster_view(c, id));
    return (struct node_state){"down", d->term, cluster_own_index(c, d->snapshot.index),
                               cluster_own_index(c, disk_last(d))};
}

struct node_state event_node_before(const struct cluster *c, const struct report_event *event,
                                    node_id id) {
    for (uint32_t i = 0; i < event->performed->fact_count; i++) {
        const struct fact *f = &event->performed->facts[i];
        if (f->type == FACT_STEP && f->node == id) return state_of_view(c, c->record.before);
    }
    return event_node_state(c, id);
}

void event_source_begin(struct event_source *s,
                        void (*emit)(void *, const struct cluster *, const struct report_event *),
                        void *context) {
    *s = (struct event_source){.observer.observe = observe, .emit = emit, .context = context};
}
