/* other_verdicts.h - the verdicts of check-machine, explore, detect and bench. */
#ifndef OTHER_VERDICTS_H
#define OTHER_VERDICTS_H

#include "search/bench/bench_step.h"
#include "search/bench/detect.h"
#include "search/campaign/verdict.h"
#include "search/conformance/machine_suite.h"
#include "search/explore/explore.h"
#include "search/explore/initial_state.h"

/* `missing` is why the test was skipped, or nullptr. */
void verdict_add_machine_test(struct verdict *v, const char *missing,
                              const struct machine_test_result *result);
/* Adds an error unless the start of a search was reached. `path` is that of its scenario, or nullptr. */
void verdict_add_initial_state(struct verdict *v, enum initial_state_outcome outcome,
                               const char *node, const char *path);
/* The triage has added a failure already. */
void verdict_add_exploration(struct verdict *v, enum explore_end end);
void verdict_add_detection(struct verdict *v, const struct detection *d);
void verdict_add_step_measure(struct verdict *v, const struct step_measure *m);

#endif
