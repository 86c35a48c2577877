/* check_recovered_vote.c - a node restarts with the term and the vote that it had
 * (vote-once, monotonic).
 *
 * The term and the vote of figure 2 must change together. If a crash separates their writes, a node
 * restarts with the vote of an earlier term. That is harmless if it still compares logs when that
 * candidate asks, since it then merely refuses all others. A node that takes the request for a
 * repetition skips the comparison. The two differ only in their reply to a candidate with a stale log. */
#include "check/rules/rules.h"

#include "check/rules/durable.h"
#include "election_quorum.h"
#include "vote_report.h"

/* Only a node that is still writing a new term can be about to save its vote apart from it, so no other
 * one is probed. */
static void note_voteless_term(struct checks *k, const struct observation *o) {
    if (o->after->term == o->before->term || o->cluster->disks[o->node].pending == 0) return;
    const struct node_view *durable = durable_view(o->cluster, o->node);
    if (durable != nullptr && durable->vote == 0)
        k->nodes[o->node].votes.voteless_term = durable->term;
}

/* A restart without a vote that a probe has shown means that a later write has destroyed it. */
static void check_term(struct checks *k, const struct observation *o) {
    uint64_t term = k->nodes[o->node].votes.durable_term;
    if (term > 0) count_case(k, CASE_RECOVERED_TERM);
    if (o->after->term >= term) return;
    if (is_exempt(k, EXEMPTION_CORRUPTED_TERM, MESSAGE_DURABLE_TERM_LOST,
                  o->cluster->config.file_corruption != 0))
        return;
    vote_report_lost_term(k, o, term);
}

/* If the disk has held the term without a vote, no vote of an earlier term can be left over. The node
 * has then stored a vote in two writes, such as its term and its candidate, and has combined the first
 * write of a new vote with the second write of an old one. A candidate that has asked may have got the
 * vote in the event that the crash has interrupted. */
static void check_stored_vote(struct checks *k, const struct observation *o) {
    const struct node_view *v = o->after;
    count_case(k, CASE_RECOVERED_VOTE);
    if (v->term == 0 || v->term != k->nodes[o->node].votes.voteless_term) return;
    if (unseen_may_have_stood(k, v->vote, v->term)) return;
    if (is_exempt(k, EXEMPTION_UNSEEN_CANDIDATE, MESSAGE_VOTE_NEVER_CAST,
                  unseen_may_have_acted(k, v->vote, v->term)))
        return;
    vote_report_unasked(k, o);
}

void check_recovered_vote_step(struct checks *k, const struct observation *o) {
    if (o->after->vote == 0) note_voteless_term(k, o);
    if (!o->is_first_of_incarnation) return;
    check_term(k, o);
    if (o->after->vote == 0) return;
    struct vote_history *votes = &k->nodes[o->node].votes;
    if (votes->recovered_term != o->after->term) {
        votes->compared_log = votes->crashed_log;
        votes->may_have_cast = unseen_may_have_stood(k, o->after->vote, o->after->term);
    }
    votes->recovered_term = o->after->term;
    check_stored_vote(k, o);
}

void check_recovered_vote_crash(struct checks *k, const struct observation *o) {
    k->nodes[o->node].votes.crashed_log = (struct log_key){o->after->last_term, o->after->last};
}

/* True if the voter must refuse. Until it has an entry of the term, its log is the one that it has
 * compared, or a prefix of the leader's. A vote that was seen being cast is left to
 * check_vote_up_to_date(), which makes the same comparison. One that a crash has hidden was cast
 * with the log of that time, and the power loss may have brought deleted entries back since. */
static bool must_refuse(const struct checks *k, node_id voter, node_id candidate, uint64_t term) {
    const struct node_view *v = cluster_view(k->cluster, voter);
    const struct candidacy *candidacy = &k->nodes[candidate].candidacy;
    if (voter == candidate || !unseen_has_view(k, voter) || v->term != term) return false;
    if (k->nodes[voter].votes.cast_term == term || candidacy->term != term) return false;
    count_case(k, CASE_RECOVERED_VOTE);
    struct log_key log = {v->last_term, v->last};
    const struct vote_history *votes = &k->nodes[voter].votes;
    return log.term < term && is_below(candidacy->best, log) &&
           !is_exempt(k, EXEMPTION_RESTORED_ENTRIES, MESSAGE_VOTE_NEVER_CAST,
                      votes->recovered_term == term &&
                          !is_below(candidacy->best, votes->compared_log));
}

/* A reply may wait in its node, whose log can change once this term or a later one has a leader. The
 * grant can then no longer elect anybody. */
void check_recovered_vote_grant(struct checks *k, const struct observation *o) {
    const struct promise *p = &o->fact->u.promise;
    if (p->type != PROMISE_VOTE || k->term_max >= p->term) return;
    if (!must_refuse(k, o->node, p->candidate, p->term)) return;
    if (is_exempt(k, EXEMPTION_UNSEEN_CANDIDATE, MESSAGE_VOTE_NEVER_CAST,
                  unseen_may_have_acted(k, p->candidate, p->term)))
        return;
    vote_report_stale_grant(k, o->node, p->candidate, p->term);
}

/* Without promises, a grant shows only in a victory that needs it. A victory without a quorum is left
 * to check_election.c. */
void check_recovered_vote_victory(struct checks *k, const struct observation *o) {
    uint64_t term = o->after->term;
    node_set votes = unseen_may_have_voted(k, o->node, term);
    if (!election_has_votes(k, o, MESSAGE_VOTE_NEVER_CAST, votes)) return;
    votes |= durable_excused(k, MESSAGE_VOTE_NEVER_CAST);
    FOR_EACH_NODE (id, votes) {
        if (!must_refuse(k, id, o->node, term)) continue;
        votes &= ~node_bit(id);
        if (election_has_votes(k, o, MESSAGE_VOTE_NEVER_CAST, votes)) continue;
        vote_report_stale_grant(k, id, o->node, term);
        return;
    }
}
