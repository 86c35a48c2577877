/* simulated_libc.h - the clocks and random bytes that the code under test gets from the C library.
 *
 * Whoever calls a node or a state machine sets `simulated_libc_current` for the duration of the
 * call, and sim/base/os/intercept.c answers from it. */
#ifndef SIMULATED_LIBC_H
#define SIMULATED_LIBC_H

#include <stdint.h>

/* Wall clocks start at 2025-01-01 00:00:00 UTC. */
#define WALL_CLOCK_EPOCH_US (UINT64_C(1735689600) * 1000 * 1000)

struct simulated_libc {
    uint64_t monotonic_us;
    uint64_t wall_us;   /* Since 1970. */
    uint64_t random;    /* The state of random_next(). */
    const char *called; /* The name of the function that has read this last; a literal. */
};

/* Borrowed. nullptr: this thread runs raftsim's own code, or belongs to the runtime of a library. */
extern thread_local struct simulated_libc *simulated_libc_current;

#endif
