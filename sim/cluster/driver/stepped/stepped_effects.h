/* stepped_effects.h - carries out the effects of a step of a node of node.h. */
#ifndef STEPPED_EFFECTS_H
#define STEPPED_EFFECTS_H

#include "cluster/world/cluster.h"

/* Carries out c->effects in the order of their fields, until the node crashes. */
void stepped_effects_carry_out(struct cluster *c, node_id id);

#endif
