/* short_runs.h - looks for the failure of a long run in shorter runs that resemble it.
 *
 * Some long runs hardly shrink, because each of their packets and timers depends on all earlier ones.
 * Another run with the same failure often does. A run is far more likely to have that failure if it
 * keeps the settings and the fault rates of the first one, so only its random seed, its length and some limits differ.
 * The shortest runs come first, and each length gets an equal share of the work. */
#ifndef SHORT_RUNS_H
#define SHORT_RUNS_H

#include "search/shrink/engine/trial.h"

struct short_run {
    uint64_t seed;  /* Of its choices. */
    uint32_t steps; /* 0: there is no such run. */
};

struct short_runs {
    /* The caller sets these. The pointers are borrowed, and describe the long run. */
    const struct node_impl *impl;
    const struct cluster_config *config;
    const struct choices *choices; /* They must come from choices_random(). */
    const struct signature *failure;
    uint64_t events;
    bool has_ended_faults; /* It has failed in the liveness phase. */
    bool keeps_options;    /* Each run has its options of the node. */
    struct budget budget;  /* For all searches together. */

    uint64_t tried;
};

/* Returns the next run with that failure, or none once the budget is used up or the trials are stopped. */
struct short_run short_runs_next(struct short_runs *runs, struct trials *t);

void short_runs_draw(const struct short_runs *runs, struct short_run run,
                     struct cluster_config *config, struct choices *choices);

/* The data of a trial that runs a seed, and the `run` of its series. */
struct seed_trial {
    struct cluster_config config;
    struct choices choices;
    struct run_result result;
};
const struct violation *seed_trial_run(struct simulator *s, void *data);

#endif
