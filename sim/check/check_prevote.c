/* check_prevote.c - pre-vote (D 9.6).
 *
 * "A candidate only increments its term if it first learns from a majority of the cluster that they
 * would be willing to grant the candidate their votes." A grant counts if it was created for the
 * present term of the asker by a voter that would have voted then: neither the voter's term nor its
 * log is better than the asker's. Packets arrive late and twice, so a grant for an earlier request
 * of the same term counts, too; each request was sent with a log no better than the asker's best
 * one in that term.
 *
 * A grant also binds the voter, but only as long as nothing changes: packets and restarts may
 * bring it another leader, term or log.
 *
 * A step on a packet may be about another packet, which has waited, unless the checks have
 * SEES_PROMPT_STEPS. Packets that have arrived then only say what the node may know. */
#include "rules.h"

#include "prevote_report.h"

/* ---- the asker ---- */

static struct log_key memory_key(const struct checks *k, node_id id) {
    return shadow_key(&k->tree, &k->nodes[id].memory);
}

/* A term below the highest one follows a crash that lost the term: grants in it are not known. */
static void note_asker(struct checks *k, const struct observation *o) {
    struct prevote_shadow *p = &k->nodes[o->node].prevote;
    struct log_key key = memory_key(k, o->node);
    uint64_t term = o->after->term;
    if (term < p->term) return;
    if (term > p->term || is_below(p->best, key)) p->best = key;
    if (term > p->term) p->granted = p->received = 0;
    p->term = term;
}

void check_prevote_note_campaign(struct checks *k, const struct observation *o) {
    if (o->after->role != NODE_CANDIDATE || o->after->term <= o->before->term) return;
    struct prevote_shadow *p = &k->nodes[o->node].prevote;
    p->campaign = o->after->term;
    p->entry = memory_key(k, o->node);
    p->is_weaker = p->term >= p->campaign || is_below(p->entry, p->best);
}

static void note_received(struct checks *k, const struct observation *o) {
    const struct promise *promise = o->step->received;
    struct prevote_shadow *p = &k->nodes[o->node].prevote;
    if (promise->candidate == o->node && promise->term == p->term)
        p->received |= node_bit(o->step->source);
    else if (promise->candidate == o->node && promise->term < p->term)
        k->nodes[o->node].history.late_prevote_term = p->term;
}

/* A leader that steps down in its own term, since it was removed, may transfer leadership to any
 * node in that step. */
static void note_transfer(struct checks *k, const struct observation *o) {
    const struct node_view *v = o->after;
    if (o->before->role != NODE_LEADER || o->before->term != v->term) return;
    node_set targets = v->role == NODE_LEADER ? node_bit(v->transfer) : cluster_ids(o->cluster);
    targets |= o->cluster->processes[o->node].unreported_successors;
    if ((targets & cluster_ids(o->cluster)) == 0) return;
    k->found.reach |= REACH_PARTS;
    for (node_id id = 1; id <= k->node_count; id++) {
        uint64_t *transfer_term = &k->nodes[id].prevote.transfer_term;
        /* A deposed leader may still be transferring to the same node. */
        if (node_set_has(targets, id) && *transfer_term < v->term) *transfer_term = v->term;
    }
}

/* A TimeoutNow (D 3.10), which makes pre-votes needless, comes from the leader of the node's term;
 * a TimeoutNow of an older term is stale (5.1). It may have waited, if that leader did transfer
 * leadership.
 */
static bool may_be_transfer(const struct checks *k, const struct observation *o) {
    const struct leader_record *r = leader_of(k, o->before->term);
    if (!sees(k, SEES_PROMPT_STEPS) && k->nodes[o->node].prevote.transfer_term >= o->before->term)
        return true;
    return o->step->source != 0 && o->step->received == NULL && r != NULL &&
           r->leader == o->step->source;
}

static bool has_option(const struct observation *o) {
    return (o->supports & NODE_HAS_PRE_VOTE) && o->cluster->processes[o->node].has_pre_vote;
}

static bool needs_prevotes(const struct checks *k, const struct observation *o) {
    const struct node_view *before = o->before, *after = o->after;
    if (after->role < NODE_CANDIDATE || after->term != before->term + 1) return false;
    if (before->role != NODE_PRECANDIDATE && !has_option(o)) return false;
    return k->nodes[o->node].prevote.term <= before->term && !may_be_transfer(k, o);
}

static void check_campaign(struct checks *k, const struct observation *o) {
    const struct prevote_shadow *p = &k->nodes[o->node].prevote;
    node_set set = p->term == o->before->term ? p->granted & p->received : 0;
    set |= node_bit(o->node);
    if (!shadow_is_quorum(k, o, QUORUM_ELECTION, set)) prevote_report_election(k, o, set);
}

/* ---- the voter ---- */

/* The candidate's log is good enough for the voter: it is at least as up-to-date as the voter's, or
 * no pre-vote was granted for a better log. */
static bool is_due(const struct checks *k, const struct observation *o) {
    const struct promise *request = o->step->received;
    const struct prevote_shadow *p = &k->nodes[request->candidate].prevote;
    if (p->campaign != request->term) return false; /* The candidate has gone on. */
    return !p->is_weaker || !is_below(p->entry, memory_key(k, o->node));
}

/* The first packet after a granted pre-vote is the asker's request for the vote, and the step is
 * about it. */
static void check_vote(struct checks *k, const struct observation *o) {
    const struct prevote_shadow *p = &k->nodes[o->node].prevote;
    const struct promise *request = o->step->received;
    if (!sees(k, SEES_PROMPT_STEPS) || !p->is_bound || o->step->source != p->asker ||
        request->candidate != p->asker)
        return;
    k->found.reach |= REACH_PROJECTIONS;
    if (request->term != p->asked + 1 || !is_due(k, o)) return;
    if (o->after->term == request->term && o->after->vote == p->asker) return;
    prevote_report_refusal(k, o);
}

/* The voter would have voted for the candidate in the next term, even if it is in that term
 * already. A step that handles several packets may change the voter after the grant, so the state
 * before the step counts. D 9.6 does not name an earlier vote in that term as a reason to refuse,
 * and some libraries ignore it. */
static bool is_willing(const struct checks *k, const struct observation *o, const struct promise *p,
                       struct log_key log) {
    const struct node_view *voter = o->before;
    struct log_key own = {voter->last_term, voter->last};
    if (is_below(log, own) || voter->term > p->term + 1) return false;
    if (voter->term <= p->term || !sees(k, SEES_PREVOTE_GROUNDS)) return true;
    return voter->vote == 0 || voter->vote == p->candidate;
}

void check_prevote_grant(struct checks *k, const struct observation *o) {
    const struct promise *promise = &o->fact->u.promise;
    struct prevote_shadow *voter = &k->nodes[o->node].prevote;
    struct prevote_shadow *asker = &k->nodes[promise->candidate].prevote;
    k->found.reach |= REACH_PARTS;
    voter->is_bound = o->after->term <= promise->term;
    voter->asker = promise->candidate;
    voter->asked = promise->term;
    /* A hosted node holds its own packets until a sync completes, and may have changed since it
     * created the grant. */
    bool may_be_old = !sees(k, SEES_PREVOTE_GROUNDS) && o->step->source == 0;
    if (promise->term == asker->term && (may_be_old || is_willing(k, o, promise, asker->best)))
        asker->granted |= node_bit(o->node);
}

void check_prevote_step(struct checks *k, const struct observation *o) {
    const struct promise *received = o->step->received;
    if (received != NULL && received->type == PROMISE_PREVOTE) note_received(k, o);
    if (received != NULL && received->type == PROMISE_VOTE) check_vote(k, o);
    if (o->step->source != 0 || !o->is_quiet) k->nodes[o->node].prevote.is_bound = false;
    if (!sees(k, SEES_PROMPT_STEPS)) note_transfer(k, o);
    /* The requests may leave before the view shows a pre-candidate, and a crash may prevent that view.
     * The grants still count in a later attempt of the same term. */
    if (!k->nodes[o->node].is_current && o->step->cause.event == NODE_TIMEOUT) note_asker(k, o);
    if (o->is_quiet) return;
    if (sees(k, SEES_EVERY_EVENT) && needs_prevotes(k, o)) check_campaign(k, o);
    if (o->after->role == NODE_PRECANDIDATE) note_asker(k, o);
}

/* The memory of the incarnation before is gone. */
void check_prevote_start(struct checks *k, const struct observation *o) {
    k->nodes[o->node].prevote.received = 0;
    k->nodes[o->node].prevote.is_bound = false;
}
