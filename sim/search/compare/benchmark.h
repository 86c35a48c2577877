/* benchmark.h - measures what the benchmarks (benchmark_table.h) cost one build. The figures are
 * those of the simulation, so they are the same on every machine. */
#ifndef BENCHMARK_H
#define BENCHMARK_H

#include "benchmark_scenario.h"
#include "search/campaign/outcome.h"

enum figure {
    /* In microseconds, without the waits for unserved requests. A run that never recovers counts at its limit. */
    FIGURE_TIME,
    FIGURE_PACKETS, /* Those that were sent. */
    FIGURE_BYTES,   /* The size of those packets. */
    FIGURE_SYNCS,
    FIGURE_DISK,       /* The bytes on all disks at the end. */
    FIGURE_DISK_MAX,   /* The most bytes on one disk, at any of its syncs or at the end. */
    FIGURE_ELECTIONS,  /* Those that were won, in hundredths, because their mean is small. */
    FIGURE_UNANSWERED, /* The requests without any reply at the end, also in hundredths. */
    FIGURE_UNSERVED,   /* The requests that have not succeeded in time, in hundredths. */
    FIGURE_COUNT
};

constexpr int BENCHMARK_SEEDS_MAX = 32;
constexpr int BENCHMARK_NEEDS_SIZE = 80;

struct benchmark_run {
    uint64_t seed, figures[FIGURE_COUNT];
    uint64_t elapsed_us; /* The whole measured time. */
    uint32_t requests;   /* Those that it has waited for. */
    uint32_t refused;    /* The commands among them that were refused. */
    bool has_recovered;
    bool is_at_limit; /* A limit of raftsim has ended it, such as that of the length of a log. */
    bool has_failed;  /* The node has crashed or panicked, or the run has broken a promise to it. */
};

/* A run in which a check has failed, or a node has died or hung, even during the set-up. */
struct benchmark_failure {
    uint64_t seed;
    bool is_checked; /* As for benchmark_scenario(). */
    char signature[OUTCOME_SIGNATURE_MAX];
};

/* The runs of one benchmark. It is all zeros at first. */
struct benchmark {
    uint32_t seeds_wanted; /* The caller raises it, up to BENCHMARK_SEEDS_MAX. */
    uint32_t seeds;        /* The seeds from 1 up to this one have run. */
    uint32_t run_count;    /* Those of them that got through the set-up. */
    struct benchmark_run runs[BENCHMARK_SEEDS_MAX];
    uint32_t failure_count;
    struct benchmark_failure failures[2 * BENCHMARK_SEEDS_MAX];
    char needs[BENCHMARK_NEEDS_SIZE]; /* Why a seed has no run. It completes "needs ...". */
    bool is_impossible;               /* No further seed will run. */
};

/* The means of such runs. */
struct benchmark_figures {
    uint64_t runs, unrecovered, means[FIGURE_COUNT];
};

/* Runs the wanted seeds that have not run yet. Returns false after Ctrl-C, or with os_error set. */
[[nodiscard]] bool benchmarks_run(const struct campaign *c,
                                  struct benchmark benchmarks[BENCHMARK_COUNT]);
struct benchmark_figures benchmark_figures(const struct benchmark *b);

/* The timeouts with which a node runs the benchmarks. */
struct benchmark_timing {
    uint64_t election_us_min, election_us_max, heartbeat_us;
};
struct benchmark_timing benchmark_timing(const struct node_impl *impl);

#endif
