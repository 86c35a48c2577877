/* repeated_reply.h - a reply that arrives again while its follower catches up.
 *
 * The leader has then moved that follower's indexes, so the reply is out of date. An ordinary duplicate
 * arrives too soon for that, and a packet that outlives its move too late. */
#ifndef REPEATED_REPLY_H
#define REPEATED_REPLY_H

#include "cluster/world/cluster.h"

/* The packet is about to arrive. This chooses whether a copy of it is held. */
void repeated_reply_choose(struct cluster *c, uint32_t slot);
/* True if enough replies have overtaken that copy. */
static inline bool repeated_reply_is_due(const struct move *m) {
    return m->repeated.source != 0 && m->repeated.replies == 0;
}
/* Lets the copy arrive. The requests in flight to its source may be lost, since their replies would
 * correct the leader. */
void repeated_reply_release(struct cluster *c);

#endif
