/* hosted_observe.h - the front end for a hosted node, which reports its status. Below the level
 * of node.h, a stepped node is observed in the same way. */
#ifndef HOSTED_OBSERVE_H
#define HOSTED_OBSERVE_H

#include "check/rules/shadow.h"

/* The node starts. The observation becomes that of a step from a view in which it knew nothing. */
void hosted_observe_start(struct checks *k, struct observation *o);
/* Completes the observation of a step, and carries the step over to the shadow of the node. */
void hosted_observe_step(struct checks *k, struct observation *o);
void hosted_observe_corruption(struct checks *k, const struct observation *o);

#endif
