/* contested_vote.h - the faults of rounds that aim at votes, for nodes whose messages are decoded.
 *
 * A node that forgets its vote does harm only if a second candidate of the same term asks it. So:
 *
 * 1. The packets of a candidate wait, until a rival has begun an election in the same term.
 * 2. The rival's packets then wait instead, so that a voter grants the first candidate's request.
 * 3. That voter crashes, the first candidate is cut off, and the rival's packets arrive after the restart.
 *
 * The third step is also taken without a rival. */
#ifndef CONTESTED_VOTE_H
#define CONTESTED_VOTE_H

#include "cluster/world/cluster.h"

/* True if the packet, which is due, must wait. */
static inline bool contested_vote_holds(const struct cluster *c, const struct packet *p) {
    return p->source == c->adversary.contest.held && c->clock_us < c->adversary.contest.until_us;
}
/* Follows each step of a node. Returns true if the round must end, so that the next one can crash a voter. */
bool contested_vote_observe(struct cluster *c);
/* A round begins. Returns the vote whose node it must crash; both ids are 0 if there is none. */
struct cast_vote contested_vote_take(struct cluster *c);

#endif
