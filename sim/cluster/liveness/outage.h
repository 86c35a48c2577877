/* outage.h - finds the end of the outage that the faults have left. The cluster has recovered once
 * it has answered a command, and every member has committed all that any node had committed when
 * the faults ended. */
#ifndef OUTAGE_H
#define OUTAGE_H

#include "cluster/world/cluster.h"

struct outage {
    uint64_t from_us, index;
    bool has_served; /* It is also set if no client will send a command. */
};

/* REQUIRES: the liveness phase has just begun. */
struct outage outage_begin(const struct cluster *c);
/* Follows one event. Returns true if the cluster has recovered. */
bool outage_observe(struct outage *o, const struct cluster *c);

#endif
