/* scenario_batch.h - runs scenario jobs in parallel and reports their results in order, so that they are
 * the same for any number of workers.
 *
 * The seeds of a job are split into slices, so that a single scenario also uses several workers. Each slice gets a
 * new process, and so a new program, because no job may depend on what another one has left there. */
#ifndef SCENARIO_BATCH_H
#define SCENARIO_BATCH_H

#include "job.h"

/* The result of a job. */
struct batch_result {
    uint64_t runs, steps, clock_us;   /* Sums over the seeds up to the one that failed, if any. */
    uint64_t ignored_harm;            /* The same sum, of job_result.ignored_harm. */
    double seconds;                   /* Wall-clock time, summed over the processes. */
    const struct job_result *failure; /* nullptr: every seed passed. */
    guarantee_set broken;             /* As in the play_result of the last seed. */
    size_t broken_at;
    uint32_t skipped; /* The impossible actions of a regression test in the last seed. */
    struct result_warnings warnings;
    struct judged judged;
};

struct scenario_batch {
    const struct job *jobs; /* None is quiet, and all have the same hang_seconds. */
    size_t count;
    uint32_t workers; /* 1..CAMPAIGN_WORKERS_MAX; 0: the jobs run in this process. */
    /* Called for each job, in their order. */
    void (*finished)(void *context, size_t job, const struct batch_result *result);
    void *context;
    uint64_t rest_runs,
        rest_steps; /* Set by scenario_batch_run(): of jobs that were interrupted. */
};

/* Returns false, with os_error set, on failure. Stops early when interrupt_signal is set. */
[[nodiscard]] bool scenario_batch_run(struct scenario_batch *pool);

#endif
