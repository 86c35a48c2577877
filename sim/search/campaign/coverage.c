/* coverage.c - records the hit-count buckets of each coverage point. */
#include "coverage.h"

void coverage_add(struct coverage *c, const uint64_t counts[COVERAGE_POINT_COUNT]) {
    c->runs++;
    for (int i = 0; i < COVERAGE_POINT_COUNT; i++) {
        if (counts[i] == 0) continue;
        uint64_t bucket = (uint64_t)1 << (63 - __builtin_clzll(counts[i]));
        if ((c->buckets[i] & bucket) == 0) c->newest = c->runs;
        c->buckets[i] |= bucket;
    }
}

bool coverage_is_full(const struct coverage *c, uint32_t idle) {
    for (int i = 0; i < COVERAGE_WANTED_COUNT; i++)
        if (c->buckets[i] == 0) return false;
    return c->runs - c->newest >= idle;
}
