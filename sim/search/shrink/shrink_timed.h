/* shrink_timed.h - shrinks a scenario of timed_scenario.h from coarse to fine: the settings, the load, whole
 * kinds of faults, the stalls by their places, and then single statements.
 *
 * Each removal changes the timing of what follows. So a candidate that passes is tried again in variants, which
 * have other seeds and slightly moved faults. */
#ifndef SHRINK_TIMED_H
#define SHRINK_TIMED_H

#include "shrinker.h"

/* Replaces the scenario by a variant that has k->failure. Returns false if the trials end before one does. */
bool shrink_timed_reproduce(struct shrinker *k);
/* REQUIRES: the scenario has k->failure. */
void shrink_timed_run(struct shrinker *k);

#endif
