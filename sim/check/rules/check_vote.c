/* check_vote.c - the term and the vote in a node's view: the term never falls (monotonic), and the node
 * keeps its one vote of that term (vote-once, 5.2). check_disk.c and check_promise.c check the same for
 * writes and for packets. */
#include "rules.h"

#include "check/rules/evidence/vote_report.h"

static bool is_withdrawal(const struct checks *k, const struct observation *o,
                          enum message_id message) {
    bool has_given_up = o->before->vote == o->node && o->after->role < NODE_CANDIDATE &&
                        !leaders_has(k, o->after->term, o->node);
    return is_exempt(k, EXEMPTION_WITHDRAWN_CANDIDACY, message,
                     has_given_up && sees(k, SEES_REPORTS));
}

bool check_vote_step(struct checks *k, const struct observation *o) {
    const struct node_view *before = o->before, *after = o->after;
    bool had_vote = after->term == before->term && before->vote != 0;
    if (after->term < before->term) vote_report_lower_term(k, o);
    if (had_vote) count_case(k, MESSAGE_VOTE_FORGOTTEN);
    if (had_vote && after->vote == 0 && !is_withdrawal(k, o, MESSAGE_VOTE_FORGOTTEN))
        vote_report_forgotten(k, o);
    if (!observed_new_vote(o) || !sees(k, SEES_REPORTS)) return observed_new_vote(o);

    /* A node whose term decreases shows its old vote again. That violates monotonic, not 5.4.1. */
    if (after->term < before->term) return false;
    if (!o->is_first_of_incarnation) k->nodes[o->node].votes.cast_term = after->term;
    if (!had_vote) return true;
    count_case(k, MESSAGE_VOTE_CHANGED);
    if (unseen_excuses_vote(k, MESSAGE_VOTE_CHANGED, o->node, after->vote, after->term))
        return true;
    if (!is_withdrawal(k, o, MESSAGE_VOTE_CHANGED)) vote_report_changed(k, o);
    return true;
}
