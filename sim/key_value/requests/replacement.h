/* replacement.h - follows the replacement of a member of a store, which the clients see only by their requests:
 *
 *     leave is sent --> leave succeeds --> wipe --> join succeeds --> the node serves a request
 *
 * Only a successful leave shows that the node is no voter, so no wipe is possible before. A late leave could remove
 * the new member, and a late join could make a voter of a node that is about to be wiped. So a run has one
 * replacement, and one pending leave at a time. All of this depends only on actions, and therefore also holds in every
 * candidate of the shrinker. */
#ifndef REPLACEMENT_H
#define REPLACEMENT_H

#include "cluster/world/cluster.h"
#include "kv_state.h"

/* The other nodes are then a majority, whether or not the node is a member. */
constexpr int REPLACEMENT_NODES_MIN = 3;

/* Returns why this leave or join cannot be sent now. Otherwise it is the next operation of the history. */
enum action_status replacement_begin_request(struct cluster *c, const struct kv_request *r);
/* Call this for each operation that ends. */
void replacement_end_request(struct cluster *c, kv_id id);
/* Records that the node is being wiped, or returns why it cannot be. */
enum action_status replacement_begin_wipe(struct cluster *c, node_id id);

/* Returns the step that this node has reached. */
static inline enum replacement_step replacement_step_of(const struct cluster *c, node_id id) {
    return c->kv->replacement.node == id ? c->kv->replacement.step : REPLACEMENT_NONE;
}
static inline bool replacement_is_between_members(enum replacement_step step) {
    return step != REPLACEMENT_NONE && step < REPLACEMENT_JOINED;
}
/* True if the node may find that it is no member, perhaps by asking an outdated one. */
static inline bool replacement_may_exclude(const struct cluster *c, node_id id) {
    const enum replacement_step step = replacement_step_of(c, id);
    return step != REPLACEMENT_NONE &&
           (step != REPLACEMENT_SERVING || c->kv->replacement.has_open_leave);
}

#endif
