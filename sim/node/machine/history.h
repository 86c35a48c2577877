/* history.h - what the reference has executed in a run, and the requests that have a fixed text. A
 * run that needs no more memory than the runs before it allocates nothing. */
#ifndef HISTORY_H
#define HISTORY_H

#include <string.h>

#include "replica.h"

struct buffer {
    unsigned char *data;
    size_t size, capacity;
};
/* False: there is no memory. */
[[nodiscard]] bool buffer_reserve(struct buffer *b, size_t size);

/* Bytes of the history. They are aligned, because a machine may read them as numbers, and a NUL
 * follows them. */
struct span {
    size_t at, size;
};

/* The reference after a command. Record 0 is the empty machine. */
struct record {
    uint64_t state; /* The hash of all commands so far. */
    uint64_t time_us;
    struct replica_entry entry;
    struct span command, reply, bytes;
};

/* A request that a scenario has named, or whose draw() depended on the replies at that time. */
struct name {
    uint64_t operation;
    struct span request;
    bool has_reply; /* It is a query, and was answered. */
    struct span reply;
};

/* A command that a leader has appended, which may never be committed. */
struct timestamp {
    uint64_t index, term, operation;
    uint64_t time_us;
};

struct history {
    struct buffer bytes, record_memory, name_memory, timestamp_memory;
    struct record *records;
    struct name *names;
    struct timestamp *timestamps;
    uint32_t record_count, name_count, timestamp_count;
    const char *failure; /* Why something could not be stored, as a literal; or nullptr. */
};

void history_free(struct history *h);
void history_clear(struct history *h);

/* These return false and set `failure` if there is no room. They may move what was stored before. */
bool history_keep(struct history *h, const void *data, size_t size, struct span *out);
[[nodiscard]] bool history_add(struct history *h, const struct record *record);
bool history_name(struct history *h, uint64_t operation, const struct request *request);
bool history_stamp(struct history *h, const struct timestamp *timestamp);

/* Returns the last record of that state, or record_count if there is none. */
uint32_t history_find(const struct history *h, uint64_t state);
/* Returns the first name of the operation, or nullptr. */
struct name *history_find_name(const struct history *h, uint64_t operation);
/* Returns the last timestamp of that entry, or nullptr. An entry of term 0 matches any term. */
const struct timestamp *history_find_timestamp(const struct history *h,
                                               const struct replica_entry *entry);
/* The function `recall` of struct request_random. */
bool history_recall(const void *history, uint32_t age, struct machine_exchange *out);

static inline const void *history_data(const struct history *h, struct span span) {
    return h->bytes.data + span.at;
}
static inline bool history_equals(const struct history *h, struct span span, const void *bytes,
                                  size_t size) {
    return span.size == size && memcmp(history_data(h, span), bytes, size) == 0;
}

#endif
