/* pass_order.h - test-case reduction: makes a failing scenario shorter and simpler while it keeps its
 * failure signature.
 *
 *     drop.c                removes statements by delta debugging: spans of halving size, then pairs
 *     outline.c             replaces a long span by its elections and faults
 *     simplify_schedule.c   removes times and syncs, and merges deliveries
 *     simplify_timers.c     removes and names the ticks of a hosted node
 *     simplify_snapshots.c  replaces commands by snapshots
 *     simplify_cluster.c    removes nodes
 *     simplify_arguments.c  lowers arguments and settings
 *     simplify_commands.c   simplifies the commands and queries of the state machine
 *     restructure.c         changes settings, nodes and statements together
 *     expansion.c           turns the rounds and elections of a liveness phase into actions
 *     annotate.c            renames nodes and operations, and adds a title and comments
 *
 * Each pass builds candidates and submits them to the shrinker (shrinker.h). The result is a local
 * minimum, so strategy.h has several searches, and keeps the best result. */
#ifndef PASS_ORDER_H
#define PASS_ORDER_H

#include "search/shrink/engine/shrinker.h"

/* Reduces the scenario until no pass makes progress or shrink_is_over(), and gives it short names.
 * REQUIRES: shrink_begin() has returned true. */
void shrink_run(struct shrinker *k);
/* Counts the statements other than the head, comments and expectations. */
size_t shrink_length(const struct scenario *s);

#endif
