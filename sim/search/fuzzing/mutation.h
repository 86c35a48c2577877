/* mutation.h - turns a plan into a branch of its run. */
#ifndef MUTATION_H
#define MUTATION_H

#include "run/seed/plan.h"

/* Each branch repeats its prefix. After a longer one, it reaches less rare code per step than a fresh run. */
enum { MUTATION_STEP_MAX = 1200 };

/* True if that step is early enough, and the plan has room for another phase there. */
bool mutation_may_branch(const struct plan *plan, uint32_t step);
/* Keeps the run up to that step, and continues from there with a phase that has a new seed and new
 * probabilities. `busy_steps` of those steps count toward the length of the plan. */
void mutation_branch(struct plan *plan, uint32_t step, uint32_t busy_steps, uint64_t *random);

#endif
