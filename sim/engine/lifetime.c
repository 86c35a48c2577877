/* lifetime.c - the memory of a cluster, its nodes and its probes. */
#include "lifetime.h"

#include <assert.h>
#include <stdlib.h>

#include "instance.h"
#include "node_mixed.h"
#include "probe.h"

/* The distance between two nodes in memory is a number of whole pages and 21 cache lines. With
 * whole pages alone, the same field of all nodes would compete for the same set of the processor's
 * cache. */
static size_t stride_of(size_t size) {
    enum { PAGE = 4096, BIT = 21 * 64 };
    return (size + PAGE - 1) / PAGE * PAGE + BIT;
}

struct cluster *cluster_new(const struct node_impl *impl) {
    struct cluster *c = calloc(1, sizeof *c);
    if (c == NULL) return NULL;
    assert(impl->log_max >= NODE_LOG_MIN && impl->log_max <= NODE_LOG_MAX);
    c->impl = c->origin = impl;
    c->level = LEVEL_NODE_H;
    for (node_id id = 1; id <= NODE_MAX; id++) c->log_max[id] = node_log_max(impl, id);
    c->stride = stride_of(impl->size);
    c->memory = aligned_alloc(64, c->stride * (NODE_MAX + 1));
    c->file_disks = calloc(NODE_MAX + 1, sizeof c->file_disks[0]);
    bool has_memory = c->memory != NULL && c->file_disks != NULL && probes_new(c);
    for (node_id id = 1; id <= NODE_MAX && impl->host != NULL && has_memory; id++)
        has_memory = (c->disks[id].instance = instance_new()) != NULL;
    if (!has_memory) {
        cluster_free(c);
        return NULL;
    }
    for (node_id id = 1; id <= NODE_MAX; id++) node_prepare(impl, id, cluster_node(c, id));
    return c;
}

void cluster_free(struct cluster *c) {
    if (c == NULL) return;
    cluster_stop(c);
    for (node_id id = 1; id <= NODE_MAX; id++) instance_free(c->disks[id].instance);
    probes_free(c);
    network_clear(&c->network);
    free(c->memory);
    for (node_id id = 1; id <= NODE_MAX && c->file_disks != NULL; id++)
        file_disk_free(&c->file_disks[id]);
    free(c->file_disks);
    free(c);
}
