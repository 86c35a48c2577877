/* shrink_timed.h - shrinks a scenario of timed_scenario.h from coarse to fine: its beginning, the short
 * delays, whole kinds of faults, the stalls by their places, and then single statements. Each candidate has
 * variants (timed_variant.h). */
#ifndef SHRINK_TIMED_H
#define SHRINK_TIMED_H

#include "shrinker.h"

/* Replaces the scenario by a variant that has k->failure. Variant 0 is the scenario itself. Returns false if none
 * from `first` to before `end` has it, or if the trials end before. */
bool shrink_timed_reproduce(struct shrinker *k, size_t first, size_t end);
/* REQUIRES: the scenario has k->failure. */
void shrink_timed_run(struct shrinker *k);

#endif
