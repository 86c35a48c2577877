/* coverage.h - determines whether the runs of a campaign still add coverage.
 *
 * A run adds coverage if it hits a coverage point (coverage_point.h) for the first time, or if its
 * number of hits falls into a new bucket. The buckets are powers of two. */
#ifndef COVERAGE_H
#define COVERAGE_H

#include <stdint.h>

#include "base/common/coverage_point.h"

struct coverage {
    uint64_t runs, newest; /* The number of runs, and the last that added coverage. */
    uint64_t buckets[COVERAGE_POINT_COUNT]; /* Bit i: some run had 2^i to 2^(i+1) - 1 hits. */
};

void coverage_add(struct coverage *c, const uint64_t counts[COVERAGE_POINT_COUNT]);
/* Returns true if every coverage point was hit, and the last `idle` runs added no coverage. */
bool coverage_is_full(const struct coverage *c, uint32_t idle);

#endif
