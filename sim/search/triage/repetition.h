/* repetition.h - runs a failed seed of a campaign or a scenario again, with a trace.
 *
 * Workers record nothing. If the repetition ends as the worker's run did, that of a campaign is saved. Otherwise the
 * finding becomes one of nondeterminism, which keeps the worker's failure and is diagnosed. */
#ifndef REPETITION_H
#define REPETITION_H

#include "finding.h"
#include "run_record.h"
#include "scenario_outcome.h"
#include "search/campaign/finding_table.h"
#include "tracing.h"
#include "trial_process.h"

struct repetition {
    /* The caller sets these once. */
    const struct common_options *options;
    struct tracing *tracing; /* Its ring gets the last actions of each run. */
    double start_time;       /* Of the campaign. */

    uint32_t divergences;           /* The number of findings with one so far. */
    struct finding_table diagnosed; /* The signatures of their failures. */

    /* Private: the finding at hand, and the records of its last execution. */
    struct finding *finding;
    struct choice_list *choices; /* nullptr: there is none. */
    struct scenario_record actions;
};

enum saving { SAVE_NOTHING, SAVE_NOW, SAVE_LATER /* With finding_save(). */ };
/* Turns the failure of a worker into a finding, which the caller frees. With SAVE_NOTHING, the run is repeated only
 * after the node has shown nondeterminism. Returns false after printing an error. */
[[nodiscard]] bool repetition_run(struct repetition *r, const struct outcome *outcome,
                                  const struct outcome_origin *origin, enum saving saving,
                                  struct finding *out);
void repetition_free(struct repetition *r);

/* Completes the report of a failed scenario with its command and, unless it has been traced, with the
 * results of the repetition. They are valid until the next call. */
void repetition_of_scenario(const struct common_options *o, struct tracing *tracing,
                            struct scenario_report *report);

/* In a process that is a trial, these run the one seed of the job or of the campaign. */
void repetition_serve_job(const struct job *job, struct trial_memory *memory);
void repetition_serve_trial(const struct common_options *o, struct trial_memory *memory);

/* Returns the run of the seed, to be recorded or shrunk. */
struct shrink_input repetition_input(const struct campaign *c, uint64_t seed);

#endif
