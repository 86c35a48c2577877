/* threaded_node.h - presents a node with threads to the simulator as an ordinary node of host.h. */
#ifndef THREADED_NODE_H
#define THREADED_NODE_H

#include "base/common/usage.h"
#include "linux/kernel/kernel.h"

/* Call it before the image is frozen. The result is invalid in the same ways as `impl`. */
const struct host_impl *threaded_node_wrap(const struct host_impl *impl);
usage_measure threaded_node_measure;

#endif
