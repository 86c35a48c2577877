/* timers.h - the timers of a hosted node. A node has few, so they are an unsorted array. */
#ifndef TIMERS_H
#define TIMERS_H

#include <stdint.h>

constexpr int TIMERS_MAX = 4096;

struct timers {
    uint32_t count;
    struct timer {
        uint64_t id, due_us; /* On the node's own clock. */
    } items[TIMERS_MAX];     /* In the order in which they were set, which breaks ties. */
};

/* False: there are too many timers. */
[[nodiscard]] bool timers_set(struct timers *t, uint64_t id, uint64_t due_us);
void timers_cancel(struct timers *t, uint64_t id);
/* The timer that fires next; nullptr: none is set. */
const struct timer *timers_next(const struct timers *t);

#endif
