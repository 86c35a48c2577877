/* tally.h - the statistics of a set of runs. They do not depend on the order of the runs, so the
 * tallies of workers and of shards can be merged. */
#ifndef TALLY_H
#define TALLY_H

#include "campaign_parameters.h"
#include "recovery_times.h"
#include "run/seed/capability.h"
#include "run/seed/run.h"
#include "run/seed/sequence.h"

struct tally {
    uint64_t runs, steps, events;
    uint64_t lost_track;   /* Runs that continued with the rules of level 0 alone. */
    uint64_t ignored_harm; /* Runs with a wrong outcome whose signature is ignored. */
    uint64_t digest;       /* The sum over all runs: the same however the seeds are split. */
    uint64_t counts[COVERAGE_POINT_COUNT];
    struct kind_counts {
        uint64_t runs, findings, reached; /* `findings` includes known ones. */
        uint32_t aim;                     /* Bit i: the node can show point i of the kind's aim. */
    } kinds[PROFILE_COUNT];
    struct case_counts cases;
    uint64_t passed_cases[CASE_COUNT];    /* Only these support a claim. */
    uint64_t attempted[CAPABILITY_COUNT]; /* Passing runs that attempted each capability. */
    uint32_t opt_in_faults;               /* Those of any passing run (circumstances.h). */
    uint64_t completions[SEQUENCE_COUNT]; /* Completions of each sequence. */
    uint64_t most[SEQUENCE_COUNT];        /* The longest prefix of each sequence in one run. */
    uint64_t failures, steps_to_failure;  /* Runs that failed, and the sum of their steps. */
    struct recovery_times recovery;       /* Of the runs that passed. The caller adds to it. */
    struct result_counts
        results; /* The caller adds to it. It is large, and comes last (slice.c). */
};

void tally_add_run(struct tally *tally, const struct run_result *result, bool has_failed);
void tally_add_passed_cases(struct tally *tally, const uint64_t cases[CASE_COUNT]);
/* Counts the run for the kind of its seed. */
void tally_add_kind(struct tally *tally, const struct campaign *campaign, uint64_t seed,
                    const struct run_result *result, bool has_failed);
/* Adds the sequence counts of one or more runs. */
void tally_add_sequences(struct tally *tally, const uint64_t completed[SEQUENCE_COUNT],
                         const uint64_t longest[SEQUENCE_COUNT]);
void tally_merge(struct tally *sum, const struct tally *tally);

#endif
