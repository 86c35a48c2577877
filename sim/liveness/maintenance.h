/* maintenance.h - routine work of the operator on a live quorum that has converged. These operations
 * happen only in the liveness phase, because their outcome can be judged only without other faults. */
#ifndef MAINTENANCE_H
#define MAINTENANCE_H

#include "cluster.h"

/* Chooses the operations of this run. REQUIRES: choices are still taken. */
void maintenance_choose(struct cluster *c);

/* ---- a follower restarts while the leader stays ---- */

/* Returns the chosen follower, or another one if the leader needs it; 0: none can be spared. */
node_id maintenance_find_follower(const struct cluster *c);
/* Crashes goal.restarted, which starts again after `down_us`. */
void maintenance_restart(struct cluster *c, uint64_t down_us);

/* ---- voters are removed, one at a time ---- */

/* Asks the leader to remove the next voter. Returns false if none can be removed. */
bool maintenance_remove(struct cluster *c);
/* True if the leader has yet to act on the last removal. */
bool maintenance_is_removing(const struct cluster *c);

#endif
