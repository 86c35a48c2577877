/* repetition.h - runs a failed seed or scenario again, with a trace.
 *
 * Workers record nothing. If the repetition ends as the worker's run did, that of a seed can be saved. Otherwise the
 * finding becomes one of nondeterminism, which keeps the worker's failure and is diagnosed. */
#ifndef REPETITION_H
#define REPETITION_H

#include "finding.h"
#include "run_record.h"
#include "search/campaign/finding_table.h"
#include "tracing.h"
#include "trial_process.h"

struct repetition {
    /* The caller sets these once. */

    struct tracing *tracing; /* Its ring gets the last actions of each run. */
    double start_time;       /* Of the campaign. */

    uint32_t divergences;           /* The number of findings with one so far. */
    struct finding_table diagnosed; /* The signatures of their failures. */

    /* Private: the finding at hand, and the records of its last execution. */
    struct finding *finding;
    struct choice_list *choices; /* nullptr: there is none. */
    struct scenario_record actions;
};

/* A seed that `needs_files` gets its unsaved run. Any other one is repeated only after the node has shown nondeterminism.
 * Returns false after printing an error. */
[[nodiscard]] bool repetition_run(struct repetition *r, struct finding *f, bool needs_files);
void repetition_free(struct repetition *r);

/* In a process that is a trial, these run the one seed of the job or of the campaign. */
void repetition_serve_job(const struct job *job, struct trial_memory *memory);
void repetition_serve_trial(const struct common_options *o, struct trial_memory *memory);

/* Returns the run of the seed, to be recorded or shrunk. */
struct shrink_input repetition_input(const struct campaign *c, uint64_t seed);

/* Writes "seed 42, profile swarm". */
void repetition_write_origin(const struct campaign *c, uint64_t seed, char *text, size_t size);

#endif
