/* replacement.c - takes the steps of enum replacement_step, and refuses any other order. */
#include "replacement.h"
#include "kv_state.h"

#include <string.h>

static void reach(struct cluster *c, enum replacement_step step) {
    struct kv_replacement *r = &c->kv->replacement;
    assert(step == r->step + 1);
    r->step = step;
    r->step_us = c->clock_us;
    if (step < REPLACEMENT_JOINED) r->request = r->failed = 0;
    c->kv->audit.has_advanced |= c->is_liveness_phase;
}

static enum action_status begin_leave(struct cluster *c, node_id id) {
    struct kv_replacement *r = &c->kv->replacement;
    if (r->step != REPLACEMENT_NONE) {
        if (replacement_step_of(c, id) != REPLACEMENT_LEAVING) return ACTION_REPLACED;
        return kv_at(&c->kv_history, r->request)->result == KV_PENDING ? ACTION_LEAVE_PENDING
                                                                       : ACTION_OK;
    }
    if (c->config.nodes < REPLACEMENT_NODES_MIN || c->setup_awaits != 0) return ACTION_CANNOT_LEAVE;
    r->node = id;
    reach(c, REPLACEMENT_LEAVING);
    c->hides_members = true;
    cluster_meet(c, MET_MEMBERSHIP_CHANGE, cluster_ids(c));
    cluster_meet(c, MET_REMOVAL, node_bit(id));
    return ACTION_OK;
}

enum action_status replacement_begin_request(struct cluster *c, const struct kv_request *r) {
    assert(r->type == KV_CALL && r->member != 0);
    if (!node_facts(c->impl)->replaces_members) return ACTION_UNSUPPORTED;
    if (r->member > c->config.nodes) return ACTION_UNKNOWN_NODE;
    enum action_status status = ACTION_OK;
    if (strcmp(r->name, KV_LEAVE) == 0) status = begin_leave(c, r->member);
    else if (replacement_step_of(c, r->member) < REPLACEMENT_WIPED) status = ACTION_NOT_WIPED;
    if (status == ACTION_OK) c->kv->replacement.request = c->kv_history.last + 1;
    return status;
}

void replacement_end_request(struct cluster *c, kv_id id) {
    const struct kv_operation *o = kv_at(&c->kv_history, id);
    struct kv_replacement *r = &c->kv->replacement;
    if (o->member == 0) {
        if (o->result == KV_OK && replacement_step_of(c, (node_id)o->node) == REPLACEMENT_JOINED)
            reach(c, REPLACEMENT_SERVING);
    } else if (o->result != KV_OK) {
        r->failed = id;
        r->has_open_leave |= r->step == REPLACEMENT_LEAVING && o->result == KV_UNKNOWN;
    } else if (r->step == REPLACEMENT_LEAVING) {
        reach(c, REPLACEMENT_LEFT);
    } else if (r->step == REPLACEMENT_WIPED) {
        reach(c, REPLACEMENT_JOINED);
        cluster_cover(c, COVERAGE_MEMBER_REPLACED);
    }
}

enum action_status replacement_begin_wipe(struct cluster *c, node_id id) {
    if (replacement_step_of(c, id) == REPLACEMENT_LEFT) reach(c, REPLACEMENT_WIPED);
    else if (node_facts(c->impl)->replaces_members && c->config.wipe_same_id == 0)
        return ACTION_MAY_VOTE;
    return ACTION_OK;
}
