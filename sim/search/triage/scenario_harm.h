/* scenario_harm.h - continues a scenario that has failed with an early warning, to see whether its later statements lead to harm.
 * The scenario of a finding has them if the search for the harm has succeeded (harm_search.h). */
#ifndef SCENARIO_HARM_H
#define SCENARIO_HARM_H

#include "search/campaign/job.h"

/* Returns the job that runs the failed seed past its warning, and past all expectations. */
struct job scenario_harm_job(const struct job *job, uint64_t seed);
/* Adds any harm to the violation of the job's result. Returns true if it has one. */
bool scenario_harm_add(const struct job *job, struct job_result *result);

#endif
