/* job.h - runs a source of choices once, or a scenario with consecutive seeds until one fails. The
 * job runs in a child process, so a node that aborts, exits or hangs yields a finding. */
#ifndef JOB_H
#define JOB_H

#include "campaign.h"
#include "known.h"
#include "run/scenario/scenario_play.h"
#include "supervisor.h"

/* The condition under which a scenario passes. */
enum job_verdict {
    JOB_AS_WRITTEN, /* The expectations of the file. */
    JOB_PASSED,     /* No check fires; expectations are ignored. */
    JOB_VIOLATED    /* The check `check` fires; expectations are ignored. */
};

/* The observers are called in the child, so their results must reach the caller through shared memory
 * or a file. All pointers but `impl` may be nullptr. */
struct job {
    const struct node_impl *impl;
    check_set enabled;             /* Checks. For a scenario, 0 means all. */
    check_set named;               /* As in struct campaign. */
    bool passes_warnings;          /* The runs continue past early warnings. */
    const struct ignored *ignored; /* Besides those of the configuration or the scenario. */
    /* A run starts again past each harmless finding, and the next seed follows any other known one. A job with
     * a trace has no such list, because it would show each attempt; see job_find_ignored(). */
    const struct known_list *known;
    const struct known_entry *until; /* Its findings end a run, even if they are harmless. */
    uint64_t first, last;            /* Seeds, both included. */
    uint32_t hang_seconds;
    bool is_quiet;    /* Discards the output of nodes, because an earlier job has printed it. */
    bool is_unforked; /* For a debugger: it runs in this process, which a crash then ends. */
    const struct trace *trace; /* Observes the runs. Its ring is emptied first. */
    struct observer *observer;
    struct replica_states *machines; /* Receives their final states; in shared memory. */
    struct log_history *log_history; /* Set by job_run_shared(). */

    /* These apply without a scenario. A record of the choices must be in shared memory. */
    struct cluster_config config;
    struct choices choices;
    const struct campaign *campaign; /* Its seeds `after` run first. */
    /* Called in the child when the run has ended without a crash. */
    void (*conclude)(struct observer *observer, const struct cluster *c,
                     const struct run_result *result);

    /* These apply with one. */
    const struct scenario *scenario;
    const struct seed_list *after; /* These run first, and their results are ignored. */
    enum job_verdict verdict;
    enum check_id check;
    uint32_t observe; /* As in struct play_options. */

    bool finds_leaks;    /* Repeats the first seed to see whether the heap grows. */
    bool is_repeated;    /* Runs the first seed twice, with the heap in another state. */
    bool screens_stalls; /* As in struct simulator. */
};

/* Returns a quiet job for the campaign's seed. `record` may be nullptr. */
struct job job_of_seed(const struct campaign *c, uint64_t seed, struct choice_list *record);
/* Returns a quiet job for the scenario as it is written, with its own first seed. */
struct job job_of_scenario(const struct scenario *s, const struct node_impl *impl);

/* For observers of a job: returns the name that the scenario gave a client operation, or nullptr. */
const char *job_name_of(const void *scenario, uint64_t operation);

/* Written by the child, in shared memory. */
/* What the runs of a scenario have judged. Its statements can narrow the options. */
struct judged {
    struct case_counts cases;
    bool has_lost_track;
    check_set enabled;
    struct ignored ignored;
    enum level level;
    bool has_stopped_clients;
};

void judged_add(struct judged *sum, const struct judged *more);

struct job_result {
    struct subprocess_progress progress;
    struct cluster_place place;
    uint64_t seed; /* The last seed that was run. */
    bool has_failed;
    bool has_died; /* The process crashed or hung. */
    /* This differs from `has_failed` only for a scenario. There it means a death or a violation, even
     * an expected one. */
    bool has_finding;
    struct outcome outcome;        /* The end of the last run, even if that has passed. */
    struct passed_warnings passed; /* Those of that run, with `passes_warnings`. */
    /* By the index of their entries: the runs that have continued past a harmless finding, and those
     * before the last one that have ended in a known finding. */
    uint32_t accepted[KNOWN_ENTRIES_MAX];
    const struct known_entry *known; /* That of the last run of the second kind, or nullptr. */
    struct description description;  /* The nodes after a failure, or an expected violation. */

    /* These describe a scenario. */
    uint64_t runs;         /* The number of seeds that were run. */
    uint64_t ignored_harm; /* Those with a wrong outcome whose signature is ignored. */
    struct result_warnings warnings;
    struct judged judged;
    uint64_t steps, clock_us; /* Sums over them. */
    double seconds;           /* Set by scenario_batch.h: the time of all its processes. */
    uint64_t leaked_bytes;    /* `finds_leaks`: the bytes that each run leaks. */
    uint64_t first_digest;    /* `is_repeated`: that of the first of the two runs. */
    struct play_result play;  /* The result of the last seed. */
    char table[8192];         /* The description as a table (node_table.h). */
    char first_failure
        [OUTCOME_SIGNATURE_MAX]; /* See confirmation.h. Empty: this is the first run. */
};

/* For a caller with its own child: runs the job there, into zeroed shared memory, */
void job_run_in_child(const struct job *job, struct job_result *out);
/* and completes that result in the parent if the child has crashed or hung. */
void job_record_crash(const struct subprocess *child, struct job_result *r);

/* Runs a job to its end, and again if it is killed from outside. Returns false after Ctrl-C, or with os_error set. */
[[nodiscard]] bool job_run(const struct job *job, struct job_result *out);
/* The same with a result in shared memory, which an observer may read while the job runs. */
bool job_run_shared(const struct job *job, struct job_result *shared);

/* If the last run has ended in a known finding, this counts it and returns true. The next seed may then follow. */
bool job_pass_known(const struct job *job, struct job_result *r);

/* Adds the runs that the job has accepted to the counts of their entries. */
void job_count_known(const struct job_result *r, const struct known_list *known);

/* Returns all that the job's first seed ignores once it has passed its harmless findings. It runs that seed if any entry is harmless. */
struct ignored job_find_ignored(struct job job, const struct known_list *known);

#endif
