/* move_timed.c - leaves a node behind, and lets it catch up. */
#include "move_timed.h"

#include "cluster/faults/fault.h"
#include "cluster/workload/client.h"
#include "cluster/world/connection.h"
#include "group.h"

/* Many libraries keep some entries behind a snapshot, so only a longer absence needs one. */
constexpr int WRITES_MIN = 2;
constexpr int DOUBLINGS_MAX = 4;
constexpr int SNAPSHOT_WRITES = 8;

static void plan_time(const struct cluster *c, struct move *m, uint32_t elections,
                      uint32_t writes) {
    m->end_us = c->clock_us + (uint64_t)elections * c->config.election_us_max;
    m->events = UINT32_MAX;
    m->before = c->acknowledged_count;
    m->writes = writes;
}

static node_set others(const struct cluster *c, node_id id) {
    return cluster_ids(c) & ~node_bit(id);
}

bool leave_behind_suits(const struct cluster *c, node_id id) {
    return cluster_has_clients(c) && node_set_has(cluster_voters(c), id) &&
           group_is_quorum(c, id, group_running(c) & others(c, id));
}

void leave_behind_plan(struct cluster *c, struct move *m) {
    constexpr int ELECTIONS = 5;
    const uint32_t doublings =
        choice_take(c->choices, CHOICE_MISSED_WRITES, m->actor, DOUBLINGS_MAX + 1);
    m->group = others(c, m->actor);
    plan_time(c, m, ELECTIONS, (uint32_t)WRITES_MIN << doublings);
    m->is_hurried = m->writes >= SNAPSHOT_WRITES;
}

void catch_up_plan(struct cluster *c, struct move *m) {
    constexpr int ELECTIONS = 2;
    constexpr int WRITES = 8;
    m->group = cluster_ids(c);
    plan_time(c, m, ELECTIONS, WRITES);
}

static bool must_wait(struct cluster *c, struct event event) {
    if (event_type(event) != EVENT_PACKET) return event_type(event) == EVENT_FAULT;
    return network_packet(&c->network, event.item)->withheld != WITHHELD_NO;
}

bool timed_take_event(struct cluster *c, struct move *m, struct event *out) {
    for (uint32_t i = 0; m->writes > 0 && i < c->queue.count; i++) {
        const struct event event = queue_at(&c->queue, i);
        if (must_wait(c, event)) continue;
        if (event.due_us > m->end_us && m->has_begun) return false;
        m->has_begun = true;
        *out = queue_take(&c->queue, i);
        return true;
    }
    return false;
}

/* A connection that survived would deliver all the entries that the actor has missed. */
static void discard_entries(struct cluster *c, node_id peer, node_id actor) {
    fault_compact(c, peer);
    if (!c->processes[peer].has_tcp) return;
    connection_reset(c, peer, actor);
    connection_reset(c, actor, peer);
}

/* A short absence leaves the clients alone, so that some of them still ask a deposed leader. The last
 * writes of a long one give the snapshots time to finish. */
void timed_observe(struct cluster *c, struct move *m) {
    const node_id id = c->record.node;
    if (m->before == c->acknowledged_count) return;
    for (; m->before < c->acknowledged_count && m->writes > 0; m->before++) {
        if (--m->writes != WRITES_MIN || !m->is_hurried) continue;
        FOR_EACH_NODE (peer, m->group & group_running(c)) discard_entries(c, peer, m->actor);
    }
    if (m->is_hurried && m->writes > WRITES_MIN && id != m->actor) client_redirect_all(c, id);
}
