/* check_vote.c - the term and the vote in a node's view: the term never falls (monotonic), the node
 * keeps its one vote of that term (vote-once, 5.2), and it votes only for a log that is up to date
 * (leader-completeness, 5.4.1). check_disk.c and check_promise.c check writes and packets. */
#include "check/rules/rules.h"

#include "check/rules/durable.h"
#include "completeness_report.h"
#include "vote_report.h"

static bool is_withdrawal(const struct checks *k, const struct observation *o,
                          enum message_id message) {
    bool has_given_up = o->before->vote == o->node && o->after->role < NODE_CANDIDATE &&
                        !leaders_has(k, o->after->term, o->node);
    return is_exempt(k, EXEMPTION_WITHDRAWN_CANDIDACY, message,
                     has_given_up && !sees(k, SEES_PLAIN_VOTES));
}

bool check_vote_step(struct checks *k, const struct observation *o) {
    const struct node_view *before = o->before, *after = o->after;
    bool had_vote = after->term == before->term && before->vote != 0;
    if (before->term > 0) count_case(k, CASE_NEW_STANDING);
    if (after->term < before->term) vote_report_lower_term(k, o);
    if (had_vote) count_case(k, CASE_KEPT_VOTE);
    if (had_vote && after->vote == 0 && !is_withdrawal(k, o, MESSAGE_VOTE_FORGOTTEN))
        vote_report_forgotten(k, o);
    if (!observed_new_vote(o) || !sees(k, SEES_STATUS)) return observed_new_vote(o);

    /* A node whose term decreases shows its old vote again. That violates monotonic, not 5.4.1. */
    if (after->term < before->term) return false;
    if (!o->is_first_of_incarnation) k->nodes[o->node].votes.cast_term = after->term;
    if (!had_vote) return true;
    count_case(k, CASE_CHANGED_VOTE);
    if (unseen_excuses_vote(k, MESSAGE_VOTE_CHANGED, o->node, after->vote, after->term))
        return true;
    if (is_withdrawal(k, o, MESSAGE_VOTE_CHANGED)) return true;
    vote_report_changed(k, o);
    k->has_changed_vote = true;
    return true;
}

void check_vote_candidacy(struct checks *k, const struct observation *o) {
    const struct prevote_shadow *asked = &k->nodes[o->node].prevote;
    struct log_key log = {o->after->last_term, o->after->last};
    if (o->after->role != NODE_CANDIDATE || o->after->term <= o->before->term) return;
    bool is_weaker = asked->term >= o->after->term || is_below(log, asked->best);
    k->nodes[o->node].candidacy = (struct candidacy){o->after->term, log, log, is_weaker};
}

void check_vote_candidate_log(struct checks *k, const struct observation *o) {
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
        sees(k, SEES_PROBES) ? durable_view(k->cluster, voter) : nullptr;
    return durable == nullptr || is_behind_view(log, durable);
}

/* A voter may compare the logs, and cast its vote in a later event. Only the winner of that term can have
 * changed its log in between. */
static bool is_late_vote_for_loser(struct checks *k, const struct observation *o) {
    const struct leader_record *winner = leader_of(k, o->after->term);
    const node_id candidate = o->after->vote;
    const bool was_asked_earlier = o->step->cause.source != candidate &&
                                   o->cluster->stamps.newest_step[o->node][candidate] != 0;
    return !sees(k, SEES_PLAIN_VOTES) && was_asked_earlier && winner != nullptr &&
           winner->leader != candidate;
}

/* "The voter denies its vote if its own log is more up-to-date than that of the candidate" (5.4.1).
 * Only the log of a candidate's latest election is known. A vote in an earlier one is skipped, since
 * the candidate has left that term and cannot win it. */
void check_vote_up_to_date(struct checks *k, const struct observation *o) {
    node_id candidate = o->after->vote;
    const struct candidacy *c = &k->nodes[candidate].candidacy;
    struct log_key log = c->first;
    k->found.reach |= REACH_PROJECTIONS;
    if (c->term != o->after->term || o->is_first_of_incarnation) return;
    if (o->after->last > 0) count_case(k, CASE_VOTE);
    if (!is_behind_view(log, o->after)) return;
    if (!sees(k, SEES_PLAIN_VOTES) &&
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
