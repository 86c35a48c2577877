/* check_log.h - the logs in memory: leader-append-only and log-matching (5.3), snapshots
 * (state-machine-safety), and the comparison of a log with its shadow. */
#ifndef CHECK_LOG_H
#define CHECK_LOG_H

#include "observation.h"
#include "shadow.h"

/* A step that is not quiet: carries its declared changes over to the shadow of the memory log. */
void check_log_step(struct checks *k, const struct observation *o);
/* The same for a node that reports its log. o->changed_from is a hint, which this corrects. */
void check_log_report(struct checks *k, struct observation *o);
/* The shadow of the memory log becomes a copy of the durable one. */
void check_log_start(struct checks *k, const struct observation *o);
/* A script has filled the disk of a node that has not taken a step. */
void check_log_fill(struct checks *k, const struct observation *o);
void check_log_compare(struct checks *k, const struct observation *o);

#endif
