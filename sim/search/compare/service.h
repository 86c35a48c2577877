/* service.h - finds poor service without a base, by comparing the cells of one build (benchmark_table.h) with each other.
 *
 * A cell may cost as much as the same activity in a healthy cluster, plus what its condition must cost any Raft, plus a margin.
 * Each cell first gets one or two seeds. If one exceeds a limit, the cell and its reference get more, and most of those must
 * exceed it too. So a healthy node costs little, and one unlucky seed causes no warning. */
#ifndef SERVICE_H
#define SERVICE_H

#include "benchmark.h"

/* The runs are borrowed from the benchmarks. */
struct poor_service {
    size_t benchmark, reference; /* Their indexes. */
    const struct benchmark_run *run;
    const struct benchmark_run *reference_run; /* nullptr: the limit does not depend on a run. */
    enum figure figure;
    double limit; /* In the unit of the figure. */
};

/* One fault shows in many cells, so an activity has at most one of these, and so have related conditions. */
struct service_result {
    size_t count;
    struct poor_service poor[BENCHMARK_ACTIVITY_COUNT];
};

/* Both return false after Ctrl-C, or with os_error set. The first also runs any other seeds that are wanted, and leaves out the
 * conditions of an activity that not even a healthy cluster completes. The second needs the runs of the first. */
[[nodiscard]] bool service_run_cells(const struct campaign *c,
                                     struct benchmark benchmarks[BENCHMARK_COUNT]);
bool service_find_poor(const struct campaign *c, struct benchmark benchmarks[BENCHMARK_COUNT],
                       struct service_result *out);

/* Returns true if more than `share` of the cell's runs exceed one of its limits. */
bool service_judge(const struct benchmark benchmarks[BENCHMARK_COUNT], size_t cell,
                   const struct benchmark_timing *timing, double share, struct poor_service *out);

#endif
