/* check_completeness.c - leader-completeness: "If a log entry is committed in a given term, then that
 * entry will be present in the logs of the leaders for all higher-numbered terms" (5.4). */
#include "rules.h"

#include "check/rules/evidence/completeness_report.h"
#include "durable.h"

void check_completeness_candidacy(struct checks *k, const struct observation *o) {
    const struct prevote_shadow *asked = &k->nodes[o->node].prevote;
    struct log_key log = {o->after->last_term, o->after->last};
    if (o->after->role != NODE_CANDIDATE || o->after->term <= o->before->term) return;
    bool is_weaker = asked->term >= o->after->term || is_below(log, asked->best);
    k->nodes[o->node].candidacy = (struct candidacy){o->after->term, log, log, is_weaker};
}

void check_completeness_log(struct checks *k, const struct observation *o) {
    struct log_key *best = &k->nodes[o->node].candidacy.best,
                   log = {o->after->last_term, o->after->last};
    if (is_below(*best, log)) *best = log;
}

static bool is_behind_view(struct log_key log, const struct node_view *v) {
    return is_below(log, (struct log_key){v->last_term, v->last});
}

/* The proof compares the candidate's log only with the entries that the voter has acknowledged. These
 * are durable, and it acknowledges no further ones of an earlier term. */
static bool is_behind_durable_log(const struct checks *k, node_id voter, struct log_key log) {
    const struct node_view *durable =
        sees(k, SEES_REPORTS) ? durable_view(k->cluster, voter) : NULL;
    return durable == NULL || is_behind_view(log, durable);
}

/* A voter may compare the logs, and cast its vote in a later event. Only the winner of that term can have
 * changed its log in between. */
static bool is_late_vote_for_loser(struct checks *k, const struct observation *o) {
    const struct leader_record *winner = leader_of(k, o->after->term);
    const node_id candidate = o->after->vote;
    const bool was_asked_earlier = o->step->cause.source != candidate &&
                                   o->cluster->stamps.newest_step[o->node][candidate] != 0;
    return sees(k, SEES_REPORTS) && was_asked_earlier && winner != NULL &&
           winner->leader != candidate;
}

/* "The voter denies its vote if its own log is more up-to-date than that of the candidate" (5.4.1).
 * Only the log of a candidate's latest election is known. A vote in an earlier one is skipped, since
 * the candidate has left that term and cannot win it. */
void check_completeness_vote(struct checks *k, const struct observation *o) {
    node_id candidate = o->after->vote;
    const struct candidacy *c = &k->nodes[candidate].candidacy;
    struct log_key log = c->first;
    k->found.reach |= REACH_PROJECTIONS;
    if (c->term != o->after->term || o->is_first_of_incarnation) return;
    count_case(k, MESSAGE_VOTE_FOR_STALE_LOG);
    if (!is_behind_view(log, o->after)) return;
    if (sees(k, SEES_REPORTS) &&
        unseen_excuses_vote(k, MESSAGE_VOTE_FOR_STALE_LOG, o->node, candidate, c->term))
        return;
    if (is_exempt(k, EXEMPTION_VOTE_BEFORE_APPEND, MESSAGE_VOTE_FOR_STALE_LOG,
                  !is_behind_view(log, o->before) || is_late_vote_for_loser(k, o)))
        return;
    if (!sees(k, SEES_EVERY_STEP)) log = c->best;
    bool has_caught_up = is_below(c->first, log) &&
                         (!is_behind_view(log, o->after) || !is_behind_view(log, o->before));
    if (is_exempt(k, EXEMPTION_LATE_VOTE_REQUEST, MESSAGE_VOTE_FOR_STALE_LOG, has_caught_up))
        return;
    if (is_exempt(k, EXEMPTION_UNSEEN_CANDIDATE, MESSAGE_VOTE_FOR_STALE_LOG,
                  unseen_may_have_acted(k, candidate, c->term)))
        return;
    if (is_behind_durable_log(k, o->node, c->first)) completeness_report_vote(k, o, log);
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
