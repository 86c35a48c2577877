/* near_settings.h - the configurations that differ from a given one in one size or time.
 *
 * A change of a node often acts like another setting: half as many entries in a packet, or a longer
 * timeout. With that setting, the base takes the path on which the node has met an old bug.
 * The node's options never change, because a bug under one option does not excuse it under another. */
#ifndef NEAR_SETTINGS_H
#define NEAR_SETTINGS_H

#include "search/campaign/campaign_parameters.h"

constexpr int NEAR_SETTINGS_COUNT = 56;

/* Makes the change with that index. Returns false, and leaves `config` alone, if the change has no effect,
 * touches a value that the campaign fixes, or could make a correct node fail. */
bool near_settings_apply(const struct campaign *c, size_t index, struct cluster_config *config);

#endif
