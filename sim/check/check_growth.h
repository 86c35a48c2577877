/* check_growth.h - a leader does not append entries without end. */
#ifndef CHECK_GROWTH_H
#define CHECK_GROWTH_H

#include "observation.h"
#include "shadow.h"

/* Called after each step of a node that reports its log, with the last index of that log. */
void check_growth_step(struct checks *k, const struct observation *o, uint64_t last);

#endif
