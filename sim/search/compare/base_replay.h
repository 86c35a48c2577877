/* base_replay.h - asks whether the base has the bug that a shrunk scenario shows in the node.
 *
 * If the timing has changed, the base may need one more or one fewer timeout to reach the same bug,
 * or other random numbers. The base can therefore also be tried on variations of the scenario, each
 * with one small edit. */
#ifndef BASE_REPLAY_H
#define BASE_REPLAY_H

#include "differential.h"
#include "run/scenario/scenario.h"
#include "search/campaign/campaign_parameters.h"

struct base_replay {
    const struct campaign *base;
    struct scenario *scenario;     /* Only the workers change their copies. */
    const struct finding *finding; /* That of the node. */
    bool tries_variations;
};

/* Adds the steps of its runs to `steps`. Returns false after Ctrl-C, or with os_error set. */
bool base_replay_run(const struct base_replay *replay, enum base_outcome *out, uint64_t *steps);

#endif
