/* shrink_choices.h - shortens a failing run by editing its choices, before it is recorded.
 *
 * A node with its own timers and tasks reacts to the removal of one action by sending other packets
 * at other times, so the later statements of a scenario no longer fit. A run has no such problem:
 * whatever its choices are, the engine delivers what is sent and fires what is due.
 *
 * Each label and subject reads its own stream of the recorded answers. Removing one fault therefore
 * leaves the latencies of other links, and the faults of other nodes, in their order. */
#ifndef SHRINK_CHOICES_H
#define SHRINK_CHOICES_H

#include "trial.h"

/* The smallest run so far. */
struct shrunk_run {
    struct cluster_config config;
    struct choice_list record; /* Owned; free `items`. */
    uint64_t cost;             /* The steps that a scenario of it would have to repeat. */
};

/* Searches for a shorter run with the same failure. Returns false, with nothing to free, if the run
 * does not have that failure, has too many choices, or if there is no memory. */
bool shrink_choices(struct trials *trials, const struct cluster_config *config,
                    const struct choices *choices, const struct signature *failure,
                    struct shrunk_run *out);

#endif
