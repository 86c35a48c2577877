/* kv_maintenance.c - gives the nodes their turns, with one request at a time. */
#include "kv_maintenance.h"

#include <assert.h>

#include "cluster/workload/workload.h"
#include "cluster/world/perform.h"
#include "key_value/requests/kv_state.h"
#include "kv_contention.h"
#include "kv_lane.h"

bool kv_maintenance_begin(struct cluster *c) {
    if (c->workload != &key_value_workload) return false;
    c->kv->maintenance = (struct kv_maintenance){.node = 1};
    return true;
}

bool kv_maintenance_is_running(const struct cluster *c) {
    const struct kv_maintenance *m = &c->kv->maintenance;
    if (m->node == 0 || c->is_liveness_phase) return false;
    return m->node <= cluster_count(c) || c->clock_us < m->end_us;
}

/* Nothing says when a compaction in the background is durable, so the restart waits for some time. */
static void end_turn(struct cluster *c, struct kv_maintenance *m) {
    constexpr int WAIT_ELECTIONS = 2;
    if (node_has(c->impl, HOST_SNAPSHOTS))
        action_perform(c, &(struct action){.type = ACTION_SNAPSHOT, .node = m->node});
    m->asked |= node_bit(m->node++);
    m->call = 0;
    m->last = c->kv_history.last;
    m->end_us = c->clock_us + (uint64_t)WAIT_ELECTIONS * c->config.election_us_max;
}

bool kv_maintenance_next(struct cluster *c) {
    struct kv_maintenance *m = &c->kv->maintenance;
    assert(kv_maintenance_is_running(c));
    if (m->lane.request != 0 && kv_lane_waits(c, &m->lane)) return false;
    m->lane.request = 0;
    for (; m->node <= cluster_count(c) && !c->processes[m->node].is_alive; m->node++) m->call = 0;
    if (m->node > cluster_count(c) || !cluster_listens(c, m->node)) return false;
    while (m->call < HOST_KV_CALLS_MAX) {
        const char *name = kv_contention_call_name(c, m->call++);
        if (name != nullptr)
            return kv_lane_send(c, &m->lane, m->node,
                                (struct kv_request){.type = KV_CALL, .name = name});
    }
    end_turn(c, m);
    return true;
}

void kv_maintenance_count_read(struct cluster *c) {
    const struct kv_maintenance *m = &c->kv->maintenance;
    FOR_EACH_NODE (id, m->asked & c->live_quorum & cluster_voters(c)) {
        if (c->kv->crashed_at[id] < m->last) continue;
        cluster_cover(c, COVERAGE_FULL_STORE_READ);
        return;
    }
}
