/* growth.h - decides from a node's usage whether it keeps growing.
 *
 * Usage is measured at the ends of windows, each of which doubles the time so far:
 *
 *     |1|2|  4|      8|             16|                             32|    election timeouts
 *
 * A leak then gains twice as much in each window as in the one before, and so does an array that doubles its capacity.
 * Lazy initialisation, a pool that fills up and a counter that gets another digit do not. */
#ifndef GROWTH_H
#define GROWTH_H

#include "base/common/text.h"
#include "base/common/usage.h"

constexpr int GROWTH_LEVELS = 4;

/* The usage of one node in the last windows, the newest one last. It begins with all fields 0. */
struct growth {
    uint32_t count; /* Of all windows so far. */
    struct usage levels[GROWTH_LEVELS];
};

enum growth_state {
    GROWTH_NONE,     /* In the last window, it has gained less than the slowest leak of interest. */
    GROWTH_POSSIBLE, /* It has gained that much. */
    GROWTH_STEADY,   /* It has kept its rate for three windows, and has gained more than noise. */
    GROWTH_LARGE     /* It has gained so much in that way that waiting would only reach a limit. */
};

void growth_add(struct growth *, const struct usage *level);
/* `windows_left` further windows would end the period. */
enum growth_state growth_judge(const struct growth *, enum resource, uint32_t windows_left);

/* Returns words such as "open sockets". */
const char *growth_noun(enum resource);
/* Adds words such as "from 40 to 280 in 12 s, by 20 per second". `span_us` lies between the oldest level and the newest. */
void growth_add_text(struct text *, const struct growth *, enum resource, uint64_t span_us,
                     uint64_t election_us);

#endif
