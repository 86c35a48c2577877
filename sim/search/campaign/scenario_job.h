/* scenario_job.h - runs a scenario with consecutive seeds until one fails. The job runs in a child
 * process, so a node that aborts, exits or hangs yields a finding at the current statement. */
#ifndef SCENARIO_JOB_H
#define SCENARIO_JOB_H

#include "campaign.h"
#include "run/scenario/scenario_play.h"
#include "supervisor.h"

/* The condition under which a run passes. */
enum scenario_job_verdict {
    JOB_AS_WRITTEN, /* The expectations of the file. */
    JOB_PASSED,     /* No check fires; expectations are ignored. */
    JOB_VIOLATED    /* The check `check` fires; expectations are ignored. */
};

struct scenario_job {
    const struct scenario *scenario;
    const struct node_impl *impl;
    uint64_t first, last;          /* Seeds, both included. */
    const struct seed_list *after; /* These run first, and their results are ignored; or NULL. */
    enum scenario_job_verdict verdict;
    enum check_id check;
    check_set enabled; /* Checks; 0: all. */
    uint32_t observe;  /* As in struct play_options. */
    uint32_t hang_seconds;
    bool is_quiet;       /* Discards the output of nodes, because an earlier job has printed it. */
    bool finds_leaks;    /* Repeats the first seed to see whether the heap grows. */
    bool is_repeated;    /* Runs the first seed twice, with the heap in another state. */
    bool screens_stalls; /* As in struct simulator. */
    /* Set by scenario_job_run_unforked(): no child process is used, even if the scenario expects a
     * crash. */
    bool is_unforked;
    const struct trace *trace; /* Observes the runs; may be NULL. */
    struct observer *observer; /* Observes them if there is no trace (single_run.h); may be NULL. */
    struct replica_states *machines; /* As in single_run.h; may be NULL. */
};

/* For observers of a job: returns the name that the scenario gave a client operation, or NULL. */
const char *scenario_job_name_of(const void *scenario, uint64_t operation);

/* Written by the child, in shared memory. */
struct scenario_job_result {
    struct subprocess_progress progress;
    struct cluster_place place;
    uint64_t seed;            /* The last seed that was run. */
    uint64_t runs;            /* The number of seeds that were run. */
    uint64_t steps, clock_us; /* Sums over them. */
    uint64_t leaked_bytes;    /* `finds_leaks`: the bytes that each run leaks. */
    uint64_t first_digest;    /* `is_repeated`: that of the first of the two runs. */
    struct play_result play;  /* The result of the last seed. */
    bool has_died;            /* The process crashed or hung; see `finding`. */
    struct finding finding;
    struct description description; /* The nodes after a failure, or an expected violation. */
    char table[8192];               /* The same as a table (node_table.h). */
};

/* For a caller with its own child: runs the job there, into zeroed shared memory, */
void scenario_job_run_in_child(const struct scenario_job *job, struct scenario_job_result *out);
/* and completes that result in the parent if the child has crashed or hung. */
void scenario_job_record_crash(const struct subprocess *child, struct scenario_job_result *r);

/* Runs a job to its end. Returns false after Ctrl-C, or with os_error set. */
bool scenario_job_run(const struct scenario_job *job, struct scenario_job_result *out);
/* The same with a result in shared memory, which an observer may read while the job runs. */
bool scenario_job_run_shared(const struct scenario_job *job, struct scenario_job_result *shared);
/* The same in this process, for a debugger. */
bool scenario_job_run_unforked(const struct scenario_job *job, struct scenario_job_result *out);

/* Returns true if the liveness phase did not reach its goal. */
static inline bool scenario_job_has_stalled(const struct scenario_job_result *r) {
    const struct violation *v = &r->play.violation;
    return r->play.outcome == PLAY_VIOLATED && v->is_found && v->check == CHECK_PROGRESS;
}
static inline bool scenario_job_has_failed(const struct scenario_job_result *r) {
    return r->has_died || r->play.outcome != PLAY_PASSED;
}

#endif
