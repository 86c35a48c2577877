/* campaign.h - runs many seeds in a pool of workers (worker_pool.h) and combines their results.
 *
 * The parent merges the results in seed order and stops at the first finding, so the result is the
 * same for any number of workers. If a worker crashes or hangs, the seed that it ran is a finding,
 * and a new worker replaces it. If a signal from outside kills a worker, there is no finding: its
 * slice of seeds is run again.
 *
 * The time limit and an interrupt cut off the runs in progress, which neither pass nor fail. The time
 * limit waits for a run that has stopped making progress. All finished runs count, so with several
 * workers the seeds of the result may have gaps. */
#ifndef CAMPAIGN_H
#define CAMPAIGN_H

#include "base/os/os_error.h"
#include "campaign_parameters.h"
#include "claims/scope.h"
#include "outcome.h"
#include "run/seed/trace.h"
#include "tally.h"
#include "time_use.h"

/* A run that was cut off after it had taken much longer than the others. */
struct slow_seed {
    uint64_t seed, steps;
    double seconds;
};
constexpr int CAMPAIGN_SLOW_SEEDS_MAX = 8;

struct campaign_result {
    struct tally tally;
    struct campaign_scope scope;
    uint64_t seed_last; /* The last seed whose run is part of the tally. */
    uint64_t seed_next; /* The first seed whose run is not. */
    uint64_t gaps;      /* The number of seeds before seed_last whose runs are not. */
    struct slow_seed slow_seeds[CAMPAIGN_SLOW_SEEDS_MAX]; /* The lowest ones. */
    uint32_t slow_seed_count;
    /* The tally has the run of CAMPAIGN_TRIAL_SEED besides those seeds, and that run has failed. */
    bool has_trial, has_failed_trial;
    uint64_t findings;
    uint64_t known; /* Runs that ended in a known finding. They are not failures of the tally. */
    uint64_t continued; /* Runs that have continued past a harmless finding, however they ended. */
    /* Runs that campaign_tolerates(), which are no failures either, and the first of them. */
    uint64_t undecided, undecided_seed;
    char undecided_reason[sizeof(struct run_result){0}.reason];
    uint64_t kills;           /* Workers that were killed from outside, and replaced. */
    bool is_covered;          /* The campaign ended because of until_covered. */
    bool is_interrupted;      /* By Ctrl-C or SIGTERM. */
    bool lacks_counts;        /* A merged shard has counted only a part of the cases. */
    bool is_failed;           /* A worker could not be started. */
    struct os_error error;    /* The cause of that failure. */
    bool has_invalid_seed;    /* The overrides make the configuration of a seed invalid. */
    uint64_t invalid_seed;    /* That seed; the campaign ended before it. */
    char invalid_reason[120]; /* The problem with its configuration. */
    bool has_other_bytes;     /* Two runs of a seed have differed only in the bytes of packets. */
    const struct time_use *time_use; /* Borrowed from the watcher. */
};

/* The functions that campaign_run() calls: for each new finding, in the order of the seeds; for each
 * run that has ignored signatures; for each run that no finding has ended, with its virtual time;
 * for each worker that was killed from outside; and several times a
 * second with the progress. All but the first may be nullptr. */
struct campaign_watcher {
    void (*failed)(void *context, const struct campaign *, const struct outcome *,
                   const struct outcome_origin *);
    void (*ignored)(void *context, uint64_t seed, const struct ignored *);
    void (*ended)(void *context, uint64_t seed, uint64_t clock_us);
    void (*killed)(void *context, uint64_t seed, int signal_number);
    void (*progress)(void *context, const struct campaign *, const struct tally *, double seconds);
    void *context;
    struct time_use *time_use; /* Gets the time of the workers; may be nullptr. */
    bool
        begins_with_trial; /* CAMPAIGN_TRIAL_SEED runs before the seeds, which do not include it. */
};

/* Stops early if interrupt_signal is set. */
void campaign_run(const struct campaign *campaign, const struct campaign_watcher *watcher,
                  struct campaign_result *out);

#endif
