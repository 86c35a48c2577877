/* machine_environment.h - what the threaded runtime needs for a state machine, beyond machine.h.
 *
 * The runtime has a C library of its own, so it cannot read simulated_libc_current. Instead, the memory
 * of a threaded machine begins with this struct, which replica.c fills before each call. raftsim embeds
 * the runtime, so both always have the same version of it. */
#ifndef MACHINE_ENVIRONMENT_H
#define MACHINE_ENVIRONMENT_H

#include <stdint.h>

struct machine_host;

/* The first four are the calls for runtimes of host.h. */
struct directory_calls {
    void (*begin_stores)(struct machine_host *);
    void (*end_stores)(struct machine_host *);
    int (*msync)(struct machine_host *, int file, uint64_t start, uint64_t end);
    uint32_t (*directory_order)(struct machine_host *);
    /* The machine has called sync_file_range(), which only matters to the report of a loss. */
    void (*note_range_sync)(struct machine_host *, int file);
};

struct machine_environment {
    uint32_t node; /* 0 for the machines of the checks. */
    uint64_t seed; /* It differs for each start. */
    uint64_t monotonic_us, wall_us;
    void *context;
    /* The machine has ended. `text` is the message, and from its second line the stacks. */
    void (*failed)(void *context, const char *kind, const char *text);
    const struct directory_calls *calls;
};

#endif
