/* invariant.h - the invariants of the world itself, which hold whatever the nodes do. */
#ifndef INVARIANT_H
#define INVARIANT_H

#include "cluster/world/cluster.h"

/* Aborts if an invariant does not hold. A node that is down has no timer, no sync, no packet that
 * waits for its disk, and no planned crash. A live node has at most one timer and one sync. Each
 * EVENT_PACKET is about a packet in flight to its node, and each packet in flight has one such
 * event. */
void invariant_assert(const struct cluster *c);

#endif
