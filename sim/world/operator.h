/* operator.h - the operator, who changes the configuration and moves the leader. Part of the
 * cluster. */
#ifndef OPERATOR_H
#define OPERATOR_H

#include "cluster.h"

/* Chooses a transfer, a configuration change, or nothing, and asks a leader for it. REQUIRES: the
 * fault phase. */
void operator_occasion(struct cluster *c);
/* True if the change would make that node add an id again, which the setting `ids` forbids. */
bool operator_reuses_id(const struct cluster *c, node_id leader, const struct action *change);

#endif
