/* early_commit.h - a commit that has not taken effect yet.
 *
 * A leader may count its own copy of an entry before it is durable, if it acts on that commit only after
 * the sync. A crash would erase the commit without a trace. Its status therefore counts as deferred, until the
 * entry is durable, or the leader sends a packet, or applies or compacts the entry. The checks verify its
 * replies meanwhile, as those of any node that defers its status. */
#ifndef EARLY_COMMIT_H
#define EARLY_COMMIT_H

#include "hosted_state.h"

/* To be called between reading the status at the end of an event and adopting it. */
bool early_commit_is_pending(const struct cluster *c, node_id id, const struct instance *in);

#endif
