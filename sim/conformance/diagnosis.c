/* diagnosis.c - collects the evidence of a run, and matches it against the usual mistakes. */
#include "diagnosis.h"

static void note_fact(struct evidence *e, const struct cluster *c, const struct fact *fact) {
    node_set node = node_bit(fact->node);
    switch (fact->type) {
    case FACT_APPLY: e->has_applied = true; return;
    case FACT_ANSWER: e->has_replied = true; return;
    case FACT_RESTORE:
        e->has_restored = true;
        e->restarting &= ~node;
        return;
    case FACT_START:
        e->has_restarted = e->has_restarted || c->processes[fact->node].start_count > 1;
        e->restarting |= e->compacted & node;
        return;
    default: return;
    }
}

static void note_node(struct evidence *e, const struct cluster *c, node_id id) {
    const struct process *p = &c->processes[id];
    if (!p->is_alive || !p->has_started) return;
    e->has_written = e->has_written || cluster_unsynced(c, id) > 0;
    e->has_synced = e->has_synced || c->disks[id].pending > 0;
    e->has_term = e->has_term || p->view.term > 0;
    e->has_leader = e->has_leader || p->view.role == NODE_LEADER;
    e->has_entry = e->has_entry || p->view.last > 0;
    e->has_commit = e->has_commit || p->view.commit > 0;
    e->has_skipped_restore = e->has_skipped_restore || (e->restarting >> id & 1);
}

static void observe(struct observer *self, const struct cluster *c, const struct performed *p) {
    struct evidence *e = (struct evidence *)self;
    for (uint32_t i = 0; i < p->fact_count; i++) note_fact(e, c, &p->facts[i]);
    for (node_id id = 1; id <= cluster_count(c); id++) note_node(e, c, id);
    e->has_sent = e->has_sent || cluster_sent(c) > 0;
    e->has_snapshot = c->counts[SOMETIMES_SNAPSHOT_TAKEN] > 0;
    if (e->has_snapshot && p->action->type == ACTION_SNAPSHOT)
        e->compacted |= node_bit(p->action->node);
}

void evidence_begin(struct evidence *e) { *e = (struct evidence){.observer.observe = observe}; }

static const char *find_in_status(const struct evidence *e, uint32_t level) {
    if (level >= LEVEL_ROLE && !e->has_term)
        return "status() always reports term 0: fill in role, term, vote and leader, or declare "
               "level 0";
    if (level >= LEVEL_ROLE && e->has_applied && !e->has_leader)
        return "status() never reports a leader, although commands are applied";
    if (level >= LEVEL_LOG && e->has_applied && !(e->has_entry && e->has_commit))
        return "status() always reports 0 for commit or last: fill in both, or declare level 1";
    return NULL;
}

static const char *find_in_files(const struct evidence *e, const struct host_impl *impl) {
    if ((impl->requirements & HOST_NO_POWER_LOSS) || e->has_synced) return NULL;
    if (!e->has_written)
        return "the node writes no file: it must keep its term, vote and log in the host's files";
    return "the node never syncs its writes: call sync() before it sends, or declare "
           "HOST_NO_POWER_LOSS";
}

const char *diagnosis_find(const struct evidence *e, const struct host_impl *impl,
                           const struct violation *v) {
    if (!e->has_sent)
        return "the node never calls send(): start() must set a timer that leads to an election";
    const char *mistake = find_in_status(e, impl->level);
    if (mistake == NULL) mistake = find_in_files(e, impl);
    if (mistake != NULL) return mistake;
    if (v->is_found &&
        (v->check == CHECK_PROMISE_DURABLE || v->check == CHECK_COMMITTED_DURABILITY))
        return "a copy of the node, started on its synced files, lacks this: sync before send(), "
               "and "
               "read everything back in start()";
    if (e->has_applied && !e->has_replied)
        return "the node never calls reply(): answer HOST_OK once it has applied the command";
    if (e->has_commit && !e->has_applied)
        return "the node never calls apply(): pass each committed command to the host";
    if (e->has_skipped_restore)
        return "a node that has taken a snapshot does not call restore() when it restarts";
    if (e->has_restarted)
        return "only restarts fail: start() must read the term, the vote and the log back from the "
               "files";
    if (e->has_snapshot && !e->has_restored)
        return "snapshots are taken, but never restored: a follower must pass one to restore()";
    return NULL;
}
