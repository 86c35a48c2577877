/* last_step.h - what any violation can say about the step in which it was found. */
#ifndef LAST_STEP_H
#define LAST_STEP_H

#include "check/rules/shadow.h"

/* Adds the clues of that step, and cites a packet of an earlier term. */
REPORTER void last_step_describe(const struct checks *k, const struct step_record *record,
                                 struct violation *v);

#endif
