/* seed_campaign.h - raftsim run: a campaign of many seeds, from the first seed to the verdict.
 * triage.h handles each finding. */
#ifndef SEED_CAMPAIGN_H
#define SEED_CAMPAIGN_H

#include "search/campaign/verdict.h"
#include "search/triage/finding.h"
#include "summary.h"

struct campaign_options {
    const char *resume_path;      /* The file of --continue; nullptr: none. */
    bool rechecks;                /* See recheck.h. */
    const struct node_impl *base; /* See base_comparison.h; nullptr: there is none. */
};

/* `options.campaign.known` must be set. `verdict` holds the notices about the scenarios of those known findings. Returns
 * its code, or that of a printed error which has kept the seeds from running. */
enum exit_code seed_campaign_run(struct common_options options, const struct campaign_options *own,
                                 struct verdict *verdict);

#endif
