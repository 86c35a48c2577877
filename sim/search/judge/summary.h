/* summary.h - the totals of a command, from which its last lines are printed. */
#ifndef SUMMARY_H
#define SUMMARY_H

#include "search/campaign/campaign.h"
#include "search/campaign/finding_table.h"
#include "search/compare/differential.h"

/* All pointers are borrowed. */
struct summary {
    enum summary_kind {
        SUMMARY_SEEDS,
        SUMMARY_MERGE,
        SUMMARY_FUZZING,
        SUMMARY_SCENARIOS,
        SUMMARY_SAVED_RUN,
        SUMMARY_CONFORMANCE,
        SUMMARY_KNOWN_BUGS,
        SUMMARY_EXPLORATION
    } kind;
    const struct campaign *campaign;
    const struct finding_table *groups;
    bool is_empty; /* The command has failed before it had totals. */

    /* Of seeds, and of their merged shards. */
    const struct campaign_result *result;
    const struct differential *differential; /* That of --base, or nullptr. */
    const char *build;
    const char *options; /* The options that reproduce any of its seeds; nullptr: too long. */
    double seconds;

    /* Each of these belongs to one kind. */
    const struct merge *merge; /* nullptr: the files are not those of one campaign. */
    const struct fuzz_summary *fuzzing;
    uint64_t runs;                      /* Of all scenarios. */
    const struct benchmark *benchmarks; /* Those that the conformance tests have run, or nullptr. */
    const uint32_t *bugs;               /* By enum known_bug_verdict. */
    const struct exploration *exploration;
};

/* Returns true if the campaign had a time limit too, and ran out of seeds before it. */
static inline bool summary_is_out_of_seeds(const struct summary *s) {
    bool is_stopped = s->result->findings > 0 && !s->campaign->keep_going;
    bool is_complete = s->result->tally.runs == campaign_seeds(s->campaign);
    return is_complete && !is_stopped && s->seconds < s->campaign->seconds;
}

#endif
