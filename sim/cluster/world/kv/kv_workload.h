/* kv_workload.h - the requests with which clients contend for the keys of a store. client.c decides when
 * they are sent, and finds the leader. Each request has a client of its own, which never repeats it. */
#ifndef KV_WORKLOAD_H
#define KV_WORKLOAD_H

#include "cluster/world/cluster.h"

/* Sends at most one request, often to that node. Returns true if the next one follows at once. */
bool kv_workload_next(struct cluster *c, node_id leader);
/* Sends a put or a get for the key that was written last. */
void kv_workload_send(struct cluster *c, enum kv_type type, node_id id);

#endif
