/* bench_checkpoint.h - the cost of checkpoints, for the benchmark. */
#ifndef BENCH_CHECKPOINT_H
#define BENCH_CHECKPOINT_H

#include "run/seed/run.h"

/* Means over the checkpoints of some runs. */
struct checkpoint_cost {
    double bytes, save_us, load_us;
};

struct checkpoint_measure {
    uint32_t nodes, count;
    struct checkpoint_cost cluster, checks;
};

void checkpoint_measure(struct simulator *s, uint32_t nodes, bool quick,
                        struct checkpoint_measure *out);

#endif
