/* move_timed.h - the rows of move_table for nodes that hide their logs.
 *
 * Nothing shows when such a node has done its work, or which of its timers matters. In a timed move, all
 * events therefore happen when they are due, including those of clients, and acknowledged writes measure
 * its progress. */
#ifndef MOVE_TIMED_H
#define MOVE_TIMED_H

#include "cluster/world/cluster.h"

/* The actor, which may be the leader, is cut off while the others take writes and then compact. */
bool leave_behind_suits(const struct cluster *c, node_id id);
void leave_behind_plan(struct cluster *c, struct move *m);
/* The actor then hears all nodes again. */
void catch_up_plan(struct cluster *c, struct move *m);

/* Takes the next event from the queue. False: the move is over. */
[[nodiscard]] bool timed_take_event(struct cluster *c, struct move *m, struct event *out);
/* Follows each step of a node. */
void timed_observe(struct cluster *c, struct move *m);

#endif
