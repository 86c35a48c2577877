/* toy.h - a small Raft library that knows nothing of raftsim. It stands for your own library in
 * docs/your-own-raft.md. It implements figure 2 of the paper, with a no-op for each new leader. */
#ifndef TOY_H
#define TOY_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum { TOY_NODES_MAX = 63, TOY_COMMAND_MAX = 64, TOY_HEARTBEAT_TICKS = 1, TOY_ELECTION_TICKS = 5 };
enum toy_role { TOY_FOLLOWER, TOY_CANDIDATE, TOY_LEADER };

/* The application provides the network, the storage and the state machine. */
struct toy_io {
    void *context;
    void (*send)(void *context, uint32_t to, const void *bytes, size_t size, const char *type);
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

#endif
