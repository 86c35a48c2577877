/* triggers.h - finds the event that a step works on. `struct cause` follows an event through the
 * inbox and the blocking syncs of a node. This module also follows it through a sync whose
 * completion is an event of its own:
 *
 *     step 51  deliver n2 -> n1 append   begins sync 6
 *     step 52  sync n1                   durable: sync 6, commits 3      the trigger is step 51 */
#ifndef TRIGGERS_H
#define TRIGGERS_H

#include "cluster/world/cluster.h"

/* If a node has more pending writes, the completion of an old one counts as its own trigger. */
constexpr int TRIGGERS_KEPT = 64;

/* All zeros is the state before the first event. */
struct triggers {
    struct triggered_write {
        uint64_t write, step;
    } writes[NODE_MAX + 1][TRIGGERS_KEPT]; /* By node, and by number modulo TRIGGERS_KEPT. */
};

/* Takes note of the action, and returns the step of its trigger, which may be the current one. */
uint64_t triggers_follow(struct triggers *t, const struct cluster *c, const struct performed *p);

#endif
