/* same_state.h - compares a node of two clusters. */
#ifndef SAME_STATE_H
#define SAME_STATE_H

#include "cluster/world/cluster.h"

/* In what the node differs: view, log, disk, state machine, durable writes; nullptr: in nothing. */
const char *same_state_difference(const struct cluster *a, const struct cluster *b, node_id id);

#endif
