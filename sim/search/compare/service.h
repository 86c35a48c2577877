/* service.h - finds poor service without a base, by comparing the benchmarks of one build with each other.
 *
 * Each comparison has a benchmark with a disturbance that Raft can hide from its clients, and a reference without it. */
#ifndef SERVICE_H
#define SERVICE_H

#include "benchmark.h"

enum { SERVICE_COMPARISON_COUNT = 7 };

struct poor_service {
    const char *symptom;         /* A sentence about the node. */
    size_t benchmark, reference; /* Their indexes. */
    enum figure figure;
    double value,
        reference_value; /* In the unit of the figure, but a time is that of one request. */
    uint64_t seed;       /* That of the run with `value`. */
    bool has_recovered;  /* The same run has reached its end. */
};

/* Asks for that many seeds of each benchmark that a comparison needs. */
void service_want_seeds(struct benchmark benchmarks[BENCHMARK_COUNT], uint32_t seeds);
/* Returns false if that comparison shows nothing, or lacks the runs for it. */
bool service_is_poor(const struct benchmark benchmarks[BENCHMARK_COUNT], size_t comparison,
                     uint64_t heartbeat_us, struct poor_service *out);

#endif
