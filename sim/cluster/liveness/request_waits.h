/* request_waits.h - measures how long the nodes of a store leave requests for keys unanswered.
 *
 * A fault excuses any wait, so only the time from `from_us` on counts, which is the end of the faults, and only at the
 * nodes of the live quorum. A node that is replaced is left out, because it is no member for a while. */
#ifndef REQUEST_WAITS_H
#define REQUEST_WAITS_H

#include "cluster/world/cluster.h"

/* Returns the first request from this one on that still waits, or 0. */
kv_id request_waits_find_pending(const struct cluster *c, kv_id first);
/* A request that still waits counts until now. */
uint64_t request_waits_longest_us(const struct cluster *c, uint64_t from_us);

#endif
