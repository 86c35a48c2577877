/* campaign_session.h - what raftsim run prints. */
#ifndef CAMPAIGN_SESSION_H
#define CAMPAIGN_SESSION_H

#include "search/judge/seed_campaign.h"

/* Calls seed_campaign_run(), with the printers added to `own`. */
enum exit_code campaign_session_run(const struct common_options *o, struct campaign_options own,
                                    struct verdict *verdict);

#endif
