/* exchange.c - counts the packets and requests of a stall by their kinds. */
#include "exchange.h"

#include <stdio.h>
#include <string.h>

#include "base/common/hash.h"
#include "performed_text.h"

uint64_t exchange_term(const struct cluster *c) {
    uint64_t term = 0;
    FOR_EACH_NODE (id, c->live_quorum)
        if (cluster_view(c, id)->term > term) term = cluster_view(c, id)->term;
    return term;
}

void exchange_begin(struct exchange *e, const struct cluster *c) {
    e->step = c->steps;
    e->term = exchange_term(c);
    e->candidates = 0;
    memset(e->refusal_steps, 0, sizeof e->refusal_steps);
    memset(e->repliers, 0, sizeof e->repliers);
    e->kind_count = 0;
}

/* Returns false if the event is the first of its kind. */
static bool count_again(struct exchange *e, const struct exchange_kind *event) {
    for (struct exchange_kind *kind = e->kinds; kind < e->kinds + e->kind_count; kind++) {
        if (kind->target != event->target || kind->source != event->source) continue;
        if (kind->type != event->type || kind->label_hash != event->label_hash) continue;
        kind->count++;
        kind->last_step = event->step;
        return true;
    }
    return false;
}

/* If the table is full, the kind that has not occurred for the longest time makes room. */
static void add_kind(struct exchange *e, const struct exchange_kind *event) {
    if (e->kind_count == EXCHANGE_KINDS_MAX) {
        uint32_t oldest = 0;
        for (uint32_t i = 1; i < e->kind_count; i++)
            if (e->kinds[i].last_step < e->kinds[oldest].last_step) oldest = i;
        e->kind_count--;
        memmove(&e->kinds[oldest], &e->kinds[oldest + 1],
                (e->kind_count - oldest) * sizeof e->kinds[0]);
    }
    e->kinds[e->kind_count++] = *event;
}

static struct exchange_kind event_of(const struct cluster *c, enum exchange_type type) {
    return (struct exchange_kind){.type = type,
                                  .target = c->record.node,
                                  .count = 1,
                                  .last_step = c->steps,
                                  .step = c->steps,
                                  .action = c->network.action_count};
}

static uint64_t hash_without_numbers(const char *label) {
    uint64_t hash = 0;
    for (; *label != 0; label++) {
        uint64_t letter = (unsigned char)*label;
        if (letter < '0' || letter > '9') hash = hash_words(hash, &letter, 1);
    }
    return hash;
}

/* In a storm, many turns of the same cycle overlap. The examples between two nodes make up one turn
 * if each was sent after the one before it had arrived. */
static bool continues_turn(const struct exchange *e, const struct packet *p) {
    node_set pair = node_bit(p->source) | node_bit(p->target);
    for (const struct exchange_kind *kind = e->kinds; kind < e->kinds + e->kind_count; kind++) {
        bool is_of_pair = (node_bit(kind->source) | node_bit(kind->target)) == pair;
        if (is_of_pair && kind->action > p->order >> 32) return false;
    }
    return true;
}

static void add_packet(struct exchange *e, const struct cluster *c) {
    const struct packet *packet = c->observer != nullptr ? &c->action.packet.packet : nullptr;
    struct exchange_kind event = event_of(c, EXCHANGE_PACKET);
    event.source = c->record.source;
    if (packet != nullptr) performed_text_packet(c, packet, event.label, sizeof event.label);
    else snprintf(event.label, sizeof event.label, "packet");
    event.label_hash = hash_without_numbers(event.label);
    if (count_again(e, &event)) return;
    if (packet == nullptr || continues_turn(e, packet)) add_kind(e, &event);
}

static void add_exchange_request(struct exchange *e, const struct cluster *c,
                                 enum exchange_type type) {
    struct exchange_kind event = event_of(c, type);
    if (type == EXCHANGE_REFUSED) e->refusal_steps[event.target] = c->steps;
    if (!count_again(e, &event)) add_kind(e, &event);
}

static void note_reply(struct exchange *e, const struct cluster *c) {
    const node_id id = c->record.node, peer = c->record.cause.source;
    if (peer == 0 || c->processes[id].has_breached) return;
    for (uint32_t i = 0; i < c->driver->sent(c); i++)
        if (c->effects.packets[i].target == peer) e->repliers[peer] |= node_bit(id);
}

/* Other refused reads count as taken, because known findings name the variant that follows from this. */
static bool has_refused_final_read(const struct cluster *c) {
    const struct node_effects *e = c->record.effects;
    return goal_has_final_requests(&c->goal) && e->read_count > 0 && !e->reads[0].is_served;
}

void exchange_observe(struct exchange *e, const struct cluster *c) {
    const struct step_record *r = &c->record;
    if (r->effects == nullptr || !node_set_has(c->reach, r->node)) return;
    enum node_role role = cluster_view(c, r->node)->role;
    if (role == NODE_CANDIDATE || role == NODE_PRECANDIDATE) e->candidates |= node_bit(r->node);
    if (r->source != 0) add_packet(e, c);
    note_reply(e, c);
    if (has_refused_final_read(c)) add_exchange_request(e, c, EXCHANGE_REFUSED);
    else if (r->event == NODE_PROPOSE || r->event == NODE_READ)
        add_exchange_request(e, c, r->effects->refused ? EXCHANGE_REFUSED : EXCHANGE_TAKEN);
    for (const struct fact *f = r->facts; f < r->facts + r->fact_count; f++)
        if (f->type == FACT_REFUSE && f->u.refusal.is_late)
            add_exchange_request(e, c, EXCHANGE_REFUSED);
}
