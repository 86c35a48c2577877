/* client_load.h - bounds the requests that clients have open at a node with tasks.
 *
 * Such a node accepts every request at once, often in a new thread. If it is slower than its clients,
 * they would exhaust raftsim's own limits. But a node may also drop a request without a reply, so the
 * count is a leaky bucket: it falls by one in each election timeout. */
#ifndef CLIENT_LOAD_H
#define CLIENT_LOAD_H

#include "cluster.h"

/* A quarter of the lowest limit of threads. */
constexpr int CLIENT_LOAD_MAX = 256;

static inline bool client_load_is_full(const struct cluster *c, node_id id) {
    return c->processes[id].drained_us >
           c->clock_us + (uint64_t)(CLIENT_LOAD_MAX - 1) * c->config.election_us_max;
}

/* A scenario or a burst may exceed the bound. That must not keep the clients away for longer. */
static inline void client_load_add(struct cluster *c, node_id id) {
    struct process *p = &c->processes[id];
    if (!node_has_tasks(c->impl) || client_load_is_full(c, id)) return;
    if (p->drained_us < c->clock_us) p->drained_us = c->clock_us;
    p->drained_us += c->config.election_us_max;
}

static inline void client_load_remove(struct cluster *c, node_id id) {
    struct process *p = &c->processes[id];
    if (p->drained_us >= c->config.election_us_max) p->drained_us -= c->config.election_us_max;
}

#endif
