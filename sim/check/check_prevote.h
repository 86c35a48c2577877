/* check_prevote.h - pre-vote (D 9.6). */
#ifndef CHECK_PREVOTE_H
#define CHECK_PREVOTE_H

#include "observation.h"
#include "shadow.h"

/* After the log of the step. */
void check_prevote_step(struct checks *k, const struct observation *o);
/* True if check_prevote_step() would do nothing, as in most steps. */
static inline bool check_prevote_is_routine(const struct checks *k, const struct observation *o) {
    const struct promise *received = o->step->received;
    return o->is_quiet && (received == NULL || received->type == PROMISE_APPEND) &&
           (o->supports & NODE_IS_PROMPT) && !k->nodes[o->node].prevote.is_bound;
}
/* FACT_PREVOTE */
void check_prevote_grant(struct checks *k, const struct observation *o);
/* An incarnation begins. */
void check_prevote_start(struct checks *k, const struct observation *o);
/* The part of check_prevote_step() that the check of votes needs too: the log of a new candidate. */
void check_prevote_note_campaign(struct checks *k, const struct observation *o);

#endif
