/* base_search.h - looks for a signature of the node in runs of the base that resemble the finding's run.
 *
 * A campaign's seeds are a small sample, which may miss a rare old bug in the base. That bug is far more
 * likely with the settings and the fault rates of the seed in which the node has met it. The base first
 * runs that seed with each of the near settings (near_settings.h), and then with other random choices. */
#ifndef BASE_SEARCH_H
#define BASE_SEARCH_H

#include "search/campaign/campaign_parameters.h"

/* Every run gets the options that the node had in that seed. Adds its work, as in trial.h, to `work`. Returns false after Ctrl-C, or with os_error set. */
[[nodiscard]] bool base_search_run(const struct campaign *base, uint64_t seed,
                                   const struct option_values *options, const char *signature,
                                   bool *is_found, uint64_t *work);

#endif
