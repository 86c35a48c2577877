/* log_members.h - where the last configuration of each node's log is, for coverage points, critical
 * moments and guarantees. */
#ifndef LOG_MEMBERS_H
#define LOG_MEMBERS_H

#include "cluster.h"

/* Searches the log of a node that has started. */
void log_members_find(struct cluster *c, node_id id);
/* The node has replaced its entries from that index on. */
void log_members_update(struct cluster *c, node_id id, uint64_t from);
/* The two parts of that, for a caller that reads the new entries anyway. */
void log_members_truncate(struct cluster *c, node_id id, uint64_t from);
void log_members_add(struct cluster *c, node_id id, uint64_t index,
                     const struct node_members *members);

#endif
