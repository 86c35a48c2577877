/* check_commit.c - a leader commits by a quorum, any other node by what leaders have committed. */
#include "check_commit.h"

static bool has_durable(const struct checks *k, node_id id, uint64_t index, tree_id record) {
    const struct log_shadow *disk = &k->nodes[id].disk;
    return chain_record_in(&k->chain, disk, index) == record;
}

/* A node that has lost the entry may have acknowledged it, and counts. */
static node_set durable_on(const struct checks *k, uint64_t index, tree_id record) {
    node_set set = 0;
    for (node_id id = 1; id <= k->node_count; id++)
        if (k->nodes[id].is_recovering || has_durable(k, id, index, record)) set |= node_bit(id);
    return set;
}

static void check_quorum(struct checks *k, const struct observation *o) {
    const struct log_shadow *log = &k->nodes[o->node].memory;
    uint64_t term = o->before->term, index = o->after->commit;
    tree_id record = shadow_at(log, index);
    k->found.reach |= REACH_PROJECTIONS;
    if (record_of(k, record)->term != term)
        check_fail(&k->found, MESSAGE_OLD_TERM_ENTRY, .node = o->node, .term = term, .index = index,
                   .entry_term = record_of(k, record)->term);
    node_set durable = durable_on(k, index, record);
    if (shadow_is_quorum(k, o, durable)) return;
    struct minority lacking = shadow_minority(shadow_acting(k, o->node), durable);
    check_fail(&k->found, MESSAGE_TOO_FEW_COPIES, .node = o->node, .term = term, .index = index,
               .count = lacking.count, .size = lacking.size, .group = lacking.kind);
}

/* True if the node has decided as a leader that the entries up to its commit index are committed. It
 * may have stepped down in the same step, "once it has committed the C_new log entry" (6), or told
 * the commit only when its disk had done the work. What no leader is known to have committed, it has
 * decided itself. A node that installs a snapshot learns what is committed, and decides nothing. */
static bool has_decided(const struct checks *k, const struct observation *o) {
    const struct node_view *before = o->before, *after = o->after;
    if (after->commit <= before->commit || o->step->effects->apply_snapshot) return false;
    if (!shadow_holds(&k->nodes[o->node].memory, after->commit)) return false;
    if (before->role == NODE_LEADER && before->term == after->term) return true;
    const struct leader_record *r = leader_of(k, before->term);
    bool has_led = after->role != NODE_LEADER && r != NULL && r->leader == o->node;
    return has_led && after->commit > k->chain.last;
}

bool check_commit_step(struct checks *k, const struct observation *o) {
    const struct node_view *before = o->before, *after = o->after;
    if (after->commit < before->commit)
        check_fail(&k->found, MESSAGE_COMMIT_DECREASED, .node = o->node, .previous = before->commit,
                   .value = after->commit);
    const struct log_shadow *log = &k->nodes[o->node].memory;
    if (!has_decided(k, o)) return false;
    check_quorum(k, o);
    if (after->commit - k->tree.base >= TREE_INDEXES_MAX) {
        k->found.undecided = "the committed chain is full";
        return false;
    }
    chain_extend(&k->chain, log, after->commit, before->term);
    /* The chain does not grow if the leader's log conflicts with it. */
    if (after->commit > k->chain.last)
        check_fail(&k->found, MESSAGE_COMMIT_WRONG_ENTRY, .node = o->node, .index = k->chain.last);
    return true;
}

void check_commit_prefix(struct checks *k, const struct observation *o) {
    uint64_t index = o->after->commit, from = o->step->effects->save_from;
    bool is_rewritten = from != 0 && from <= index;
    if (index <= o->before->commit && !is_rewritten) return;
    if (index > k->chain.last)
        check_fail(&k->found, MESSAGE_COMMIT_AHEAD, .node = o->node, .index = index,
                   .leader_commit = k->chain.last);
    else if (!chain_is_held(&k->chain, &k->nodes[o->node].memory, index))
        check_fail(&k->found, MESSAGE_COMMIT_WRONG_ENTRY, .node = o->node, .index = index);
}
