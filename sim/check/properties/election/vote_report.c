/* vote_report.c - builds the findings of vote-once and monotonic in views, with their evidence. */
#include "vote_report.h"

#include "base/common/clue.h"
#include "check/rules/durable.h"
#include "check/rules/evidence/consequence.h"
#include "check/rules/evidence/history_cite.h"

/* A vote that the node cannot have cast in this term is probably its last one for that candidate. */
static void cite_recovered_vote(struct checks *k, node_id voter, node_id candidate, uint64_t term) {
    const struct history_event *vote = history_last_vote(k, voter, candidate, term - 1);
    const struct vote_history *votes = &k->nodes[voter].votes;
    history_cite(k, voter, vote);
    history_cite_restart(k, voter, 0);
    if (votes->recovered_term != term) return;
    if (votes->may_have_cast)
        check_cite(&k->found, 0, voter, "n%u may have cast that vote just before its crash", voter);
    else check_clue(&k->found, CLUE_CARRIED_VOTE, vote != nullptr);
}

void vote_report_stale_grant(struct checks *k, node_id voter, node_id candidate, uint64_t term) {
    const struct log_key offered = k->nodes[candidate].candidacy.best;
    check_fail(&k->found, MESSAGE_VOTE_NEVER_CAST, .node = voter, .vote = candidate, .term = term,
               .reason = "it has granted that vote to a log that is less up-to-date");
    cite_recovered_vote(k, voter, candidate, term);
    history_cite_candidacy(k, candidate, term, offered);
    history_cite_state(k, voter);
    consequence_of_stale_vote(k, voter, candidate);
}

void vote_report_unasked(struct checks *k, const struct observation *o) {
    const struct node_view *v = o->after;
    check_fail(&k->found, MESSAGE_VOTE_NEVER_CAST, .node = o->node, .vote = v->vote,
               .term = v->term, .is_observed = true,
               .reason =
                   "its disk had held no vote in that term, and that node has not asked for one");
    cite_recovered_vote(k, o->node, v->vote, v->term);
    history_cite_state(k, v->vote);
}

void vote_report_lost_term(struct checks *k, const struct observation *o, uint64_t term) {
    check_fail(&k->found, MESSAGE_DURABLE_TERM_LOST, .node = o->node, .term = o->after->term,
               .previous = term);
    history_cite(k, o->node, history_term(k, o->node, term));
    history_cite_restart(k, o->node, 0);
}

static uint64_t carried_term(const struct checks *k, const struct observation *o) {
    return history_carried_term(k, o->node,
                                history_vote(k, o->node, o->before->term, o->before->vote));
}

/* The node has the vote since it cast it, or since it restarted with it. */
static void cite_previous_vote(struct checks *k, const struct observation *o) {
    const struct history_event *vote = history_vote(k, o->node, o->before->term, o->before->vote);
    history_cite_from(k, o->node,
                      vote != nullptr ? vote : history_term(k, o->node, o->before->term));
    history_cite_cause(k, o);
    check_clue(&k->found, CLUE_CARRIED_VOTE, carried_term(k, o) != 0);
    consequence_of_lost_vote(k, o->node, o->before->vote, o->before->term);
}

void vote_report_changed(struct checks *k, const struct observation *o) {
    const struct node_view *before = o->before, *after = o->after;
    check_fail(&k->found, MESSAGE_VOTE_CHANGED, .node = o->node, .term = after->term,
               .previous_vote = before->vote, .vote = after->vote, .last_term = carried_term(k, o));
    check_variant(&k->found, history_revote_variant(k, o->node, after->term, before->vote));
    cite_previous_vote(k, o);
    check_cite(&k->found, k->found.step, o->node, "n%u voted for n%u in term %" PRIu64, o->node,
               after->vote, after->term);
}

void vote_report_forgotten(struct checks *k, const struct observation *o) {
    const struct node_view *before = o->before, *after = o->after;
    check_fail(&k->found, MESSAGE_VOTE_FORGOTTEN, .node = o->node, .previous_vote = before->vote,
               .term = after->term, .last_term = carried_term(k, o),
               .role = after->role != before->role ? role_text(after->role) : nullptr);
    const bool has_won = after->role == NODE_LEADER || leaders_has(k, after->term, o->node);
    if (has_won && durable_has_entry_of(k, o->node, after->term))
        check_variant(&k->found, VARIANT_CLEARED_HAS_ENTRY);
    cite_previous_vote(k, o);
}

void vote_report_lower_term(struct checks *k, const struct observation *o) {
    const struct node_view *before = o->before, *after = o->after;
    check_fail(&k->found, MESSAGE_TERM_DECREASED, .node = o->node, .previous = before->term,
               .value = after->term);
    history_cite(k, o->node, history_term(k, o->node, before->term));
    history_cite_cause(k, o);
}

void vote_report_old_leader(struct checks *k, const struct observation *o) {
    const struct cause *cause = &o->step->cause;
    check_fail(&k->found, MESSAGE_OLD_LEADER_OBEYED, .node = o->node, .term = o->after->term,
               .index = o->after->last, .leader = cause->source, .leader_term = cause->led_term);
    history_cite_victory(k, cause->source, cause->led_term);
    history_cite(k, o->node, history_term(k, o->node, o->after->term));
    history_cite_cause(k, o);
}
