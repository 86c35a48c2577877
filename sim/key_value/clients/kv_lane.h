/* kv_lane.h - a sequence of requests, each of which waits for the reply to the one before it. */
#ifndef KV_LANE_H
#define KV_LANE_H

#include "cluster/world/cluster.h"
#include "key_value/requests/kv_state.h"

constexpr int KV_LANE_ELECTIONS =
    6; /* The timeout of a request, in the longest election timeouts. */

/* Returns false if the request cannot be sent now. The lane waits for no watch and no cancellation. */
[[nodiscard]] bool kv_lane_send(struct cluster *c, struct kv_lane *lane, node_id id,
                                struct kv_request r);
/* True if the lane's request has neither a reply, nor has taken too long. */
bool kv_lane_waits(struct cluster *c, const struct kv_lane *lane);
/* The lane's request was in vain, and the same node is asked again after a pause. */
void kv_lane_retry(struct cluster *c, struct kv_lane *lane);
/* The lane's request was in vain, and the node after `*id` is asked after a pause. */
void kv_lane_move_on(struct cluster *c, struct kv_lane *lane, node_id *id);
/* Advances `*id` to the next node that listens, unless it listens itself or no node does. */
void kv_lane_find_listener(const struct cluster *c, node_id *id);

/* True if the node has replied to the request, and not merely let it time out. A driver may not know that an
 * error is definite, so a prompt unknown result counts as a refusal. */
static inline bool kv_lane_is_answered(const struct cluster *c, const struct kv_operation *o) {
    if (o->result != KV_UNKNOWN) return o->result != KV_PENDING;
    return o->ended.at_us - o->begun.at_us < c->config.election_us_min;
}

#endif
