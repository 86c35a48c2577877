/* timed_passes.h - shrinks a scenario of timed_scenario.h from coarse to fine: its beginning, the short
 * delays, whole kinds of faults, the stalls by their places, and then single statements. Each candidate has
 * variants (timed_variant.h). */
#ifndef TIMED_PASSES_H
#define TIMED_PASSES_H

#include "search/shrink/engine/shrinker.h"

/* Replaces the scenario by a variant that has k->failure. Variant 0 is the scenario itself. Returns false if none
 * from `first` to before `end` has it, or if the trials end before. */
[[nodiscard]] bool shrink_timed_reproduce(struct shrinker *k, size_t first, size_t end);
/* REQUIRES: the scenario has k->failure. */
void shrink_timed_run(struct shrinker *k);

/* The same for an executable, whose replays are so costly that there is time for only about a hundred. */
void shrink_server_run(struct shrinker *k);

/* Both use these passes. Each candidate has up to that many variants (timed_variant.h). */
bool timed_is_noise(const struct shrinker *k, const struct statement *s);
void timed_remove_beginning(struct shrinker *k, size_t variants);
void timed_sweep(struct shrinker *k, size_t variants);
void timed_round_times(struct shrinker *k);
void timed_name_places(struct shrinker *k);
/* Adjacent crashes of all nodes become `crash all`, restarts of all that are down `restart all`, and cuts shorter. */
void timed_join_nodes(struct shrinker *k);
/* Replaces the numbers of nodes by roles, if the scenario then still fails. No other pass can follow it. */
void timed_use_roles(struct shrinker *k);

#endif
