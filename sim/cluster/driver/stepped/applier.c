/* applier.c - applies entries, answers clients, and takes and restores snapshots. */
#include "applier.h"

#include "base/common/hash.h"
#include "cluster/world/machine.h"

/* ---- snapshots ---- */

/* A chunk that does not continue the staged snapshot discards it; staging restarts with the next
 * chunk at offset 0. */
void applier_stage_chunk(struct cluster *c, node_id id) {
    struct process *p = &c->processes[id];
    const struct node_effects *e = &c->effects;
    bool is_next = e->chunk.state == p->staging.state && e->chunk.size == p->staging.size &&
                   e->chunk.offset == p->staging.bytes;
    if (e->chunk.offset > 0) cluster_cover(c, COVERAGE_CHUNK);
    if (e->chunk.offset > 0 && is_next && c->record.source != p->staging.source)
        cluster_cover(c, COVERAGE_SNAPSHOT_RESUMED);
    if (e->chunk.offset == 0 || !is_next) p->staging.bytes = 0;
    if (e->chunk.offset == 0 || is_next) p->staging.bytes += e->chunk.length;
    p->staging.state = e->chunk.state;
    p->staging.size = e->chunk.size;
    p->staging.source = c->record.source;
}

void applier_restore(struct cluster *c, node_id id) {
    struct process *p = &c->processes[id];
    const struct node_snapshot *s = &cluster_view(c, id)->snapshot;
    p->applied = s->index;
    p->state = s->state;
    p->taken.index = 0; /* The state that is being written is that of another machine. */
    cluster_cover(c, COVERAGE_SNAPSHOT_INSTALLED);
    cluster_meet(c, MET_SNAPSHOT, node_bit(id));
    cluster_meet(c, MET_INSTALL, node_bit(id));
    struct fact *fact = record_add(c, FACT_RESTORE, id);
    fact->u.restore.snapshot = *s;
    fact->u.restore.is_whole =
        p->staging.size > 0 && p->staging.state == s->state && p->staging.bytes == p->staging.size;
}

void applier_begin_snapshot(struct cluster *c, node_id id) {
    struct process *p = &c->processes[id];
    p->taken.index = p->applied;
    p->taken.state = p->state;
}

struct node_event applier_end_snapshot(struct cluster *c, node_id id) {
    struct process *p = &c->processes[id];
    struct node_event event = {.type = NODE_COMPACT};
    if (p->taken.index == 0) applier_begin_snapshot(c, id); /* It takes no time. */
    if (p->taken.index < p->applied) cluster_cover(c, COVERAGE_SNAPSHOT_LATE);
    event.u.compact.index = p->taken.index;
    event.u.compact.state = p->taken.state;
    event.u.compact.size = c->config.snapshot;
    p->taken.index = 0;
    p->is_compacting = false;
    return event;
}

/* The snapshot has all that is applied when it is offered or, if writing it takes time, all that is
 * applied now. The node may ignore the offer while the entries are not durable; then the next sync
 * repeats it. */
void applier_compact_if_due(struct cluster *c, node_id id) {
    if (!machine_is_snapshot_due(c, id, cluster_view(c, id)->snapshot.index)) return;
    if (!cluster_may_compact(c, id) || machine_schedule_snapshot(c, id) == 0) return;
    applier_begin_snapshot(c, id);
    if (c->observer != nullptr)
        cluster_add_side_action(c, (struct action){.type = ACTION_SNAPSHOT_BEGIN, .node = id},
                                nullptr);
}

void applier_want_snapshot(struct cluster *c, node_id id) {
    applier_begin_snapshot(c, id);
    if (!c->processes[id].is_compacting) machine_schedule_snapshot(c, id);
}

/* ---- entries ---- */

/* Adds a fact about the entry at `index`. */
static const struct fact *note_entry(struct cluster *c, enum fact_type type, node_id id,
                                     uint64_t index) {
    struct fact *fact = record_add(c, type, id);
    fact->u.applied.index = index;
    fact->u.applied.is_misdirected = false;
    fact->u.applied.verdict = c->impl->verdict(cluster_node(c, id), index);
    fact->u.applied.entry = c->impl->entry(cluster_node(c, id), index);
    return fact;
}

/* Only commands that are executed change the state machine. */
void applier_apply(struct cluster *c, node_id id) {
    struct process *p = &c->processes[id];
    for (uint64_t i = c->effects.apply_from; i <= c->effects.apply_to; i++) {
        const struct fact *fact = note_entry(c, FACT_APPLY, id, i);
        const struct node_entry *e = &fact->u.applied.entry;
        p->applied = i;
        switch (fact->u.applied.verdict) {
        case NODE_EXECUTED:
            if (e->type == NODE_COMMAND) p->state = hash_apply(p->state, e->term, e->command);
            break;
        case NODE_DUPLICATE: cluster_cover(c, COVERAGE_DUPLICATE_COMMAND); break;
        case NODE_EXPIRED: cluster_cover(c, COVERAGE_SESSION_EXPIRED); break;
        }
    }
}

static void answer_clients(struct cluster *c, node_id id) {
    for (uint64_t i = c->effects.answer_from; i <= c->effects.apply_to; i++) {
        const struct fact *fact = note_entry(c, FACT_ANSWER, id, i);
        uint64_t type = fact->u.applied.entry.type;
        if (type != NODE_COMMAND && type != NODE_SESSION) c->record.fact_count--; /* No client's. */
    }
}

void applier_answer(struct cluster *c, node_id id) {
    if (c->effects.answer_from != 0) answer_clients(c, id);
    for (uint32_t i = 0; i < c->effects.read_count; i++)
        machine_end_read(c, id, &c->effects.reads[i], 0);
    c->record.has_answers = true;
}
