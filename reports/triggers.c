/* triggers.c - follows packets through the inbox of a node, and events through its syncs. */
#include "triggers.h"

static void remember(struct trigger_ring *ring, uint64_t key, uint64_t row) {
    ring->records[ring->count++ % TRIGGERS_KEPT] = (struct trigger_record){key, row};
}

static uint64_t recall(const struct trigger_ring *ring, uint64_t key, uint64_t otherwise) {
    for (uint64_t age = 1; age <= ring->count && age <= TRIGGERS_KEPT; age++) {
        const struct trigger_record *r = &ring->records[(ring->count - age) % TRIGGERS_KEPT];
        if (r->key == key) return r->row;
    }
    return otherwise;
}

uint64_t triggers_follow(struct triggers *t, const struct cluster *c, const struct performed *p,
                         uint64_t row) {
    const struct fact *end = p->facts + p->fact_count;
    const struct cause *cause = &c->record.cause;
    uint64_t trigger = row;
    if (p->action->type == ACTION_DELIVER)
        remember(&t->packets[p->packet->target], p->packet->order, row);
    /* A step follows the syncs that wake it, so the packet that it names takes precedence. */
    for (const struct fact *f = p->facts; f < end; f++) {
        if (f->type == FACT_START) t->writes[f->node].count = 0;
        if (f->type == FACT_DURABLE && p->action->type == ACTION_SYNC)
            trigger = recall(&t->writes[f->node], f->u.write, row);
        if (f->type == FACT_STEP && cause->event == NODE_RECEIVE)
            trigger = recall(&t->packets[f->node], cause->order, row);
    }
    for (const struct fact *f = p->facts; f < end; f++)
        if (f->type == FACT_WRITE) remember(&t->writes[f->node], f->u.write, trigger);
    return trigger;
}
