/* least_amounts.h - chooses the values of a node's options with which a short run gets furthest.
 *
 * A bug may need a full batch, or a log that is due for compaction. With a large limit, no short scenario shows it. */
#ifndef LEAST_AMOUNTS_H
#define LEAST_AMOUNTS_H

#include "base/common/option_values.h"
#include "raftsim/node.h"

/* Lowers each option to its least declared value. The value 0 usually means "off" or "unlimited", so no option changes
 * from or to 0, and a switch stays as it is. Returns true if an option has changed. */
bool least_amounts_choose(const struct node_impl *impl, struct option_values *options);

#endif
