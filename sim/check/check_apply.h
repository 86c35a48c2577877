/* check_apply.h - state machines and acknowledgements agree with the committed chain:
 * state-machine-safety (5.4.3) and acknowledged (8). */
#ifndef CHECK_APPLY_H
#define CHECK_APPLY_H

#include "observation.h"
#include "shadow.h"

/* FACT_APPLY: true if no state machine has applied the entry before. */
bool check_apply_entry(struct checks *k, const struct observation *o);
/* FACT_RESTORE */
void check_apply_snapshot(struct checks *k, const struct observation *o);
/* FACT_ANSWER. Returns the index that the answer shows to its client; 0: none. */
uint64_t check_apply_answer(struct checks *k, const struct observation *o);
/* The state machine of a node that reports has become `state`, which should be that of `index`. */
void check_apply_state(struct checks *k, node_id id, uint64_t index, uint64_t state);
/* Compares what nodes that report have applied or skipped with what is committed at those indexes. */
void check_apply_committed(struct checks *k);
/* Called after each step of a node that has a rollback. */
void check_apply_rollback(struct checks *k, const struct observation *o);

#endif
