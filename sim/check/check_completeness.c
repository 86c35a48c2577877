/* check_completeness.c - leader-completeness: "If a log entry is committed in a given term, then that
 * entry will be present in the logs of the leaders for all higher-numbered terms" (5.4). */
#include "rules.h"

#include "history_cite.h"
#include "provenance.h"
#include "text.h"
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
    check_fail(&k->found, MESSAGE_VOTE_FOR_STALE_LOG, .node = o->node, .term = after->term,
               .candidate = candidate, .last = log.index, .last_term = log.term,
               .index = after->last, .entry_term = after->last_term);
    history_cite_candidacy(k, candidate, after->term, log);
    const struct log_shadow *own = &k->nodes[o->node].memory;
    if (own->last > own->base) cite_appended(k, o->node, own->last, shadow_at(own, own->last));
    history_cite_cause(k, o);
    history_cite(k, o->node, history_vote(k, o->node, after->term, candidate));
}

/* The other nodes that are known to have voted for the leader of that term. */
static node_set known_voters(const struct checks *k, node_id leader, uint64_t term) {
    node_set set = 0;
    for (node_id id = 1; id <= k->node_count; id++) {
        const struct node_view *v = cluster_view(k->cluster, id);
        bool has_voted = v->term == term && v->vote == leader;
        if (has_voted || history_vote(k, id, term, leader) != NULL) set |= node_bit(id);
    }
    return set & ~node_bit(leader);
}

/* A quorum had the entry, and some voter is in it. That voter has either lost the entry, or voted
 * although it has it, or accepted it after its vote. The order of these steps shows which. */
static void cite_election(struct checks *k, node_id leader, uint64_t term, uint64_t index,
                          tree_id record) {
    history_cite_victory(k, leader, term);
    FOR_EACH_NODE (id, known_voters(k, leader, term)) {
        history_cite(k, id, history_vote(k, id, term, leader));
        cite_copy(k, id, index, record);
    }
    cite_copy(k, leader, index, record);
}

REPORTER void report_incomplete_leader(struct checks *k, const struct observation *o,
                                       uint64_t index) {
    const struct chain_entry *e = chain_at(&k->chain, index);
    node_set voters = known_voters(k, o->node, o->after->term), holders = 0;
    FOR_EACH_NODE (id, voters)
        if (chain_is_held(&k->chain, &k->nodes[id].memory, index)) holders |= node_bit(id);
    struct node_text reason = missing_copies_text(k, voters | node_bit(o->node), index, e->record);
    if (holders != 0) {
        struct text t = text_begin(reason.text, sizeof reason.text);
        text_add(&t, "%s %s it", nodes_text(holders).text,
                 node_set_count(holders) == 1 ? "has" : "have");
    }
    check_fail(&k->found, MESSAGE_LEADER_LACKS_ENTRY, .node = o->node, .term = o->after->term,
               .index = index, .entry = record_text(k, e->record).text, .commit_term = e->term,
               .other = e->committed.node, .other_step = e->committed.step,
               .reason = voters != 0 ? reason.text : NULL);
    cite_committed(k, index);
    cite_election(k, o->node, o->after->term, index, e->record);
}

REPORTER void report_late_commit(struct checks *k, const struct observation *o,
                                 const struct leader_record *r, tree_id record) {
    uint64_t index = o->after->commit;
    check_fail(&k->found, MESSAGE_LATE_COMMIT, .node = o->node, .index = index,
               .entry = record_text(k, record).text, .commit_term = observed_commit_term(o),
               .leader = r->leader, .term = r->term, .other_step = k->has_history ? r->step : 0);
    cite_created(k, record);
    cite_origin(k, origin_now(k, o), "committed %s at index %llu", record_text(k, record).text,
                (unsigned long long)index);
    cite_election(k, r->leader, r->term, index, record);
}

void check_completeness_leader(struct checks *k, const struct observation *o) {
    uint64_t term = o->after->term;
    uint64_t index = chain_committed_before(&k->chain, k->tree.base, term);
    if (chain_is_held(&k->chain, &k->nodes[o->node].memory, index)) return;
    report_incomplete_leader(k, o, index);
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
        report_late_commit(k, o, r, committed);
    }
}
