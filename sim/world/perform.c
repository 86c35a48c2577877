/* perform.c - performs actions, and reports them to observers. */
#include "perform.h"

#include <assert.h>

#include "crash_point.h"
#include "downtime.h"
#include "guarantee.h"
#include "machine.h"
#include "node_mixed.h"
#include "process.h"
#include "schedule.h"
#include "sectors.h"
#include "transport.h"
#include "writes.h"

static bool step_node(struct cluster *c, node_id id, struct node_event *event) {
    if (!c->processes[id].is_alive) return false;
    process_step(c, id, event);
    return true;
}

/* ---- steps ---- */

static bool deliver(struct cluster *c, uint32_t slot) {
    if (slot == 0) return false;
    struct node_event event;
    if (transport_arrive(c, slot, &event))
        process_step(c, network_packet(&c->network, slot)->target, &event);
    network_free(&c->network, slot);
    return true;
}

/* Most nodes are not told of the failure: their process ends. */
static bool fail(struct cluster *c, node_id id) {
    struct node_event event = {.type = NODE_FAILED};
    if (!c->processes[id].is_alive || c->disks[id].pending == 0) return false;
    cluster_cover(c, COVERAGE_WRITE_FAILED);
    if (c->impl->supports & NODE_HEARS_FAILURES) {
        event.u.failed = writes_fail(c, id);
        return step_node(c, id, &event);
    }
    crash_point_plan_exit(c, id);
    crash_point_take(c, id, COVERAGE_CRASH_AFTER_STEP);
    return true;
}

static bool sync(struct cluster *c, const struct action *a) {
    struct node_event event = {.type = NODE_SAVED};
    if (!c->processes[a->node].is_alive || a->u.count > c->disks[a->node].pending) return false;
    if (writes_sync_fails(c, a->node)) return fail(c, a->node);
    writes_sync(c, a->node, a->u.count);
    event.u.saved = c->processes[a->node].durable;
    c->processes[a->node].reported = event.u.saved;
    return step_node(c, a->node, &event);
}

static bool continue_node(struct cluster *c, node_id id) {
    struct node_event event = {.type = NODE_CONTINUE};
    struct process *p = &c->processes[id];
    if (!p->is_alive || !p->has_more) return false;
    p->has_more = false;
    return step_node(c, id, &event);
}

static bool propose(struct cluster *c, const struct action *a) {
    struct node_event event = {.type = NODE_PROPOSE};
    event.u.propose.type = a->type == ACTION_OPEN ? NODE_SESSION : NODE_COMMAND;
    event.u.propose.command = a->u.request.command;
    event.u.propose.session = a->u.request.session;
    event.u.propose.serial = a->u.request.serial;
    return step_node(c, a->node, &event);
}

static bool read(struct cluster *c, const struct action *a) {
    struct node_event event = {.type = NODE_READ};
    event.u.read = a->u.request.command;
    if (!c->processes[a->node].is_alive) return false;
    if (!c->has_stamps) transport_begin_stamps(c);
    c->read_count++;
    record_add(c, FACT_READ, 0)->u.read.handle = a->u.request.command;
    return step_node(c, a->node, &event);
}

static bool reconfigure(struct cluster *c, const struct action *a) {
    struct node_event event = {.type = NODE_CHANGE};
    event.u.change.voters = a->u.wanted.voters;
    event.u.change.learners = a->u.wanted.learners;
    event.u.change.is_joint = a->u.wanted.is_joint;
    return step_node(c, a->node, &event);
}

static bool transfer(struct cluster *c, const struct action *a) {
    struct node_event event = {.type = NODE_TRANSFER};
    event.u.target = a->node;
    return step_node(c, a->source, &event);
}

/* ---- nodes ---- */

static bool restart(struct cluster *c, node_id id) {
    if (c->processes[id].is_alive || node_set_has(c->unrecoverable, id)) return false;
    c->gone &= ~node_bit(id);
    process_start(c, id);
    return true;
}

/* The file operations of a hosted node are too many to count in a scenario, so any higher number
 * means all of them. */
static uint32_t count_kept(const struct cluster *c, const struct action *a) {
    uint32_t unsynced = c->disk_driver->unsynced(c, a->node);
    return node_traits(c->impl)->has_own_files && a->u.crash.kept > unsynced ? unsynced
                                                                             : a->u.crash.kept;
}

static bool crash(struct cluster *c, const struct action *a) {
    if (!c->processes[a->node].is_alive || count_kept(c, a) > c->disk_driver->unsynced(c, a->node))
        return false;
    process_crash(c, a->node, count_kept(c, a));
    return true;
}

static bool plan_crash(struct cluster *c, const struct action *a) {
    if (!c->processes[a->node].is_alive) return false;
    c->processes[a->node].crash_plan = *a;
    return true;
}

static bool stop(struct cluster *c, const struct action *a) {
    bool is_alive = c->processes[a->node].is_alive;
    if (is_alive && count_kept(c, a) > c->disk_driver->unsynced(c, a->node)) return false;
    c->gone |= node_bit(a->node);
    queue_remove(&c->queue, event_key(EVENT_RESTART, a->node));
    if (is_alive) process_crash(c, a->node, count_kept(c, a));
    return true;
}

static bool wipe(struct cluster *c, node_id id) {
    if (c->processes[id].is_alive) return false;
    downtime_wipe(c, id);
    return true;
}

static bool store(struct cluster *c, node_id id) {
    if (c->processes[id].is_alive || !(c->impl->supports & NODE_HAS_STORE)) return false;
    downtime_store(c, id);
    return true;
}

static bool interrupt_store(struct cluster *c, const struct action *a) {
    if (c->processes[a->node].is_alive || !machine_has_files(c)) return false;
    c->store_crashes[a->node] = a->u.store;
    return true;
}

/* Leases need check-quorum on all nodes, and some libraries require an option, too. */
static bool upgrade(struct cluster *c, const struct action *a) {
    struct process *p = &c->processes[a->node];
    if (p->is_alive || !(c->impl->supports & NODE_HAS_BUILDS)) return false;
    if (a->u.option == OPTION_CHECK_QUORUM && c->config.lease_us > 0) return false;
    if (guarantees_broken_by(c, a) != 0) return false;
    p->changed ^= (uint8_t)(1u | 1u << a->u.option);
    return true;
}

static bool hang(struct cluster *c, const struct action *a) {
    if (!c->processes[a->node].is_alive) return false;
    writes_hang(c, a->node, a->u.until_us);
    return true;
}

static bool fill(struct cluster *c, const struct action *a) {
    cluster_cover(c, COVERAGE_DISK_FULL);
    c->processes[a->node].full_us = a->u.until_us;
    c->disk_driver->perform(c, a); /* Only some disks count their free bytes. */
    return true;
}

static bool pause(struct cluster *c, const struct action *a) {
    if (!c->processes[a->node].is_alive) return false;
    c->processes[a->node].resume_us = a->u.until_us;
    return true;
}

/* A pause without an end drops the events of its node, but the node still waits for its own. */
static void schedule_own_events(struct cluster *c, node_id id) {
    const struct process *p = &c->processes[id];
    if (p->timer != NODE_TIMER_KEEP && p->timer_at_us <= c->clock_us)
        schedule_again(c, id, EVENT_TIMER, 0);
    if (p->is_syncing) schedule_again(c, id, EVENT_SYNC, 0);
    if (p->is_compacting) schedule_again(c, id, EVENT_COMPACT, 0);
    if (p->has_more) schedule_again(c, id, EVENT_CONTINUE, 0);
}

/* The events that were postponed until the end of the pause are due now. */
static bool resume(struct cluster *c, node_id id) {
    struct process *p = &c->processes[id];
    if (!p->is_alive || p->resume_us == 0) return false;
    for (uint32_t i = 0; i < c->queue.count; i++) {
        struct event event = queue_at(&c->queue, i);
        if (event_node(event) != id || event.due_us != p->resume_us) continue;
        queue_take(&c->queue, i);
        event.due_us = c->clock_us;
        bool has_room = queue_push(&c->queue, event);
        assert(has_room);
    }
    if (p->resume_us == UINT64_MAX) schedule_own_events(c, id);
    p->resume_us = 0;
    return true;
}

/* The limit keeps the clock after 1970. */
static bool jump_wall(struct cluster *c, const struct action *a) {
    const int64_t limit_us = INT64_C(50) * 365 * 24 * 3600 * 1000 * 1000;
    int64_t ahead_us = c->wall_ahead_us[a->node] + a->u.wall_us;
    if (ahead_us < -limit_us || ahead_us > limit_us) return false;
    c->wall_ahead_us[a->node] = ahead_us;
    return true;
}

/* ---- the network ---- */

static bool drop(struct cluster *c, uint32_t slot) {
    if (slot == 0) return false;
    network_free(&c->network, slot);
    return true;
}

static bool duplicate(struct cluster *c, uint32_t slot) {
    return slot != 0 && transport_duplicate(c, slot);
}

/* The liveness phase begins for the nodes and the network; nothing is chosen here. */
static bool end_faults(struct cluster *c) {
    network_heal(&c->network);
    for (node_id id = 1; id <= cluster_count(c); id++) {
        struct process *p = &c->processes[id];
        struct files *files = c->disk_driver->files(c, id);
        if (files != NULL) files_end_faults(files);
        c->driver->end_faults(c, id);
        p->crash_before = 0;
        p->crash_plan.u.crash.point = CRASH_NONE;
        resume(c, id);
        if (p->hung_us > c->clock_us && p->is_syncing)
            schedule_again(c, id, EVENT_SYNC, c->config.sync_us_min);
        p->hung_us = p->full_us = 0;
    }
    return true;
}

/* ---- all of them ---- */

static bool perform(struct cluster *c, const struct action *a, uint32_t slot) {
    switch (a->type) {
    case ACTION_DELIVER: return deliver(c, slot);
    case ACTION_TIMEOUT:
    case ACTION_HEARTBEAT:
    case ACTION_TIMER:
    case ACTION_SHUFFLE:
    case ACTION_STALL:
    case ACTION_SNAPSHOT_BEGIN:
    case ACTION_SNAPSHOT: return c->processes[a->node].is_alive && c->driver->perform(c, a);
    case ACTION_SYNC: return sync(c, a);
    case ACTION_FAIL: return fail(c, a->node);
    case ACTION_FULL: return fill(c, a);
    case ACTION_CONTINUE: return continue_node(c, a->node);
    case ACTION_PROPOSE:
    case ACTION_OPEN: return propose(c, a);
    case ACTION_READ: return read(c, a);
    case ACTION_RECONFIGURE: return reconfigure(c, a);
    case ACTION_TRANSFER: return transfer(c, a);
    case ACTION_RESTART: return restart(c, a->node);
    case ACTION_CRASH: return crash(c, a);
    case ACTION_CRASH_BEFORE: return plan_crash(c, a);
    case ACTION_STOP: return stop(c, a);
    case ACTION_TEAR:
    case ACTION_TEAR_FILE:
    case ACTION_FAIL_WRITE:
    case ACTION_FAIL_SYNC:
    case ACTION_INTERRUPT: return c->disk_driver->perform(c, a);
    case ACTION_STORE: return store(c, a->node);
    case ACTION_STORE_CRASH: return interrupt_store(c, a);
    case ACTION_WIPE: return wipe(c, a->node);
    case ACTION_CORRUPT: return !c->processes[a->node].is_alive && c->disk_driver->perform(c, a);
    case ACTION_UPGRADE: return upgrade(c, a);
    case ACTION_PAUSE: return pause(c, a);
    case ACTION_HANG: return hang(c, a);
    case ACTION_RESUME: return resume(c, a->node);
    case ACTION_CLOCK: process_set_clock(c, a->node, a->u.slow, 0); return true;
    case ACTION_JUMP:
        process_set_clock(c, a->node, c->slowness[a->node], a->u.jump_us);
        return true;
    case ACTION_WALL: return jump_wall(c, a);
    case ACTION_DROP: return drop(c, slot);
    case ACTION_DROP_ALL: network_drop_all(&c->network); return true;
    case ACTION_DUPLICATE: return duplicate(c, slot);
    case ACTION_PARTITION:
        network_cut(&c->network, a->u.links.side, a->u.links.other);
        network_cut(&c->network, a->u.links.other, a->u.links.side);
        return true;
    case ACTION_CUT: network_cut(&c->network, a->u.links.side, a->u.links.other); return true;
    case ACTION_HEAL: network_heal(&c->network); return true;
    case ACTION_JOIN: network_join(&c->network, a->source, a->node); return true;
    case ACTION_END_FAULTS: return end_faults(c);
    case ACTION_TYPE_COUNT: break;
    }
    assert(false);
    return false;
}

static bool is_about_packet(enum action_type type) {
    return action_table[type].operand == OPERAND_PACKET;
}

/* ---- observers ---- */

static void report(const struct cluster *c, const struct performed *p) {
    for (struct observer *o = c->observer; o != NULL; o = o->next) o->observe(o, c, p);
}

uint32_t action_crash_plan(const struct cluster *c, struct action out[ACTION_CRASH_PLAN_MAX]) {
    if (c->crashed.u.crash.point == CRASH_NONE) return 0;
    const uint32_t count = c->crashed_loss.tear_count;
    for (uint32_t i = 0; i < count; i++)
        out[i] = sectors_tear_action(c, c->crashed.node, c->crashed_loss.tears[i]);
    out[count] = c->crashed;
    return count + 1;
}

/* Reports a crash within the step before the action that it interrupts, because whoever performs
 * the actions again must plan the crash first. The side actions of packets and the wipe of a disk
 * follow the action. */
static void report_all(const struct cluster *c, const struct action *a, uint32_t fact_from) {
    const struct fact *facts = c->record.facts + fact_from;
    struct action plan[ACTION_CRASH_PLAN_MAX];
    const uint32_t count = action_crash_plan(c, plan);
    for (uint32_t i = 0; i < count; i++)
        report(c,
               &(struct performed){.action = &plan[i], .facts = facts, .is_early = i + 1 < count});
    report(c, &(struct performed){.action = a,
                                  .packet = is_about_packet(a->type) ? &c->observed.packet : NULL,
                                  .facts = facts,
                                  .fact_count = c->record.fact_count - fact_from});
    for (uint32_t i = 0; i < c->side_action_count; i++) {
        const struct packet *packet =
            is_about_packet(c->side_actions[i].type) ? &c->side_action_packets[i].packet : NULL;
        report(c, &(struct performed){
                      .action = &c->side_actions[i], .packet = packet, .facts = facts});
    }
}

/* Completes the action for observers, and copies its packet, whose slot may be free afterwards. */
static void name_action(struct cluster *c, struct action *a, uint32_t slot) {
    a->at_us = c->clock_us;
    a->slot = slot;
    if (slot == 0) return;
    packet_keep(network_packet(&c->network, slot), &c->observed);
    a->source = c->observed.packet.source;
    a->node = c->observed.packet.target;
    a->nth = network_age(&c->network, slot);
}

bool action_perform(struct cluster *c, const struct action *action) {
    uint32_t fact_from = c->record.fact_count, slot = action->slot;
    if (is_about_packet(action->type) && slot == 0)
        slot = network_find(&c->network, action->source, action->node, action->nth);
    network_begin_action(&c->network);
    if (c->observer == NULL) return perform(c, action, slot);
    struct action named = *action;
    name_action(c, &named, slot);
    c->crashed.u.crash.point = CRASH_NONE;
    c->side_action_count = 0;
    c->unfinished = named;
    bool is_possible = perform(c, &named, slot);
    c->unfinished.type = ACTION_TYPE_COUNT;
    if (is_possible) report_all(c, &named, fact_from);
    return is_possible;
}
