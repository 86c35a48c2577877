/* operator.h - the operator of the fault phase, who changes the members and moves the leader. */
#ifndef OPERATOR_H
#define OPERATOR_H

#include "cluster/world/cluster.h"

/* Chooses a leadership transfer, a membership change, the renewal of a machine, or nothing. */
void operator_tick(struct cluster *c);
/* Chooses a change of that node's role in the leader's configuration, or none, to request next. */
void operator_plan_change(struct cluster *c, node_id leader, node_id id);
/* Asks the leader at once to make that voter a learner, if the run has membership changes. */
void operator_demote(struct cluster *c, node_id leader, node_id id);
/* Asks the leader at once for a chosen change, which is not repeated if it is refused. It does not
 * reduce the voters to fewer than `voters_min`. False: no such change was found. */
[[nodiscard]] bool operator_change_now(struct cluster *c, node_id leader, uint32_t voters_min);
/* True if the nodes accept requests of an operator, and the run has one. */
bool operator_exists(const struct cluster *c);
/* The leader has advanced its commit index, which may complete the change that it has accepted. */
void operator_note_commit(struct cluster *c, node_id leader);

#endif
