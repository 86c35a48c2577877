/* check_entry.c - a node that shows each entry that it applies or acknowledges does so in order, and
 * only with committed ones (state-machine-safety, acknowledged). */
#include "check/rules/rules.h"

#include "apply_report.h"
#include "check/rules/evidence/provenance.h"

/* The entry that is applied or acknowledged is the one of the chain. */
static bool is_fact_of_chain(const struct checks *k, const struct fact *fact) {
    uint64_t index = fact->u.applied.index;
    if (index > k->chain.last || index <= k->tree.base) return false;
    return tree_is_entry(&k->tree, chain_at(&k->chain, index)->record, &fact->u.applied.entry);
}

/* Whether an entry is executed is a function of the log (D 6.3): the first node that applies the
 * entry decides it, and all others must agree. Nodes of different builds may give another reason for
 * an entry that is not executed; check_client.c checks what the client is told. */
static bool check_verdict(struct checks *k, const struct observation *o) {
    const struct fact *fact = o->fact;
    uint64_t index = fact->u.applied.index;
    enum node_verdict verdict = fact->u.applied.verdict;
    if (index == k->chain.applied + 1) {
        chain_apply(&k->chain, &fact->u.applied.entry, verdict, origin_now(k, o));
        return true;
    }
    const struct chain_entry *e = chain_at(&k->chain, index);
    bool is_same = (e->verdict == NODE_EXECUTED) == (verdict == NODE_EXECUTED);
    count_case(k, CASE_REPEATED_APPLICATION);
    if (e->applied.node != o->node) count_case(k, CASE_SHARED_APPLICATION);
    if (index <= k->chain.applied && !is_same) apply_report_result(k, o);
    return false;
}

bool check_entry_apply(struct checks *k, const struct observation *o) {
    count_case(k, CASE_APPLICATION);
    if (o->fact->u.applied.index != k->nodes[o->node].applied + 1) apply_report_order(k, o);
    if (is_fact_of_chain(k, o->fact)) return check_verdict(k, o);
    apply_report_uncommitted_entry(k, o);
    return false;
}

void check_entry_answer(struct checks *k, const struct observation *o) {
    if (!is_fact_of_chain(k, o->fact)) apply_report_uncommitted_answer(k, o);
}
