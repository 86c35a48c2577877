/* check_prevote.h - pre-vote (D 9.6). */
#ifndef CHECK_PREVOTE_H
#define CHECK_PREVOTE_H

#include "observation.h"
#include "shadow.h"

/* After the log of the step. */
void check_prevote_step(struct checks *k, const struct observation *o);
/* FACT_PREVOTE */
void check_prevote_grant(struct checks *k, const struct observation *o);
/* An incarnation begins. */
void check_prevote_start(struct checks *k, const struct observation *o);
/* The part of check_prevote_step() that the check of votes needs too: the log of a new candidate. */
void check_prevote_note_campaign(struct checks *k, const struct observation *o);

#endif
