/* wipe.h - when a follower may return under its id with an empty disk (HOST_WIPES).
 *
 * Raft forbids that in general, and the node cannot know that it has happened. A wipe is safe if no
 * promise of the follower F matters any more. Its leader is of term T.
 *
 *   Entries. Every other voter durably holds the leader's log up to the last entry of F, and these voters
 *     are a quorum. So each acknowledgement of F, counted or not, is true of a quorum without F, and each
 *     election includes a voter that refuses a log without those entries.
 *   Votes. F has seen no term above T, and every other voter has an entry of T. None of them can count a
 *     second vote of F in a term up to T.
 *   Candidacies. F may go through the terms up to T again, and a vote that it was once granted would elect
 *     it with an empty log. So it has started no election from T on, no packet to it is in flight, and no
 *     voter is paused or stalled, which could hold such a vote back.
 *   Leases. F has been down for longer than any lease that it has promised.
 *   Members. They have never changed. F starts from the first configuration and passes through all later
 *     ones, in one of which it could be a quorum, alone or with nodes that were removed.
 *   Corruption. No other voter lacks entries because of it. F has never had any, since it may have lost
 *     entries that it has acknowledged, and its leader may count its corruptions.
 *
 * Until F durably has those entries again, the members do not change and no disk is corrupted. A second
 * wipe has to wait, too, because F is then one of its other voters. All other faults are harmless. */
#ifndef WIPE_H
#define WIPE_H

#include "cluster.h"

/* A mixed cluster has the capability only if all its builds have it. */
static inline bool wipe_is_declared(const struct cluster *c) {
    return (node_declarations(c->impl)->capabilities & HOST_WIPES) != 0;
}

/* The node may have started an election in that term. */
static inline void wipe_note_election(struct cluster *c, node_id id, uint64_t term) {
    if (c->processes[id].stood_term < term) c->processes[id].stood_term = term;
}

/* The voters that nothing in the run so far keeps from being wiped. */
node_set wipe_candidates(const struct cluster *c);
/* True if the nodes declare the capability, and this one may be wiped once the packets on its links
 * are dropped. For a live node, that only predicts the answer after its crash. */
bool wipe_is_safe(const struct cluster *c, node_id id);
/* True if a packet in flight may be a vote for the node. */
bool wipe_has_old_votes(const struct cluster *c, node_id id);
/* The node is about to be wiped. If that is safe, c->wipe says what it loses. */
void wipe_note(struct cluster *c, node_id id);
/* True if a node that was wiped safely does not durably have its term and entries again. */
bool wipe_is_unrepaired(const struct cluster *c);

#endif
