/* held_packets.h - packets that stay in flight beyond their move.
 *
 * Single packets are held at random, and released in a later move of their target. Besides, all replies
 * or all requests of a move may outlive it. One end then forgets the request, by a restart or a new term.
 * Some moves later the actor gets the same stimulus again, and the old packets arrive among the new ones.
 *
 * On an ordered link, a later packet pushes the held ones out before it (transport_next). */
#ifndef HELD_PACKETS_H
#define HELD_PACKETS_H

#include "cluster/world/cluster.h"

/* Returns nullptr if the event at that position of the queue is not a packet. */
struct packet *held_packets_at(struct cluster *c, uint32_t position);
/* Holds a packet for a target that has this role now. False: too many are held. */
[[nodiscard]] bool held_packets_hold_late(struct cluster *c, struct packet *p, enum node_role role);
void held_packets_release_one(struct packet *p);

/* Begins a move whose group is chosen. What earlier moves have left in flight is held, is lost or
 * travels on. The ends of the packets that the move releases join its group. */
void held_packets_begin_move(struct cluster *c);
/* Chooses whether a packet that could arrive now is held instead. */
bool held_packets_choose(struct cluster *c, struct packet *p);
/* Duplicates the packet, and holds the copy for that reason. */
void held_packets_copy(struct cluster *c, uint32_t slot, enum withheld reason);
/* Drops the packets from and to the node that are not held. */
void held_packets_lose_others(struct cluster *c, node_id id);
/* Lets the packets arrive that are held for that reason. */
void held_packets_release(struct cluster *c, enum withheld reason);
/* The sources and targets of the packets that outlive their move. */
node_set held_packets_outliving_ends(const struct cluster *c);

#endif
