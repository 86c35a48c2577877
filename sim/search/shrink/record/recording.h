/* recording.h - repeats a run and records its actions as a scenario in mode manual. */
#ifndef RECORDING_H
#define RECORDING_H

#include "run/scenario/export.h"
#include "run/scenario/scenario_play.h"
#include "run/seed/saved_run.h"
#include "search/campaign/campaign.h"
#include "search/shrink/engine/signature.h"

/* The outcome of a recorded run. */
struct recording {
    struct cluster_config config;
    struct scenario scenario; /* Owned by the caller. */
    struct signature failure;
    uint64_t events;
    uint64_t traffic;      /* A hash of the packets that were delivered, dropped or duplicated. */
    bool has_ended_faults; /* It has reached the liveness phase. */
    bool loses_failure;    /* A replay of the scenario has not shown that failure. */
};

/* Records the run of a configuration. The title is copied. */
void recording_of_run(struct simulator *s, const struct cluster_config *config,
                      struct choices *choices, const char *title, struct recording *out);
/* The same for the actions of a saved run, which has its choices too. They are not worth a search
 * for a liveness phase that is easy to shrink. */
void recording_of_saved_run(struct simulator *s, const struct cluster_config *config,
                            struct choices *choices, const char *title, struct recording *out);
/* Records a scenario of either mode, including its `start` statements. */
void recording_of_scenario(struct simulator *s, const struct scenario *scenario, uint64_t seed,
                           struct recording *out);
/* Records a shrunk scenario with the actions of its liveness phase, which another such phase follows. */
void recording_with_liveness_actions(struct simulator *s, const struct scenario *scenario,
                                     struct recording *out);
/* Records a shrunk scenario with the names of its requests, and leaves the cluster at its end. */
void recording_with_names(struct simulator *s, const struct scenario *scenario,
                          struct recording *out);
/* True if the scenario has the failure of its run or, without one, the same packets. */
bool recording_repeats_run(struct simulator *s, const struct recording *recording);
/* Returns the failure, if any, of that variation of a shrunk scenario (variation.h). */
struct signature recording_try_seed(struct simulator *s, const struct scenario *scenario,
                                    uint64_t seed);

#endif
