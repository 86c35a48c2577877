/* node_options.h - the options with which a node starts. */
#ifndef NODE_OPTIONS_H
#define NODE_OPTIONS_H

#include "cluster.h"

struct node_config node_options(const struct cluster *c, node_id id);
/* The number of applied entries in the node's log at which it is offered a snapshot. */
uint32_t node_options_compact_after(const struct cluster *c, node_id id);

#endif
