/* fuzz_campaign.h - raftsim fuzz: runs the fuzz targets until the time limit or a finding. */
#ifndef FUZZ_CAMPAIGN_H
#define FUZZ_CAMPAIGN_H

#include "search/campaign/verdict.h"
#include "search/triage/finding.h"
#include "search/triage/fuzz_starts.h"

/* What a search has done, besides the counts of its verdict. All pointers are borrowed. */
struct fuzz_summary {
    const struct fuzz_starts *starts;
    const char *corpus;
    uint64_t seed, inputs;
    bool has_random_runs;

    struct case_counts cases;
};

/* Without `corpus`, the inputs are kept in a directory of the node below --out. Returns the code of the verdict, or
 * that of a printed error which has kept the fuzzers from starting. */
enum exit_code fuzz_campaign_run(const struct common_options *o, const char *corpus,
                                 const struct fuzz_starts *starts);

#endif
