/* kv_stall.h - what the clients of a key-value store are waiting for. */
#ifndef KV_STALL_H
#define KV_STALL_H

#include "base/common/text.h"
#include "cluster/world/cluster.h"

enum kv_wait {
    KV_WAITS_FOR_PUT,
    KV_WAITS_FOR_GET,
    KV_WAITS_FOR_COPY,
    KV_WAITS_FOR_WATCH,
    KV_WAITS_FOR_WRITE,
    KV_WAITS_FOR_NEW_WATCH,
    KV_WAITS_FOR_REPLACEMENT,
    KV_WAITS_FOR_ANSWER /* One node leaves its puts unanswered. */
};

constexpr int KV_STALL_CITED = 3;
struct kv_stall {
    enum kv_wait wait;
    node_id node;                /* The member that they wait for; 0: any would do. */
    kv_id cited[KV_STALL_CITED]; /* The operations that show it; each may be 0. */
};

enum variant_id kv_stall_variant(enum kv_wait wait);

/* Both REQUIRE that the clients wait. */
struct kv_stall kv_stall_find(const struct cluster *c);
/* Adds one line with its newline. */
void kv_stall_describe(const struct cluster *c, struct text *t);

#endif
