/* packet_history.c - keeps the label of each delivered packet, and finds those that evidence cites. */
#include "packet_history.h"

#include "performed_text.h"

void packet_history_add(struct packet_history *h, const struct cluster *c,
                        const struct performed *p) {
    struct handled_step *s = &h->steps[c->steps % PACKET_HISTORY_STEPS];
    if (c->steps != h->last_step) {
        s->step = s->trigger = h->last_step = c->steps;
        s->target = 0;
    }
    uint64_t trigger = triggers_follow(&h->triggers, c, p);
    if (trigger != c->steps) s->trigger = trigger;
    if (p->action->type != ACTION_DELIVER) return;
    s->target = p->packet->target;
    s->packet.source = p->packet->source;
    s->packet.is_duplicate = p->packet->is_copy;
    s->packet.sent_step = p->packet->sent_step;
    s->packet.delivered_step = c->steps;
    performed_text_packet(c, p->packet, s->packet.label, sizeof s->packet.label);
}

static const struct handled_step *find_step(const struct packet_history *h, uint64_t step) {
    const struct handled_step *s = &h->steps[step % PACKET_HISTORY_STEPS];
    return step != 0 && s->step == step ? s : NULL;
}

static const struct evidence_packet *packet_of(const struct packet_history *h,
                                               const struct evidence *e) {
    const struct handled_step *s = find_step(h, e->step);
    if (s != NULL && s->target == 0) s = find_step(h, s->trigger);
    if (s == NULL || s->target == 0 || s->target != e->node || e->is_fault) return NULL;
    return &s->packet;
}

void packet_history_cite(const struct packet_history *h, struct violation *v) {
    /* The evidence of a stall consists of packets, and quotes their labels itself. */
    if (violation_waiting_for(v) != NULL) return;
    for (struct evidence *e = v->evidence; e < v->evidence + v->evidence_count; e++) {
        const struct evidence_packet *packet = packet_of(h, e);
        for (const struct evidence *earlier = v->evidence; earlier < e; earlier++)
            if (packet != NULL && earlier->packet.delivered_step == packet->delivered_step)
                packet = NULL;
        if (packet != NULL) e->packet = *packet;
    }
}
