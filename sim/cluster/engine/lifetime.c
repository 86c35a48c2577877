/* lifetime.c - the memory of a cluster, its nodes and its probes. */
#include "lifetime.h"

#include <assert.h>
#include <stdlib.h>

#include "cluster/workload/workload.h"
#include "cluster/world/probe.h"
#include "key_value/requests/kv_state.h"
#include "node/catalog/node_mixed.h"

/* The distance between two nodes in memory is a number of whole pages and 21 cache lines. With
 * whole pages alone, the same field of all nodes would compete for the same set of the processor's
 * cache. */
static size_t stride_of(size_t size) {
    constexpr int PAGE = 4096;
    constexpr int BIT = 21 * 64;
    return (size + PAGE - 1) / PAGE * PAGE + BIT;
}

struct cluster *cluster_new(const struct node_impl *impl) {
    struct cluster *c = calloc(1, sizeof *c);
    if (c == nullptr) return nullptr;
    assert(impl->log_max >= NODE_LOG_MIN && impl->log_max <= NODE_LOG_MAX);
    c->impl = impl;
    c->driver = driver_of(impl);
    c->workload = node_is_store(impl) ? &key_value_workload : &command_workload;
    c->level = LEVEL_NODE_H;
    for (node_id id = 1; id <= NODE_MAX; id++) c->log_max[id] = node_log_max(impl, id);
    c->stride = stride_of(impl->size);
    c->memory = aligned_alloc(64, c->stride * (NODE_MAX + 1));
    c->probes = probes_new();
    c->kv = calloc(1, sizeof *c->kv);
    if (c->memory != nullptr && c->kv != nullptr && c->driver->open(c) && c->probes != nullptr) {
        c->disk_driver = c->driver->reset(c);
        return c;
    }
    cluster_free(c);
    return nullptr;
}

void cluster_free(struct cluster *c) {
    if (c == nullptr) return;
    cluster_stop(c);
    if (c->memory != nullptr) c->driver->close(c);
    network_clear(&c->network);
    kv_history_free(&c->kv_history);
    free(c->kv);
    wire_log_free(&c->wire);
    free(c->probes);
    free(c->memory);
    free(c);
}
