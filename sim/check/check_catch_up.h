/* check_catch_up.h - the rules of the check `progress` that follow the reported log of a leader. */
#ifndef CHECK_CATCH_UP_H
#define CHECK_CATCH_UP_H

#include "observation.h"
#include "shadow.h"

/* A node starts, and has lost what was sent to it. */
void check_catch_up_start(struct checks *k, node_id id);
/* Called after each step of a leader that reports its log. */
void check_catch_up_step(struct checks *k, const struct observation *o);

#endif
