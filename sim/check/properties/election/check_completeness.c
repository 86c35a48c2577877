/* check_completeness.c - leader-completeness: "If a log entry is committed in a given term, then that
 * entry will be present in the logs of the leaders for all higher-numbered terms" (5.4). */
#include "check/rules/rules.h"

#include "completeness_report.h"

void check_completeness_leader(struct checks *k, const struct observation *o) {
    uint64_t term = o->after->term;
    uint64_t index = chain_committed_before(&k->chain, k->tree.base, term);
    const struct leader_record *committer =
        index > 0 ? leader_of(k, chain_at(&k->chain, index)->term) : nullptr;
    if (index > 0) count_case(k, CASE_LEADER_AFTER_COMMIT);
    if (committer != nullptr && committer->leader != o->node) count_case(k, CASE_SUCCESSOR);
    if (chain_is_held(&k->chain, &k->nodes[o->node].memory, index)) return;
    completeness_report_leader(k, o, index);
}

/* A deposed leader may commit after leaders of later terms were elected. The entry must then be in the
 * logs with which they were elected. */
void check_completeness_commit(struct checks *k, const struct observation *o) {
    uint64_t index = o->after->commit, commit_term = observed_commit_term(o);
    tree_id committed = shadow_at(&k->nodes[o->node].memory, index);
    for (uint64_t term = commit_term + 1; term <= k->term_max; term++) {
        const struct leader_record *r = leader_of(k, term);
        if (r == nullptr) continue;
        count_case(k, CASE_OVERTAKEN_COMMIT);
        if (r->last >= index && tree_ancestor(&k->tree, r->record, index) == committed) continue;
        completeness_report_late_commit(k, o, r, committed);
    }
}
