/* scenario_repetition.h - runs the seed at which a scenario has failed again, with a trace, and
 * diagnoses a repetition that ends differently. repetition.h does the same for campaigns. */
#ifndef SCENARIO_REPETITION_H
#define SCENARIO_REPETITION_H

#include "app/output/scenario_report.h"
#include "common_options.h"
#include "tracing.h"
#include "trial_process.h"

/* Completes the report of a failure with its command and, unless it has been traced, with the results
 * of the repetition. They are valid until the next call. */
void scenario_repetition_run(const struct common_options *o, struct tracing *tracing,
                             struct scenario_report *report);

/* Runs the one seed of the job in a process that is a trial. */
void scenario_repetition_serve_trial(const struct scenario_job *job, struct trial_memory *memory);

#endif
