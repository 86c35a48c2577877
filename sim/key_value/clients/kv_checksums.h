/* kv_checksums.h - asks all nodes of a store for their checksums at one instant, when their indexes are most likely
 * to be equal. A later write or a restart may repair a replica, so such rounds also take place during the faults. */
#ifndef KV_CHECKSUMS_H
#define KV_CHECKSUMS_H

#include "cluster/world/cluster.h"

/* True if some node has returned a checksum. The name of an operation alone does not promise that. */
static inline bool kv_checksums_exist(const struct cluster *c) {
    return c->kv_history.last_checksum != 0;
}

/* True if the run may call an operation of that name. */
bool kv_checksums_are_offered(const struct cluster *c);

void kv_checksums_begin(struct cluster *c, node_set nodes);
/* Sends the next request of the round. Returns false if none is left. */
[[nodiscard]] bool kv_checksums_next(struct cluster *c);
/* True if all nodes have returned checksums of one index since the round began. */
bool kv_checksums_are_compared(const struct cluster *c, node_set nodes);
/* True if the round is so recent that a reply may still come, or a follower may still catch up. */
bool kv_checksums_wait(const struct cluster *c);

/* A checksum that differs from one on which more nodes agree. */
struct odd_checksum {
    kv_id id; /* 0: there is none. */
    node_set others;
};
/* Returns the first one of that index or a later one. */
struct odd_checksum kv_checksums_find_odd(const struct kv_history *h, uint64_t index);
/* Returns the nodes that have returned the same checksum for its index, including its own. */
node_set kv_checksums_agreeing(const struct kv_history *h, kv_id id);

#endif
