/* triggers.h - finds the event that a step works on. A hosted node may act on a packet long after
 * its delivery, because the packet waited in its inbox or the node waited for a sync:
 *
 *     row 51  deliver n2 -> n1 append   begins sync 6
 *     row 52  sync n1                   durable: sync 6, commits 3      the trigger is row 51 */
#ifndef TRIGGERS_H
#define TRIGGERS_H

#include "event.h"

/* An inbox holds at most 256 packets. If an older record has been overwritten, a step counts as its
 * own trigger. */
enum { TRIGGERS_KEPT = 512 };

/* The recent packets or writes of a node, each with the row of its trigger. */
struct trigger_ring {
    uint64_t count;
    struct trigger_record {
        uint64_t key, row;
    } records[TRIGGERS_KEPT];
};

/* All zeros is the state before the first event. */
struct triggers {
    struct trigger_ring packets[NODE_MAX + 1]; /* The key is the order of a packet. */
    struct trigger_ring writes[NODE_MAX + 1];  /* The key is the number of a write. */
};

/* Takes note of the action in `row`, and returns the row of its trigger, which may be `row`. */
uint64_t triggers_follow(struct triggers *t, const struct cluster *c, const struct performed *p,
                         uint64_t row);

#endif
