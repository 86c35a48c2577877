/* coverage_hooks.h - whether the libraries can be preempted between basic blocks. */
#ifndef COVERAGE_HOOKS_H
#define COVERAGE_HOOKS_H

#include "runtime_objects.h"

/* True if a library was compiled with -fsanitize-coverage=trace-pc. Any branch on config.is_tracing
 * would then move the preemption points, so a node must see the same value in all runs. */
extern bool coverage_counts_blocks;
void coverage_scan(void); /* Sets it from runtime_objects. */

#endif
