/* check_completeness.c - leader-completeness: "If a log entry is committed in a given term, then that
 * entry will be present in the logs of the leaders for all higher-numbered terms" (5.4). */
#include "rules.h"

#include "completeness_report.h"
#include "voters.h"

/* A candidate that reports may build a request long after it has started its election, in a task of
 * its own, and its log may have grown by then. A voter that compares with that log obeys 5.4.1, so its
 * vote is wrong only if the best of these logs is stale. This hides no vote that elects anybody: the
 * candidate's log changes only once this term or a later one has a leader. */
static struct log_key offered_log(const struct checks *k, node_id candidate) {
    const struct node_shadow *n = &k->nodes[candidate];
    return sees(k, SEES_EVERY_STEP) ? n->prevote.entry : n->votes.offered;
}

/* "The voter denies its vote if its own log is more up-to-date than that of the candidate" (5.4.1).
 * Only the log of a candidate's latest election is known. A vote in an earlier one is skipped, since
 * the candidate has left that term and cannot win it. A step may also change the voter's log, before
 * the vote or after it, so the candidate must be behind both logs. */
void check_completeness_vote(struct checks *k, const struct observation *o) {
    const struct node_view *before = o->before, *after = o->after;
    node_id candidate = after->vote;
    k->found.reach |= REACH_PROJECTIONS;
    if (k->nodes[candidate].prevote.campaign != after->term) return;
    if (voters_may_have_acted_unseen(k, candidate, after->term)) return;
    struct log_key log = offered_log(k, candidate);
    if (!is_below(log, (struct log_key){before->last_term, before->last})) return;
    if (!is_below(log, (struct log_key){after->last_term, after->last})) return;
    completeness_report_vote(k, o, log);
}

void check_completeness_leader(struct checks *k, const struct observation *o) {
    uint64_t term = o->after->term;
    uint64_t index = chain_committed_before(&k->chain, k->tree.base, term);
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
        if (r == NULL) continue;
        if (r->last >= index && tree_ancestor(&k->tree, r->record, index) == committed) continue;
        completeness_report_late_commit(k, o, r, committed);
    }
}
