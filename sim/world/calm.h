/* calm.h - the calm phase, which follows the faults: the core, which must converge, and the nodes
 * outside. Part of the cluster. */
#ifndef CALM_H
#define CALM_H

#include "cluster.h"

/* The ways to be outside the core: the answers to CHOICE_OUTSIDE. */
enum calm_place {
    CALM_CUT_OFF, /* No link works. */
    CALM_LINKED,  /* The link to one node of the core works. */
    CALM_HUNG,    /* All links work, but the disk hangs for ever. */
    CALM_PLACE_COUNT
};

/* Begins the calm phase and chooses its core. REQUIRES: the goals are chosen. */
void calm_begin(struct cluster *c);
/* True if the core has settled. It then has a leader; all members of the leader's configuration
 * that are in the core have the same log, committed and applied to the end; no configuration change
 * and no transfer is in progress; and every client has had its operations answered. */
bool calm_is_settled(const struct cluster *c);
/* Shuts down nodes that are no longer in any configuration that matters, as an operator would: a
 * removed node that has not learned of its removal would start elections for ever. To be called
 * after each step in which a leader has advanced its commit index. */
void calm_retire(struct cluster *c);
/* Shuts down nodes of the core that are not in its leader's configuration. REQUIRES: the core has
 * settled. */
void calm_retire_others(struct cluster *c);

/* Whether a node keeps the core from settling in a way that Raft allows, so that only the operator can
 * help. calm_unblock() then restarts or shuts down that node. */
bool calm_is_blocked(const struct cluster *c);
void calm_unblock(struct cluster *c);

#endif
