/* state_origin.h - the restart and the snapshot from which the state of each node comes. A wrong answer may show a
 * mistake in either long afterwards, when no rule cites it any more. */
#ifndef STATE_ORIGIN_H
#define STATE_ORIGIN_H

#include "cluster/world/cluster.h"

/* All zeros is the state before the first action. */
struct state_origins {
    struct state_origin {
        bool has_restarted;
        uint64_t crash_step, start_step; /* The steps before these. */
        /* The last one that it has restored, and the last one from a peer. */
        struct origin_snapshot {
            uint64_t step, index; /* The step 0: there is none. */
            node_id source;
        } restored, received;
    } nodes[NODE_MAX + 1];
};

void state_origins_add(struct state_origins *h, const struct cluster *c, const struct performed *p);
/* Adds a line to a wrong answer, unless its evidence has all of that already. */
void state_origins_cite(const struct state_origins *h, const struct cluster *c,
                        struct violation *v);

#endif
