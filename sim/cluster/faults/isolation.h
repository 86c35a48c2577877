/* isolation.h - isolates one node for many election timeouts, while the others change the members
 * and compact their logs.
 *
 * A random partition heals within a few ticks, and seldom coincides with a membership change of the
 * same node. A node that returns from a long isolation has a much higher term, a configuration that
 * is out of date or was never committed, and a log that only a snapshot can repair. */
#ifndef ISOLATION_H
#define ISOLATION_H

#include "cluster/world/cluster.h"

/* Begins, keeps or ends the isolation at a tick, after the other faults of links. */
void isolation_tick(struct cluster *c);
/* Called after each step of the fault phase. REQUIRES: a node is isolated. */
void isolation_after_step(struct cluster *c);

#endif
