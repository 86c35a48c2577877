/* bench_step.h - measures the cost of a simulated step with all checks on.
 *
 * The unit is one pop and push of a plain heap (bench_heap.h) with as many pending events, so that
 * results from different machines can be compared. */
#ifndef BENCH_STEP_H
#define BENCH_STEP_H

#include "run/seed/run.h"

struct step_measure {
    uint32_t nodes, pending_mean_x100;
    double queue_ns, step_ns, step_per_queue; /* The best of all timings. */
    double reset_steps, runs_per_second;      /* Of short runs; the cost of a reset is in steps. */
    double commits_per_1000;
    double instructions;        /* Per step; 0 if the system has no instruction counter. */
    size_t bytes;               /* The size of the cluster. */
    struct violation violation; /* The first one in any of the runs. */
    bool is_settled; /* The timings agree, and no other process took CPU time from them. */
};

void step_measure(struct simulator *s, uint32_t nodes, bool quick, struct step_measure *m);

/* Returns the nanoseconds that copying a node of `size` bytes takes, as the model checker does it;
 * 0 if memory is exhausted. */
double step_measure_copy(size_t size);

#endif
