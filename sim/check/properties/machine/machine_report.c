/* machine_report.c - adds evidence to the findings of state machines. */
#include "machine_report.h"

#include "check/rules/evidence/history_cite.h"
#include "check/rules/evidence/provenance.h"
#include "node/machine/reopen.h"

typedef unsigned long long ull; /* For printf. */

/* The files of a store have a fate of their own. What the node's disk has lost says nothing of them. */
static void cite_last_crash(struct checks *k, node_id id) {
    const struct history_event *crash = history_last_crash(k, id);
    const char *event = reopen_last_crash(k->replicas, id);
    if (crash == nullptr || event == nullptr) history_cite(k, id, crash);
    else
        history_mark_crash(check_cite(&k->found, crash->step, id,
                                      "n%u %s; for its store that was %s", id,
                                      crash->is_exit ? "exited" : "crashed", event),
                           true);
}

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
    cite_last_crash(k, o->node);
    cite_restore(k, o->node, 1, INDEX_NONE);
    cite_machine_move(k, o->node, applied);
    if (fact->type == FACT_SERVE)
        cite_origin(k, origin_now(k, o), "served the read %s",
                    operation_text(k, fact->u.read.handle).text);
}
