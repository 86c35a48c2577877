/* node_redeclared.h - a node of host.h with other flags than those that it declares, to try them out.
 *
 * Only the simulator sees the other flags. The node is still started with its own declaration, which
 * its SDK may use as a handle, so this suits only flags that need no code. */
#ifndef NODE_REDECLARED_H
#define NODE_REDECLARED_H

#include "node/host/host_flags.h"
#include "raftsim/node.h"

/* Returns nullptr if host.h forbids these flags for the node. The result is valid until the next call. */
const struct node_impl *node_redeclare(const struct node_impl *impl, struct host_flag_set flags);
/* Undoes that, and returns any other node as it is. */
const struct node_impl *node_as_declared(const struct node_impl *impl);

#endif
