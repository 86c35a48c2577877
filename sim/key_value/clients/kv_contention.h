/* kv_contention.h - the requests with which clients contend for the keys of a store. client.c decides when
 * they are sent, and finds the leader. Each request has a client of its own, which never repeats it. */
#ifndef KV_CONTENTION_H
#define KV_CONTENTION_H

#include "cluster/world/cluster.h"

/* Sends at most one request, often to that node. Returns true if the next one follows at once. */
bool kv_contention_next(struct cluster *c, node_id leader);
/* Sends a put or a get for the key that was written last. */
void kv_contention_send(struct cluster *c, enum kv_type type, node_id id);
/* Returns the name of that own operation of the store; nullptr: it has none, or it is off in this run. */
const char *kv_contention_call_name(const struct cluster *c, uint32_t number);

#endif
