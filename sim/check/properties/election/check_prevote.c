/* check_prevote.c - pre-vote (D 9.6): "A candidate only increments its term if it first learns from a
 * majority of the cluster that they would be willing to grant the candidate their votes."
 *
 *     asker in term T --request--> voter --grant for T--> asker --> candidate in term T + 1
 *
 * A grant counts if the voter would have voted, and once it has arrived. Packets arrive late and twice,
 * so a grant for an earlier request of the same term counts, too; each request was sent with a log no
 * better than the asker's best one in that term. */
#include "check/rules/rules.h"

#include "check/properties/contract/unset_fields.h"
#include "check/rules/election_start.h"
#include "election_quorum.h"
#include "prevote_report.h"

/* ---- the asker asks ---- */

static const struct log_key unknown_log = {UINT64_MAX, UINT64_MAX};

/* A term below the highest one follows a crash that has lost the term. */
static void note_prevote_request(struct prevote_shadow *p, uint64_t term, struct log_key log) {
    if (term < p->term) return;
    if (term > p->term || is_below(p->best, log)) p->best = log;
    if (term > p->term) p->granted = p->received = 0;
    p->term = term;
}

/* A node whose status need not show a pre-candidate may ask with any of its views.
 * Between deferred views, it may even have asked with a log that neither shows. */
static void note_view(struct checks *k, const struct observation *o) {
    struct prevote_shadow *p = &k->nodes[o->node].prevote;
    const struct node_view *before = o->before, *after = o->after;
    if (after->role != NODE_PRECANDIDATE && sees(k, SEES_EVERY_PREVOTE)) return;
    if (after->term > p->term && !unseen_spans_events(k, o->node) && !o->is_first_of_incarnation)
        p->first_step = o->step->cause.step;
    note_prevote_request(p, after->term, (struct log_key){after->last_term, after->last});
    if (unseen_spans_events(k, o->node) && after->term != before->term && o->changed_from != 0)
        note_prevote_request(p, after->term, unknown_log);
}

/* ---- a voter grants ---- */

/* The voter would have voted for the candidate in the next term, even if it is in that term already. A
 * step that handles several packets may change the voter after the grant, so the state before the step
 * counts. D 9.6 does not name an earlier vote in that term as a reason to refuse; only node.h does. */
static bool is_willing(const struct checks *k, const struct observation *o, const struct promise *p,
                       struct log_key log) {
    const struct node_view *voter = o->before;
    struct log_key own = {voter->last_term, voter->last};
    if (is_below(log, own) || voter->term > p->term + 1) return false;
    if (voter->term <= p->term || !sees(k, SEES_PREVOTE_GROUNDS)) return true;
    return voter->vote == 0 || voter->vote == p->candidate;
}

static bool has_unseen_grounds(const struct checks *k, const struct observation *o, node_id asker) {
    if (sees(k, SEES_PREVOTE_GROUNDS)) return false;
    return o->step->source == 0 || unseen_is_deferring(k, asker) || unseen_spans_events(k, o->node);
}

void check_prevote_grant(struct checks *k, const struct observation *o) {
    const struct promise *p = &o->fact->u.promise;
    struct prevote_shadow *asker = &k->nodes[p->candidate].prevote;
    k->found.reach |= REACH_PARTS;
    k->has_prevote = true;
    if (p->term > asker->term && unseen_is_behind(k, p->candidate))
        note_prevote_request(asker, p->term, unknown_log);
    if (p->term != asker->term) return;
    if (is_willing(k, o, p, asker->best) ||
        is_exempt(k, EXEMPTION_EARLIER_PREVOTE, MESSAGE_TOO_FEW_PREVOTES,
                  has_unseen_grounds(k, o, p->candidate)))
        asker->granted |= node_bit(o->node);
}

static void note_received(struct checks *k, const struct observation *o) {
    const struct promise *promise = o->step->received;
    struct prevote_shadow *p = &k->nodes[o->node].prevote;
    if (promise->candidate == o->node && promise->term == p->term)
        p->received |= node_bit(o->step->source);
    else if (promise->candidate == o->node && promise->term < p->term)
        k->nodes[o->node].history.late_prevote_term = p->term;
}

void check_prevote_start(struct checks *k, const struct observation *o) {
    k->nodes[o->node].prevote.received = 0;
}

/* ---- a leader transfers leadership, which needs no pre-votes (D 3.10) ---- */

/* A leader that steps down in its own term, since it was removed, may ask any node in that step. */
static void note_transfer(struct checks *k, const struct observation *o) {
    const struct node_view *v = o->after;
    if (o->before->role != NODE_LEADER || o->before->term != v->term) return;
    node_set targets = v->role == NODE_LEADER ? node_bit(v->transfer) : cluster_ids(o->cluster);
    FOR_EACH_NODE (id, (targets | unseen_successors(k, o->node)) & cluster_ids(o->cluster)) {
        uint64_t *term = &k->nodes[id].prevote.requested_term;
        k->found.reach |= REACH_PARTS;
        if (*term <= v->term) *term = v->term + 1;
    }
}

/* A TimeoutNow comes from the leader of the node's term; one of an older term is stale (5.1). */
static bool is_transfer(const struct checks *k, const struct observation *o) {
    return o->step->received == nullptr && leaders_has(k, o->before->term, o->step->source);
}

static bool may_be_transfer(const struct checks *k, const struct observation *o) {
    uint64_t term = o->before->term;
    return is_exempt(k, EXEMPTION_DELAYED_TRANSFER, MESSAGE_TOO_FEW_PREVOTES,
                     k->nodes[o->node].prevote.requested_term > term) ||
           is_exempt(k, EXEMPTION_UNSEEN_TRANSFER, MESSAGE_TOO_FEW_PREVOTES,
                     unseen_may_have_transferred(k, term, o->node));
}

/* ---- the asker starts an election ---- */

static bool needs_prevotes(const struct checks *k, const struct observation *o) {
    const struct node_view *before = o->before, *after = o->after;
    if (after->role < NODE_CANDIDATE || after->term != before->term + 1) return false;
    if (!election_is_begun(k, o)) return false;
    bool has_option = sees(k, SEES_PREVOTE_OPTION) && o->cluster->processes[o->node].has_pre_vote;
    return before->role == NODE_PRECANDIDATE || (has_option && !o->is_first_of_incarnation);
}

/* If pre-votes are not marked, any packet that is new enough may be one. */
static bool may_have_unmarked_quorum(const struct checks *k, const struct observation *o) {
    if (k->has_prevote || sees(k, SEES_EVERY_PREVOTE)) return false;
    node_set heard = node_bit(o->node);
    for (node_id id = 1; id <= k->node_count; id++)
        if (o->cluster->stamps.newest_step[o->node][id] > k->nodes[o->node].prevote.first_step)
            heard |= node_bit(id);
    return election_has_votes(k, o, MESSAGE_TOO_FEW_PREVOTES, heard);
}

static void check_election(struct checks *k, const struct observation *o) {
    const struct prevote_shadow *p = &k->nodes[o->node].prevote;
    node_set valid =
        node_bit(o->node) | (p->term == o->before->term ? p->granted & p->received : 0);
    if (election_has_votes(k, o, MESSAGE_TOO_FEW_PREVOTES, node_bit(o->node)) || is_transfer(k, o))
        return;
    count_case(k, CASE_PREVOTED_ELECTION);
    if (election_has_votes(k, o, MESSAGE_TOO_FEW_PREVOTES, valid) || may_be_transfer(k, o)) return;
    if (is_exempt(k, EXEMPTION_FORGOTTEN_PREVOTES, MESSAGE_TOO_FEW_PREVOTES,
                  p->term > o->before->term))
        return;
    if (!is_exempt(k, EXEMPTION_PREVOTES_WITHOUT_PROMISES, MESSAGE_TOO_FEW_PREVOTES,
                   may_have_unmarked_quorum(k, o))) {
        if (!unset_fields_report_transfer(k, MESSAGE_TOO_FEW_PREVOTES, o->node, o->after->term))
            prevote_report_election(k, o, valid);
    } else if (k->has_lease_read) { /* Nor has lease-promise seen these pre-votes. */
        count_case(k, CASE_PREVOTE_AFTER_REPLY);
        is_exempt(k, EXEMPTION_PREVOTES_WITHOUT_PROMISES, MESSAGE_PREVOTE_WITHIN_LEASE, true);
    }
}

void check_prevote_step(struct checks *k, const struct observation *o) {
    const struct promise *received = o->step->received;
    if (received != nullptr && received->type == PROMISE_PREVOTE) note_received(k, o);
    if (!sees(k, SEES_PROMPT_STEPS)) note_transfer(k, o);
    if (o->is_quiet) return;
    if (needs_prevotes(k, o)) check_election(k, o);
    note_view(k, o);
}
