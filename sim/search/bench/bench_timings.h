/* bench_timings.h - the timings of a measurement: the best one, and whether it can be trusted.
 *
 * A busy machine only adds time, so the best timing counts. Other guests on the host of a virtual
 * machine slow it down without taking CPU time from it, which shows only as variance between timings. */
#ifndef BENCH_TIMINGS_H
#define BENCH_TIMINGS_H

#include <stdint.h>

struct timings {
    double best, sum;
    uint32_t count;
    uint32_t idle; /* The timings since the best one last fell by more than 1 %. */
};

static inline void timings_add(struct timings *r, double time) {
    r->idle = r->count == 0 || time < r->best * 0.99 ? 0 : r->idle + 1;
    if (r->count++ == 0 || time < r->best) r->best = time;
    r->sum += time;
}

/* The best timing has not improved for `idle` timings, and the mean is within 5 % of it. */
static inline bool timings_are_settled(const struct timings *r, uint32_t idle) {
    return r->idle >= idle && r->sum <= 1.05 * r->best * r->count;
}

#endif
