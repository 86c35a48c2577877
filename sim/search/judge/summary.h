/* summary.h - the totals of a campaign, from which its summary is printed. */
#ifndef SUMMARY_H
#define SUMMARY_H

#include "search/campaign/campaign.h"
#include "search/campaign/finding_table.h"
#include "search/compare/differential.h"

struct summary {
    const struct campaign *campaign;
    const struct campaign_result *result;
    const struct finding_table *groups;
    const struct differential *differential; /* That of --base, or nullptr. */
    const char *build;
    const char *options; /* The options that reproduce any of its seeds; nullptr: too long. */
    double seconds;
    bool has_counts; /* The text lists the coverage counters. */
    bool is_verbose; /* It has the digest, and names all that is off. */
};

/* Returns true if the campaign had a time limit too, and ran out of seeds before it. */
static inline bool summary_is_out_of_seeds(const struct summary *s) {
    bool is_stopped = s->result->findings > 0 && !s->campaign->keep_going;
    bool is_complete = s->result->tally.runs == campaign_seeds(s->campaign);
    return is_complete && !is_stopped && s->seconds < s->campaign->seconds;
}

#endif
