/* operator.h - the operator, who changes the configuration and moves the leader. Part of the
 * cluster. */
#ifndef OPERATOR_H
#define OPERATOR_H

#include "cluster.h"

/* Chooses a transfer, a configuration change, or nothing, and asks a leader for it. REQUIRES: the
 * fault phase. */
void operator_occasion(struct cluster *c);

#endif
