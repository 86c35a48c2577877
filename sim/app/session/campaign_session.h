/* campaign_session.h - raftsim run: a campaign of many seeds, from the first seed to the exit code.
 * run_findings.h handles each finding. */
#ifndef CAMPAIGN_SESSION_H
#define CAMPAIGN_SESSION_H

#include "search/campaign/verdict.h"
#include "search/triage/common_options.h"

struct campaign_options {
    const char *resume_path;      /* The file of --continue; NULL: none. */
    bool rechecks;                /* See recheck.h. */
    const struct node_impl *base; /* See base_comparison.h; NULL: there is none. */
};

/* `options.campaign.known` must be set. `verdict` holds the notices about the
 * scenarios of those known findings. */
enum exit_code campaign_session_run(struct common_options options,
                                    const struct campaign_options *own, struct verdict *verdict);

#endif
