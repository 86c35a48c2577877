/* round_trips.h - since when a quorum has confirmed each leader (D 6.4).
 *
 * This needs no packet contents. Each packet carries two stamps (cluster_stamp): that of the step that
 * sent it, and its echo, the newest stamp that its sender had received from its target. A packet
 * that arrives when its receiver is already in a later term is rejected, and is never echoed.
 *
 *     n1 at stamp S ---any packet---> n2 ---any packet, echo S---> n1
 *
 * An echo of S proves a round trip that began at S or later. A leader is "confirmed since S" once a
 * quorum, itself included, has echoed S or a later stamp. No other leader can have been elected before
 * S then, so the leader may serve the reads that began up to S, and may let other nodes serve them.
 *
 * Wherever the packets leave room for doubt, the node gets the benefit: any other packet counts as
 * a reply, and round trips of earlier terms and incarnations count, too. None of this state is in checkpoints,
 * so loading one disables the checks that use it. */
#ifndef ROUND_TRIPS_H
#define ROUND_TRIPS_H

#include "shadow.h"

static inline bool round_trips_are_known(const struct checks *k) {
    return k->cluster->stamps.is_on && (k->found.enabled & CHECK_OF_READ_HISTORY) != 0;
}

/* Any step. It updates the node's struct read_shadow. REQUIRES: round_trips_are_known(). */
void round_trips_step(struct checks *k, const struct observation *o);
/* The nodes that have confirmed the term of the observed node since that stamp: itself, the peers that
 * have replied to it, and those that have replied to such a peer, if that has led since then. */
node_set round_trips_confirming(const struct checks *k, const struct observation *o,
                                uint64_t stamp);

#endif
