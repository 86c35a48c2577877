/* silent_nodes.h - the nodes of a stalled store whose requests all end without a result, as in a deadlock. */
#ifndef SILENT_NODES_H
#define SILENT_NODES_H

#include "cluster/world/cluster.h"

/* Returns the members of the live quorum that have neither served nor refused any of their last several requests. */
node_set silent_nodes(const struct cluster *c);

#endif
