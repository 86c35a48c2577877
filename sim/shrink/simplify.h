/* simplify.h - reduction passes that replace statements by simpler ones. shrink.c orders them. */
#ifndef SIMPLIFY_H
#define SIMPLIFY_H

#include "shrinker.h"

/* ---- simplify_schedule.c ---- */

/* Removes all times at once, or none. */
void simplify_all_times(struct shrinker *k);
/* Removes every time that the failure does not need. This takes many replays, so it runs last. */
void simplify_times(struct shrinker *k);
/* Lets writes become durable by themselves, and hosted nodes finish their events. */
void simplify_syncs(struct shrinker *k);
/* For a hosted node, replaces its ticks by `timeout` and `heartbeat`, and then removes its syncs. */
void simplify_hosted(struct shrinker *k);
/* Replaces deliveries whose order does not matter by `settle` or `deliver all`. */
void simplify_deliveries(struct shrinker *k);

/* ---- simplify_cluster.c ---- */

/* Removes each node that the failure does not need, and renumbers the others. */
void simplify_nodes(struct shrinker *k);
/* For a finding in a state machine, tries a scenario with one leader and a network without faults. */
void simplify_machine(struct shrinker *k);

/* ---- simplify_arguments.c ---- */

/* Omits optional arguments, and replaces faults by milder ones. */
void simplify_arguments(struct shrinker *k);
/* Rounds the numbers in settings, and lowers the counts of `undo`. This runs last, too. */
void simplify_numbers(struct shrinker *k);
/* Lowers the setting compact-after. */
void simplify_compaction(struct shrinker *k);

#endif
