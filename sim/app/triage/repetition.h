/* repetition.h - runs the seed of a campaign's finding again, with a trace and a record.
 *
 * Workers record nothing. If the repetition ends as the worker's run did, it is saved. Otherwise the
 * finding becomes one of nondeterminism, which keeps the worker's failure and is diagnosed. */
#ifndef REPETITION_H
#define REPETITION_H

#include <limits.h>

#include "common_options.h"
#include "run_record.h"
#include "search/campaign/finding_table.h"
#include "tracing.h"
#include "trial_process.h"

struct repetition {
    /* The caller sets these once. */
    const struct common_options *options;
    struct tracing *tracing; /* Its ring gets the last actions of the finding, or is emptied. */
    double start_time;       /* Of the campaign. */

    /* The last finding, as it is reported. */
    struct finding finding;
    struct description description;       /* May be empty. */
    char path[PATH_MAX];                  /* Of the saved run; empty: there is none. */
    struct nondeterminism nondeterminism; /* Valid if the finding has a divergence. */

    uint32_t divergences;           /* The number of findings with one so far. */
    struct finding_table diagnosed; /* The signatures of their failures. */

    /* Private: the records of the last execution. */
    struct choice_list *choices; /* NULL: there is none. */
    struct scenario_record actions;
};

/* Takes a finding of a worker. It is repeated and saved only if `may_save`; otherwise it is repeated
 * only after the node has shown nondeterminism. Returns false after printing an error. */
bool repetition_run(struct repetition *r, const struct finding *finding,
                    const struct finding_origin *origin, bool may_save);
void repetition_free(struct repetition *r);

/* Runs the first seed of the campaign with the trace. Returns as single_run_execute() does. */
bool repetition_trace(struct repetition *r, struct run_end *out);

/* Runs the one seed of the campaign in a process that is a trial. */
void repetition_serve_trial(const struct common_options *o, struct trial_memory *memory);

/* Writes "seed 42, profile swarm". */
void repetition_origin(const struct campaign *c, uint64_t seed, char *text, size_t size);
/* Returns the run of the seed, to be recorded or shrunk. */
struct shrink_input repetition_input(const struct campaign *c, uint64_t seed);

#endif
