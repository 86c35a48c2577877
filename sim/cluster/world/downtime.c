/* downtime.c - chooses and carries out the faults of a node that is down. */
#include "downtime.h"

#include "active_members.h"
#include "schedule.h"
#include "wipe.h"

void downtime_store(struct cluster *c, node_id id) {
    const struct process *p = &c->processes[id];
    struct disk *disk = &c->disks[id];
    assert(!p->is_alive);
    if (p->applied <= disk->applied) return;
    disk->applied = p->applied;
    disk->applied_state = p->state;
    if (p->applied > disk->snapshot.index) cluster_cover(c, COVERAGE_STORE);
    if (p->applied > disk_last(disk)) cluster_cover(c, COVERAGE_STORE_AHEAD);
}

void downtime_wipe(struct cluster *c, node_id id) {
    assert(!c->processes[id].is_alive);
    disk_clear(&c->disks[id]);
    c->disk_driver->clear(c, id);
    c->unrecoverable &= ~node_bit(id);
    record_add(c, FACT_WIPE, id);
}

void downtime_note_corruption(struct cluster *c, node_id id, bool can_start, bool had_snapshot) {
    struct disk *disk = &c->disks[id];
    c->processes[id].is_never_wiped = true;
    if (!can_start) {
        cluster_cover(c, COVERAGE_UNRECOVERABLE);
        disk_clear(disk);
        c->gone |= node_bit(id);
        c->unrecoverable |= node_bit(id);
        record_add(c, FACT_CORRUPTION, id)->u.corrupted = 0;
    } else if (disk->is_damaged) { /* Otherwise nothing is lost. */
        bool has_lost_snapshot = had_snapshot && disk->snapshot.index == 0;
        cluster_cover(c, has_lost_snapshot ? COVERAGE_SNAPSHOT_LOST : COVERAGE_CORRUPTED);
        record_add(c, FACT_CORRUPTION, id)->u.corrupted = disk_last(disk) + 1;
    }
}

/* ---- choices ---- */

/* The state machine of a server may be durable apart from its log. It keeps all that it had applied,
 * or no more than it had kept before. */
static void store_if_chosen(struct cluster *c, node_id id) {
    const struct disk *disk = &c->disks[id];
    uint64_t held = disk->applied > disk->snapshot.index ? disk->applied : disk->snapshot.index;
    if (c->processes[id].applied <= held || !node_has(c->impl, HAS_DURABLE_MACHINE)) return;
    if (choice_take(c->choices, CHOICE_STORE, id, 2) == 0) return;
    downtime_store(c, id);
    if (c->observer != nullptr)
        cluster_add_side_action(c, (struct action){.type = ACTION_STORE, .node = id}, nullptr);
}

/* Raft survives corruption as long as those that still take part in elections hold a quorum of every
 * configuration that matters. An entry that only this node holds may be lost, but is not committed.
 */
static bool may_be_corrupted(const struct cluster *c, node_id id) {
    node_set others = cluster_electors(c) & ~node_bit(id);
    if (c->config.excess_corruption != 0) return true;
    return active_members_find(c, others).is_quorum && !wipe_is_unrepaired(c);
}

bool downtime_choose_corruption(struct cluster *c, struct action *corruption, bool is_restart) {
    return c->disk_driver->choose_corruption(c, corruption, is_restart) &&
           may_be_corrupted(c, corruption->node);
}

static void corrupt_if_chosen(struct cluster *c, node_id id) {
    struct action corruption = {.type = ACTION_CORRUPT, .node = id};
    if (!downtime_choose_corruption(c, &corruption, false)) return;
    if (c->disks[id].is_damaged) cluster_cover(c, COVERAGE_CORRUPTED_UNWRITTEN);
    cluster_meet(c, MET_CORRUPTION, node_bit(id));
    c->disk_driver->perform(c, &corruption);
    if (c->observer != nullptr) cluster_add_side_action(c, corruption, nullptr);
}

/* A node may exit at each start until its disk has room again. Like a supervisor that backs off, the
 * world therefore tries only a few times. A random fault fills a disk for at most `hang_us_max`, but a
 * statement may do so for ever. An executable that has quit waits for something else, such as a lease. */
static uint64_t least_down_us(const struct cluster *c, node_id id) {
    constexpr int DOWN_US_MIN = 1000;
    const uint64_t full_us = c->processes[id].full_us;
    if (c->processes[id].has_quit && node_facts(c->impl)->is_supervised)
        return (uint64_t)c->config.election_us_max * (c->processes[id].late_exits + 1);
    if (c->config.file_errors == 0 || full_us <= c->clock_us) return DOWN_US_MIN;
    const uint64_t half_us = (full_us - c->clock_us) / 2;
    return DOWN_US_MIN + (half_us < c->config.hang_us_max ? half_us : c->config.hang_us_max);
}

void downtime_begin(struct cluster *c, node_id id) {
    store_if_chosen(c, id);
    if (!node_set_has(c->gone, id)) corrupt_if_chosen(c, id);
    if (node_set_has(c->gone, id)) return;
    /* A restart would repair a disk that hangs for ever. The node could then lead from outside the live
     * quorum, to which it has links. */
    if (c->is_liveness_phase && node_set_has(c->reach & ~c->live_quorum, id)) return;
    uint32_t down_us = choice_take(c->choices, CHOICE_DOWN_TIME, id, c->config.down_us_max);
    schedule_event(c, id, EVENT_RESTART, least_down_us(c, id) + down_us);
}
