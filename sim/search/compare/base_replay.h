/* base_replay.h - asks whether the base has the bug that a shrunk scenario shows in the node.
 *
 * The base may need other sizes and times (near_settings.h) to reach the same bug, one more or one fewer timeout, or other
 * random numbers. It therefore also plays such variations of a short scenario. No variation changes an option of the node. */
#ifndef BASE_REPLAY_H
#define BASE_REPLAY_H

#include "differential.h"
#include "run/scenario/scenario.h"
#include "search/campaign/campaign_parameters.h"

struct base_replay {
    const struct campaign *base;
    struct scenario *scenario;     /* Only the workers change their copies. */
    const struct outcome *outcome; /* That of the node. */
};

struct base_replay_result {
    enum base_answer answer;
    enum base_outcome outcome;
    uint64_t steps;
};

/* Returns false after Ctrl-C, or with os_error set. */
[[nodiscard]] bool base_replay_run(const struct base_replay *replay,
                                   struct base_replay_result *out);

#endif
