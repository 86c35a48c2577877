/* connection.h - what a node with HOST_DISCONNECTS learns of its connections.
 *
 * A node is connected to the peers with which it has exchanged packets. It always learns that such a
 * peer has crashed or started, so it never waits in vain for a reply that was lost in that way. It learns
 * of other losses only sometimes. The news takes as long as a packet, and arrives as ACTION_DISCONNECT.
 *
 * A node with TCP learns only what Linux would tell it, unless tcp-model is `simple`: the kernel of a process
 * that has ended closes its connections, and refuses new ones. A power loss and a start send nothing. */
#ifndef CONNECTION_H
#define CONNECTION_H

#include "cluster.h"

/* True if the node gets disconnected(). */
static inline bool connection_is_watched(const struct cluster *c, node_id id) {
    return (c->processes[id].capabilities & HOST_DISCONNECTS) != 0;
}

/* The node sends a packet to the peer, or receives one. REQUIRES: connection_is_watched(). */
void connection_send(struct cluster *c, node_id id, node_id peer);
void connection_receive(struct cluster *c, node_id id, node_id peer);

/* The node will learn that its connection to the peer was reset, if it has one. */
void connection_reset(struct cluster *c, node_id id, node_id peer);
/* The peer starts, or has crashed. */
void connection_start(struct cluster *c, node_id peer);
void connection_crash(struct cluster *c, node_id peer, bool has_lost_writes);
/* The node learns of a reset now. Returns the form in which it does. */
enum host_tcp_fault_type connection_forget(struct cluster *c, node_id id, node_id peer);

#endif
