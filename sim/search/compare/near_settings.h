/* near_settings.h - the configurations that differ from a given one in one size, time or option.
 *
 * A change of a node often acts like another setting: half as many entries in a packet, or a longer
 * timeout. With that setting, the base takes the path on which the node has met an old bug. */
#ifndef NEAR_SETTINGS_H
#define NEAR_SETTINGS_H

#include "search/campaign/campaign_parameters.h"

/* Returns the number of indexes. Those that change an option of the node come last. */
size_t near_settings_count(const struct campaign *c, bool has_options);
/* Makes the change with that index. Returns false, and leaves `config` alone, if the change has no effect,
 * touches a value that the campaign fixes, or could make a correct node fail. */
bool near_settings_apply(const struct campaign *c, size_t index, struct cluster_config *config);

#endif
