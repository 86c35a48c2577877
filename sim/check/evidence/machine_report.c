/* machine_report.c - adds evidence to the findings of state machines. */
#include "machine_report.h"

#include "history_cite.h"
#include "provenance.h"

typedef unsigned long long ull; /* For printf. */

/* A machine that has agreed with the reference so far differs from it only by its crashes and snapshots,
 * so these are the evidence. The reference executes each command when the first node does. */
void machine_report_history(struct checks *k, const struct observation *o) {
    const struct fact *fact = o->fact;
    uint64_t applied = k->nodes[o->node].applied;
    struct origin first = chain_at(&k->chain, applied)->applied;
    bool is_known = applied != 0 && applied <= k->chain.applied;
    if (fact->type == FACT_APPLY && is_known && first.step != k->found.step)
        cite_origin(k, first, "was the first to apply index %llu, and agreed with the reference",
                    (ull)cluster_own_index(k->cluster, applied));
    history_cite_crash(k, o->node, 0);
    cite_restore(k, o->node, 1, INDEX_NONE);
    cite_machine_move(k, o->node, applied);
    if (fact->type == FACT_SERVE)
        cite_origin(k, origin_now(k, o), "served the read %s",
                    operation_text(k, fact->u.read.handle).text);
}
