/* kept_search.h - decides whether a kept test whose own runs have passed may pass.
 *
 * Those runs prove little. A harmless change of timing can lead them past the bug, even if every action is possible and
 * the rule has had cases. A real fix, on the other hand, may prevent both. Nothing in a run distinguishes the two, so a short
 * campaign looks for the signature of each such test, and for those of its warnings. It has the options with which the bug was
 * found. A second campaign then runs only the kind of run that had it, for three times as many seeds as that took.
 *
 * Tests with the same node and faults share one campaign. It has only their checks, so that it meets few other bugs. */
#ifndef KEPT_SEARCH_H
#define KEPT_SEARCH_H

#include "search/campaign/scenario_batch.h"
#include "search/campaign/verdict.h"
#include "search/triage/finding.h"

struct kept_claim {
    const struct job *job;
    struct job_result *result;    /* Owned. The search may give it a failure, */
    char reason[OUTPUT_TEXT_MAX]; /* which this then explains. */
    uint64_t seeds;               /* Those of the campaigns that have passed. */
    const char
        *missed_case; /* What its rule judges, if its own runs had no such case; or nullptr. */
    /* Private. */
    int campaigns; /* Those that it has had, or does not need. */
    bool has_case, is_incomplete;
};

struct kept_claim kept_claim_of(const struct job *job, const struct job_result *result);

/* True if a scenario with this result needs the search. A single run that the user examines needs it only if it has had no case. */
bool kept_search_is_needed(const struct common_options *o, const struct job *job,
                           const struct job_result *result);

/* Decides each claim. Every finding of a campaign is shown, and reaches the verdict, whatever its signature. Returns false after
 * Ctrl-C, or with os_error set. */
[[nodiscard]] bool kept_search_run(const struct common_options *o, struct kept_claim *claims,
                                   size_t count,
                                   bool (*read_options)(char *options, struct campaign *campaign),
                                   struct verdict *verdict);

#endif
