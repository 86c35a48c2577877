/* evidence.c - collects the evidence from the facts and the state after each action. */
#include "evidence.h"

#include "node_set.h"

static void note_fact(struct evidence *e, const struct cluster *c, const struct fact *fact) {
    node_set node = node_bit(fact->node);
    switch (fact->type) {
    case FACT_APPLY: e->has_applied = true; return;
    case FACT_ANSWER: e->has_replied = true; return;
    case FACT_RESTORE:
        e->has_loaded = e->has_loaded || (e->restarting & node);
        e->restarting &= ~node;
        return;
    case FACT_START:
        e->has_restarted = e->has_restarted || c->processes[fact->node].start_count > 1;
        if (node_traits(c->impl)->has_own_snapshots) e->restarting |= e->compacted & node;
        else if (e->compacted & node) /* The world loads the snapshot on the disk. */
            e->has_loaded = e->has_loaded || c->disks[fact->node].snapshot.index > 0;
        return;
    default: return;
    }
}

/* A node may take its snapshot some steps after the request. */
static bool has_compacted(const struct cluster *c, node_id id) {
    if (node_traits(c->impl)->has_own_snapshots)
        return c->counts[COVERAGE_SNAPSHOT_TAKEN] > 0 && c->processes[id].compacted > 0;
    const struct node_effects *effects = c->record.node == id ? c->record.effects : NULL;
    return effects != NULL && effects->save_snapshot && !effects->apply_snapshot;
}

static bool commits_command(const struct cluster *c, node_id id) {
    const struct node_view *v = cluster_view(c, id);
    if (c->level < LEVEL_LOG || c->processes[id].is_behind) return false;
    return v->commit > v->snapshot.index && v->commit <= v->last &&
           c->impl->entry(cluster_node(c, id), v->commit).type == NODE_COMMAND;
}

static void note_node(struct evidence *e, const struct cluster *c, node_id id) {
    const struct process *p = &c->processes[id];
    if (!p->is_alive || !p->has_started) return;
    e->has_timer = e->has_timer || p->timer != NODE_TIMER_KEEP;
    e->has_written = e->has_written || c->disk_driver->unsynced(c, id) > 0;
    e->has_synced = e->has_synced || c->disks[id].pending > 0;
    e->has_term = e->has_term || p->view.term > 0;
    e->has_leader = e->has_leader || p->view.role == NODE_LEADER;
    e->has_entry = e->has_entry || p->view.last > 0;
    e->has_commit = e->has_commit || p->view.commit > 0;
    e->has_committed_command = e->has_committed_command || commits_command(c, id);
    if (node_set_has(e->asked, id) && has_compacted(c, id)) e->compacted |= node_bit(id);
    e->has_skipped_load = e->has_skipped_load || node_set_has(e->restarting, id);
}

static void observe(struct observer *self, const struct cluster *c, const struct performed *p) {
    struct evidence *e = (struct evidence *)self;
    if (p->action->type == ACTION_SNAPSHOT) e->asked |= node_bit(p->action->node);
    for (uint32_t i = 0; i < p->fact_count; i++) note_fact(e, c, &p->facts[i]);
    for (node_id id = 1; id <= cluster_count(c); id++) note_node(e, c, id);
    e->has_sent = e->has_sent || c->driver->sent(c) > 0;
    e->has_installed = c->counts[COVERAGE_SNAPSHOT_INSTALLED] > 0;
    e->has_snapshot = e->compacted != 0;
}

void evidence_begin(struct evidence *e) { *e = (struct evidence){.observer.observe = observe}; }
