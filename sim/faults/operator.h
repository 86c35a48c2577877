/* operator.h - the operator of the fault phase, who changes the members and moves the leader. */
#ifndef OPERATOR_H
#define OPERATOR_H

#include "cluster.h"

/* Chooses a leadership transfer, a membership change, the renewal of a machine, or nothing. */
void operator_tick(struct cluster *c);

#endif
