/* check_lease.c - lease-promise (D 6.4.1): a node that has replied to its leader supports no other
 * candidate while that leader's lease may last. The promise survives a restart. */
#include "check/rules/rules.h"

#include "check/properties/contract/unset_fields.h"
#include "read_report.h"

/* A late or ambiguous reply does not replace a prompt one whose lease still lasts. */
static void note_lease_reply(struct checks *k, const struct observation *o, uint64_t term,
                             enum lease_reply reply) {
    struct read_shadow *r = &k->nodes[o->node].read;
    bool lasts = o->step->cause.now_us - r->replied_us < o->cluster->config.lease_us;
    if (reply != LEASE_REPLY_PROMPT && r->replied_term >= term && r->reply == LEASE_REPLY_PROMPT &&
        lasts)
        return;
    r->reply = reply;
    r->replied_term = term;
    r->replied_us = o->step->cause.now_us;
    r->replied_step = o->step->cause.step;
}

/* True if the packet leaves in the event of a packet from `source`, and not from a stalled task. */
static bool is_prompt_reply(const struct observation *o, node_id source) {
    return o->step->effects != nullptr && o->step->node == o->node &&
           o->step->cause.source == source && !cluster_may_have_delayed_task(o->cluster, o->node);
}

static bool is_released(const struct checks *k, const struct leader_record *l, node_id candidate,
                        uint64_t term) {
    const struct node_shadow *n = &k->nodes[candidate];
    return !unseen_has_view(k, l->leader) || !unseen_still_leads(k, l->leader, l->term) ||
           k->nodes[l->leader].read.transfer_term == l->term || n->read.requested_term >= term ||
           n->prevote.requested_term >= term;
}

/* The node supports `candidate` for `term`. A node may ignore the lease in its configuration, so nobody
 * relies on a promise until some leader has served a read under its lease. */
static void check_support(struct checks *k, const struct observation *o, enum message_id message,
                          node_id candidate, uint64_t term) {
    const struct read_shadow *r = &k->nodes[o->node].read;
    const struct leader_record *l = leader_of(k, r->replied_term);
    if (r->replied_term == 0 || l == nullptr || term <= l->term || candidate == o->node) return;
    if (candidate == l->leader) return;
    if (!k->has_lease_read) return;
    count_case(k, message_table[message].judges);
    /* A late pre-vote may have been granted within the lease, even if it leaves after it. */
    if (is_exempt(k, EXEMPTION_LATE_REPLY, message,
                  message == MESSAGE_PREVOTE_WITHIN_LEASE && !is_prompt_reply(o, candidate)))
        return;
    if (o->step->cause.now_us - r->replied_us >= o->cluster->config.lease_us) return;
    if (is_exempt(k, EXEMPTION_RELEASED_LEASE, message, is_released(k, l, candidate, term))) return;
    if (is_exempt(k, EXEMPTION_LATE_REPLY, message, r->reply == LEASE_REPLY_LATE)) return;
    if (is_exempt(k, EXEMPTION_AMBIGUOUS_REPLY, message, r->reply == LEASE_REPLY_AMBIGUOUS)) return;
    if (is_exempt(k, EXEMPTION_REQUEST_OF_WINNER, message, r->reply == LEASE_REPLY_TO_WINNER))
        return;
    if (is_exempt(k, EXEMPTION_UNSEEN_TRANSFER, message,
                  unseen_may_have_transferred(k, l->term, 0)))
        return;
    if (is_exempt(k, EXEMPTION_VOTE_FOR_WINNER, message,
                  !sees(k, SEES_PLAIN_VOTES) && leaders_has(k, term, candidate)))
        return;
    if (message == MESSAGE_VOTE_WITHIN_LEASE &&
        unset_fields_report_transfer(k, message, candidate, term))
        return;
    read_report_support(k, o, message, candidate, term);
}

/* ---- what packets show ---- */

void check_lease_prevote(struct checks *k, const struct observation *o) {
    const struct promise *p = &o->fact->u.promise;
    if (o->step->effects != nullptr && o->step->node == o->node)
        check_support(k, o, MESSAGE_PREVOTE_WITHIN_LEASE, p->candidate, p->term + 1);
}

/* A vote of a later term cannot be older than an acknowledgement. */
void check_lease_promise(struct checks *k, const struct observation *o) {
    const struct promise *p = &o->fact->u.promise;
    const struct leader_record *l = leader_of(k, p->term);
    if (o->step->effects == nullptr || o->step->cause.step == 0) return;
    if (p->type == PROMISE_VOTE)
        check_support(k, o, MESSAGE_VOTE_WITHIN_LEASE, p->candidate, p->term);
    else if (l != nullptr)
        note_lease_reply(k, o, p->term,
                         is_prompt_reply(o, l->leader) ? LEASE_REPLY_PROMPT : LEASE_REPLY_LATE);
}

/* ---- what views show, with SEES_TIMER ---- */

/* An election that begins with a packet other than a granted pre-vote was requested by a leader. */
static void note_election(struct checks *k, const struct observation *o) {
    const struct cause *cause = &o->step->cause;
    if (cause->has_promise) return;
    k->nodes[o->node].read.requested_term = o->after->term;
    const struct leader_record *l = leader_of(k, o->after->term - 1);
    if (l == nullptr || l->leader != cause->source || unseen_spans_events(k, o->node)) return;
    if (cause->sent_step < l->step) return; /* A candidate may grant a pre-vote, and not mark it. */
    k->nodes[l->leader].read.successor = o->node;
    k->nodes[l->leader].read.succeeded_term = l->term;
    k->nodes[l->leader].read.succeeded_step = k->found.step;
}

static enum lease_reply classify_reply(const struct checks *k, const struct observation *o) {
    if (cluster_may_have_delayed_task(o->cluster, o->node)) return LEASE_REPLY_LATE;
    if (unseen_reply_may_be_request(k, o)) return LEASE_REPLY_AMBIGUOUS;
    return unseen_may_be_vote_request(k, &o->step->cause) ? LEASE_REPLY_TO_WINNER
                                                          : LEASE_REPLY_PROMPT;
}

/* The promise of a node of node.h ends when its timer fires, which a scenario or a slack in the order
 * of events lets happen early. The clock of a hosted node jumps ahead instead. */
void check_lease_step(struct checks *k, const struct observation *o) {
    if (o->step->cause.source == 0) {
        if (o->step->effects->timer != NODE_TIMER_KEEP) k->nodes[o->node].read.replied_term = 0;
        return;
    }
    if (o->after->term != o->before->term && o->after->role >= NODE_CANDIDATE) note_election(k, o);
    if (observed_new_vote(o))
        check_support(k, o, MESSAGE_VOTE_WITHIN_LEASE, o->after->vote, o->after->term);
    if (unseen_is_reply_to_leader(k, o))
        note_lease_reply(k, o, o->after->term, classify_reply(k, o));
}
