/* enabled.h - the actions that the present state of a manual cluster allows, as statements: what a
 * reader can do next, or a search that tries everything.
 *
 * Left out are statements that stand for several actions (settle, deliver all), crashes within a
 * step, clocks and disks that are wiped or hang, sets of links, and requests to nodes that could
 * only refuse them. */
#ifndef ENABLED_H
#define ENABLED_H

#include "scenario_play.h"

/* Adds the statements to `out`: first those that move the cluster on, then faults, then requests.
 * A new command, session or read gets a name that the run has not used. `out` may be the scenario
 * that is played. Nothing is added once the run has ended, or the liveness phase has begun. */
void enabled_list(const struct player *p, struct scenario *out);

#endif
