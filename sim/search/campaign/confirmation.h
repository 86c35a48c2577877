/* confirmation.h - lets one process run many of raftsim's own tests or trials, and confirms each failure in a new process.
 *
 * Starting Python or a JVM takes longer than most scenarios, so a worker keeps its program from one job to the next, as it does
 * from one seed to the next. A node may wrongly leave state there. The result of a failed job is therefore always that of a new
 * process, and if the two differ, the caller reports that as nondeterminism. */
#ifndef CONFIRMATION_H
#define CONFIRMATION_H

#include "job.h"

constexpr int CONFIRMATION_TEXT_SIZE = OUTCOME_SIGNATURE_MAX + 200;

/* False if each of the jobs needs a process of its own. Those without a scenario do not count. */
[[nodiscard]] bool jobs_share_process(const struct job *jobs, size_t count);

/* For `repeats` of a worker pool. Returns true if the job has failed, and notes that in the empty result of its repetition. */
[[nodiscard]] bool confirmation_begin(const struct job *job, const struct job_result *first,
                                      struct job_result *repetition);
/* Returns true if the job has first failed in a way that its result does not confirm. `out` then gets a sentence about that. */
bool confirmation_has_failed(const struct job *job, const struct job_result *result,
                             char out[CONFIRMATION_TEXT_SIZE]);

#endif
