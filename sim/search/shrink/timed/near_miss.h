/* near_miss.h - edits a scenario that breaks another rule, until it has the wanted failure.
 *
 * One bug can break several rules, and a run ends at the first. If a node has lost an entry, its own election shows a
 * log that is too short, but another node's election shows a wrong vote. So a scenario with the other failure
 * usually reaches the bug, which is the rare part, and differs only in what follows. */
#ifndef NEAR_MISS_H
#define NEAR_MISS_H

#include "search/shrink/engine/shrinker.h"

/* Replaces the scenario by one that has k->failure, and differs in one election or lacks one statement. Returns false
 * if there is none. REQUIRES: the scenario is an accepted candidate, which has had another failure. */
[[nodiscard]] bool near_miss_correct(struct shrinker *k);

#endif
