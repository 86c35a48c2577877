/* reported.h - the front end for a node that reports its status. */
#ifndef REPORTED_H
#define REPORTED_H

#include "shadow.h"

/* The node starts. The observation becomes that of a step from a view in which it knew nothing. */
void reported_start(struct checks *k, struct observation *o);
/* Completes the observation of a step, and carries the step over to the shadow of the node. */
void reported_step(struct checks *k, struct observation *o);
void reported_corruption(struct checks *k, const struct observation *o);

#endif
