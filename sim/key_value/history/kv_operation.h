/* kv_operation.h - one operation on a key-value store, as its client sees it.
 *
 * Keys, values and watches are numbers from 1, and are written as k1, v1 and w1. */
#ifndef KV_OPERATION_H
#define KV_OPERATION_H

#include <stdint.h>

struct json_writer;
struct text;

/* The requests are in the order of the bits of enum host_kv_type. */
enum kv_type : uint8_t {
    KV_PUT,
    KV_GET,
    KV_DELETE,
    KV_CAS,
    KV_LOCAL_GET,
    KV_WATCH,
    KV_CANCEL,
    KV_CALL,    /* It is one of the store's own operations, and has no key. */
    KV_EVENT,   /* A watch reports a change. */
    KV_PROGRESS /* A watch says that it has reported all changes up to a revision. */
};
extern const char *const kv_type_names[];

/* An own operation of this name may return a hash of its node's state, and as its revision the applied index. */
#define KV_CHECKSUM "checksum"
/* With a member, calls of these names remove it from the cluster, and add it again. */
#define KV_LEAVE "leave"
#define KV_JOIN "join"

enum kv_result { KV_PENDING, KV_OK, KV_MISMATCH, KV_REFUSED, KV_UNKNOWN };
extern const char *const kv_result_names[];

enum {
    KV_ABSENT = 0,
    KV_NUMBER_MAX = 999999,
    KV_GARBAGE /* A store has returned these bytes, which are no key or value of any client. */
};

struct kv_request {
    enum kv_type type;
    bool is_relative; /* `start` is added to the newest revision that any client has seen. */
    uint8_t member;   /* The node that KV_LEAVE or KV_JOIN is about; otherwise 0. */
    uint32_t key;     /* For KV_WATCH and KV_CANCEL, this is the number of the watch. */
    uint32_t value, expected;
    union {
        int64_t start;    /* The first revision to watch. */
        const char *name; /* Of KV_CALL; borrowed. */
    };
};

/* The position of an operation in its history, from 1; 0: none. */
typedef uint32_t kv_id;

/* Ticks order all requests and replies of a run, also within one step. */
struct kv_moment {
    uint64_t tick, step, at_us;
};

constexpr int KV_NOTE_SIZE = 120;
constexpr int KV_NAME_SIZE = 40;

struct kv_operation {
    enum kv_type type;
    enum kv_result result;
    uint32_t node;
    uint32_t leader; /* The node that a failure has named. */
    uint32_t member; /* As in its request. */
    uint32_t key, watch;
    uint32_t value; /* It is written, or has been read. */
    uint32_t expected;
    uint64_t
        revision; /* As in host.h. For KV_WATCH, this is the first revision; for a checksum, its index. */
    uint64_t store_revision;
    struct kv_moment begun, ended;
    /* The request before it with the same key, the report before it of its watch, or the checksum before it. */
    kv_id previous;
    kv_id newest;            /* The reply with the highest store_revision when it began. */
    char name[KV_NAME_SIZE]; /* Of KV_CALL. */
    char note[KV_NOTE_SIZE]; /* The beginning of its error, its KV_GARBAGE or its hash. */
};

static inline bool kv_sets_value(enum kv_type type) { return type == KV_PUT || type == KV_CAS; }
static inline bool kv_is_write(enum kv_type type) {
    return kv_sets_value(type) || type == KV_DELETE;
}
static inline bool kv_is_read(enum kv_type type) { return type == KV_GET || type == KV_LOCAL_GET; }
static inline bool kv_is_checksum(const struct kv_operation *o) {
    return o->type == KV_CALL && o->revision != 0;
}

/* True if its client does not know whether it takes effect. */
static inline bool kv_is_open(const struct kv_operation *o) {
    return o->result == KV_PENDING || o->result == KV_UNKNOWN;
}
static inline bool kv_has_written(const struct kv_operation *o) {
    return kv_is_write(o->type) && o->result == KV_OK;
}
static inline bool kv_may_have_written(const struct kv_operation *o) {
    return kv_is_write(o->type) && (o->result == KV_OK || kv_is_open(o));
}

/* Adds "v3" or "absent". */
void kv_add_value(struct text *t, uint32_t value);
/* Adds "7", "newest" or "newest-2". */
void kv_add_start(struct text *t, int64_t start, bool is_relative);
/* Adds the statement of a scenario, such as "put n1 k2 v3". */
void kv_add_request(struct text *t, uint32_t node, const struct kv_request *r);
/* Adds that statement and its result, such as "get n1 k2 returns v3 (revision 5)". */
void kv_add_operation(struct text *t, const struct kv_operation *o);
void kv_put_operation(struct json_writer *w, const char *key, const struct kv_operation *o);

#endif
