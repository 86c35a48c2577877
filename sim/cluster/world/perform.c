/* perform.c - performs actions, and reports them to observers. */
#include "perform.h"

#include <assert.h>
#include <string.h>

#include "connection.h"
#include "crash_point.h"
#include "downtime.h"
#include "guarantee.h"
#include "key_value/requests/kv_requests.h"
#include "key_value/requests/replacement.h"
#include "machine.h"
#include "node/catalog/node_mixed.h"
#include "process.h"
#include "schedule.h"
#include "sectors.h"
#include "transport.h"
#include "wipe.h"
#include "writes.h"

static enum action_status step_node(struct cluster *c, node_id id, struct node_event *event) {
    if (!c->processes[id].is_alive) return ACTION_NODE_DOWN;
    process_step(c, id, event);
    return ACTION_OK;
}

/* ---- steps ---- */

/* Most actions are deliveries, so the small functions that one calls are compiled into it. */
__attribute__((flatten)) static enum action_status deliver(struct cluster *c, uint32_t slot) {
    if (slot == 0) return ACTION_NO_PACKET;
    struct node_event event;
    if (transport_arrive(c, slot, &event))
        process_step(c, network_packet(&c->network, slot)->target, &event);
    network_free(&c->network, slot);
    return ACTION_OK;
}

/* Most nodes are not notified of the failure: their process ends. */
static enum action_status fail(struct cluster *c, node_id id) {
    struct node_event event = {.type = NODE_FAILED};
    if (c->disks[id].pending == 0) return ACTION_TOO_FEW_WRITES;
    cluster_cover(c, COVERAGE_WRITE_FAILED);
    cluster_meet(c, MET_DISK_ERROR, node_bit(id));
    if (node_facts(c->impl)->hears_failures) {
        event.u.failed = writes_fail(c, id);
        return step_node(c, id, &event);
    }
    crash_point_plan_exit(c, id);
    crash_point_take(c, id, COVERAGE_CRASH_AFTER_STEP);
    return ACTION_OK;
}

static enum action_status sync(struct cluster *c, const struct action *a) {
    struct node_event event = {.type = NODE_SAVED};
    if (a->u.count > c->disks[a->node].pending) return ACTION_TOO_FEW_WRITES;
    if (writes_sync_fails(c, a->node)) return fail(c, a->node);
    writes_sync(c, a->node, a->u.count);
    event.u.saved = c->processes[a->node].durable;
    c->processes[a->node].reported = event.u.saved;
    return step_node(c, a->node, &event);
}

static enum action_status continue_node(struct cluster *c, node_id id) {
    struct node_event event = {.type = NODE_CONTINUE};
    struct process *p = &c->processes[id];
    if (!p->has_more) return ACTION_NO_WORK;
    p->has_more = false;
    return step_node(c, id, &event);
}

static enum action_status propose(struct cluster *c, const struct action *a) {
    struct node_event event = {.type = NODE_PROPOSE};
    if (!node_takes_commands(c->impl)) return ACTION_UNSUPPORTED;
    event.u.propose.type = a->type == ACTION_OPEN ? NODE_SESSION : NODE_COMMAND;
    event.u.propose.command = a->u.request.command;
    event.u.propose.session = a->u.request.session;
    event.u.propose.serial = a->u.request.serial;
    return step_node(c, a->node, &event);
}

static enum action_status read(struct cluster *c, const struct action *a) {
    struct node_event event = {.type = NODE_READ};
    event.u.read = a->u.request.command;
    if (!c->stamps.is_on) transport_begin_stamps(c);
    c->stamps.read_count++;
    record_add(c, FACT_READ, 0)->u.read.handle = a->u.request.command;
    return step_node(c, a->node, &event);
}

static enum action_status request_of_store(struct cluster *c, const struct action *a) {
    const enum action_status status = kv_requests_begin(c, a->node, &a->u.kv);
    struct node_event event = {.type = HOSTED_KV_REQUEST, .u.read = c->kv_history.last};
    return status == ACTION_OK ? step_node(c, a->node, &event) : status;
}

static enum action_status reconfigure(struct cluster *c, const struct action *a) {
    struct node_event event = {.type = NODE_CHANGE};
    event.u.change.voters = a->u.wanted.voters;
    event.u.change.learners = a->u.wanted.learners;
    event.u.change.is_joint = a->u.wanted.is_joint;
    process_step(c, a->node, &event);
    const struct node_members wanted = {.voters = a->u.wanted.voters,
                                        .learners = a->u.wanted.learners};
    if (!c->effects.refused) cluster_meet_members(c, &wanted, a->u.wanted.is_joint);
    return ACTION_OK;
}

static enum action_status transfer(struct cluster *c, const struct action *a) {
    struct node_event event = {.type = NODE_TRANSFER};
    event.u.target = a->node;
    return step_node(c, a->source, &event);
}

static enum action_status tell_fault(struct cluster *c, node_id id, struct host_tcp_fault fault) {
    struct node_event event = {.type = HOSTED_DISCONNECTED};
    static_assert(sizeof fault <= sizeof event.u, "an event holds the fault");
    memcpy(&event.u, &fault, sizeof fault);
    return step_node(c, id, &event);
}

/* A node without the capability learns nothing of a reset, so there the action has no effect. */
static enum action_status disconnect(struct cluster *c, const struct action *a) {
    if (a->source == a->node) return ACTION_OWN_PEER;
    if (!connection_is_watched(c, a->node)) return ACTION_OK;
    const enum host_tcp_fault_type type = connection_forget(c, a->node, a->source);
    return tell_fault(c, a->node, (struct host_tcp_fault){.type = type, .peer = a->source});
}

/* Nor has this action an effect on a node without TCP. */
static enum action_status silence(struct cluster *c, const struct action *a) {
    if (a->source == a->node) return ACTION_OWN_PEER;
    if (!c->processes[a->node].has_tcp) return ACTION_OK;
    c->has_silence = true;
    return tell_fault(
        c, a->node, (struct host_tcp_fault){HOST_TCP_SILENCE, a->source, a->nth, a->u.silence_us});
}

/* Like a service manager, the operator kills a node that takes too long. That is only a warning, because
 * the node may be waiting for a disk or a peer. The time allows for a leadership transfer. */
static enum action_status shut_down(struct cluster *c, node_id id) {
    constexpr int GRACE_ELECTIONS = 4;
    struct process *p = &c->processes[id];
    if (!(p->capabilities & HOST_SHUTDOWNS)) return ACTION_UNSUPPORTED;
    if (p->shutdown == SHUTDOWN_BEGUN) return ACTION_SHUTTING_DOWN;
    p->shutdown = SHUTDOWN_BEGUN;
    schedule_again(c, id, EVENT_SHUTDOWN, (uint64_t)GRACE_ELECTIONS * c->config.election_us_max);
    return step_node(c, id, &(struct node_event){.type = HOSTED_SHUTDOWN});
}

/* ---- nodes ---- */

static enum action_status restart(struct cluster *c, node_id id) {
    if (node_set_has(c->unrecoverable, id)) return ACTION_UNRECOVERABLE;
    c->gone &= ~node_bit(id);
    process_start(c, id);
    return ACTION_OK;
}

/* The file operations of a hosted node are too many to count in a scenario, so any higher number
 * means all of them. */
static uint32_t count_kept(const struct cluster *c, const struct action *a) {
    uint32_t unsynced = c->disk_driver->unsynced(c, a->node);
    return node_facts(c->impl)->has_own_files && a->u.crash.kept > unsynced ? unsynced
                                                                            : a->u.crash.kept;
}

static enum action_status crash(struct cluster *c, const struct action *a) {
    if (count_kept(c, a) > c->disk_driver->unsynced(c, a->node)) return ACTION_TOO_FEW_WRITES;
    process_crash(c, a->node, count_kept(c, a));
    return ACTION_OK;
}

static enum action_status stop(struct cluster *c, const struct action *a) {
    bool is_alive = c->processes[a->node].is_alive;
    if (is_alive && count_kept(c, a) > c->disk_driver->unsynced(c, a->node))
        return ACTION_TOO_FEW_WRITES;
    c->gone |= node_bit(a->node);
    queue_remove(&c->queue, event_key(EVENT_RESTART, a->node));
    if (is_alive) process_crash(c, a->node, count_kept(c, a));
    return ACTION_OK;
}

static enum action_status wipe(struct cluster *c, node_id id) {
    const enum action_status status = replacement_begin_wipe(c, id);
    if (status != ACTION_OK) return status;
    wipe_note(c, id);
    downtime_wipe(c, id);
    return ACTION_OK;
}

static enum action_status store(struct cluster *c, node_id id) {
    if (!node_has(c->impl, HAS_DURABLE_MACHINE)) return ACTION_UNSUPPORTED;
    downtime_store(c, id);
    return ACTION_OK;
}

static enum action_status interrupt_store(struct cluster *c, const struct action *a) {
    if (!machine_has_files(c)) return ACTION_NEEDS_MACHINE_FILES;
    c->store_crashes[a->node] = a->u.store;
    return ACTION_OK;
}

/* Leases need check-quorum on all nodes, and some libraries require an option, too. */
static enum action_status upgrade(struct cluster *c, const struct action *a) {
    struct process *p = &c->processes[a->node];
    if (!node_has(c->impl, HAS_TWO_BUILDS)) return ACTION_UNSUPPORTED;
    if (a->u.option == OPTION_CHECK_QUORUM && c->config.lease_us > 0)
        return ACTION_NEEDS_CHECK_QUORUM;
    if (guarantees_broken_by(c, a) != 0)
        return a->u.option == OPTION_PRE_VOTE ? ACTION_NEEDS_PRE_VOTE : ACTION_NEEDS_CHECK_QUORUM;
    p->changed ^= (uint8_t)(1u | 1u << a->u.option);
    return ACTION_OK;
}

static enum action_status fill(struct cluster *c, const struct action *a) {
    cluster_cover(c, COVERAGE_DISK_FULL);
    c->processes[a->node].full_us = a->u.until_us;
    c->disk_driver->perform(c, a); /* Only some disks count their free bytes. */
    return ACTION_OK;
}

/* A pause without an end drops the events of its node, but the node still waits for its own. */
static void schedule_own_events(struct cluster *c, node_id id) {
    const struct process *p = &c->processes[id];
    if (p->timer != NODE_TIMER_KEEP && p->timer_at_us <= c->clock_us)
        schedule_again(c, id, EVENT_TIMER, 0);
    if (p->is_syncing) schedule_again(c, id, EVENT_SYNC, 0);
    if (p->is_compacting) schedule_again(c, id, EVENT_COMPACT, 0);
    if (p->has_more) schedule_again(c, id, EVENT_CONTINUE, 0);
    if (p->resets != 0) schedule_again(c, id, EVENT_DISCONNECT, 0);
}

static enum action_status pause_node(struct cluster *c, const struct action *a) {
    struct process *p = &c->processes[a->node];
    p->resume_us = a->u.until_us;
    if (!cluster_pauses_processes(c)) return ACTION_OK;
    if (a->u.stops_machine) p->machine_resume_us = a->u.until_us;
    else p->process_resume_us = a->u.until_us;
    p->resume_us =
        p->machine_resume_us > p->process_resume_us ? p->machine_resume_us : p->process_resume_us;
    return ACTION_OK;
}

/* The events that were postponed until the end of the pause are due now. */
static enum action_status resume(struct cluster *c, node_id id) {
    struct process *p = &c->processes[id];
    if (!p->is_alive || p->resume_us == 0) return ACTION_NOT_PAUSED;
    for (uint32_t i = 0; i < c->queue.count; i++) {
        struct event event = queue_at(&c->queue, i);
        if (event_node(event) != id || event.due_us != cluster_resume_us(c, event)) continue;
        queue_take(&c->queue, i);
        event.due_us = c->clock_us;
        bool has_room = queue_push(&c->queue, event);
        assert(has_room);
    }
    if (p->resume_us == UINT64_MAX) schedule_own_events(c, id);
    p->resume_us = p->process_resume_us = p->machine_resume_us = 0;
    return ACTION_OK;
}

/* All clocks move together, each at its own rate, so no lease is broken. */
static enum action_status suspend(struct cluster *c, uint64_t time_us) {
    constexpr int PER_MILLE = 1000;
    FOR_EACH_NODE (id, cluster_ids(c)) {
        struct process *p = &c->processes[id];
        const int32_t slowness = c->clocks[id].slowness;
        process_set_clock(c, id, slowness, time_us * PER_MILLE / (uint64_t)(PER_MILLE + slowness));
        if (!p->is_alive || p->timer == NODE_TIMER_KEEP || p->timer_at_us <= c->clock_us) continue;
        const uint64_t left_us = p->timer_at_us - c->clock_us;
        p->timer_at_us -= left_us < time_us ? left_us : time_us;
        schedule_again(c, id, EVENT_TIMER, p->timer_at_us - c->clock_us);
    }
    return ACTION_OK;
}

static enum action_status jump_wall(struct cluster *c, const struct action *a) {
    int64_t ahead_us = c->clocks[a->node].wall_ahead_us + a->u.wall_us;
    if (ahead_us < -WALL_AHEAD_US_MAX || ahead_us > WALL_AHEAD_US_MAX) return ACTION_WALL_RANGE;
    c->clocks[a->node].wall_ahead_us = ahead_us;
    return ACTION_OK;
}

/* ---- the network ---- */

static enum action_status drop(struct cluster *c, uint32_t slot) {
    if (slot == 0) return ACTION_NO_PACKET;
    network_free(&c->network, slot);
    return ACTION_OK;
}

static enum action_status duplicate(struct cluster *c, uint32_t slot) {
    if (slot == 0) return ACTION_NO_PACKET;
    return transport_duplicate(c, slot) ? ACTION_OK : ACTION_NETWORK_FULL;
}

/* The liveness phase begins for the nodes and the network; nothing is chosen here. */
static enum action_status end_faults(struct cluster *c) {
    network_heal(&c->network);
    for (node_id id = 1; id <= cluster_count(c); id++) {
        struct process *p = &c->processes[id];
        struct files *files = c->disk_driver->files(c, id);
        if (files != nullptr) files_end_faults(files);
        c->driver->end_faults(c, id);
        p->crash_at_us = p->crash_before = 0;
        p->planned_crash.u.crash.point = CRASH_NONE;
        resume(c, id);
        if (p->hung_us > c->clock_us && p->is_syncing)
            schedule_again(c, id, EVENT_SYNC, c->config.sync_us_min);
        p->hung_us = p->full_us = 0;
    }
    return ACTION_OK;
}

/* ---- all of them ---- */

/* The other events of circumstances.h also happen without an action of their own. */
static void meet_fault(struct cluster *c, const struct action *a, enum fault_kind fault) {
    const node_set node = node_bit(a->node);
    switch (fault) {
    case FAULT_SNAPSHOT: cluster_meet(c, MET_SNAPSHOT, node); return;
    case FAULT_TRANSFER: cluster_meet(c, MET_TRANSFER, node | node_bit(a->source)); return;
    case FAULT_MEMBERSHIP: cluster_meet(c, MET_MEMBERSHIP_CHANGE, cluster_ids(c)); return;
    case FAULT_WRITE: cluster_meet(c, MET_DISK_ERROR, node); return;
    case FAULT_CORRUPTION: cluster_meet(c, MET_CORRUPTION, node); return;
    case FAULT_CLOCK: cluster_meet(c, MET_CLOCK_FAULT, node); return;
    case FAULT_SCHEDULE: cluster_meet(c, MET_TASK_DELAY, node); return;
    default: return;
    }
}

static bool is_about_packet(enum action_type type) {
    return action_table[type].operand == OPERAND_PACKET;
}

/* The engine knows the slot of a packet, whereas a scenario names its link and its age. */
static uint32_t find_slot(const struct cluster *c, const struct action *a) {
    if (a->slot != 0 || !is_about_packet(a->type)) return a->slot;
    return network_find(&c->network, a->source, a->node, a->nth);
}

static enum action_status perform(struct cluster *c, const struct action *a) {
    const struct action_row *row = &action_table[a->type];
    struct process *p = &c->processes[a->node];
    if (row->needs_up && !p->is_alive) return ACTION_NODE_DOWN;
    if (row->needs_down && p->is_alive) return ACTION_NODE_UP;
    if (row->fault != FAULT_NONE) meet_fault(c, a, row->fault);
    c->circumstances.opt_in_faults |= row->opt_in;
    switch (a->type) {
    case ACTION_DELIVER: return deliver(c, find_slot(c, a));
    case ACTION_TIMEOUT:
    case ACTION_HEARTBEAT:
    case ACTION_TIMER:
    case ACTION_SHUFFLE:
    case ACTION_STALL:
    case ACTION_SNAPSHOT_BEGIN:
    case ACTION_SNAPSHOT: return c->driver->perform(c, a);
    case ACTION_SYNC: return sync(c, a);
    case ACTION_FAIL: return fail(c, a->node);
    case ACTION_FULL: return fill(c, a);
    case ACTION_CONTINUE: return continue_node(c, a->node);
    case ACTION_PROPOSE:
    case ACTION_OPEN: return propose(c, a);
    case ACTION_READ: return read(c, a);
    case ACTION_KV: return request_of_store(c, a);
    case ACTION_RECONFIGURE: return reconfigure(c, a);
    case ACTION_TRANSFER: return transfer(c, a);
    case ACTION_DISCONNECT: return disconnect(c, a);
    case ACTION_SILENCE: return silence(c, a);
    case ACTION_SUSPEND: return suspend(c, a->u.jump_us);
    case ACTION_SHUTDOWN: return shut_down(c, a->node);
    case ACTION_RESTART: return restart(c, a->node);
    case ACTION_CRASH: return crash(c, a);
    case ACTION_CRASH_BEFORE: p->planned_crash = *a; return ACTION_OK;
    case ACTION_STOP: return stop(c, a);
    case ACTION_STORE: return store(c, a->node);
    case ACTION_STORE_CRASH: return interrupt_store(c, a);
    case ACTION_WIPE: return wipe(c, a->node);
    case ACTION_UPGRADE: return upgrade(c, a);
    case ACTION_PAUSE: return pause_node(c, a);
    case ACTION_HANG: writes_hang(c, a->node, a->u.until_us); return ACTION_OK;
    case ACTION_RESUME: return resume(c, a->node);
    case ACTION_CLOCK: process_set_clock(c, a->node, a->u.slow, 0); return ACTION_OK;
    case ACTION_JUMP:
        process_set_clock(c, a->node, c->clocks[a->node].slowness, a->u.jump_us);
        return ACTION_OK;
    case ACTION_WALL: return jump_wall(c, a);
    case ACTION_DROP: return drop(c, find_slot(c, a));
    case ACTION_DROP_ALL: network_drop_all(&c->network); return ACTION_OK;
    case ACTION_DUPLICATE: return duplicate(c, find_slot(c, a));
    case ACTION_PARTITION:
        network_cut(&c->network, a->u.links.side, a->u.links.other);
        network_cut(&c->network, a->u.links.other, a->u.links.side);
        return ACTION_OK;
    case ACTION_CUT: network_cut(&c->network, a->u.links.side, a->u.links.other); return ACTION_OK;
    case ACTION_HEAL: network_heal(&c->network); return ACTION_OK;
    case ACTION_JOIN: network_join(&c->network, a->source, a->node); return ACTION_OK;
    case ACTION_END_FAULTS: return end_faults(c);
    default: return c->disk_driver->perform(c, a); /* It refuses the actions that it lacks. */
    }
}

/* ---- observers ---- */

static void report(const struct cluster *c, const struct performed *p) {
    for (struct observer *o = c->observer; o != nullptr; o = o->next) o->observe(o, c, p);
}

uint32_t action_planned_crash(const struct cluster *c,
                              struct action out[ACTION_PLANNED_CRASH_MAX]) {
    if (c->action.crash.u.crash.point == CRASH_NONE) return 0;
    const uint32_t count = c->action.crash_loss.tear_count;
    for (uint32_t i = 0; i < count; i++)
        out[i] = sectors_tear_action(c, c->action.crash.node, c->action.crash_loss.tears[i]);
    out[count] = c->action.crash;
    return count + 1;
}

/* Reports a crash within the step before the action that it interrupts, because whoever performs
 * the actions again must plan the crash first. The side actions of packets and of a disk
 * follow the action. */
static void report_all(const struct cluster *c, const struct action *a, uint32_t fact_from) {
    const struct fact *facts = c->record.facts + fact_from;
    struct action planned[ACTION_PLANNED_CRASH_MAX];
    const uint32_t count = action_planned_crash(c, planned);
    if (c->action.stall.node != 0)
        report(c,
               &(struct performed){.action = &c->action.stall, .facts = facts, .is_early = true});
    for (uint32_t i = 0; i < count; i++)
        report(c, &(struct performed){
                      .action = &planned[i], .facts = facts, .is_early = i + 1 < count});
    report(c, &(struct performed){.action = a,
                                  .packet =
                                      is_about_packet(a->type) ? &c->action.packet.packet : nullptr,
                                  .facts = facts,
                                  .fact_count = c->record.fact_count - fact_from});
    for (uint32_t i = 0; i < c->action.side_count; i++) {
        const struct packet *packet =
            is_about_packet(c->action.sides[i].type) ? &c->action.side_packets[i].packet : nullptr;
        report(c, &(struct performed){
                      .action = &c->action.sides[i], .packet = packet, .facts = facts});
    }
}

/* Completes the action for observers, and copies its packet, whose slot may be free afterwards. */
static void name_action(struct cluster *c, struct action *a) {
    a->at_us = c->clock_us;
    a->slot = find_slot(c, a);
    if (a->slot == 0) return;
    packet_keep(network_packet(&c->network, a->slot), &c->action.packet);
    a->source = c->action.packet.packet.source;
    a->node = c->action.packet.packet.target;
    a->nth = network_age(&c->network, a->slot);
}

/* Campaigns have no observers, and must not pay for the stack frame of this function. */
__attribute__((noinline)) static enum action_status
perform_and_report(struct cluster *c, const struct action *action) {
    uint32_t fact_from = c->record.fact_count;
    struct action named = *action;
    name_action(c, &named);
    c->action.crash.u.crash.point = CRASH_NONE;
    c->action.side_count = 0;
    c->action.stall.node = 0;
    c->action.unfinished = named;
    enum action_status status = perform(c, &named);
    c->action.unfinished.type = ACTION_TYPE_COUNT;
    if (status == ACTION_OK) report_all(c, &named, fact_from);
    return status;
}

/* A delivery has no precondition and is no fault, so the engine's can bypass perform(). */
enum action_status action_perform(struct cluster *c, const struct action *action) {
    network_begin_action(&c->network);
    if (c->observer != nullptr) return perform_and_report(c, action);
    if (action->type == ACTION_DELIVER && action->slot != 0) return deliver(c, action->slot);
    return perform(c, action);
}
