/* replica.h - one instance of a state machine. Its functions call those of machine.h with the
 * instance's own clocks, random bytes and files. */
#ifndef REPLICA_H
#define REPLICA_H

#include "base/common/simulated_libc.h"
#include "directory.h"
#include "machine_environment.h"
#include "request.h"

constexpr int REPLICAS_MAX = 64; /* Nodes are numbered from 1 to 63. */

/* A command in the log. Its operation names it: a command that is sent again has the same. */
struct replica_entry {
    uint64_t index, term, operation;
    uint32_t client; /* 0: the command is never sent again. */
    uint64_t serial;
    bool is_again; /* The node has executed the operation before, and does not execute it now. */
};

struct replica {
    const struct machine_impl *impl;
    void *memory;                /* nullptr: it has never been prepared. */
    struct directory *directory; /* nullptr: the machine has no files. */
    struct simulated_libc libc;
    bool is_running; /* It was started, and not yet stopped. */
    /* The start of `memory` if the machine is threaded, and otherwise nullptr. */
    struct machine_environment *environment;
    /* Its owner sets these. A threaded machine fails without ending raftsim's process. */
    uint32_t node;
    void *owner;
    void (*failed)(void *replica, const char *kind, const char *text);
};

/* Allocates what the replica lacks. False: there is no memory. */
[[nodiscard]] bool replica_prepare(struct replica *p, const struct machine_impl *impl);
void replica_free(struct replica *p);

/* Calls start() or open(), and returns what open() does. REQUIRES: it is prepared, and not running. */
const char *replica_start(struct replica *p);
/* Does nothing unless the machine runs. */
void replica_stop(struct replica *p);
/* Also removes its files. */
void replica_clear(struct replica *p);

/* These return the result of the machine's function, or 0 if that is nullptr. */
size_t replica_apply(struct replica *p, const struct machine_command *command,
                     char reply[MACHINE_REPLY_MAX]);
size_t replica_query(struct replica *p, const struct request *request,
                     char reply[MACHINE_REPLY_MAX]);
size_t replica_save(struct replica *p, unsigned char bytes[MACHINE_BYTES_MAX]);
[[nodiscard]] bool replica_load(struct replica *p, const void *bytes, size_t size);
size_t replica_invariant(struct replica *p, char text[MACHINE_REPLY_MAX]);
uint64_t replica_applied(struct replica *p);
/* Returns the size of what fits. */
size_t replica_describe(struct replica *p, char text[MACHINE_TEXT_MAX]);

#endif
