/* payload.h - the bytes of commands, snapshots and packets.
 *
 * The world knows a command by its operation and a state machine by a hash. A hosted node gets
 * them as bytes that can be verified: a header, followed by a pattern that depends on it. */
#ifndef PAYLOAD_H
#define PAYLOAD_H

#include "base/common/text.h"
#include "raftsim/node.h"

/* ---- requests ---- */

enum request_type { REQUEST_COMMAND, REQUEST_READ, REQUEST_SESSION, REQUEST_OPERATOR };

/* An operation has its client in the top 16 bits. The id of a request must fit a double, so it keeps
 * 33 bits of the operation's number: the named reads of a scenario are numbered from 2^32. */
#define REQUEST_NUMBER_MASK (((uint64_t)1 << 33) - 1)
static inline uint64_t request_id(enum request_type type, uint64_t operation) {
    return (uint64_t)type << 49 | operation >> 48 << 33 | (operation & REQUEST_NUMBER_MASK);
}
static inline uint64_t request_operation(uint64_t id) {
    return id >> 33 << 48 | (id & REQUEST_NUMBER_MASK);
}
static inline bool request_is_valid(uint64_t id) { return id >> 49 <= REQUEST_OPERATOR; }
static inline enum request_type request_type(uint64_t id) {
    static const enum request_type types[] = {REQUEST_COMMAND, REQUEST_READ, REQUEST_SESSION,
                                              REQUEST_OPERATOR};
    return types[id >> 49 & 3];
}

/* ---- commands and snapshots ---- */

constexpr int COMMAND_SIZE_MIN = 24;
constexpr int SNAPSHOT_SIZE_MIN = 24;

struct payload_sizes {
    uint32_t seed;
    uint32_t command;     /* The size of every command; 0: it varies, up to `command_max`. */
    uint32_t command_max; /* At least COMMAND_SIZE_MIN. */
    uint32_t snapshot;    /* At least SNAPSHOT_SIZE_MIN. */
    uint32_t value_max;   /* Of a key-value store. */
};

size_t payload_command_size(const struct payload_sizes *sizes, uint64_t operation);
/* REQUIRES: `size` is that of the command. */
void payload_put_command(const struct node_entry *command, void *bytes, size_t size);
/* False: the bytes are not those of a command. `out` is then set if only their size is wrong. */
[[nodiscard]] bool payload_get_command(const struct payload_sizes *sizes, const void *bytes,
                                       size_t size, struct node_entry *out);

/* Writes sizes->snapshot bytes. */
void payload_put_snapshot(const struct payload_sizes *sizes, uint64_t state, void *bytes);
/* False: the bytes are not those of a snapshot. */
[[nodiscard]] bool payload_get_snapshot(const struct payload_sizes *sizes, const void *bytes,
                                        size_t size, uint64_t *state);

/* ---- packets ---- */

/* The network carries [envelope][promise][label][the node's bytes], each aligned to 8. */
struct envelope {
    uint32_t size;
    uint16_t promise_size, label_size;
};
constexpr int LABEL_SIZE_MAX = 200; /* With the terminator. Longer labels are cut. */

static inline const unsigned char *envelope_content(const struct envelope *e) {
    return (const unsigned char *)(e + 1) + e->promise_size + e->label_size;
}
/* Returns a text that replaces the label. REQUIRES: label_size > 0. */
struct text envelope_relabel(struct envelope *e);
/* These are promise() and describe() of struct node_impl. */
bool envelope_promise(const void *bytes, size_t size, struct promise *out);
void envelope_describe(const void *bytes, size_t size, char *text, size_t text_size);

#endif
