/* hammer.h - one node under any events, with its disk, and the invariants that it keeps. */
#ifndef RAFT_TESTS_HAMMER_H
#define RAFT_TESTS_HAMMER_H

#include "support.h"

/* The durable state after all writes that were asked for. */
struct disk {
    raft_term term;
    raft_id vote;
    raft_term recovering;
    uint64_t damages;
    struct raft_snapshot snapshot;
    uint32_t count;
    struct raft_entry entries[RAFT_LOG_MAX];
    raft_write writes[RAFT_LOG_MAX]; /* The last write of each entry. */
    struct raft_snapshot incoming;   /* The snapshot whose chunks are kept ... */
    uint64_t staged;                 /* ... and the number of its bytes that have arrived. */
};

struct hammer {
    uint64_t
        random_source; /* For hammer_restart(), and for the events of the caller (random_events.h). */
    struct node node;
    struct raft before; /* The node before the last event. */
    struct disk disk;
};

/* Starts another incarnation, from the disk or from a new one. */
void hammer_restart(struct hammer *h);
/* Handles the event. Returns the invariant that the node has broken; NULL: none. */
const char *hammer_step(struct hammer *h, const struct raft_event *event);

#endif
