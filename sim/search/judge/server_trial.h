/* server_trial.h - tries the description of an executable in a short run without faults, before a campaign. The run
 * has a process of its own, so it changes no seed. */
#ifndef SERVER_TRIAL_H
#define SERVER_TRIAL_H

#include "search/campaign/verdict.h"

/* Returns false if no seed should run. The verdict or the result then has the error. */
bool server_trial_run(const struct campaign *, struct verdict *, struct campaign_result *);

#endif
