/* finding.h - a failure as it is reported: the outcome of its run, the shrunk scenario, its files, and its commands.
 * A finding owns all of that, so it can wait while others are examined. */
#ifndef FINDING_H
#define FINDING_H

#include "common_options.h"
#include "nondeterminism.h"
#include "run/seed/saved_run.h"
#include "search/campaign/finding_table.h"
#include "search/shrink/shrink_driver.h"

/* A pointer is nullptr if there is no such thing. */
struct finding {
    const struct common_options *options; /* Borrowed. */
    const struct known_list *known;       /* Borrowed: the entries that have not accepted it. */

    /* Its run. */
    const struct node_impl *impl;
    char origin[96];                   /* For example "seed 42, profile swarm". */
    const char *profile;               /* The kind of run that its seed has. */
    struct option_values node_options; /* Those that are not the default. */
    /* Borrowed: the scenario that the fuzzer has edited, and a line for each change. */
    const char *start, *changes;
    bool is_random_run; /* The fuzzer has drawn the run, and edited no scenario for it. */

    /* How that has ended. */
    struct outcome outcome;
    struct description description;       /* The final state of the cluster; may be empty. */
    struct trace_ring *trace;             /* The last actions. */
    struct nondeterminism nondeterminism; /* Valid if the outcome has a divergence. */
    struct shrink_result shrunk;
    /* Those that this very run keeps when the conditions of a known finding are tested. They may be unknown. */
    struct circumstances shrunk_circumstances;

    char *saved_run, *scenario, *report; /* The paths of its files. */
    /* A saved run that has no file yet, because it may turn out to be of no interest. */
    struct saved_run unsaved;
    char stem[256]; /* Of the name of that file; empty: there is no such run. */

    char *again;        /* The command that reproduces the run. */
    char *with_paper;   /* That of its campaign, with only the rules that assume no design. */
    char *shrink_again; /* The command that resumes an unfinished shrink. */
};

/* What the caller of a search does with a finding. */
struct finding_printer {
    /* Writes the HTML report beside that file of the run, and names it in the finding. */
    void (*write_report)(struct finding *f, const struct shrink_input *run, const char *file);
    /* `example` is the row of its signature if it is the first one there, and otherwise nullptr. */
    void (*show)(const struct finding *f, struct finding_row *example);
};

/* The caller ends with finding_free(). */
void finding_begin(struct finding *f, const struct common_options *o, const struct node_impl *impl,
                   const char *origin);
/* Copies the ring, unless it is nullptr or empty. */
void finding_set_trace(struct finding *f, const struct trace_ring *ring);
/* Replaces a path or a command by a copy of the text, which may be nullptr. */
void finding_set(char **member, const char *text);
void finding_free(struct finding *f);

/* Returns nullptr unless two runs have differed. */
const struct nondeterminism *finding_nondeterminism(const struct finding *f);
/* Return the violation and the state that reports describe: those of the shrunk run, if there is one. */
const struct violation *finding_violation(const struct finding *f);
const struct description *finding_description(const struct finding *f);

bool finding_can_shrink(const struct finding *f);
/* True if finding_shrink() has work to do under the finding's options. */
bool finding_wants_scenario(const struct finding *f);
/* Shrinks the run within its budget, or the usual one. Saves the scenario beside `file`, unless that is nullptr.
 * The finding gets the harm that the run asks for (shrink_state.h). With --no-shrink, only a harm has a scenario. */
void finding_shrink(struct finding *f, const struct shrink_input *run, const char *file);
/* Saves the run and the scenario that have no files yet. Returns false after printing why. */
[[nodiscard]] bool finding_save(struct finding *f);

#endif
