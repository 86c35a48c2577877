/* routing.h - which node a client asks, and for how long, in any workload. */
#ifndef ROUTING_H
#define ROUTING_H

#include "cluster/world/cluster.h"

/* False: the node has too many pending requests or uncommitted entries for another command. */
bool client_may_ask(const struct cluster *c, node_id id);
/* False: no request reaches the chosen node, and the client will ask the next one. */
[[nodiscard]] bool routing_find_target(struct cluster *c, uint32_t number, node_id *out);
/* A request was in vain. The node may have named the leader. */
void routing_follow(struct cluster *c, struct client *client, node_id named);
/* Client 0 turns to the next node if it has had no answer for too long. */
void routing_move_on(struct cluster *c);
void routing_redirect(struct cluster *c, uint32_t number, node_id leader);
uint64_t routing_patience_us(const struct cluster *c);

#endif
