/* toy.h - a small Raft library that knows nothing of raftsim. It stands for your own library in
 * docs/guide/3-connect.md. It implements figure 2 of the paper, with a no-op for each new leader. */
#ifndef TOY_H
#define TOY_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum { TOY_NODES_MAX = 63, TOY_COMMAND_MAX = 64, TOY_BATCH_MAX = 8 };
enum { TOY_HEARTBEAT_TICKS = 1, TOY_ELECTION_TICKS = 5 };
enum toy_role { TOY_FOLLOWER, TOY_CANDIDATE, TOY_LEADER };
enum toy_type { TOY_VOTE, TOY_VOTE_REPLY, TOY_APPEND, TOY_APPEND_REPLY };

struct toy_entry {
    uint64_t term, size; /* A no-op has the size 0. */
    unsigned char command[TOY_COMMAND_MAX];
};

/* Vote: `index` is the last entry. Append: it precedes the `count` entries. Append reply: it is the
 * last entry that matches or, if the append is refused, that may match. */
struct toy_message {
    uint64_t type, term, index, index_term, commit, is_accepted, count;
    struct toy_entry entries[TOY_BATCH_MAX];
};

/* The application provides the network, the storage and the state machine. */
struct toy_io {
    void *context;
    /* Only the first `size` bytes of the message need to be sent. */
    void (*send)(void *context, uint32_t to, const struct toy_message *m, size_t size);
    /* The record must be durable when this returns. */
    void (*save)(void *context, const void *record, size_t size);
    /* `is_own`: this node has accepted the proposal, and its client is waiting. */
    void (*apply)(void *context, uint64_t index, const void *command, size_t size, bool is_own);
};

struct toy_state {
    enum toy_role role;
    uint32_t vote, leader;
    uint64_t term;
};

/* The nodes have the ids 1..count. Election timeouts last from TOY_ELECTION_TICKS to twice that. */
struct toy *toy_new(uint32_t id, uint32_t count, uint64_t seed, struct toy_io io);
void toy_free(struct toy *t);
/* After a restart, pass each saved record, in order, before any other call. */
void toy_load(struct toy *t, const void *record, size_t size);
void toy_tick(struct toy *t);
void toy_receive(struct toy *t, uint32_t from, const void *bytes, size_t size);
/* Returns false if the node does not lead. */
bool toy_propose(struct toy *t, const void *command, size_t size);
struct toy_state toy_state(const struct toy *t);
uint64_t toy_commit_index(const struct toy *t);
uint64_t toy_last_index(const struct toy *t);
const struct toy_entry *toy_entry_at(const struct toy *t, uint64_t index);

#endif
