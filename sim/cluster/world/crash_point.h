/* crash_point.h - crashes within a step. A fault plans one by the number of an effect, and a scenario
 * by its name. The driver finds the effect, and names the crash so that a scenario can repeat it. */
#ifndef CRASH_POINT_H
#define CRASH_POINT_H

#include "cluster.h"

/* The node crashes as planned. */
void crash_point_take(struct cluster *c, node_id id, enum coverage_point covered)
    __attribute__((cold));
/* The node's process exits at the end of its step. That leaves its pending writes to the disk, as a
 * crash does. */
void crash_point_plan_exit(struct cluster *c, node_id id) __attribute__((cold));

/* Lets the node crash if that is planned before this effect. True: it has crashed. */
static inline bool crash_point_reach(struct cluster *c, node_id id, enum crash_point point,
                                     uint32_t nth, enum coverage_point covered) {
    const struct action *planned = &c->processes[id].planned_crash;
    if (planned->u.crash.point != point || planned->nth != nth) return false;
    crash_point_take(c, id, covered);
    return true;
}

/* Ends a step whose effects have all been carried out. False: the node has crashed or exited. */
static inline bool crash_point_survives_step(struct cluster *c, node_id id) {
    if (c->effects.shut_down) crash_point_plan_exit(c, id);
    return !crash_point_reach(c, id, CRASH_END, 1, COVERAGE_CRASH_AFTER_STEP);
}

#endif
