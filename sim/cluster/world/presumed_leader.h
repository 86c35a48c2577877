/* presumed_leader.h - who leads, for faults, roles in scenarios, stall limits and reports. No rule uses a guess. */
#ifndef PRESUMED_LEADER_H
#define PRESUMED_LEADER_H

#include "cluster.h"

/* Returns the live leader by the nodes' status, or at level 0 by their decoded messages or the names that they
 * give; 0: there is none. */
node_id leader_reported(const struct cluster *c, node_set among);
/* Returns the leader that one node of level 0 shows in those ways. */
struct named_leader leader_named_by(const struct cluster *c, node_id id);
/* The same, or at level 0 a guess from the two signs below. */
node_id leader_presumed(const struct cluster *c, node_set among);
/* True if the node has had such a sign lately. */
bool leader_has_signs(const struct cluster *c, node_id id);
/* Like leader_reported(), but a node without recent signs yields to one that has them. */
node_id leader_acting(const struct cluster *c);

/* A peer has answered a packet that the node sent at a timer, as it would a heartbeat. */
void leader_note_answer(struct cluster *c, node_id asker);
/* The node has acknowledged a write. */
void leader_note_write(struct cluster *c, node_id id);

#endif
