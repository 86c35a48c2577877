/* fault_event.c - chooses the faults that belong to an event of a node: to its tasks, a sync or a
 * start. */
#include "fault.h"

#include "cluster/world/downtime.h"
#include "cluster/world/perform.h"
#include "cluster/world/schedule.h"

/* ---- tasks ---- */

constexpr int CANDIDATE_HALVINGS = 2;

/* Early preemption points and short times are more likely. A stall may last into the liveness phase,
 * so it is at most a quarter of an election timeout, which cannot depose a leader there. */
static void stall_task(struct cluster *c, node_id id) {
    constexpr int TIME_HALVINGS = 8;
    constexpr int CANDIDATE_POINTS = 40;
    uint32_t points_max = node_facts(c->impl)->stall_points, doublings_max = 0;
    while (1u << doublings_max < points_max) doublings_max++;
    uint32_t doublings = choice_take(c->choices, CHOICE_STALL, id, 1 + doublings_max);
    if (doublings == 0) return;
    /* A candidate that wins starts new tasks, whose races lie far into the event and last until its
     * first commit. */
    bool may_win = cluster_view(c, id)->role == NODE_CANDIDATE;
    uint32_t points = doublings < doublings_max ? 1u << doublings : points_max;
    if (may_win && points < CANDIDATE_POINTS) points = CANDIDATE_POINTS;
    uint32_t halvings = may_win ? CANDIDATE_HALVINGS : TIME_HALVINGS;
    uint32_t longest_us = c->config.election_us_min / 4;
    struct action stall = {.type = ACTION_STALL, .node = id};
    stall.nth = 1 + choice_take(c->choices, CHOICE_STALL_POINT, id, points);
    stall.u.stall_us = longest_us >> choice_take(c->choices, CHOICE_STALL_TIME, id, halvings);
    if (stall.u.stall_us > 0) action_perform(c, &stall);
}

void fault_schedule(struct cluster *c, node_id id) {
    constexpr int SEEDS = 1000; /* A small seed is easy to read in a scenario. */
    if (!c->processes[id].is_alive || c->config.schedules == SCHEDULES_OFF) return;
    struct action shuffle = {.type = ACTION_SHUFFLE, .node = id};
    shuffle.u.count = choice_take(c->choices, CHOICE_SHUFFLE, id, SEEDS);
    if (shuffle.u.count != 0) action_perform(c, &shuffle);
    stall_task(c, id);
}

/* ---- syncs ---- */

/* With file-errors, this sync succeeds, and a later call of the node returns EIO. Most nodes read only
 * when they start, and may handle the errors of their first read but not those of the next ones. */
static void fail_next_call(struct cluster *c, node_id id) {
    constexpr int READS_MAX = 8;
    static const enum action_type calls[] = {ACTION_FAIL_WRITE, ACTION_FAIL_SYNC, ACTION_FAIL_READ,
                                             ACTION_FAIL_FILE};
    uint32_t count = sizeof calls / sizeof calls[0] - !fault_has_lasting_errors(c);
    uint32_t kind = choice_take(c->choices, CHOICE_FAIL_CALL, id, count);
    struct action fail = {.type = calls[kind], .node = id};
    if (action_table[fail.type].operand == OPERAND_NTH)
        fail.nth = 1 + choice_take(c->choices, CHOICE_FAIL_READ, id, READS_MAX);
    action_perform(c, &fail);
}

/* The node may exit several times before there is room again. */
static void fill_disk(struct cluster *c, node_id id) {
    constexpr int FREE_BYTES_MAX =
        128; /* Few bytes are most likely to end within the next write. */
    constexpr int HALF_BLOCKS_MAX = 4;
    uint32_t more_us = choice_take(c->choices, CHOICE_FULL_TIME, id, c->config.hang_us_max);
    struct action full = {.type = ACTION_FULL, .node = id, .u.until_us = c->clock_us + 1 + more_us};
    if (c->config.file_errors != 0 && c->config.space_model != 0)
        full.nth =
            FILES_BLOCK / 2 * choice_take(c->choices, CHOICE_FREE_BLOCKS, id, 1 + HALF_BLOCKS_MAX);
    else if (c->config.file_errors != 0)
        full.nth = choice_take(c->choices, CHOICE_FREE_BYTES, id, 1 + FREE_BYTES_MAX);
    action_perform(c, &full);
}

enum { DISK_WORKS, DISK_FAILS, DISK_FILLS, DISK_OUTCOME_COUNT };

bool fault_sync(struct cluster *c, node_id id) {
    if (c->processes[id].full_us > c->clock_us || !node_may_crash(c->impl)) return false;
    uint32_t outcome = choice_take(c->choices, CHOICE_FAIL, id, DISK_OUTCOME_COUNT);
    if (outcome == DISK_WORKS) return false;
    if (outcome == DISK_FILLS) fill_disk(c, id);
    else if (c->config.file_errors != 0) fail_next_call(c, id);
    else return action_perform(c, &(struct action){.type = ACTION_FAIL, .node = id}) == ACTION_OK;
    return false;
}

/* ---- starts ---- */

/* An executable is launched at its first timer, so an error that is planned now hits its recovery. */
static void disturb_start(struct cluster *c, node_id id) {
    c->disk_driver->interrupt_recovery(c, id);
    if (c->config.file_errors == 0 || !node_facts(c->impl)->has_kernel) return;
    const uint32_t outcome = choice_take(c->choices, CHOICE_FAIL_START, id, DISK_OUTCOME_COUNT);
    if (outcome == DISK_FAILS) fail_next_call(c, id);
    else if (outcome == DISK_FILLS && c->processes[id].full_us <= c->clock_us) fill_disk(c, id);
}

void fault_first_start(struct cluster *c, node_id id) {
    if (c->config.creation_crash != 0 && c->processes[id].is_alive && node_may_crash(c->impl))
        disturb_start(c, id);
}

/* Each corruption is an event of its own, because the checks compare the disk after each one. */
void fault_restart(struct cluster *c, node_id id) {
    constexpr int AGAIN_US = 1000;
    struct process *p = &c->processes[id];
    bool is_corrupt = downtime_is_corrupt(c, id);
    struct action corruption = {.type = ACTION_CORRUPT, .node = id};
    if (downtime_choose_corruption(c, &corruption, true)) {
        if (is_corrupt) cluster_cover(c, COVERAGE_CORRUPTED_AGAIN);
        action_perform(c, &corruption);
        if (!node_set_has(c->gone, id)) schedule_event(c, id, EVENT_RESTART, AGAIN_US);
        return;
    }
    action_perform(c, &(struct action){.type = ACTION_RESTART, .node = id});
    if (!p->is_alive) return;
    /* A node must remember a corruption even if it crashes before it has recorded it. */
    if (is_corrupt)
        p->crash_before = choice_take(c->choices, CHOICE_RELAPSE, id, FAULT_CRASH_POINTS);
    disturb_start(c, id);
}
