/* node_hosted.h - presents an implementation of host.h to the world as a struct node_impl. */
#ifndef NODE_HOSTED_H
#define NODE_HOSTED_H

#include "raftsim/host.h"
#include "raftsim/node.h"
#include "violation.h"

/* Fills `out`, except for its name. Returns NULL, or what is wrong with the declarations of `host`,
 * which is borrowed as long as `out` is used. */
const char *node_hosted_make(const struct host_impl *host, struct node_impl *out);

/* The highest level of checks that the implementation can have. */
enum level node_level(const struct node_impl *impl);

static inline bool node_has_tasks(const struct node_impl *impl) {
    return impl->host != NULL && (impl->host->variations & HOST_TASKS) != 0;
}

static inline bool node_replicates_promptly(const struct node_impl *impl) {
    if (impl->host == NULL) return (impl->supports & NODE_IS_PROMPT) != 0;
    return (impl->host->capabilities & HOST_PROMPT_REPLICATION) != 0;
}

static inline bool node_may_crash(const struct node_impl *impl) {
    return impl->host == NULL || (impl->host->requirements & HOST_NO_CRASHES) == 0;
}

#endif
