/* liveness.h - the liveness phase, which follows the faults: the live quorum, which must converge,
 * and the nodes outside. Part of the cluster. */
#ifndef LIVENESS_H
#define LIVENESS_H

#include "cluster.h"

/* The ways to be outside the live quorum: the answers to CHOICE_OUTSIDE. */
enum outside_place {
    OUTSIDE_CUT_OFF, /* No link works. */
    OUTSIDE_LINKED,  /* The link to one node of the live quorum works. */
    OUTSIDE_HUNG,    /* All links work, but the disk hangs for ever. */
    OUTSIDE_PLACE_COUNT
};

/* Begins the liveness phase and chooses its live quorum. REQUIRES: the goals are chosen. */
void liveness_begin(struct cluster *c);
/* True if the live quorum has settled. It then has a leader; all members of the leader's
 * configuration that are in the live quorum have the same log, committed and applied to the end; no
 * configuration change and no transfer is in progress; and every client has had its operations
 * answered. */
bool liveness_has_converged(const struct cluster *c);
/* Shuts down nodes that are no longer in any configuration that matters, as an operator would: a
 * removed node that has not learned of its removal would start elections for ever. To be called
 * after each step in which a leader has advanced its commit index. */
void liveness_retire(struct cluster *c);
/* Shuts down nodes of the live quorum that are not in its leader's configuration. REQUIRES: the
 * live quorum has settled. */
void liveness_retire_others(struct cluster *c);

/* Whether a node keeps the live quorum from settling in a way that Raft allows, so that only the
 * operator can help. liveness_unblock() then restarts or shuts down that node. */
bool liveness_is_blocked(const struct cluster *c);
void liveness_unblock(struct cluster *c);

#endif
