/* finding.h - a failure as it is reported: the end of its run, the shrunk scenario, its files, and its commands.
 * A finding owns all of that, so it can wait while others are examined. It must not move, because it refers to itself. */
#ifndef FINDING_H
#define FINDING_H

#include "common_options.h"
#include "nondeterminism.h"
#include "run/seed/saved_run.h"
#include "search/campaign/finding_table.h"
#include "search/campaign/job.h"
#include "search/shrink/shrink_driver.h"

struct test;

/* A pointer is nullptr if there is no such thing. */
struct finding {
    const struct common_options *options; /* Borrowed. */
    struct campaign campaign;             /* That of the options, with all that this run ignores. */

    /* Its run. A seed has a `worker`, and a test a `test`. Any other run is one of the fuzzer, a benchmark, the model
     * checker or the search for a harm. */
    const struct outcome_origin *worker; /* Borrowed until the run is repeated. */
    struct test *test;                   /* Borrowed. */
    struct shrink_input run;
    struct job job; /* Repeats it, unless it is a seed. */
    bool
        is_of_seed; /* That seed is in the outcome. It may also be the one after which a search has found this. */
    bool is_of_trial;    /* Its run is the trial of an executable, which has no faults. */
    bool is_final;       /* It needs no repetition, and does not continue past a warning. */
    char origin[96];     /* For example "seed 42, profile swarm". */
    const char *profile; /* The kind of run that its seed has. */
    /* Borrowed: the scenario that the fuzzer has edited, and a line for each change. */
    const char *start, *changes;
    bool is_random_run; /* The fuzzer has drawn the run, and edited no scenario for it. */

    /* How that has ended. */
    struct outcome outcome;
    struct cited_warnings warnings;
    struct description description; /* The final state of the cluster; may be empty. */
    struct play_result play;        /* These three describe a scenario. */
    struct circumstances met;
    char table[sizeof(struct job_result){0}.table];
    struct trace_ring *trace;             /* The last actions. */
    struct nondeterminism nondeterminism; /* Valid if the outcome has a divergence. */

    struct shrink_result shrunk;
    /* Those that this very run keeps when the conditions of a known finding are tested. They may be unknown. */
    struct circumstances shrunk_circumstances;
    bool has_other_cause; /* An entry accepts its run, but not its shrunk form. */

    /* An early warning and the failure that a search has found after it are two findings. */
    struct harm_search search;         /* Both have this. */
    const struct finding *found_after; /* Borrowed: the warning. */
    bool is_listed; /* It is a warning that the other finding lists, and is not shown itself. */
    char *later_scenario; /* The path of that finding's scenario. */
    bool is_repeat;       /* An earlier finding has its signature, and it has no files. */

    char *saved_run, *scenario, *report; /* The paths of its files. */
    char *shrunk_path; /* The place of its scenario, if that is not beside its run. */
    /* The run has no file at first, because it may turn out to be of no interest. */
    struct saved_run unsaved;
    char *unsaved_scenario; /* It takes the place of that run. */
    char stem[256];         /* Of the name of that file; empty: there is no such run. */
    bool is_irreplaceable;  /* No seed can recreate that file, so it never replaces another. */

    char *again;        /* The command that reproduces the run. */
    char *with_paper;   /* That of its campaign, with only the rules that assume no design. */
    char *shrink_again; /* The command that resumes an unfinished shrink. */
};

/* The caller ends with finding_free(). */
void finding_begin(struct finding *f, const struct common_options *o, const struct node_impl *impl,
                   const char *origin);
/* Takes the last run of the job. */
void finding_set_run(struct finding *f, const struct job *job, const struct job_result *result);
/* Copies the ring, unless it is nullptr or empty. */
void finding_set_trace(struct finding *f, const struct trace_ring *ring);
/* Replaces a path or a command by a copy of the text, which may be nullptr. */
void finding_set(char **member, const char *text);
void finding_free(struct finding *f);

/* Returns nullptr unless two runs have differed. */
const struct nondeterminism *finding_nondeterminism(const struct finding *f);

/* One run of a finding. Shrinking changes the numbers of nodes and steps, so no text mixes two. */
struct account {
    uint64_t step;
    char text[3 * OUTPUT_TEXT_MAX];
    const struct violation *violation;
    const struct description *description;
    const struct cited_warnings *warnings;
};

/* Returns the run that every format describes: the shrunk one, if there is one. */
struct account finding_account(const struct finding *f);
struct account finding_original_account(const struct finding *f);

/* Says what raftsim has seen after an early warning. The text is empty for other findings. */
struct search_line {
    char text[OUTCOME_SIGNATURE_MAX + 100];
};
struct search_line search_line_of(const struct outcome *outcome, const struct harm_search *search);

bool finding_can_shrink(const struct finding *f);

#endif
