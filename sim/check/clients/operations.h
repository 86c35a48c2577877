/* operations.h - the recent commands and reads of all clients, by their ids. */
#ifndef OPERATIONS_H
#define OPERATIONS_H

#include "base/common/origin.h"

enum operation_kind { OPERATION_COMMAND, OPERATION_READ };

struct client_operation {
    uint64_t id;
    enum operation_kind kind;
    bool is_answered;
    bool is_refused;       /* Every request of this command so far was refused. */
    bool has_live_request; /* One before the last was not refused, and may still take effect. */
    uint64_t request_count;
    uint64_t replies;     /* The number of replies that preceded its first request. */
    uint64_t open_reply;  /* The number of its acknowledgement, until it is executed; else 0. */
    uint64_t position;    /* Of its first execution; 0: it has had none. */
    struct origin origin; /* Its first request, or its refusal. */
    uint64_t older;       /* The number of the next operation in its bucket. */
};

constexpr int OPERATIONS_MAX = 32768;
constexpr int OPERATION_BUCKETS = 4096;

/* A hash table whose items are a ring, so that the oldest one is forgotten. Operations are numbered from 1.
 * To empty it, set `count` to 0. */
struct operations {
    uint64_t count;
    uint64_t newest[OPERATION_BUCKETS];
    struct client_operation items[OPERATIONS_MAX];
};

/* Both return nullptr if the operation was never added, or is forgotten. */
const struct client_operation *operations_find(const struct operations *table,
                                               enum operation_kind kind, uint64_t id);
struct client_operation *operations_edit(struct operations *table, enum operation_kind kind,
                                         uint64_t id);

struct client_operation *operations_add(struct operations *table, enum operation_kind kind,
                                        uint64_t id);
/* The operation that operations_add() will forget, or nullptr. */
const struct client_operation *operations_oldest(const struct operations *table);

#endif
