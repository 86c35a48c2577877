/* trial_phase.h - takes the place of the faults in a run of an executable that has no steps. It tries what a short run
 * could miss, and what a wrong description or client gets wrong: reads of an absent key, and a change of the leader. */
#ifndef TRIAL_PHASE_H
#define TRIAL_PHASE_H

#include "cluster/world/cluster.h"

/* The phase waits for a new leader for at most so many election timeouts, and for a read half as long. */
constexpr int TRIAL_TIMEOUTS_MAX = 30;

struct trial_phase {
    struct cluster *cluster;
    /* Observes the last event of the cluster. Returns false if the run ends with it. */
    bool (*observe)(void *context);
    void *context;
    kv_id failed_read; /* No node has served a read like this one, which ends the run; 0: none. */
    uint64_t failover_us; /* The time in which an isolated leader was replaced; 0: it is unknown. */
};

bool trial_phase_is_due(const struct cluster *c);
/* Includes the setup phase. Returns false if the run has ended. */
[[nodiscard]] bool trial_phase_run(struct trial_phase *);

#endif
