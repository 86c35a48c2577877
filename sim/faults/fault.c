/* fault.c - injects the faults of the fault phase. At each EVENT_FAULT, fault_tick() gives every
 * fault one chance: the fault takes its choice, whose row in choice_table.h has its probabilities,
 * counts its coverage point, and performs actions. Traces, replay and shrinking see only those
 * actions, so a fault must not change the cluster in another way, except to plan a crash. Faults of
 * packets are in transport.c, and faults at critical moments in moment.c. */
#include "fault.h"

#include <assert.h>

#include "active_members.h"
#include "client.h"
#include "command.h"
#include "downtime.h"
#include "hash.h"
#include "node_mixed.h"
#include "partition.h"
#include "perform.h"
#include "schedule.h"
#include "sectors.h"

enum { CRASH_POINTS = 8 };

/* ---- the faults ---- */

void fault_partition(struct cluster *c, const struct partition *p) {
    struct action actions[PARTITION_ACTIONS_MAX];
    uint32_t count = partition_actions(p, cluster_count(c), actions);
    for (uint32_t i = 0; i < count; i++) action_perform(c, &actions[i]);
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

/* A paused node must resume before it is paused again; otherwise the only node of a cluster might
 * never take a step. */
void fault_pause(struct cluster *c, node_id id) {
    const struct process *p = &c->processes[id];
    struct action pause = {.type = ACTION_PAUSE, .node = id};
    if (!p->is_alive || p->resume_us > c->clock_us) return;
    cluster_cover(c, COVERAGE_PAUSE);
    uint32_t more = choice_take(c->choices, CHOICE_PAUSE_TIME, id, c->config.pause_us_max);
    pause.u.until_us = c->clock_us + 1 + more;
    action_perform(c, &pause);
}

/* A disk that hangs must work again before the next hang; otherwise the only node of a cluster
 * might never take a step. */
void fault_hang(struct cluster *c, node_id id) {
    if (c->processes[id].hung_us > c->clock_us) return;
    uint32_t more = choice_take(c->choices, CHOICE_HANG_TIME, id, c->config.hang_us_max);
    struct action hang = {.type = ACTION_HANG, .node = id, .u.until_us = c->clock_us + 1 + more};
    action_perform(c, &hang);
}

void fault_isolate(struct cluster *c, node_id id) {
    struct partition p = {.shape = PARTITION_ISOLATE, .first = id, .second = id};
    cluster_cover(c, COVERAGE_ISOLATE);
    fault_partition(c, &p);
}

/* A write fails alone, or because the disk is full: then the node may end several times before there
 * is room again. */
bool fault_sync(struct cluster *c, node_id id) {
    enum { SYNC_WORKS, SYNC_FAILS, SYNC_FULL, SYNC_END_COUNT };
    if (c->processes[id].full_us > c->clock_us || !node_may_crash(c->impl)) return false;
    uint32_t end = choice_take(c->choices, CHOICE_FAIL, id, SYNC_END_COUNT);
    if (end == SYNC_FAILS && c->config.file_errors != 0) {
        bool is_sync = choice_take(c->choices, CHOICE_CRASH_KEEP, id, 2) != 0;
        action_perform(c, &(struct action){.type = is_sync ? ACTION_FAIL_SYNC : ACTION_FAIL_WRITE,
                                           .node = id});
        return false;
    }
    if (end == SYNC_FAILS)
        return action_perform(c, &(struct action){.type = ACTION_FAIL, .node = id});
    if (end == SYNC_WORKS) return false;
    uint32_t more = choice_take(c->choices, CHOICE_HANG_TIME, id, c->config.hang_us_max);
    struct action full = {.type = ACTION_FULL, .node = id, .u.until_us = c->clock_us + 1 + more};
    /* Few free bytes are most likely to end within the next write. */
    enum { FREE_BYTES_MAX = 128 };
    if (c->config.file_errors != 0)
        full.nth = choice_take(c->choices, CHOICE_SHORT_WRITE, id, 1 + FREE_BYTES_MAX);
    action_perform(c, &full);
    return false;
}

/* Each corruption is an event of its own, because the checks compare the disk after each one. */
void fault_restart(struct cluster *c, node_id id) {
    enum { AGAIN_US = 1000 };
    bool is_corrupt = downtime_is_corrupt(c, id);
    struct action corruption = {.type = ACTION_CORRUPT, .node = id};
    if (downtime_choose_corruption(c, &corruption, true)) {
        if (is_corrupt) cluster_cover(c, COVERAGE_CORRUPTED_AGAIN);
        action_perform(c, &corruption);
        if (!node_set_has(c->gone, id)) schedule_event(c, id, EVENT_RESTART, AGAIN_US);
        return;
    }
    action_perform(c, &(struct action){.type = ACTION_RESTART, .node = id});
    if (is_corrupt && c->processes[id].is_alive)
        c->processes[id].crash_before = choice_take(c->choices, CHOICE_RELAPSE, id, CRASH_POINTS);
    if (c->processes[id].is_alive) c->disk_driver->interrupt_recovery(c, id);
}

/* A stall may last into the liveness phase. It is at most a quarter of an election timeout, so that
 * it cannot cost a leader its office there. */
void fault_schedule(struct cluster *c, node_id id) {
    enum { SEEDS = 1000, POINT_DOUBLINGS = 5, CANDIDATE_POINTS = 40, TIME_HALVINGS = 8 };
    if (!c->processes[id].is_alive) return;
    struct action shuffle = {.type = ACTION_SHUFFLE, .node = id};
    shuffle.u.count = choice_take(c->choices, CHOICE_SHUFFLE, id, SEEDS);
    if (shuffle.u.count != 0) action_perform(c, &shuffle);
    uint32_t doublings = choice_take(c->choices, CHOICE_STALL, id, 1 + POINT_DOUBLINGS);
    if (doublings == 0) return;
    struct action stall = {.type = ACTION_STALL, .node = id};
    /* A candidate that wins starts new tasks, whose races lie far into the event and last until its
     * first commit. */
    bool may_win = cluster_view(c, id)->role == NODE_CANDIDATE;
    uint32_t points = may_win ? CANDIDATE_POINTS : 1u << doublings;
    stall.nth = 1 + choice_take(c->choices, CHOICE_STALL_POINT, id, points);
    uint32_t halvings = choice_take(c->choices, CHOICE_STALL_TIME, id, may_win ? 2 : TIME_HALVINGS);
    stall.u.stall_us = c->config.election_us_min / 4 >> halvings;
    if (stall.u.stall_us > 0) action_perform(c, &stall);
}

/* ---- wall clocks ---- */

/* The jumps follow from the setting node-seed and the time, not from choices, so that a seed has the
 * same schedule whether or not anything reads a wall clock. */
static uint64_t wall_random(const struct cluster *c, node_id id) {
    uint64_t words[] = {c->config.node_seed, c->clock_us, id, ACTION_WALL};
    return hash_words(0, words, sizeof words / sizeof words[0]);
}

static void jump_wall(struct cluster *c, node_id id, uint64_t *random) {
    int64_t size_us = (int64_t)(1 + random_next(random) % c->config.wall_jump_us);
    int64_t jump_us = random_next(random) % 2 == 0 ? size_us : -size_us;
    action_perform(c, &(struct action){.type = ACTION_WALL, .node = id, .u.wall_us = jump_us});
}

void fault_skew_wall(struct cluster *c, node_id id) {
    if (c->config.wall_jump_us > 0) jump_wall(c, id, &(uint64_t){wall_random(c, id)});
}

/* As with other faults, half of the jumps hit the leader. */
void fault_move_wall(struct cluster *c) {
    enum { TICKS_PER_JUMP = 2 };
    if (c->config.wall_jump_us == 0) return;
    uint64_t random = wall_random(c, 0);
    if (random_next(&random) % TICKS_PER_JUMP != 0) return;
    node_id id = cluster_presumed_leader(c, cluster_ids(c));
    if (id == 0 || random_next(&random) % 2 == 0)
        id = (node_id)(1 + random_next(&random) % cluster_count(c));
    jump_wall(c, id, &random);
}

/* ---- the node that a fault hits ---- */

/* Faults that hit the newest leader find more bugs than those that hit any node. */
static node_id aim(struct cluster *c, node_id chosen) {
    node_id leader = cluster_presumed_leader(c, cluster_ids(c));
    if (leader == 0 || choice_take(c->choices, CHOICE_VICTIM, chosen, 2) == 0) return chosen;
    return leader;
}

/* The node that the fault hits; 0: no fault was chosen, or the chosen node is down. */
static node_id choose_victim(struct cluster *c, enum choice_label label) {
    node_id id = (node_id)choice_take(c->choices, label, 0, cluster_count(c) + 1);
    if (id != 0) id = aim(c, id);
    return id != 0 && c->processes[id].is_alive ? id : 0;
}

/* ---- the choice of faults ---- */

/* A crash happens at once, or before a chosen effect of the node's next step, for example between
 * its write and its packets: see crash_point.h. */
static void crash(struct cluster *c) {
    node_id id = choose_victim(c, CHOICE_CRASH);
    if (id == 0) return;
    c->processes[id].crash_before = choice_take(c->choices, CHOICE_CRASH_POINT, id, CRASH_POINTS);
    if (c->processes[id].crash_before == 0) fault_crash(c, id);
    else c->disk_driver->plan_tears(c, id);
}

static void pause(struct cluster *c) {
    node_id id = choose_victim(c, CHOICE_PAUSE);
    if (id != 0) fault_pause(c, id);
}

static void hang(struct cluster *c) {
    node_id id = choose_victim(c, CHOICE_HANG);
    if (id != 0) fault_hang(c, id);
}

/* A node stops for good only if the remaining nodes hold a quorum of every configuration that
 * matters. */
static void stop(struct cluster *c) {
    node_id id = choose_victim(c, CHOICE_STOP);
    if (id == 0) return;
    node_set others = cluster_electors(c) & ~node_bit(id);
    if (!active_members_find(c, others).is_quorum) return;
    cluster_cover(c, COVERAGE_STOPPED);
    fault_stop(c, id);
}

/* A node that had stopped for good starts again with its old disk. Without this, a long run would
 * end with a bare quorum of live nodes, and the checks would have to remember all that has happened
 * since the other nodes stopped. */
static void start_again(struct cluster *c) {
    bool has_any = false;
    FOR_EACH_NODE (node, c->gone & ~c->unrecoverable)
        has_any = has_any || c->processes[node].has_memory;
    if (!has_any) return; /* Ids that were never used stay unused. */
    node_id id = (node_id)choice_take(c->choices, CHOICE_RETURN, 0, cluster_count(c) + 1);
    if (id == 0 || !node_set_has(c->gone, id) || !c->processes[id].has_memory) return;
    cluster_cover(c, COVERAGE_RETURNED);
    action_perform(c, &(struct action){.type = ACTION_RESTART, .node = id});
}

static node_id choose_node(struct cluster *c, uint16_t subject) {
    return (node_id)(1 + choice_take(c->choices, CHOICE_PARTITION_NODE, subject, cluster_count(c)));
}

static enum coverage_point shape_count(enum partition_shape shape) {
    static_assert((int)COVERAGE_ONE_WAY - (int)COVERAGE_HALVES == (int)PARTITION_ONE_WAY,
                  "the shapes stand in the same order");
    return (enum coverage_point)((int)COVERAGE_HALVES + (int)shape);
}

static void partition(struct cluster *c) {
    uint32_t chosen = choice_take(c->choices, CHOICE_PARTITION, 0, PARTITION_SHAPE_COUNT + 1);
    if (chosen == 0) return;
    struct partition p = {.shape = (enum partition_shape)(chosen - 1)};
    p.first = aim(c, choose_node(c, 1));
    p.second = choose_node(c, 2);
    if (p.shape == PARTITION_HALVES || p.shape == PARTITION_BRIDGE)
        for (node_id id = 1; id <= cluster_count(c); id++)
            if (choice_take(c->choices, CHOICE_PARTITION_NODE, id, 2) != 0) p.side |= node_bit(id);
    fault_partition(c, &p);
    cluster_cover(c, shape_count(p.shape));
}

static void heal(struct cluster *c) {
    if (choice_take(c->choices, CHOICE_HEAL, 0, 2) == 0) return;
    cluster_cover(c, COVERAGE_HEAL);
    action_perform(c, &(struct action){.type = ACTION_HEAL});
}

/* The operator ends a node, and starts it as its other build, which may be the older one. */
static void upgrade(struct cluster *c) {
    if (!(c->impl->supports & NODE_HAS_BUILDS)) return;
    struct action upgrade = {.type = ACTION_UPGRADE, .node = choose_victim(c, CHOICE_UPGRADE)};
    if (upgrade.node == 0) return;
    upgrade.u.option =
        (enum node_option)choice_take(c->choices, CHOICE_OPTION, upgrade.node, OPTION_COUNT);
    fault_crash(c, upgrade.node);
    action_perform(c, &upgrade);
}

/* A client that waits for a read asks for it again, under the same number and at any node. */
static void repeat_read(struct cluster *c) {
    if (!(c->impl->supports & NODE_REPEATS_READS)) return;
    uint32_t last = client_last(c);
    uint32_t chosen = choice_take(c->choices, CHOICE_REPEAT, 0, 1 + (last > 0 ? last : 1));
    uint32_t number = last > 0 ? chosen : 0; /* Client 0 reads only if it is the only client. */
    const struct client *client = &c->clients[number];
    if (chosen == 0 || client->wait != CLIENT_READ || client->retry_us == 0) return;
    struct action read = {.type = ACTION_READ, .node = choose_node(c, 3)};
    read.u.request.command = command_of(number, client->number);
    if (!cluster_listens(c, read.node)) return;
    cluster_cover(c, COVERAGE_READ_REPEATED);
    action_perform(c, &read);
}

void fault_tick(struct cluster *c) {
    assert(!c->is_liveness_phase);
    fault_move_wall(c);
    heal(c);
    partition(c);
    pause(c);
    hang(c);
    if (node_may_crash(c->impl)) {
        crash(c);
        c->disk_driver->interrupt_starts(c);
        upgrade(c);
        start_again(c);
        stop(c);
    }
    repeat_read(c); /* The last one, since a node takes a step. */
}
