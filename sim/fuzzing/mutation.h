/* mutation.h - the ways in which the fuzzer changes a plan. */
#ifndef MUTATION_H
#define MUTATION_H

#include "plan.h"

/* Gives a few knobs new values, also those of the node's options. The whole run changes. */
void mutation_turn_knobs(struct plan *plan, uint32_t option_count, uint64_t *random);
/* Keeps the run up to a random step, which it returns, and continues from there with a short phase
 * that has a new seed and up to three new probabilities. */
uint32_t mutation_branch(struct plan *plan, uint64_t *random);

#endif
