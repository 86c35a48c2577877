/* check_goal.h - what must hold once faults have ended: stability (5.2), transfer (D 3.10),
 * progress (5.2). */
#ifndef CHECK_GOAL_H
#define CHECK_GOAL_H

#include "observation.h"
#include "shadow.h"

/* False if check_goal_step() would do nothing, as in most steps. */
static inline bool check_goal_is_due(const struct observation *o) {
    return o->after->transfer != 0 || o->cluster->goal.stage != GOAL_SETTLE;
}
void check_goal_step(struct checks *k, const struct observation *o);
/* The liveness phase did not reach its goal in time. */
/* `storm_events` is the exceeded limit of events per node, or 0 if the time ran out. */
void check_goal_stalled(struct checks *k, const struct cluster *c, uint64_t storm_events);

#endif
