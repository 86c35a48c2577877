/* kv_lane.c - the timeouts and pauses of the final requests. */
#include "kv_lane.h"

#include "cluster/world/perform.h"

bool kv_lane_send(struct cluster *c, struct audit_lane *lane, node_id id, struct kv_request r) {
    const kv_id request = c->kv_history.last + 1;
    const struct action a = {.type = ACTION_KV, .node = id, .u.kv = r};
    if (!cluster_listens(c, id) || action_perform(c, &a) != ACTION_OK) return false;
    if (r.type != KV_WATCH) lane->request = request;
    return true;
}

/* A store that has answered too late gets more time from then on. */
bool kv_lane_waits(struct cluster *c, const struct audit_lane *lane) {
    enum { TIMEOUT_ELECTIONS = 6 };
    const struct kv_operation *o = kv_at(&c->kv_history, lane->request);
    const struct kv_operation *late = lane->failed != 0 ? kv_at(&c->kv_history, lane->failed) : o;
    if (late->result == KV_OK && c->kv.audit.slowest_us < late->ended.at_us - late->begun.at_us)
        c->kv.audit.slowest_us = late->ended.at_us - late->begun.at_us;
    const uint64_t timeout_us = (uint64_t)TIMEOUT_ELECTIONS * c->config.election_us_max;
    return o->result == KV_PENDING &&
           c->clock_us < o->begun.at_us + timeout_us + c->kv.audit.slowest_us;
}

void kv_lane_retry(struct cluster *c, struct audit_lane *lane) {
    const uint64_t longest_us = 2 * (uint64_t)c->config.election_us_max;
    lane->failed = lane->request;
    lane->pause_us = 2 * lane->pause_us + c->config.heartbeat_us / 2;
    if (lane->pause_us > longest_us) lane->pause_us = longest_us;
    lane->resume_us = c->clock_us + lane->pause_us;
}

void kv_lane_next_server(struct cluster *c) {
    c->kv.audit.reader = (node_id)(c->kv.audit.reader % cluster_count(c) + 1);
}
