/* half_done.h - notes in a finding that it rests on a status which may have been half done. */
#ifndef HALF_DONE_H
#define HALF_DONE_H

#include "check/rules/shadow.h"

/* A node with tasks shows a view that differs from the one before, or breaks the contract. */
void half_done_follow(struct checks *k, const struct observation *o);
/* Fills in the last such status that the violation cites, if a task was delayed or waited for a sync. */
REPORTER void half_done_find(const struct checks *k, struct violation *v);

#endif
