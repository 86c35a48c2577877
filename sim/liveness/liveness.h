/* liveness.h - the liveness phase, which follows the fault phase.
 *
 * Raft promises progress only while a quorum is up and connected. If every fault simply ended, any
 * healthy node could make up for one that is stuck. The phase therefore repairs only the live
 * quorum, often a bare one, and makes the faults of the other nodes permanent. The live quorum must
 * then converge, within the limits of goal.c. */
#ifndef LIVENESS_H
#define LIVENESS_H

#include "cluster.h"

/* ---- live_quorum.c ---- */

/* The places of a node outside the live quorum, which are the answers to CHOICE_OUTSIDE. */
enum outside_place {
    OUTSIDE_CUT_OFF, /* No link works. */
    OUTSIDE_LINKED,  /* The link to one node of the live quorum works. */
    OUTSIDE_HUNG,    /* The links to the live quorum work, but the disk hangs for ever. */
    OUTSIDE_PLACE_COUNT
};

/* Ends the faults, chooses the live quorum, and places the other nodes. Every later choice has the
 * answer 0. REQUIRES: goal_begin() has chosen the stages. */
void liveness_begin(struct cluster *c);

/* ---- convergence.c ---- */

/* True if the live quorum has a leader, its members have committed and applied the leader's log, no
 * membership change or leadership transfer is in progress, and every client has its replies. Below
 * level 2, equal state machines stand for equal logs. */
bool liveness_has_converged(const struct cluster *c);

/* ---- intervention.c: what Raft leaves to an operator ---- */

/* Shuts down the nodes that are in no active configuration. It is called whenever a leader has
 * advanced its commit index. */
void liveness_retire(struct cluster *c);
/* Shuts down the nodes that are not in the leader's configuration. REQUIRES: the live quorum has
 * converged. */
void liveness_retire_others(struct cluster *c);
/* True if a node prevents convergence without breaking a rule of Raft. liveness_unblock() restarts
 * or shuts down that node. */
bool liveness_is_blocked(const struct cluster *c);
void liveness_unblock(struct cluster *c);

#endif
