/* late_replies.h - replies that a round holds until their target is a candidate or the leader again.
 *
 * A node that ignores the term of a reply then counts a vote or an acknowledgement of an earlier term. The packets
 * are held as in moves (held_packets.h), and may stay in flight for many rounds.
 *
 * On an ordered link, all later packets wait behind a held one, and a server closes a connection that stays silent
 * for a few election timeouts. So only one such link is blocked at a time, and the next rounds are a comeback of its
 * target (leader_round.c). These rounds have no other faults, so each role of a server gets only one such reply in a run. */
#ifndef LATE_REPLIES_H
#define LATE_REPLIES_H

#include "cluster/world/cluster.h"

/* True if the packet, which is due, must not arrive now. This chooses whether a reply is held. */
bool late_replies_hold(struct cluster *c, struct packet *p);
/* The oldest held packet of the blocked link; nullptr: no link is blocked. */
const struct packet *late_replies_blocking(struct cluster *c);
/* Opens the blocked link if its target has taken too long to regain its role. */
void late_replies_give_up(struct cluster *c);
/* The node has begun a candidacy or a leadership. This chooses the replies that it gets now. */
void late_replies_release(struct cluster *c, node_id id);
/* Precedes the arrival of any packet. */
void late_replies_arrive(struct cluster *c, const struct packet *p);
/* Follows each step. A reply does not count if its connection has ended. */
void late_replies_count(struct cluster *c);

#endif
