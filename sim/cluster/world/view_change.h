/* view_change.h - the changes of a node's role and log in one step. The adversary interrupts its moves
 * at them, and the fuzzer looks for rare sequences of them. */
#ifndef VIEW_CHANGE_H
#define VIEW_CHANGE_H

#include "cluster.h"

enum view_change {
    VIEW_ELECTED = 1 << 0,
    VIEW_DEPOSED = 1 << 1,
    VIEW_TRUNCATED = 1 << 2, /* Entries or a snapshot have replaced a conflicting tail. */
    VIEW_INSTALLED = 1 << 3,
    VIEW_MEMBERS_APPENDED = 1 << 4,
    VIEW_COMPACTED = 1 << 5,
    VIEW_MEMBERS_COMMITTED = 1 << 6,
    VIEW_COMMITTED = 1 << 7,
    VIEW_APPENDED = 1 << 8, /* Only by a follower. */
    VIEW_VOTED = 1 << 9     /* Only for another node. */
};

/* Returns the set of changes in the last event, which is empty if no node has taken a step. */
uint32_t view_changes(const struct cluster *c);

#endif
