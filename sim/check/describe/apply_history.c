/* apply_history.c - a ring of the starts, restores and applies of all nodes. */
#include "apply_history.h"

static void add_record(struct apply_history *h, struct apply_record record) {
    h->records[h->count++ % APPLY_HISTORY_MAX] = record;
}

static enum apply_kind kind_of_apply(const struct fact *apply) {
    if (apply->u.applied.entry.type != NODE_COMMAND) return APPLY_NOTHING;
    return apply->u.applied.verdict == NODE_EXECUTED ? APPLY_COMMAND : APPLY_IGNORED;
}

void apply_history_add(struct apply_history *h, const struct cluster *c,
                       const struct performed *p) {
    /* Only a durable state machine starts with entries that it has neither applied nor restored. */
    bool is_durable = node_has(c->impl, HAS_DURABLE_MACHINE);
    for (const struct fact *f = p->facts; f < p->facts + p->fact_count; f++) {
        uint64_t start = is_durable ? c->processes[f->node].applied : 0;
        if (f->type == FACT_START)
            add_record(h, (struct apply_record){APPLY_START, f->node, start, 0});
        if (f->type == FACT_RESTORE)
            add_record(
                h, (struct apply_record){APPLY_RESTORE, f->node, f->u.restore.snapshot.index, 0});
        if (f->type == FACT_APPLY)
            add_record(h, (struct apply_record){kind_of_apply(f), f->node, f->u.applied.index,
                                                f->u.applied.entry.command});
    }
}

/* The search goes back in time. An apply above the index has passed it without a command if the record
 * before it is below the index. */
struct apply_record apply_history_find(const struct apply_history *h, node_id id, uint64_t index) {
    uint64_t oldest = h->count > APPLY_HISTORY_MAX ? h->count - APPLY_HISTORY_MAX : 0;
    struct apply_record result = {.kind = APPLY_UNKNOWN, .node = id, .index = index};
    bool is_next_above = false;
    for (uint64_t i = h->count; i-- > oldest;) {
        const struct apply_record *r = &h->records[i % APPLY_HISTORY_MAX];
        if (r->node != id) continue;
        if (r->kind == APPLY_RESTORE && r->index >= index) return *r;
        if (r->kind != APPLY_START && r->index == index) return *r;
        if (is_next_above && r->index < index) {
            result.kind = APPLY_NOTHING;
            return result;
        }
        is_next_above = r->kind != APPLY_START && r->index > index;
    }
    if (is_next_above && oldest == 0) result.kind = APPLY_NOTHING; /* No action starts a run. */
    return result;
}
