/* node_table.h - all nodes of a cluster in a table, for people who compare them with a scenario. */
#ifndef NODE_TABLE_H
#define NODE_TABLE_H

#include "base/common/text.h"
#include "cluster/world/cluster.h"

/* A line with the names of the columns, and one for each node. A node that is down is shown as its
 * disk has it. */
void node_table(const struct cluster *c, struct text *out);

#endif
