/* kv_history.h - all operations of a run on a key-value store, in the order in which they began. Each
 * report of a watch is an operation of its own, which ends when it begins. */
#ifndef KV_HISTORY_H
#define KV_HISTORY_H

#include "base/common/sparse_array.h"
#include "kv_operation.h"

constexpr int KV_OPERATIONS_MAX = 500 * 1000;

/* The operations of the key, the value and the watch that have one number. */
struct kv_names {
    kv_id last_request; /* Of the key. */
    kv_id writer;       /* Of the value. */
    kv_id watch, last_report;
};

struct kv_history {
    struct sparse_array operations, names;
    kv_id last;
    uint32_t key_max, value_max, watch_max; /* The highest numbers that are used or reserved. */
    uint64_t ticks;
    kv_id final_put;          /* It has succeeded after the faults, once the cluster had settled. */
    uint64_t newest_revision; /* The highest that any client has seen. */
    kv_id newest;             /* The reply with the highest store_revision, except of local gets. */
    kv_id last_checksum;
};

/* What a node has replied or reported. */
struct kv_reply {
    enum kv_result result;
    uint32_t leader;
    uint32_t key; /* Of a report; 0: it is KV_PROGRESS. */
    uint32_t value;
    uint64_t revision, store_revision;
    const char *note; /* One printable line, or nullptr. */
};

void kv_history_clear(struct kv_history *h);
void kv_history_free(struct kv_history *h);

/* The result is borrowed until the next operation is added. REQUIRES: 1 <= id <= h->last. */
static inline const struct kv_operation *kv_at(const struct kv_history *h, kv_id id) {
    return (const struct kv_operation *)h->operations.items + id;
}
static inline struct kv_names kv_names(const struct kv_history *h, uint32_t number) {
    if (number >= h->names.count) return (struct kv_names){0};
    return ((const struct kv_names *)h->names.items)[number];
}
/* The newest request comes first. */
#define FOR_EACH_OF_KEY(id, h, key)                                                                \
    for (kv_id id = kv_names(h, key).last_request; (id) != 0; (id) = kv_at(h, id)->previous)

static inline bool kv_history_is_full(const struct kv_history *h) {
    return h->last >= KV_OPERATIONS_MAX;
}

/* Keeps the numbers of the request from being handed out as new ones. */
void kv_history_reserve(struct kv_history *h, const struct kv_request *r);
/* These three set the tick of `now`. REQUIRES: a value or a watch that the request creates is new. */
kv_id kv_history_begin(struct kv_history *h, uint32_t node, const struct kv_request *r,
                       struct kv_moment now);
/* REQUIRES: the operation is pending. */
void kv_history_end(struct kv_history *h, kv_id id, const struct kv_reply *r, struct kv_moment now);
/* Returns 0 for a report of progress that says nothing new. */
kv_id kv_history_report(struct kv_history *h, kv_id watch, const struct kv_reply *r,
                        struct kv_moment now);

/* The lowest revision that the watch has yet to report; 0: that is not known. */
uint64_t kv_history_next_revision(const struct kv_history *h, uint32_t watch);
/* The number of writes of the key that may still take effect. */
uint32_t kv_history_open_writes(const struct kv_history *h, uint32_t key);

#endif
