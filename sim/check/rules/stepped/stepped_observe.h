/* stepped_observe.h - the front end for a stepped node, which returns its effects. */
#ifndef STEPPED_OBSERVE_H
#define STEPPED_OBSERVE_H

#include "check/rules/shadow.h"

/* The node starts from the shadow of its disk. */
void stepped_observe_start(struct checks *k, const struct observation *o);
/* Completes the observation of a step, and carries the step over to the shadow of the node. */
void stepped_observe_step(struct checks *k, struct observation *o);
/* Compares the log, the disk and the configuration of a live node with its shadow. */
void stepped_observe_compare(struct checks *k, const struct observation *o);

#endif
