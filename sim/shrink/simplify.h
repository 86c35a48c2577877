/* simplify.h - reduction passes that simplify statements: fewer nodes, no times, lower arguments,
 * and one `settle` for many deliveries. */
#ifndef SIMPLIFY_H
#define SIMPLIFY_H

#include "shrinker.h"

/* Runs each of the cheap passes once. */
void simplify_run(struct shrinker *k);
/* Removes every time that the failure does not need. This takes many replays, so it runs last. */
void simplify_times(struct shrinker *k);
/* Rounds the numbers in settings. This runs last, too. */
void simplify_numbers(struct shrinker *k);
/* The measure of progress: mainly the number of statements, and then their optional arguments. */
size_t simplify_weight(const struct scenario *s);
/* For a hosted node, replaces its ticks by `timeout` and `heartbeat`, and its syncs by a disk that
 * needs none. simplify_run() includes it. */
void simplify_hosted(struct shrinker *k);
/* For a finding in a state machine, tries a scenario with one leader and a network without faults.
 * simplify_run() includes it, too. */
void simplify_machine(struct shrinker *k);

#endif
