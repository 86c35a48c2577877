/* triage.h - the one way from a failed run to its finding, and from there to the verdict and the printer.
 *
 *     known? --> repeat --> continue a scenario past its warning --> search for a harm --> save, shrink, draw --> report
 *
 * The user has written or chosen the run of a test, so that is neither shrunk nor searched from. Of other runs, only the first
 * one with each signature is. */
#ifndef TRIAGE_H
#define TRIAGE_H

#include "base/os/terminal/progress_line.h"
#include "recheck.h"
#include "repetition.h"
#include "search/campaign/time_use.h"

struct triage {
    const struct common_options *options;
    struct verdict *verdict;

    /* The caller may set these. */
    bool skips_search; /* A warning is reported without a search for its harm. */
    /* With --base: the signatures that such a search must pass over, and whether the base has what it has found. */
    const struct known_list *old;
    bool (*is_old)(void *context, const struct finding *later);
    void *context;

    uint32_t count;    /* The failed runs that were reported. */
    bool has_lost_run; /* One of them could not be saved. */
    struct finding_table groups;
    struct finding_table saved; /* The signatures of the seeds that have got files. */
    struct time_use time_use;
    struct progress_line line;
    struct tracing tracing;
    struct repetition repetition;
    struct recheck recheck;
};

/* Borrows the arguments. The caller ends with triage_free(). */
void triage_begin(struct triage *t, const struct common_options *o, struct verdict *verdict);
void triage_free(struct triage *t);

/* Takes a failed run all the way. The caller frees the finding. */
void triage_take(struct triage *t, struct finding *f);

/* The same for a test that has ended, whether it has failed or not. */
void triage_take_test(struct triage *t, struct test *test);

/* A caller that must examine a finding before it counts takes the steps one by one. Nothing is saved or shown before the
 * last two, because users would take the files of an old finding for those of a new one. */
void triage_repeat(struct triage *t, struct finding *f, bool needs_files);
void triage_shrink(struct triage *t, struct finding *f, struct shrink_input run);
void triage_save(struct triage *t, struct finding *f);
void triage_report(struct triage *t, struct finding *f);
/* Saves a finding that is not reported, with its HTML report. */
void triage_save_example(struct triage *t, struct finding *f);

/* Passing campaigns pay for the test of an entry's conditions too, so it gets only a few seconds. A run that is not fully
 * shrunk keeps more of its conditions. */
constexpr int CONDITIONS_BUDGET = SHRINK_BUDGET / 10;

#endif
