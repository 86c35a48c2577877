/* check_grant.c - a node that has granted a pre-vote also grants the vote (pre-vote, D 9.6).
 *
 * A grant binds the voter only as long as nothing changes: packets and restarts may bring it another
 * leader, term or log. Only a node with SEES_PROMPT_STEPS shows that nothing has. */
#include "check/rules/rules.h"

#include "prevote_report.h"

void check_grant_note(struct checks *k, const struct observation *o) {
    const struct promise *p = &o->fact->u.promise;
    k->nodes[o->node].grant = (struct grant){o->after->term <= p->term ? p->candidate : 0, p->term};
}

/* The candidate's log is good enough for the voter: it is at least as up-to-date as the voter's, or no
 * pre-vote was granted for a better log. */
static bool is_due(const struct checks *k, const struct observation *o,
                   const struct promise *request) {
    const struct candidacy *candidacy = &k->nodes[request->candidate].candidacy;
    if (candidacy->term != request->term) return false;
    return !candidacy->is_weaker ||
           !is_below(candidacy->first, shadow_key(&k->tree, &k->nodes[o->node].memory));
}

static void check_request(struct checks *k, const struct observation *o,
                          const struct promise *request) {
    const struct grant *grant = &k->nodes[o->node].grant;
    if (o->step->source != grant->asker || request->candidate != grant->asker) return;
    k->found.reach |= REACH_PROJECTIONS;
    if (request->term != grant->term + 1 || !is_due(k, o, request)) return;
    count_case(k, CASE_PREVOTED_REQUEST);
    if (o->after->term != request->term || o->after->vote != grant->asker)
        prevote_report_refusal(k, o);
}

void check_grant_step(struct checks *k, const struct observation *o) {
    const struct promise *received = o->step->received;
    if (received != nullptr && received->type == PROMISE_VOTE) check_request(k, o, received);
    if (o->step->source != 0 || !o->is_quiet) k->nodes[o->node].grant.asker = 0;
}
