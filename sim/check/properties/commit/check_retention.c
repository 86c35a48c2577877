/* check_retention.c - a follower deletes an entry only "if an existing entry conflicts with a new one"
 * (figure 2). An entry that was committed in term T is in the log of every leader from T on, so a node
 * that has reached T has no conflict with it, whether or not it knows of the commit.
 *
 * A node may still "discard the entire log" for a snapshot whose last entry it lacks (figure 13), even
 * before it installs that snapshot. This is safe, because a quorum without this node has committed that
 * entry, and so holds all earlier ones. The check therefore applies only to a node that holds the last
 * committed entry, whose copy may be part of the quorum. It ignores entries whose sync is still
 * pending, because the node has acknowledged none of those. */
#include "check/rules/rules.h"

#include "durability_report.h"

/* True if the path to `id` has all committed entries, and they were committed by `term`. An entry that
 * is applied but not in the chain shows that the view of some leader is behind its commit index. */
static bool has_all_committed(const struct checks *k, tree_id id, uint64_t term) {
    const struct chain *chain = &k->chain;
    const struct chain_entry *last = chain_at(chain, chain->last);
    return chain->applied <= chain->last && chain->last > k->tree.base && last->term <= term &&
           tree_ancestor(&k->tree, id, chain->last) == last->record;
}

void check_retention_step(struct checks *k, const struct observation *o) {
    struct node_shadow *n = &k->nodes[o->node];
    const struct log_shadow *log = &n->memory;
    if (n->synced_index > log->base &&
        chain_record_in(&k->chain, log, n->synced_index) != n->synced_record) {
        uint64_t index = k->chain.last;
        count_case(k, CASE_DELETION);
        if (n->synced_index >= index && !chain_is_held(&k->chain, log, index) &&
            has_all_committed(k, n->synced_record, o->before->term))
            durability_report_deletion(k, o, index);
        n->synced_index = 0;
    }
    if (o->cluster->disks[o->node].pending > 0) return;
    n->synced_index = log->last;
    n->synced_record = shadow_at(log, log->last);
}
