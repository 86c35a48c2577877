/* shrink.h - test-case reduction: makes a failing scenario shorter and simpler while it keeps its
 * failure signature.
 *
 *     shrink.c              removes statements by delta debugging: spans of halving size, then pairs
 *     simplify_schedule.c   removes times, syncs and ticks, and merges deliveries
 *     simplify_cluster.c    removes nodes
 *     simplify_arguments.c  lowers arguments and settings
 *     simplify_commands.c   simplifies the commands and queries of the state machine
 *     annotate.c            renames nodes and operations, and adds a title and comments
 *
 * Each pass builds candidates and submits them to shrink_try() (shrinker.h). The result is a local
 * minimum, so shrink_driver.c runs several strategies and keeps the best result. */
#ifndef SHRINK_H
#define SHRINK_H

#include "shrinker.h"

/* Reduces the scenario until no pass makes progress or shrink_is_over(). Then adds short names, a
 * title, comments and the expected violation. REQUIRES: shrink_begin() has returned true.
 * Returns false if the result breaks a guarantee that the input kept, and must not be shown. */
bool shrink_run(struct shrinker *k);
/* Counts the statements other than the head, comments and expectations. */
size_t shrink_length(const struct scenario *s);

#endif
