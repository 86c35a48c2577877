/* delay_comparison.h - finds the delay of a task that state of an earlier run has moved.
 *
 * A delay is selected by counting preemption points. Code that locks only on its first use shifts that
 * count, and is often the very place of the delay in a fresh process. */
#ifndef DELAY_COMPARISON_H
#define DELAY_COMPARISON_H

#include "nondeterminism.h"
#include "search/campaign/campaign.h"

/* Runs the seed alone and after earlier runs, and sets `moved_delay` if a delay differs before anything
 * else does. REQUIRES: the nondeterminism is diagnosed. */
void delay_comparison_run(const struct campaign *c, uint64_t seed, struct nondeterminism *n);

#endif
