/* machine.c - applies entries, answers clients, takes and restores snapshots. */
#include "machine.h"

#include "hash.h"
#include "node_options.h"
#include "node_pair.h"
#include "schedule.h"

/* ---- snapshots ---- */

/* A chunk that does not continue the staged snapshot discards it; staging restarts with the next
 * chunk at offset 0. */
void machine_stage_chunk(struct cluster *c, node_id id) {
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

void machine_restore(struct cluster *c, node_id id) {
    struct process *p = &c->processes[id];
    const struct node_snapshot *s = &cluster_view(c, id)->snapshot;
    p->applied = s->index;
    p->state = s->state;
    p->taken.index = 0; /* The state that is being written is that of another machine. */
    cluster_cover(c, COVERAGE_SNAPSHOT_INSTALLED);
    struct fact *fact = record_add(c, FACT_RESTORE, id);
    fact->u.restore.snapshot = *s;
    fact->u.restore.is_whole =
        p->staging.size > 0 && p->staging.state == s->state && p->staging.bytes == p->staging.size;
}

enum { SNAPSHOT_US_MAX = 100 * 1000 }; /* Many commands come while a snapshot is written. */

void machine_begin_snapshot(struct cluster *c, node_id id) {
    struct process *p = &c->processes[id];
    p->taken.index = p->applied;
    p->taken.state = p->state;
}

struct node_event machine_end_snapshot(struct cluster *c, node_id id) {
    struct process *p = &c->processes[id];
    struct node_event event = {.type = NODE_COMPACT};
    if (p->taken.index == 0) machine_begin_snapshot(c, id); /* It takes no time. */
    if (p->taken.index < p->applied) cluster_cover(c, COVERAGE_SNAPSHOT_LATE);
    event.u.compact.index = p->taken.index;
    event.u.compact.state = p->taken.state;
    event.u.compact.size = c->config.snapshot;
    p->taken.index = 0;
    p->is_compacting = false;
    return event;
}

/* The event offers the node a snapshot. It has all that was applied until then or, if writing it
 * takes time, all that is applied now: commands go on meanwhile. The node may compact its log, or
 * ignore the offer while the entries are not durable; then the next sync repeats it. */
void machine_compact_if_due(struct cluster *c, node_id id) {
    struct process *p = &c->processes[id];
    const struct host_impl *host = c->impl->host;
    uint64_t base = host != NULL ? p->compacted : cluster_view(c, id)->snapshot.index;
    if (p->is_compacting || p->applied < base + node_options_compact_after(c, id)) return;
    if (host != NULL && (host->compact == NULL || !(host->capabilities & HOST_SNAPSHOTS))) return;
    p->compacted = p->applied;
    uint32_t write_us = choice_take(c->choices, CHOICE_SNAPSHOT_TIME, id, SNAPSHOT_US_MAX);
    p->is_compacting = true;
    schedule_event(c, id, EVENT_COMPACT, write_us);
    if (write_us == 0 || host != NULL) return; /* A hosted node begins when it gets the offer. */
    machine_begin_snapshot(c, id);
    if (c->observer != NULL)
        cluster_add_side_action(c, (struct action){.type = ACTION_SNAPSHOT_BEGIN, .node = id},
                                NULL);
}

void machine_want_snapshot(struct cluster *c, node_id id) {
    struct process *p = &c->processes[id];
    machine_begin_snapshot(c, id);
    if (p->is_compacting) return;
    p->is_compacting = true;
    schedule_event(c, id, EVENT_COMPACT,
                   choice_take(c->choices, CHOICE_SNAPSHOT_TIME, id, SNAPSHOT_US_MAX));
}

/* ---- files ---- */

bool machine_has_files(const struct cluster *c) { return node_machine(c->origin)->open != NULL; }

/* The crash follows from the setting node-seed and the time, not from choices, so that a seed has the
 * same schedule with every state machine. In a scenario, only a statement interrupts one. */
void machine_crash(struct cluster *c, node_id id) {
    c->store_crashes[id] = (struct directory_crash){0};
    if (c->is_scripted || c->is_manual || !machine_has_files(c)) return;
    uint64_t words[] = {c->config.node_seed, c->clock_us, id, ACTION_STORE_CRASH};
    struct action a = {.type = ACTION_STORE_CRASH, .node = id};
    a.u.store = directory_random_crash(hash_words(0, words, sizeof words / sizeof words[0]));
    c->store_crashes[id] = a.u.store;
    if (c->observer != NULL) cluster_add_side_action(c, a, NULL);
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
void machine_apply(struct cluster *c, node_id id) {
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

/* ---- answers ---- */

static void answer_clients(struct cluster *c, node_id id) {
    for (uint64_t i = c->effects.answer_from; i <= c->effects.apply_to; i++) {
        const struct fact *fact = note_entry(c, FACT_ANSWER, id, i);
        uint64_t type = fact->u.applied.entry.type;
        if (type != NODE_COMMAND && type != NODE_SESSION) c->record.fact_count--; /* No client's. */
    }
}

void machine_end_read(struct cluster *c, node_id id, const struct node_read *read) {
    if (!read->is_served) {
        cluster_cover(c, COVERAGE_READ_REFUSED);
        return;
    }
    struct fact *fact = record_add(c, FACT_SERVE, id);
    fact->u.read.handle = read->handle;
    fact->u.read.index = c->processes[id].applied;
    fact->u.read.is_lease = read->is_lease;
    cluster_cover(c, COVERAGE_READ_SERVED);
    if (read->is_lease) cluster_cover(c, COVERAGE_READ_LEASE);
    if (cluster_view(c, id)->role != NODE_LEADER) cluster_cover(c, COVERAGE_READ_FOLLOWER);
}

void machine_answer(struct cluster *c, node_id id) {
    if (c->effects.answer_from != 0) answer_clients(c, id);
    for (uint32_t i = 0; i < c->effects.read_count; i++)
        machine_end_read(c, id, &c->effects.reads[i]);
    c->record.has_answers = true;
}
