/* kv_lane.c - the timeouts and pauses of a lane. */
#include "kv_lane.h"

#include "cluster/world/perform.h"
#include "key_value/requests/kv_state.h"

bool kv_lane_send(struct cluster *c, struct kv_lane *lane, node_id id, struct kv_request r) {
    const kv_id request = c->kv_history.last + 1;
    const struct action a = {.type = ACTION_KV, .node = id, .u.kv = r};
    if (!cluster_listens(c, id) || action_perform(c, &a) != ACTION_OK) return false;
    if (r.type != KV_WATCH && r.type != KV_CANCEL) lane->request = request;
    return true;
}

/* A store that has answered too late gets more time from then on. */
bool kv_lane_waits(struct cluster *c, const struct kv_lane *lane) {
    const struct kv_operation *o = kv_at(&c->kv_history, lane->request);
    const struct kv_operation *late = lane->failed != 0 ? kv_at(&c->kv_history, lane->failed) : o;
    if (late->result == KV_OK && c->kv->audit.slowest_us < late->ended.at_us - late->begun.at_us)
        c->kv->audit.slowest_us = late->ended.at_us - late->begun.at_us;
    const uint64_t timeout_us = (uint64_t)KV_LANE_ELECTIONS * c->config.election_us_max;
    return o->result == KV_PENDING &&
           c->clock_us < o->begun.at_us + timeout_us + c->kv->audit.slowest_us;
}

static void back_off(struct cluster *c, struct kv_lane *lane, uint64_t longest_us) {
    lane->failed = lane->request;
    lane->request = 0;
    lane->pause_us = 2 * lane->pause_us + c->config.heartbeat_us / 2;
    if (lane->pause_us > longest_us) lane->pause_us = longest_us;
    lane->resume_us = c->clock_us + lane->pause_us;
}

static node_id lane_time_after(const struct cluster *c, node_id id) {
    return (node_id)(id % cluster_count(c) + 1);
}

void kv_lane_retry(struct cluster *c, struct kv_lane *lane) {
    back_off(c, lane, 2 * (uint64_t)c->config.election_us_max);
}

/* Only one node may serve the request, and it may refuse some at random. So the pauses let it be asked once in
 * each election timeout, however large the cluster is. */
void kv_lane_move_on(struct cluster *c, struct kv_lane *lane, node_id *id) {
    *id = lane_time_after(c, *id);
    back_off(c, lane, c->config.election_us_max / cluster_count(c));
}

void kv_lane_find_listener(const struct cluster *c, node_id *id) {
    for (uint32_t i = 0; i < cluster_count(c) && !cluster_listens(c, *id); i++)
        *id = lane_time_after(c, *id);
}
