/* check_apply.c - entries are applied in order, as committed, and executed by all nodes or by none. */
#include "check_apply.h"

#include <assert.h>

/* The entry that is applied or acknowledged is the one of the chain. */
static bool is_of_chain(const struct checks *k, const struct fact *fact) {
    uint64_t index = fact->u.applied.index;
    if (index > k->chain.last || index <= k->tree.base) return false;
    return tree_is_entry(&k->tree, chain_at(&k->chain, index)->record, &fact->u.applied.entry);
}

static const char *verdict_name(uint32_t verdict) {
    static const char *const names[] = {
        [NODE_EXECUTED] = "executed", [NODE_DUPLICATE] = "duplicate", [NODE_EXPIRED] = "expired"};
    assert(verdict <= NODE_EXPIRED);
    return names[verdict];
}

/* Whether an entry is executed is a function of the log (D 6.3): the first node that applies the
 * entry decides it, and all others must agree. Nodes of different builds may give another reason for
 * an entry that is not executed; check_client.c judges what the client is told. */
static bool check_verdict(struct checks *k, const struct fact *fact) {
    uint64_t index = fact->u.applied.index;
    enum node_verdict verdict = fact->u.applied.verdict;
    if (index == k->chain.applied + 1) {
        chain_apply(&k->chain, &fact->u.applied.entry, verdict);
        return true;
    }
    const struct chain_entry *e = chain_at(&k->chain, index);
    bool is_same = (e->verdict == NODE_EXECUTED) == (verdict == NODE_EXECUTED);
    if (index <= k->chain.applied && !is_same)
        check_fail(&k->found, MESSAGE_APPLY_RESULT, .node = fact->node, .index = index,
                   .actual = verdict_name(verdict), .expected = verdict_name(e->verdict));
    return false;
}

bool check_apply_entry(struct checks *k, const struct observation *o) {
    struct node_shadow *n = &k->nodes[o->node];
    uint64_t index = o->fact->u.applied.index;
    if (index != n->applied + 1)
        check_fail(&k->found, MESSAGE_APPLY_ORDER, .node = o->node, .index = index,
                   .previous = n->applied);
    n->applied = index;
    if (is_of_chain(k, o->fact)) return check_verdict(k, o->fact);
    check_fail(&k->found, MESSAGE_APPLY_UNCOMMITTED, .node = o->node, .index = index,
               .entry_term = o->fact->u.applied.entry.term);
    return false;
}

/* The snapshot itself was judged when the node adopted it (check_log.c); here all its bytes must
 * have arrived, too. It may replace a state machine that was durable by itself, and is ahead of all
 * that the node knows to be committed. It may also be older than the commit index if the same step
 * applies the entries in between again, because then no reader sees the older state. */
void check_apply_snapshot(struct checks *k, const struct observation *o) {
    struct node_shadow *n = &k->nodes[o->node];
    uint64_t index = o->fact->u.restore.snapshot.index;
    uint64_t commit = o->before->commit;
    if (index < n->applied && index < commit && o->step->effects->apply_to < commit)
        check_fail(&k->found, MESSAGE_SNAPSHOT_ROLLBACK, .node = o->node, .index = index,
                   .previous = n->applied);
    if (!o->fact->u.restore.is_whole)
        check_fail(&k->found, MESSAGE_SNAPSHOT_INCOMPLETE, .node = o->node, .index = index);
    n->applied = index;
}

/* An expired command is not executed, and the answer acknowledges nothing. */
void check_apply_answer(struct checks *k, const struct observation *o) {
    const struct fact *fact = o->fact;
    if (fact->u.applied.verdict == NODE_EXPIRED || is_of_chain(k, fact)) return;
    check_fail(&k->found, MESSAGE_ACK_UNCOMMITTED, .node = o->node, .index = fact->u.applied.index);
}
