/* kv_operator.c - repeats each request at one node after the other, and stops, wipes and starts the member. */
#include "kv_operator.h"

#include "cluster/world/perform.h"
#include "cluster/world/presumed_leader.h"
#include "key_value/requests/kv_state.h"
#include "key_value/requests/replacement.h"
#include "kv_lane.h"

static bool perform(struct cluster *c, enum action_type type, node_id id) {
    struct action a = {.type = type, .node = id};
    if (type != ACTION_WIPE && c->processes[id].is_alive)
        a.u.crash.kept = c->disk_driver->unsynced(c, id);
    return action_perform(c, &a) == ACTION_OK;
}

static bool has_lasted(const struct cluster *c, uint64_t from_us, uint32_t elections) {
    return c->clock_us >= from_us + (uint64_t)elections * c->config.election_us_max;
}

/* Only the leader may accept the request, even if it is the one that leaves. */
static bool ask_operator(struct cluster *c, const char *name, node_id member,
                         const struct kv_operation *last) {
    if (last != nullptr &&
        c->clock_us < last->ended.at_us + c->config.election_us_max / cluster_count(c))
        return false;
    node_id id = (node_id)(last != nullptr ? last->node % cluster_count(c) + 1
                                           : leader_presumed(c, cluster_ids(c)));
    if (id == 0) id = 1;
    kv_lane_find_listener(c, &id);
    return kv_lane_send(c, &(struct kv_lane){0}, id,
                        (struct kv_request){.type = KV_CALL, .member = member, .name = name});
}

/* Only the end of its node ends a request that a client never answers. */
static bool remove_member(struct cluster *c, node_id id, const struct kv_operation *last) {
    if (last == nullptr || last->result != KV_PENDING) return ask_operator(c, KV_LEAVE, id, last);
    return has_lasted(c, last->begun.at_us, KV_LANE_ELECTIONS) &&
           perform(c, ACTION_CRASH, (node_id)last->node);
}

/* The node first runs on for a while, so that it can learn of its removal, or disturb the others. */
static bool wipe_member(struct cluster *c, node_id id) {
    if (c->clock_us < c->kv->replacement.step_us + c->config.election_us_min) return false;
    return perform(c, node_set_has(c->gone, id) ? ACTION_WIPE : ACTION_STOP, id);
}

constexpr int REPEAT_ELECTIONS = 16;

/* Some servers must be added before they start, and others cannot be added until they run. So the node starts once the
 * first join has ended, or has taken an election timeout. A leave with an unknown result may undo a join at any time. */
static bool add_member(struct cluster *c, const struct kv_replacement *r,
                       const struct kv_operation *last) {
    if (last == nullptr) return ask_operator(c, KV_JOIN, r->node, nullptr);
    const bool is_pending = last->result == KV_PENDING;
    if (node_set_has(c->gone, r->node) && (!is_pending || has_lasted(c, last->begun.at_us, 1)))
        return perform(c, ACTION_RESTART, r->node);
    if (r->step == REPLACEMENT_WIPED)
        return (!is_pending || has_lasted(c, last->begun.at_us, KV_LANE_ELECTIONS)) &&
               ask_operator(c, KV_JOIN, r->node, last);
    return r->has_open_leave && c->is_liveness_phase &&
           has_lasted(c, last->begun.at_us, last->result == KV_OK ? REPEAT_ELECTIONS : 1) &&
           ask_operator(c, KV_JOIN, r->node, last);
}

bool kv_operator_next(struct cluster *c) {
    const struct kv_replacement *r = &c->kv->replacement;
    const node_id id = c->is_liveness_phase ? r->node : c->kv->replaced;
    if (id == 0) return false;
    assert(r->node == 0 || r->node == id);
    const struct kv_operation *last = r->request != 0 ? kv_at(&c->kv_history, r->request) : nullptr;
    if (r->step <= REPLACEMENT_LEAVING) return remove_member(c, id, last);
    return r->step == REPLACEMENT_LEFT ? wipe_member(c, id) : add_member(c, r, last);
}
