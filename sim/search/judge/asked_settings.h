/* asked_settings.h - refuses a campaign that would pass without having tested what its options ask for. Stored files are
 * not subject to this, because a recording may hold any setting that a campaign draws. */
#ifndef ASKED_SETTINGS_H
#define ASKED_SETTINGS_H

#include "search/campaign/campaign_parameters.h"

/* Returns false after printing why the node does not fit --set or --nodes. */
[[nodiscard]] bool asked_settings_check(const struct campaign *c);

#endif
