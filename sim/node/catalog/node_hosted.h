/* node_hosted.h - validates an implementation of host.h, and describes it as a struct node_impl.
 * That has the functions that read a node's report, but none that run it: its driver does that. */
#ifndef NODE_HOSTED_H
#define NODE_HOSTED_H

#include "base/common/config.h"
#include "node/host/payload.h"
#include "raftsim/host.h"
#include "raftsim/node.h"

/* Fills `out`, except for its name. Returns nullptr, or what is wrong with the declarations of `host`,
 * which is borrowed as long as `out` is used. */
const char *node_hosted_make(const struct host_impl *host, struct node_impl *out);

/* The sizes of the commands and snapshots that the implementation gets in a run. */
struct payload_sizes node_hosted_sizes(const struct host_impl *host,
                                       const struct cluster_config *config);
/* The size of that command in bytes; 0 for a node of node.h, which gets none. */
size_t node_hosted_command_size(const struct node_impl *impl, const struct cluster_config *config,
                                uint64_t command);

#endif
