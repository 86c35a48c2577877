/* mutation.h - turns a plan into a branch of its run. */
#ifndef MUTATION_H
#define MUTATION_H

#include "plan.h"

/* True if the plan has room for another phase at that step. */
bool mutation_may_branch(const struct plan *plan, uint32_t step);
/* Keeps the run up to that step, and continues from there with a short phase that has a new seed and new
 * probabilities. `busy_steps` of those steps count toward the length of the plan. */
void mutation_branch(struct plan *plan, uint32_t step, uint32_t busy_steps, uint64_t *random);

#endif
