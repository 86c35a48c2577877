/* cluster.c - the memory of a cluster, and questions about its state. */
#include "cluster.h"

#include <assert.h>
#include <stdlib.h>

#include "node_mixed.h"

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
    c->impl = impl;
    for (node_id id = 1; id <= NODE_MAX; id++) c->log_max[id] = node_log_max(impl, id);
    c->stride = stride_of(impl->size);
    c->memory = aligned_alloc(64, c->stride * (NODE_MAX + 1));
    c->sectors = calloc(NODE_MAX + 1, sizeof c->sectors[0]); /* Untouched pages cost nothing. */
    if (c->memory == NULL || c->sectors == NULL) {
        cluster_free(c);
        return NULL;
    }
    for (node_id id = 1; id <= NODE_MAX; id++) node_prepare(impl, id, cluster_node(c, id));
    return c;
}

void cluster_stop(struct cluster *c) {
    for (node_id id = 1; id <= NODE_MAX; id++) {
        struct process *p = &c->processes[id];
        if (p->has_memory) c->impl->stop(cluster_node(c, id));
        p->has_memory = false;
        p->is_alive = false;
    }
}

/* When all nodes start, the record is of none. */
void cluster_abandon(struct cluster *c) {
    for (node_id id = 1; id <= NODE_MAX; id++)
        if (c->record.node == 0 || c->record.node == id) c->processes[id].has_memory = false;
}

void cluster_free(struct cluster *c) {
    if (c == NULL) return;
    cluster_stop(c);
    free(c->memory);
    free(c->sectors);
    free(c);
}

node_id cluster_leader(const struct cluster *c, node_set among) {
    node_id leader = 0;
    for (node_set rest = among & cluster_ids(c); rest != 0; rest &= rest - 1) {
        node_id id = (node_id)__builtin_ctzll(rest);
        if (!c->processes[id].is_alive || cluster_view(c, id)->role != NODE_LEADER) continue;
        if (leader == 0 || cluster_view(c, id)->term > cluster_view(c, leader)->term) leader = id;
    }
    return leader;
}

void cluster_add_fate(struct cluster *c, struct action fate, const struct packet *packet) {
    assert(c->fate_count < CLUSTER_FATES_MAX);
    fate.at_us = c->clock_us;
    if (packet != NULL) packet_keep(packet, &c->fate_packets[c->fate_count]);
    c->fates[c->fate_count++] = fate;
}

uint32_t cluster_sent(const struct cluster *c) {
    switch (c->crashed.u.crash.point) {
    case CRASH_SAVE: return 0;
    case CRASH_SEND: return c->crashed.nth - 1;
    case CRASH_NONE:
    case CRASH_APPLY:
    case CRASH_ANSWER:
    case CRASH_END: return c->effects.packet_count;
    }
    assert(false);
    return 0;
}

bool cluster_has_new_entry(const struct cluster *c, const struct node_view *leader) {
    return leader->last_term == leader->term || (c->impl->supports & NODE_HAS_NOOP) != 0 ||
           c->config.client_us > 0;
}

uint64_t cluster_final_commit(const struct cluster *c, const struct node_view *leader) {
    return cluster_has_new_entry(c, leader) ? leader->last : leader->commit;
}

node_set cluster_behind_load(const struct cluster *c, node_id leader) {
    struct node_members members;
    c->impl->members(cluster_node_const(c, leader), &members);
    node_set behind = (c->core & node_members_all(&members)) | node_bit(leader);
    for (node_id id = 1; id <= cluster_count(c); id++)
        if (cluster_view(c, id)->commit >= c->goal.load_index) behind &= ~node_bit(id);
    return behind;
}
