/* server_trial.h - tries the description of an executable in a run without faults, before a campaign. That run is the seed
 * CAMPAIGN_TRIAL_SEED. If it fails, the campaign begins with it, and treats its failure like that of any seed. */
#ifndef SERVER_TRIAL_H
#define SERVER_TRIAL_H

#include "search/campaign/verdict.h"

/* Returns false if no seed should run. The verdict or the result then has the error. Sets the watcher's
 * `begins_with_trial`. */
[[nodiscard]] bool server_trial_run(const struct campaign *, struct campaign_watcher *,
                                    struct verdict *, struct campaign_result *);
/* Adds an error if the campaign has not repeated the failure of its trial. */
void server_trial_conclude(const struct campaign_watcher *, const struct campaign_result *,
                           struct verdict *);

#endif
