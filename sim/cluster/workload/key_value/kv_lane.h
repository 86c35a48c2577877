/* kv_lane.h - a sequence of final requests, each of which is repeated until it succeeds. */
#ifndef KV_LANE_H
#define KV_LANE_H

#include "cluster/world/cluster.h"

/* Returns false if the request cannot be sent now. */
bool kv_lane_send(struct cluster *c, struct audit_lane *lane, node_id id, struct kv_request r);
/* True if the lane's request has neither a reply, nor has taken too long. */
bool kv_lane_waits(struct cluster *c, const struct audit_lane *lane);
/* Its request was in vain, and the next one follows after a pause. */
void kv_lane_retry(struct cluster *c, struct audit_lane *lane);
/* Another node serves the requests that need no certain one. */
void kv_lane_next_server(struct cluster *c);

#endif
