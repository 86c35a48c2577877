/* presumed_role.h - follows the candidacies and leaderships of the nodes during rounds.
 *
 * From level 1 on, the views show them, and so do decoded messages. Otherwise a node is a candidate once it has timed out, written to its
 * disk, and sent to all other voters (5.2). It leads once it sends to all of them again without a timeout, or once
 * a write is acknowledged while it is the presumed leader. Only faults and coverage points use this guess. */
#ifndef PRESUMED_ROLE_H
#define PRESUMED_ROLE_H

#include "cluster/world/cluster.h"

/* Follows each step of a node. Returns the node whose candidacy or leadership has just begun, or 0. */
node_id presumed_role_observe(struct cluster *c, bool has_acknowledged);

static inline const struct presumed_role *presumed_role(const struct cluster *c, node_id id) {
    return &c->adversary.roles.nodes[id];
}

#endif
