/* node_cost.h - a rough estimate of how long a node takes, for budgets that must not depend on a
 * clock. It follows from how the node is connected, and is never measured. */
#ifndef NODE_COST_H
#define NODE_COST_H

#include "raftsim/node.h"

/* The usual CPU time of one event in microseconds, including the simulator's share. */
uint32_t node_event_cost_us(const struct node_impl *impl);
/* True if a cluster takes hundreds of steps before its first write. */
bool node_starts_slowly(const struct node_impl *impl);
/* True if a run calls code that is not part of this program: a library, or another program. */
bool node_is_external(const struct node_impl *impl);

#endif
