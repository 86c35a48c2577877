/* scenario_batch.h - runs scenario jobs in parallel and reports their results in order, so that they are
 * the same for any number of workers.
 *
 * The seeds of a job are split into slices, so that a single scenario also uses several workers. Each slice gets a
 * new process, and so a new program, because no job may depend on what another one has left there. */
#ifndef SCENARIO_BATCH_H
#define SCENARIO_BATCH_H

#include "job.h"

struct scenario_batch {
    /* All have the same hang_seconds. One without a scenario is not run, and has an empty result. */
    const struct job *jobs;
    size_t count;
    uint32_t workers; /* 1..CAMPAIGN_WORKERS_MAX; 0: the jobs run in this process. */
    /* The jobs are raftsim's own tests, with one seed each. They may share a process, so whoever gets a
     * result must ask confirmation_has_failed(). */
    bool is_suite;
    /* Each slice gets a copy of this observer, whose struct has that size; may be nullptr. */
    const struct observer *observer;
    size_t observer_size;
    /* Called for each job, in their order, with the sums of its slices and the end of the last one. False
     * ends the batch. */
    bool (*finished)(void *context, size_t job, const struct job_result *result,
                     const struct observer *observer);
    void *context;
    uint64_t rest_runs,
        rest_steps; /* Set by scenario_batch_run(): of jobs that were interrupted. */
};

/* Returns false after Ctrl-C, if `finished` does, or with os_error set. */
[[nodiscard]] bool scenario_batch_run(struct scenario_batch *batch);

#endif
