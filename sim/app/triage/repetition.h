/* repetition.h - runs a failed seed of a campaign or a scenario again, with a trace.
 *
 * Workers record nothing. If the repetition ends as the worker's run did, that of a campaign is saved. Otherwise the
 * finding becomes one of nondeterminism, which keeps the worker's failure and is diagnosed. */
#ifndef REPETITION_H
#define REPETITION_H

#include <limits.h>

#include "app/output/scenario_report.h"
#include "common_options.h"
#include "run/seed/saved_run.h"
#include "run_record.h"
#include "search/campaign/finding_table.h"
#include "tracing.h"
#include "trial_process.h"

/* A saved run that has no file yet, because it may turn out to be of no interest. */
struct unsaved_run {
    struct saved_run run; /* Owned. */
    char stem[256];       /* Of its file's name; empty: there is no such run. */
};

struct repetition {
    /* The caller sets these once. */
    const struct common_options *options;
    struct tracing *tracing; /* Its ring gets the last actions of the finding, or is emptied. */
    double start_time;       /* Of the campaign. */

    struct unsaved_run *unsaved; /* If set, it gets the next run in place of a file. */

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
/* Chooses a path in the directory, and saves the run. The path is empty after a printed error. */
bool repetition_save(const struct unsaved_run *u, const char *directory, char path[PATH_MAX]);

/* Completes the report of a failed scenario with its command and, unless it has been traced, with the
 * results of the repetition. They are valid until the next call. */
void repetition_of_scenario(const struct common_options *o, struct tracing *tracing,
                            struct scenario_report *report);

/* In a process that is a trial, these run the one seed of the job or of the campaign. */
void repetition_serve_job(const struct job *job, struct trial_memory *memory);
void repetition_serve_trial(const struct common_options *o, struct trial_memory *memory);

/* Writes "seed 42, profile swarm". */
void repetition_origin(const struct campaign *c, uint64_t seed, char *text, size_t size);
/* Returns the run of the seed, to be recorded or shrunk. */
struct shrink_input repetition_input(const struct campaign *c, uint64_t seed);

#endif
