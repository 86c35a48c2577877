/* check_step_down.h - a leader with check-quorum steps down when it has no quorum (D 6.2). */
#ifndef CHECK_STEP_DOWN_H
#define CHECK_STEP_DOWN_H

#include "observation.h"
#include "shadow.h"

/* Called after each step of a leader in a cluster in which any node has check-quorum. */
void check_step_down(struct checks *k, const struct observation *o);

#endif
