/* outage.h - finds the end of the outage that the faults have left. The cluster has recovered once
 * it has answered a command, and every member has committed all that any node had committed when
 * the faults ended.
 *
 * A client keeps its interval, and tries one node at a time, so it may reach the leader long after the
 * cluster could have served it. That delay is not part of the outage:
 *
 *     faults end --> last sign of recovery --> request at the node that answers --> answer
 *                                          ^^^ the client's delay */
#ifndef OUTAGE_H
#define OUTAGE_H

#include "cluster/world/cluster.h"

struct outage {
    uint64_t from_us, index;
    bool has_served;    /* It is also set if no client will send a command. */
    uint64_t active_us; /* The time of the last sign of recovery. */
    node_set asked;     /* The nodes that have taken a command since the last election. */
    struct {
        uint64_t refused_us; /* The time of its last refusal. */
        uint64_t delay_us;   /* The client's delay before the first command that it has taken. */
    } nodes[NODE_MAX + 1];
    uint64_t delay_us; /* That of the node that has answered first. */
};

/* REQUIRES: the liveness phase has just begun. */
struct outage outage_begin(const struct cluster *c);
/* Follows one event. Returns true if the cluster has recovered. */
bool outage_observe(struct outage *o, const struct cluster *c);
/* REQUIRES: the cluster has just recovered. */
uint64_t outage_length_us(const struct outage *o, const struct cluster *c);

#endif
