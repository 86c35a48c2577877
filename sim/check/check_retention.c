/* check_retention.c - a follower deletes an entry only "if an existing entry conflicts with a new one"
 * (figure 2). An entry that was committed in term T is in the log of every leader from T on, so a node
 * that has reached T never has a reason to delete it, whether or not it knows of the commit.
 *
 * A node in an earlier term may still follow a stale leader that lacks the entry (figure 8). A node may
 * also give up entries whose sync is still pending, because it has acknowledged none of those. */
#include "check_retention.h"

/* The highest index at which the path to `id` has an entry that was committed by `term`, or an index
 * that the log's snapshot covers. */
static uint64_t last_committed(const struct checks *k, const struct log_shadow *log, tree_id id,
                               uint64_t term) {
    uint64_t floor = log->base > k->tree.base ? log->base : k->tree.base;
    uint64_t committed = chain_committed_before(&k->chain, floor, term + 1);
    for (const struct tree_record *r = record_of(k, id); r->index > floor; r = record_of(k, id)) {
        if (r->index <= committed && chain_at(&k->chain, r->index)->record == id) return r->index;
        if (r->index == floor + 1) break; /* Its parent may be forgotten. */
        id = r->parent;
    }
    return log->base;
}

void check_retention_step(struct checks *k, const struct observation *o) {
    struct node_shadow *n = &k->nodes[o->node];
    const struct log_shadow *log = &n->memory;
    if (n->synced_index > log->base &&
        chain_record_in(&k->chain, log, n->synced_index) != n->synced_record) {
        uint64_t index = last_committed(k, log, n->synced_record, o->before->term);
        if (!chain_is_held(&k->chain, log, index))
            check_fail(&k->found, MESSAGE_COMMITTED_DROPPED, .node = o->node, .index = index,
                       .commit_term = chain_at(&k->chain, index)->term, .last = log->last);
        n->synced_index = 0;
    }
    if (o->cluster->disks[o->node].pending > 0) return;
    n->synced_index = log->last;
    n->synced_record = shadow_at(log, log->last);
}
