/* declared.h - the front end for a node that declares its effects. */
#ifndef DECLARED_H
#define DECLARED_H

#include "shadow.h"

/* The node starts from the shadow of its disk. */
void declared_start(struct checks *k, const struct observation *o);
/* Completes the observation of a step, and carries the step over to the shadow of the node. */
void declared_step(struct checks *k, struct observation *o);
/* Compares the log, the disk and the configuration of a live node with its shadow. */
void declared_compare(struct checks *k, const struct observation *o);

#endif
