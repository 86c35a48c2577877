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

#include "history_cite.h"
#include "text.h"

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

/* Returns the pre-vote that the voter has granted to the asker; NULL: none is known. */
static const struct history_prevote *prevote_of(const struct checks *k, node_id asker,
                                                node_id voter) {
    const struct node_history *h = &k->nodes[asker].history;
    return k->has_history && node_set_has(h->prevoters, voter) ? &h->prevotes[voter] : NULL;
}

/* Returns why the voter should have refused its pre-vote, as in is_willing(); NULL: it was right to
 * grant it, or has granted none in this term. */
static const char *flaw_of(const struct checks *k, const struct observation *o, node_id voter) {
    const struct prevote_shadow *p = &k->nodes[o->node].prevote;
    const struct history_prevote *g = prevote_of(k, o->node, voter);
    if (g == NULL || g->term != p->term || p->term != o->before->term) return NULL;
    if (node_set_has(p->granted, voter)) return NULL;
    if (is_below(p->best, (struct log_key){g->voter_last_term, g->voter_last}))
        return "granted one although its own log is more up-to-date";
    if (g->voter_term > g->term + 1) return "granted one although it was in a later term";
    bool has_voted = g->voter_term > g->term && g->voter_vote != 0 && g->voter_vote != o->node;
    return has_voted && sees(k, SEES_PREVOTE_GROUNDS)
               ? "granted one although it had voted for another node in that term"
               : NULL;
}

static void cite_prevoter(struct checks *k, const struct observation *o, node_id id,
                          node_set valid) {
    const struct history_prevote *g = prevote_of(k, o->node, id);
    struct findings *f = &k->found;
    node_id asker = o->node;
    if (g == NULL) return;
    if (g->term != o->before->term) {
        check_cite(f, g->step, id,
                   "n%u granted n%u its last pre-vote, for term %" PRIu64 " instead of %" PRIu64,
                   id, asker, g->term + 1, o->after->term);
    } else if (flaw_of(k, o, id) != NULL) {
        check_cite(f, g->step, id,
                   "n%u granted n%u a pre-vote while in term %" PRIu64
                   ", with %s and last entry %" PRIu64 " of term %" PRIu64,
                   id, asker, g->voter_term, vote_text(g->voter_vote).text, g->voter_last,
                   g->voter_last_term);
    } else {
        bool is_received = node_set_has(k->nodes[asker].prevote.received, id);
        check_cite(f, g->step, id, "n%u granted n%u a pre-vote, which %s", id, asker,
                   node_set_has(valid, id) ? "counts"
                   : is_received           ? "does not count"
                                           : "is lost or still on its way");
    }
}

/* The contents of a packet without a promise are unknown, but only a TimeoutNow and a pre-vote give a
 * reason to start an election. */
static enum variant_id classify_trigger(const struct checks *k, const struct observation *o) {
    const struct cause *input = history_input(k, o);
    const struct history_prevote *g = prevote_of(k, o->node, input->source);
    uint64_t term = o->before->term;
    if (input->event == NODE_TIMEOUT && o->before->role != NODE_PRECANDIDATE)
        return VARIANT_PREVOTES_TIMER;
    if (input->source == 0) return VARIANT_PREVOTES_TOO_FEW;
    if (g != NULL && g->step == input->sent_step && g->term < term)
        return VARIANT_PREVOTES_LATE_GRANT;
    if (input->has_promise) return VARIANT_PREVOTES_TOO_FEW;
    return input->led_term != 0 && input->led_term < term ? VARIANT_PREVOTES_LATE_TRANSFER
                                                          : VARIANT_PREVOTES_OTHER_PACKET;
}

static void add_trigger(struct text *t, const struct checks *k, const struct observation *o,
                        enum variant_id trigger) {
    const struct cause *input = history_input(k, o);
    uint64_t term = o->before->term;
    if (trigger == VARIANT_PREVOTES_TIMER)
        text_add(t, "it was %s in term %" PRIu64 ", and its last input was a timer",
                 role_text(o->before->role), term);
    else if (trigger == VARIANT_PREVOTES_LATE_GRANT)
        text_add(t, "its last input was a late pre-vote of n%u, for term %" PRIu64, input->source,
                 prevote_of(k, o->node, input->source)->term + 1);
    else if (trigger == VARIANT_PREVOTES_LATE_TRANSFER)
        text_add(t,
                 "it was in term %" PRIu64 ", and its last input was a packet that n%u had sent as "
                 "leader of term %" PRIu64 ", such as a late TimeoutNow",
                 term, input->source, input->led_term);
    else if (trigger == VARIANT_PREVOTES_OTHER_PACKET)
        text_add(
            t,
            "its last input, a packet from n%u, is neither a pre-vote nor a TimeoutNow from the "
            "leader of its term %" PRIu64,
            input->source, term);
}

/* Only the last grant of each voter is known, and only the last input of the node. A late grant may
 * also have been an earlier one of the quorum, or have been followed by another. */
static bool has_late_grant(const struct checks *k, const struct observation *o) {
    return o->before->role == NODE_PRECANDIDATE && o->before->term != 0 &&
           k->nodes[o->node].history.late_prevote_term == o->before->term;
}

static void report_campaign(struct checks *k, const struct observation *o, node_set valid) {
    const struct prevote_shadow *p = &k->nodes[o->node].prevote;
    const struct node_members *members = shadow_acting(k, o->node);
    node_id voter = 0;
    FOR_EACH_NODE (id, p->received & (members->voters | members->outgoing))
        if (voter == 0 && flaw_of(k, o, id) != NULL) voter = id;
    char reason[EVIDENCE_TEXT_SIZE];
    struct text t = text_begin(reason, sizeof reason);
    enum variant_id variant = voter != 0 ? VARIANT_PREVOTES_WRONG_GRANT : classify_trigger(k, o);
    if (voter != 0) text_add(&t, "n%u %s", voter, flaw_of(k, o, voter));
    else add_trigger(&t, k, o, variant);
    if (variant != VARIANT_PREVOTES_WRONG_GRANT && has_late_grant(k, o))
        variant = VARIANT_PREVOTES_LATE_GRANT;
    if (history_missing_members(k, o->node) != NULL) variant = VARIANT_PREVOTES_NO_MEMBERS;
    struct minority lacking = shadow_minority(members, valid);
    check_fail(&k->found, MESSAGE_TOO_FEW_PREVOTES, .node = o->node, .term = o->after->term,
               .count = lacking.count, .size = lacking.size, .group = lacking.kind,
               .reason = t.length > 0 ? reason : NULL, .rule = history_missing_members(k, o->node));
    check_variant(&k->found, variant);
    history_cite_cause(k, o);
    const struct history_event *request =
        history_role(k, o->node, o->before->term, NODE_PRECANDIDATE);
    if (request != NULL && p->term == o->before->term)
        check_cite(&k->found, request->step, o->node,
                   "n%u asked for pre-votes, with at best last entry %" PRIu64 " of term %" PRIu64,
                   o->node, p->best.index, p->best.term);
    else history_cite(k, o->node, history_term(k, o->node, o->before->term));
    FOR_EACH_NODE (id, (members->voters | members->outgoing) & ~node_bit(o->node))
        cite_prevoter(k, o, id, valid);
    history_cite_members(k, o->node);
}

static void check_campaign(struct checks *k, const struct observation *o) {
    const struct prevote_shadow *p = &k->nodes[o->node].prevote;
    node_set set = p->term == o->before->term ? p->granted & p->received : 0;
    set |= node_bit(o->node);
    if (!shadow_is_quorum(k, o, QUORUM_ELECTION, set)) report_campaign(k, o, set);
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
    check_fail(&k->found, MESSAGE_VOTE_REFUSED, .node = o->node, .candidate = p->asker,
               .term = request->term);
    const struct history_prevote *grant = prevote_of(k, p->asker, o->node);
    if (grant != NULL)
        check_cite(&k->found, grant->step, o->node, "n%u granted n%u a pre-vote", o->node,
                   p->asker);
    history_cite_candidacy(k, p->asker, request->term, k->nodes[p->asker].prevote.entry);
    history_cite_cause(k, o);
    history_cite_state(k, o->node);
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
