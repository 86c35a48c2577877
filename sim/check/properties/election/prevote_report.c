/* prevote_report.c - builds the findings of pre-vote, with their evidence. */
#include "prevote_report.h"

#include "base/common/text.h"
#include "check/rules/evidence/history_cite.h"
#include "check/rules/shadow_members.h"

/* Returns the pre-vote that the voter has granted to the asker; nullptr: none is known. */
static const struct history_prevote *prevote_of(const struct checks *k, node_id asker,
                                                node_id voter) {
    const struct node_history *h = &k->nodes[asker].history;
    return k->has_history && node_set_has(h->prevoters, voter) ? &h->prevotes[voter] : nullptr;
}

/* Returns why the voter should have refused its pre-vote, as in is_willing(); nullptr: it was right to
 * grant it, or has granted none in this term. */
static const char *flaw_of(const struct checks *k, const struct observation *o, node_id voter) {
    const struct prevote_shadow *p = &k->nodes[o->node].prevote;
    const struct history_prevote *g = prevote_of(k, o->node, voter);
    if (g == nullptr || g->term != p->term || p->term != o->before->term) return nullptr;
    if (node_set_has(p->granted, voter)) return nullptr;
    if (is_below(p->best, (struct log_key){g->voter_last_term, g->voter_last}))
        return "granted one although its own log is more up-to-date";
    if (g->voter_term > g->term + 1) return "granted one although it was in a later term";
    bool has_voted = g->voter_term > g->term && g->voter_vote != 0 && g->voter_vote != o->node;
    return has_voted && sees(k, SEES_PREVOTE_GROUNDS)
               ? "granted one although it had voted for another node in that term"
               : nullptr;
}

static void cite_prevoter(struct checks *k, const struct observation *o, node_id id,
                          node_set valid) {
    const struct history_prevote *g = prevote_of(k, o->node, id);
    struct findings *f = &k->found;
    node_id asker = o->node;
    if (g == nullptr) return;
    if (g->term != o->before->term) {
        check_cite(f, g->step, id,
                   "n%u granted n%u its last pre-vote, for term %" PRIu64 " instead of %" PRIu64,
                   id, asker, g->term + 1, o->after->term);
    } else if (flaw_of(k, o, id) != nullptr) {
        check_cite(f, g->step, id,
                   "n%u granted n%u a pre-vote while in term %" PRIu64
                   ", with %s and last entry %" PRIu64 " of term %" PRIu64,
                   id, asker, g->voter_term, vote_text(g->voter_vote).text,
                   cluster_own_index(k->cluster, g->voter_last), g->voter_last_term);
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
    if (g != nullptr && g->step == input->sent_step && g->term < term)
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
    else if (trigger == VARIANT_PREVOTES_OTHER_PACKET && input->led_term == term && term != 0)
        text_add(t,
                 "its last input was a packet from its leader n%u, whose status showed no transfer "
                 "to it",
                 input->source);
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

void prevote_report_election(struct checks *k, const struct observation *o, node_set valid) {
    const struct prevote_shadow *p = &k->nodes[o->node].prevote;
    const struct node_members *members = shadow_acting(k, o->node);
    node_id voter = 0;
    FOR_EACH_NODE (id, p->received & members_voting(members))
        if (voter == 0 && flaw_of(k, o, id) != nullptr) voter = id;
    char reason[EVIDENCE_TEXT_SIZE];
    struct text t = text_begin(reason, sizeof reason);
    enum variant_id variant = voter != 0 ? VARIANT_PREVOTES_WRONG_GRANT : classify_trigger(k, o);
    if (voter != 0) text_add(&t, "n%u %s", voter, flaw_of(k, o, voter));
    else add_trigger(&t, k, o, variant);
    if (variant != VARIANT_PREVOTES_WRONG_GRANT && has_late_grant(k, o))
        variant = VARIANT_PREVOTES_LATE_GRANT;
    if (history_missing_members(k, o->node) != nullptr) variant = VARIANT_PREVOTES_NO_MEMBERS;
    struct minority lacking = shadow_minority(members, valid);
    check_fail(&k->found, MESSAGE_TOO_FEW_PREVOTES, .node = o->node, .term = o->after->term,
               .count = lacking.count, .size = lacking.size, .group = lacking.kind,
               .reason = t.length > 0 ? reason : nullptr,
               .rule = history_missing_members(k, o->node));
    check_variant(&k->found, variant);
    history_cite_cause(k, o);
    const struct history_event *request =
        history_role(k, o->node, o->before->term, NODE_PRECANDIDATE);
    if (request != nullptr && p->term == o->before->term)
        check_cite(&k->found, request->step, o->node,
                   "n%u asked for pre-votes, with at best last entry %" PRIu64 " of term %" PRIu64,
                   o->node, cluster_own_index(k->cluster, p->best.index), p->best.term);
    else history_cite(k, o->node, history_term(k, o->node, o->before->term));
    FOR_EACH_NODE (id, members_voting(members) & ~node_bit(o->node)) cite_prevoter(k, o, id, valid);
    history_cite_members(k, o->node);
}

void prevote_report_refusal(struct checks *k, const struct observation *o) {
    const struct grant *p = &k->nodes[o->node].grant;
    const struct promise *request = o->step->received;
    check_fail(&k->found, MESSAGE_VOTE_REFUSED, .node = o->node, .candidate = p->asker,
               .term = request->term);
    const struct history_prevote *grant = prevote_of(k, p->asker, o->node);
    if (grant != nullptr)
        check_cite(&k->found, grant->step, o->node, "n%u granted n%u a pre-vote", o->node,
                   p->asker);
    history_cite_candidacy(k, p->asker, request->term, k->nodes[p->asker].candidacy.first);
    history_cite_cause(k, o);
    history_cite_state(k, o->node);
}
