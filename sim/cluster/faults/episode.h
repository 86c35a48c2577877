/* episode.h - a fixed sequence of faults that ends the fault phase of some runs.
 *
 * Some states take four or five steps to reach, each of which must wait for the effect of the one before.
 * Random faults seldom get that far, because the next one undoes the last. An episode therefore waits
 * until the cluster is calm, and no other fault happens meanwhile. It gives up if an effect does not come,
 * which is no verdict: only the liveness phase gives one. */
#ifndef EPISODE_H
#define EPISODE_H

#include "cluster/world/cluster.h"

/* Chooses an episode that suits the node and the cluster, and begins it. False: there is none. The caller
 * then suspends all other faults until the episode is over. */
[[nodiscard]] bool episode_begin(struct cluster *c);
static inline bool episode_is_running(const struct cluster *c) {
    return c->episode.step != nullptr;
}
/* Handles EVENT_FAULT. REQUIRES: episode_is_running(). */
void episode_tick(struct cluster *c);
/* Follows each step of a node. REQUIRES: episode_is_running(). */
void episode_observe(struct cluster *c);
void episode_end(struct cluster *c);

#endif
