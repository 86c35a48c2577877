/* fault.c - injects one fault into a given node, and chooses its details. */
#include "fault.h"

#include <assert.h>

#include "cluster/world/link_quality.h"
#include "cluster/world/perform.h"
#include "cluster/world/presumed_leader.h"
#include "cluster/world/schedule.h"
#include "cluster/world/sectors.h"

void fault_partition(struct cluster *c, const struct partition *p) {
    struct action actions[PARTITION_ACTIONS_MAX];
    uint32_t count = partition_actions(p, cluster_count(c), actions);
    for (uint32_t i = 0; i < count; i++) action_perform(c, &actions[i]);
}

void fault_isolate(struct cluster *c, node_id id) {
    struct partition p = {.shape = PARTITION_ISOLATE, .first = id, .second = id};
    cluster_cover(c, COVERAGE_ISOLATE);
    fault_partition(c, &p);
}

void fault_delay_other_timers(struct cluster *c, node_id id) {
    const uint64_t due_us = c->clock_us + c->config.election_us_max + c->config.heartbeat_us;
    for (uint32_t i = c->queue.count; i-- > 0;) {
        struct event event = queue_at(&c->queue, i);
        if (event_type(event) != EVENT_TIMER || event_node(event) == id) continue;
        if (event.due_us >= due_us) continue;
        schedule_again(c, event_node(event), EVENT_TIMER, due_us - c->clock_us);
        c->processes[event_node(event)].is_timer_late = true;
    }
}

void fault_favour_candidate(struct cluster *c, node_id id, node_id leader) {
    fault_isolate(c, leader);
    fault_delay_other_timers(c, id);
}

void fault_expedite(struct cluster *c, node_id id) {
    for (uint32_t left = link_quality_hasten(c, cluster_ids(c), node_bit(id)); left > 0; left--)
        cluster_cover(c, COVERAGE_EXPEDITED);
}

/* Plans the tears of a crash that follows at once, and returns how many writes it keeps. */
static uint32_t choose_kept(struct cluster *c, node_id id) {
    const struct files_loss loss = c->disk_driver->choose_loss(c, id);
    for (uint32_t i = 0; i < loss.tear_count; i++) {
        const struct action tear = sectors_tear_action(c, id, loss.tears[i]);
        action_perform(c, &tear);
    }
    return loss.kept;
}

void fault_crash(struct cluster *c, node_id id) {
    if (!c->processes[id].is_alive || !node_may_crash(c->impl)) return;
    c->disk_driver->plan_tears(c, id);
    struct action crash = {.type = ACTION_CRASH, .node = id};
    crash.u.crash.kept = choose_kept(c, id);
    action_perform(c, &crash);
}

void fault_stop(struct cluster *c, node_id id) {
    struct action stop = {.type = ACTION_STOP, .node = id};
    if (c->processes[id].is_alive) stop.u.crash.kept = choose_kept(c, id);
    action_perform(c, &stop);
}

void fault_keep_follower_away(struct cluster *c) {
    const node_id leader = leader_presumed(c, cluster_ids(c));
    if (leader == 0) return;
    const struct node_members m = cluster_members(c, leader);
    FOR_EACH_NODE (id, m.voters & cluster_electors(c) & ~node_bit(leader)) {
        if (!cluster_is_working_quorum(c, &m, cluster_electors(c) & ~node_bit(id))) continue;
        cluster_cover(c, COVERAGE_WARM_UP_AWAY);
        if (node_may_crash(c->impl)) fault_crash(c, id);
        else fault_isolate(c, id);
        queue_remove(&c->queue, event_key(EVENT_RESTART, id));
        return;
    }
}

/* A paused node must resume before it is paused again; otherwise the only node of a cluster might
 * never take a step. */
void fault_pause(struct cluster *c, node_id id) {
    const struct process *p = &c->processes[id];
    struct action pause = {.type = ACTION_PAUSE, .node = id};
    if (!p->is_alive || p->resume_us > c->clock_us) return;
    cluster_cover(c, COVERAGE_PAUSE);
    uint32_t more_us = choice_take(c->choices, CHOICE_PAUSE_TIME, id, c->config.pause_us_max);
    pause.u.until_us = c->clock_us + 1 + more_us;
    action_perform(c, &pause);
}

/* A disk that hangs must work again before the next hang; otherwise the only node of a cluster
 * might never take a step. */
void fault_hang(struct cluster *c, node_id id) {
    if (c->processes[id].hung_us > c->clock_us) return;
    uint32_t more_us = choice_take(c->choices, CHOICE_HANG_TIME, id, c->config.hang_us_max);
    struct action hang = {.type = ACTION_HANG, .node = id, .u.until_us = c->clock_us + 1 + more_us};
    action_perform(c, &hang);
}

bool fault_may_compact(const struct cluster *c, node_id id) {
    if (node_facts(c->impl)->has_own_snapshots) return node_has(c->impl, HOST_SNAPSHOTS);
    return cluster_may_compact(c, id) &&
           c->processes[id].applied > cluster_view(c, id)->snapshot.index;
}

void fault_compact(struct cluster *c, node_id id) {
    constexpr int COMPACT_AFTER_MAX = 32; /* The highest value in profiles that do not fill logs. */
    struct process *p = &c->processes[id];
    if (p->is_compacting || c->config.compact_after > COMPACT_AFTER_MAX) return;
    if (!fault_may_compact(c, id)) return;
    cluster_cover(c, COVERAGE_EARLY_SNAPSHOT);
    p->is_compacting = true;
    schedule_event(c, id, EVENT_COMPACT, 0);
}

bool fault_has_committed_all(const struct cluster *c) {
    const struct node_view *v = cluster_view(c, c->record.node);
    return v->role == NODE_LEADER && v->commit == v->last &&
           (v->commit > c->record.before->commit || c->effects.apply_to != 0);
}
