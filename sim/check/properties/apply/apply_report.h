/* apply_report.h - reports the violations of check_apply.c and check_acknowledged.c, with their evidence.
 *
 * Without logs, the first node to reach an index defines what is there, and it may be the one that is
 * wrong. A message therefore accuses the later node only if a commit or the node's own past proves that. */
#ifndef APPLY_REPORT_H
#define APPLY_REPORT_H

#include "check/rules/shadow.h"

/* ---- FACT_APPLY, before the applied index of the shadow changes ---- */

void apply_report_order(struct checks *k, const struct observation *o);
void apply_report_batch(struct checks *k, const struct observation *o,
                        const struct node_entry *second);
void apply_report_result(struct checks *k, const struct observation *o);
void apply_report_different(struct checks *k, const struct observation *o);
/* `skipped` is the last index before the applied one at which a command was executed. */
void apply_report_skipped(struct checks *k, const struct observation *o, uint64_t skipped);
void apply_report_uncommitted_entry(struct checks *k, const struct observation *o);

/* ---- what a node has applied, perhaps in an earlier step, against what is committed ---- */

void apply_report_uncommitted_command(struct checks *k, struct origin applied, uint64_t index,
                                      uint64_t command);
/* The first node to pass the index has not applied the command that is committed there. */
void apply_report_passed(struct checks *k, uint64_t index);

/* ---- snapshots ---- */

/* The restore has taken the entry at `lost` out of the state machine. */
void apply_report_rollback(struct checks *k, const struct observation *o,
                           const struct restore *restore, uint64_t lost);
void apply_report_incomplete(struct checks *k, const struct observation *o);
void apply_report_wrong_state(struct checks *k, const struct observation *o, uint64_t index,
                              uint64_t state);

/* ---- FACT_ANSWER ---- */

void apply_report_uncommitted_answer(struct checks *k, const struct observation *o);
/* The acknowledgement may be of an earlier step. */
void apply_report_unexecuted_answer(struct checks *k, uint64_t command, struct origin answer);

#endif
