/* register.h - decides whether the operations on one key are linearizable.
 *
 * This is the search of Wing and Gong, with Lowe's cache of the states that have failed. It is exact. It
 * stays small because each value is written only once. */
#ifndef REGISTER_H
#define REGISTER_H

#include "register_model.h"

constexpr int REGISTER_CALLS_MAX = 256;
constexpr int REGISTER_STATES_MAX = 1 << 17;

struct register_state {
    uint64_t done[REGISTER_CALLS_MAX / 64]; /* Bit i: call i has taken effect. */
    uint32_t value;
    uint32_t search; /* In the cache, the number of the search that has visited the state. */
};

/* It must be all 0 at first. The caller then sets the calls, in the order in which they began. */
struct register_search {
    uint32_t count;
    struct register_call calls[REGISTER_CALLS_MAX];
    bool allows_repeats; /* A REGISTER_WRITE may take effect several times until it has ended. */
    uint32_t number, state_count;
    struct register_state cache[2 * REGISTER_STATES_MAX];
};

enum register_verdict { REGISTER_NO_ORDER, REGISTER_LINEARIZABLE, REGISTER_TOO_HARD };

/* The key is absent at first. */
enum register_verdict register_check(struct register_search *s);
/* Leaves only the calls that show why there is no order. REQUIRES: there is none. */
void register_reduce(struct register_search *s);

#endif
