/* divergence.h - finds out by trials why two runs of a seed differ, and how to reproduce the failure.
 *
 * A trial runs the seed in a fresh process, perhaps after other seeds. If trials of the seed alone
 * differ from each other, the node depends on something in its process, such as addresses. If they
 * agree with each other but not with the failed run, state may have leaked from earlier runs. The
 * seeds that the failing process had run before are then run first, and reduced to those that are
 * needed. */
#ifndef DIVERGENCE_H
#define DIVERGENCE_H

#include "outcome.h"
#include "seed_list.h"

struct trial_request {
    const struct seed_list *after; /* These seeds run first. */
    bool is_traced;
    double deadline; /* By clock_seconds(). */
};

struct trial_result {
    bool has_run;                 /* False: an earlier seed has crashed the process. */
    struct run_end first, second; /* They are equal unless the seed is run twice. */
    /* The first step in which this trial differs from the first trial; 0: unknown. */
    uint64_t difference_step;
};

struct diagnosis_input {
    const struct divergence *divergence;
    const struct seed_list *earlier; /* The seeds that the process of the failed run had run. */
    double seconds;                  /* The time limit of all trials. */
    /* Returns false if the trial did not finish, which ends the diagnosis. */
    bool (*run_trial)(void *context, const struct trial_request *, struct trial_result *out);
    void *context;
};

enum divergence_cause {
    CAUSE_UNKNOWN,
    CAUSE_PROCESS,      /* Equal trials have different results. */
    CAUSE_EARLIER_RUNS, /* State leaks from one run into the next. */
    CAUSE_TRACING       /* The node behaves differently when it is traced. */
};

/* A diagnosis without trials is all zeros. */
struct diagnosis {
    enum divergence_cause cause;
    bool is_cut_short; /* A trial did not finish. */
    /* The trials of the seed alone, and those of them that reproduced the finding. */
    uint32_t fresh_runs, fresh_matches;
    bool do_fresh_runs_differ;
    struct run_end fresh;     /* The first of them. */
    uint64_t difference_step; /* Where the cause first shows; 0: unknown. */
    /* The best way to reproduce the finding is to run the seed after these. */
    struct seed_list after;
    uint32_t trials, reproductions; /* How often that was tried, and succeeded. */
    bool is_reliable;               /* It always succeeded, and no trial depended on chance. */
};

void divergence_diagnose(const struct diagnosis_input *input, struct diagnosis *out);

#endif
