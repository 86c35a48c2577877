/* pending.h - the events and clients that are pending when the faults of a run end.
 *
 * The liveness phase makes no choices, so it follows from the state in which it begins. The actions of a run
 * restore its nodes, disks and packets, but neither the times at which their events are due nor what its clients
 * wait for. The statements `finally due` and `finally client` restore those, and the phase then repeats exactly. */
#ifndef PENDING_H
#define PENDING_H

#include "run/scenario/player.h"

/* Adds the statements for the present state. `history` has observed the run. */
void pending_write(const struct cluster *c, const struct client_history *history,
                   struct scenario *out);
/* Lets events happen by themselves from now on, as the statements so far say. A statement that does not fit the
 * state has no effect. REQUIRES: the cluster is in manual mode. */
void pending_release(struct player *p);
/* In mode timed, these do what `finally workload` says: at the start of the run, and of its liveness phase. */
void pending_hold_workload(struct player *p);
void pending_release_workload(struct player *p);

#endif
