/* checkpoint.c - saves and loads a cluster. Each function that loads a part follows the one that
 * saves it. */
#include "checkpoint.h"

#include <assert.h>
#include <string.h>

#include "checkpoint_network.h"
#include "cluster/workload/client.h"
#include "cluster/world/node_options.h"
#include "contract.h"
#include "format_disk.h"
#include "node/catalog/node_bytes.h"

bool cluster_has_checkpoints(const struct cluster *c) {
    return c->impl->save != nullptr && c->impl->load != nullptr;
}

/* ---- times ---- */

static const uint64_t TIME_MAX_US = UINT64_MAX / 2;

/* A time in the past is written as 0, which means none; UINT64_MAX means for ever. */
static void put_time(const struct cluster *c, uint64_t time_us, struct bytes_writer *w) {
    if (time_us == UINT64_MAX) bytes_put(w, 1);
    else bytes_put(w, time_us > c->clock_us ? time_us - c->clock_us + 1 : 0);
}

static uint64_t get_time(const struct cluster *c, struct bytes_reader *r) {
    uint64_t number = bytes_get(r, UINT64_MAX - c->clock_us);
    if (number == 1) return UINT64_MAX;
    return number == 0 ? 0 : c->clock_us + number - 1;
}

/* ---- processes ---- */

static void put_view(const struct node_view *v, struct bytes_writer *w) {
    bytes_put(w, (uint64_t)v->role);
    bytes_put(w, v->vote);
    bytes_put(w, v->leader);
    bytes_put(w, v->transfer);
    bytes_put(w, v->term);
    bytes_put(w, v->commit);
    bytes_put(w, v->last);
    bytes_put(w, v->last_term);
    bytes_put(w, v->is_recovering);
    node_put_snapshot(w, &v->snapshot);
}

static void get_view(struct node_view *v, struct bytes_reader *r) {
    v->role = (enum node_role)bytes_get(r, NODE_LEADER);
    v->vote = (node_id)bytes_get(r, NODE_MAX);
    v->leader = (node_id)bytes_get(r, NODE_MAX);
    v->transfer = (node_id)bytes_get(r, NODE_MAX);
    v->term = bytes_get(r, NODE_BYTES_MAX);
    v->commit = bytes_get(r, NODE_BYTES_MAX);
    v->last = bytes_get(r, NODE_BYTES_MAX);
    v->last_term = bytes_get(r, NODE_BYTES_MAX);
    v->is_recovering = bytes_get_bool(r);
    node_get_snapshot(r, &v->snapshot);
}

static void save_staging(const struct process *p, struct bytes_writer *w) {
    bytes_put(w, p->staging.size);
    if (p->staging.size == 0) return;
    bytes_put_word(w, p->staging.state);
    bytes_put(w, p->staging.bytes);
}

static void load_staging(struct process *p, struct bytes_reader *r) {
    p->staging.size = bytes_get(r, UINT64_MAX);
    if (p->staging.size == 0) return;
    p->staging.state = bytes_get_word(r);
    p->staging.bytes = bytes_get(r, p->staging.size);
}

static void save_planned_crash(const struct process *p, struct bytes_writer *w) {
    bytes_put(w, p->torn);
    bytes_put(w, p->crash_before);
    bytes_put(w, (uint64_t)p->planned_crash.u.crash.point);
    if (p->planned_crash.u.crash.point == CRASH_NONE) return;
    bytes_put(w, p->planned_crash.nth);
    bytes_put(w, p->planned_crash.u.crash.kept);
}

static void load_planned_crash(struct process *p, struct bytes_reader *r) {
    p->torn = (uint32_t)bytes_get(r, UINT32_MAX);
    p->crash_before = (uint32_t)bytes_get(r, UINT32_MAX);
    p->planned_crash.u.crash.point = (enum crash_point)bytes_get(r, CRASH_END);
    if (p->planned_crash.u.crash.point == CRASH_NONE) return;
    p->planned_crash.nth = (uint32_t)bytes_get(r, UINT32_MAX);
    p->planned_crash.u.crash.kept = (uint32_t)bytes_get(r, DISK_WRITES_MAX);
}

/* A configuration that the snapshot covers is written as none. `members_before`, `staging.source`
 * and `transfer_term` are left out: only the step that sets them and the counters need them. */
static void save_alive(const struct cluster *c, node_id id, struct bytes_writer *w) {
    const struct process *p = &c->processes[id];
    uint64_t base = p->view.snapshot.index;
    bytes_put(w, p->is_syncing | (uint32_t)p->is_compacting << 1 | (uint32_t)p->has_more << 2 |
                     (uint32_t)p->is_timer_late << 3);
    bytes_put(w, p->change_term);
    bytes_put(w, p->taken.index);
    if (p->taken.index != 0) bytes_put_word(w, p->taken.state);
    bytes_put(w, (uint64_t)p->timer);
    bytes_put(w, p->timer_us);
    save_planned_crash(p, w);
    put_time(c, p->resume_us, w);
    put_time(c, p->hung_us, w);
    bytes_put(w, p->durable - p->reported);
    bytes_put(w, p->failed > p->durable ? p->failed - p->durable : 0);
    bytes_put(w, p->applied);
    bytes_put_word(w, p->state);
    bytes_put(w, p->members_index > base ? p->members_index - base : 0);
    save_staging(p, w);
    c->impl->save(cluster_node(c, id), w);
}

static void load_node(struct cluster *c, node_id id, struct bytes_reader *r) {
    struct process *p = &c->processes[id];
    struct node_config config = node_options(c, id);
    p->has_pre_vote = config.pre_vote;
    if (!c->impl->load(cluster_node(c, id), &config, r)) bytes_fail(r);
    if (r->has_failed) return;
    struct contract_breach breach;
    c->impl->view(cluster_node(c, id), &p->view);
    if (!contract_view(c, id, &p->view, &breach)) bytes_fail(r);
}

static void load_alive(struct cluster *c, node_id id, struct bytes_reader *r) {
    struct process *p = &c->processes[id];
    uint64_t flags = bytes_get(r, 15);
    p->is_syncing = flags & 1;
    p->is_compacting = flags & 2;
    p->has_more = flags & 4;
    p->is_timer_late = flags & 8;
    p->change_term = bytes_get(r, NODE_BYTES_MAX);
    p->taken.index = bytes_get(r, NODE_BYTES_MAX);
    if (p->taken.index != 0) p->taken.state = bytes_get_word(r);
    p->timer = (enum node_timer)bytes_get(r, NODE_TIMER_HEARTBEAT);
    p->timer_us = bytes_get(r, NODE_TIMER_US_MAX);
    load_planned_crash(p, r);
    p->resume_us = get_time(c, r);
    p->hung_us = get_time(c, r);
    p->durable = bytes_get(r, NODE_BYTES_MAX);
    p->failed = bytes_get(r, DISK_WRITES_MAX);
    if (p->failed > 0) p->failed += p->durable;
    p->applied = bytes_get(r, NODE_BYTES_MAX);
    p->state = bytes_get_word(r);
    p->members_index = bytes_get(r, NODE_LOG_MAX);
    load_staging(p, r);
    load_node(c, id, r);
    if (p->members_index != 0) p->members_index += p->view.snapshot.index;
}

/* The digest includes the last view of a node that is down. */
static void save_down(const struct process *p, struct bytes_writer *w) {
    put_view(&p->view, w);
    bytes_put_word(w, p->state ^ p->staging.bytes);
}

static void load_down(struct process *p, struct bytes_reader *r) {
    get_view(&p->view, r);
    p->state = bytes_get_word(r);
}

static void save_process(const struct cluster *c, node_id id, enum checkpoint_detail detail,
                         struct bytes_writer *w) {
    const struct process *p = &c->processes[id];
    bytes_put(w, p->is_alive | (uint32_t)p->has_memory << 1 | (uint32_t)p->changed << 2);
    bytes_put(w, (uint64_t)(c->clocks[id].slowness - ACTION_FASTEST));
    bytes_put(w, c->clocks[id].ahead_us);
    /* No built-in node reads a wall clock. */
    if (c->impl->is_strict) bytes_put(w, (uint64_t)c->clocks[id].wall_ahead_us);
    put_time(c, p->full_us, w);
    if (p->is_alive) save_alive(c, id, w);
    else if (p->has_memory && detail == CHECKPOINT_EXACT) save_down(p, w);
    disk_save(&c->disks[id], w);
    network_save_held(c, id, w);
}

static void load_process(struct cluster *c, node_id id, enum checkpoint_detail detail,
                         struct bytes_reader *r) {
    struct process *p = &c->processes[id];
    constexpr int SLOWNESS_MAX = INT32_MAX / 2;
    uint64_t flags = bytes_get(r, (1 << (OPTION_COUNT + 2)) - 1);
    p->is_alive = flags & 1;
    p->has_memory = flags & 2;
    p->changed = (uint8_t)(flags >> 2);
    c->clocks[id].slowness = (int32_t)bytes_get(r, SLOWNESS_MAX) + ACTION_FASTEST;
    c->clocks[id].ahead_us = bytes_get(r, UINT64_MAX);
    if (c->impl->is_strict) c->clocks[id].wall_ahead_us = (int64_t)bytes_get(r, UINT64_MAX);
    p->full_us = get_time(c, r);
    if (p->is_alive) load_alive(c, id, r);
    else if (p->has_memory && detail == CHECKPOINT_EXACT) load_down(p, r);
    disk_load(&c->disks[id], p->durable + 1, r);
    if (c->config.disk != DISK_RECORDS) {
        /* The log format of the node cannot store a longer log. */
        if (c->disks[id].entry_count > c->log_max[id]) bytes_fail(r);
        c->disk_driver->clear(c, id);
        if (!r->has_failed) format_disk_start(c, id);
    }
    network_load_held(c, id, r);
}

/* ---- clients, operator, goal ---- */

static void save_client(const struct client *client, struct bytes_writer *w) {
    bytes_put(w, client->is_named | (uint32_t)client->has_written << 1 |
                     (uint32_t)client->has_read << 2);
    bytes_put(w, client->leader);
    bytes_put(w, client->turn);
    bytes_put(w, client->number);
    bytes_put(w, client->session);
    bytes_put(w, client->serial);
    bytes_put(w, (uint64_t)client->wait);
    bytes_put(w, client->retry_us);
}

static void load_client(const struct cluster *c, struct client *client, struct bytes_reader *r) {
    uint64_t flags = bytes_get(r, 7);
    client->is_named = flags & 1;
    client->has_written = flags & 2;
    client->has_read = flags & 4;
    client->leader = (node_id)bytes_get(r, cluster_count(c));
    client->turn = (node_id)bytes_get(r, cluster_count(c));
    client->number = bytes_get(r, UINT64_MAX);
    client->session = bytes_get(r, UINT64_MAX);
    client->serial = bytes_get(r, UINT64_MAX);
    client->wait = (enum client_wait)bytes_get(r, CLIENT_OVERTAKEN);
    client->retry_us = bytes_get(r, UINT64_MAX);
}

static void save_request(const struct cluster *c, struct bytes_writer *w) {
    bytes_put(w, c->operator.tries);
    if (c->operator.tries == 0) return;
    bytes_put(w, c->operator.request.u.wanted.voters);
    bytes_put(w, c->operator.request.u.wanted.learners);
    bytes_put(w, c->operator.request.u.wanted.is_joint);
}

static void load_request(struct cluster *c, struct bytes_reader *r) {
    c->operator.request = (struct action){.type = ACTION_RECONFIGURE};
    c->operator.tries = (uint32_t)bytes_get(r, UINT32_MAX);
    if (c->operator.tries == 0) return;
    c->operator.request.u.wanted.voters = bytes_get(r, UINT64_MAX);
    c->operator.request.u.wanted.learners = bytes_get(r, UINT64_MAX);
    c->operator.request.u.wanted.is_joint = bytes_get_bool(r);
}

static void save_faults(const struct cluster *c, struct bytes_writer *w) {
    const struct isolation *i = &c->isolation;
    bytes_put(w, i->node);
    if (i->node != 0) {
        put_time(c, i->until_us, w);
        bytes_put(w, i->pauses_clients | (uint32_t)i->compacts << 1 | (uint32_t)i->may_shift << 2);
    }
}

static void load_faults(struct cluster *c, struct bytes_reader *r) {
    struct isolation *i = &c->isolation;
    i->node = (node_id)bytes_get(r, cluster_count(c));
    if (i->node != 0) {
        i->until_us = get_time(c, r);
        uint64_t flags = bytes_get(r, 7);
        i->pauses_clients = flags & 1;
        i->compacts = flags & 2;
        i->may_shift = flags & 4;
    }
}

static void save_disturbances(const struct goal *g, struct bytes_writer *w) {
    const bool flags[] = {g->agenda.removes_leader, g->agenda.has_bursts,    g->has_recalled,
                          g->stay.is_silent,        g->removal.is_of_leader, g->removal.keeps_voter,
                          g->round.has_candidate,   g->round.must_slow_disks};
    for (size_t i = 0; i < sizeof flags / sizeof flags[0]; i++) bytes_put(w, flags[i]);
    bytes_put(w, g->agenda.slow);
    bytes_put(w, g->agenda.away);
    bytes_put(w, g->agenda.outside);
    bytes_put(w, g->agenda.round_count);
    for (uint32_t i = 0; i < g->agenda.round_count; i++)
        bytes_put(w, (uint64_t)g->agenda.rounds[i]);
    bytes_put(w, g->rounds_begun);
    bytes_put(w, g->rounds_left);
    bytes_put(w, g->absent);
    bytes_put(w, g->no_election_us);
    bytes_put(w, g->burst.targets);
    bytes_put(w, g->burst.node);
    bytes_put(w, g->burst.left);
    bytes_put(w, g->stay.slowed);
    bytes_put(w, (uint64_t)g->round.kind);
    bytes_put(w, (uint64_t)g->round.step);
    bytes_put(w, g->round.end_us);
    bytes_put(w, g->round.successor);
}

static void load_disturbances(const struct cluster *c, struct goal *g, struct bytes_reader *r) {
    bool *const flags[] = {&g->agenda.removes_leader, &g->agenda.has_bursts,
                           &g->has_recalled,          &g->stay.is_silent,
                           &g->removal.is_of_leader,  &g->removal.keeps_voter,
                           &g->round.has_candidate,   &g->round.must_slow_disks};
    for (size_t i = 0; i < sizeof flags / sizeof flags[0]; i++) *flags[i] = bytes_get_bool(r);
    g->agenda.slow = (node_id)bytes_get(r, cluster_count(c));
    g->agenda.away = (node_id)bytes_get(r, cluster_count(c));
    g->agenda.outside = bytes_get(r, UINT64_MAX) & cluster_ids(c);
    g->agenda.round_count = (uint32_t)bytes_get(r, GOAL_ROUNDS_MAX);
    for (uint32_t i = 0; i < g->agenda.round_count; i++)
        g->agenda.rounds[i] = (enum round_kind)bytes_get(r, ROUND_KIND_COUNT - 1);
    g->rounds_begun = (uint32_t)bytes_get(r, g->agenda.round_count);
    g->rounds_left = (uint32_t)bytes_get(r, g->agenda.round_count - g->rounds_begun);
    g->absent = bytes_get(r, UINT64_MAX) & cluster_ids(c);
    g->no_election_us = bytes_get(r, UINT64_MAX);
    g->burst.targets = bytes_get(r, UINT64_MAX) & cluster_ids(c);
    g->burst.node = (node_id)bytes_get(r, cluster_count(c));
    g->burst.left = (uint32_t)bytes_get(r, GOAL_BURST_REQUESTS);
    g->stay.slowed = (node_id)bytes_get(r, cluster_count(c));
    g->round.kind = (enum round_kind)bytes_get(r, ROUND_KIND_COUNT - 1);
    g->round.step = (enum round_step)bytes_get(r, ROUND_OVER);
    g->round.end_us = bytes_get(r, UINT64_MAX);
    g->round.successor = (node_id)bytes_get(r, cluster_count(c));
}

static void save_goal(const struct goal *g, struct bytes_writer *w) {
    bytes_put(w, (uint64_t)g->stage);
    bytes_put(w, g->is_idle | (uint32_t)g->agenda.has_stay << 1 | (uint32_t)g->has_stay << 2 |
                     (uint32_t)g->has_transfer << 3 | (uint32_t)g->stay.must_disturb << 4 |
                     (uint32_t)g->transfer.is_refused << 5 | (uint32_t)g->removal.is_refused << 6 |
                     (uint32_t)g->has_leader_removal << 7);
    bytes_put(w, g->due_us);
    bytes_put(w, g->agenda.follower);
    bytes_put(w, g->agenda.target);
    bytes_put(w, g->agenda.removals);
    bytes_put(w, g->removals_left);
    bytes_put(w, g->leader);
    bytes_put(w, g->term);
    bytes_put(w, g->unread);
    bytes_put(w, g->read);
    bytes_put(w, g->read_due_us);
    bytes_put(w, g->established.count);
    bytes_put(w, g->established.leader);
    bytes_put(w, g->established.term);
    bytes_put(w, g->reelections.count);
    bytes_put(w, g->reelections.term);
    bytes_put(w, g->final.first);
    bytes_put(w, g->final.begun_us);
    bytes_put(w, g->final.written_us);
    bytes_put(w, g->noop_index);
    bytes_put(w, g->noop_term);
    bytes_put(w, g->load_index);
    bytes_put(w, g->caught_up);
    bytes_put(w, g->quiet_us);
    bytes_put(w, g->stay.restarted);
    bytes_put(w, g->transfer.target);
    bytes_put(w, g->transfer.proposals_left);
    bytes_put(w, (uint64_t)g->removal.step);
    bytes_put(w, g->removal.voter);
    bytes_put(w, g->removal.requests);
    bytes_put(w, g->removal.retry_us);
    bytes_put(w, g->removal.reads_left);
    save_disturbances(g, w);
}

static void load_goal(const struct cluster *c, struct goal *g, struct bytes_reader *r) {
    g->stage = (enum goal_stage)bytes_get(r, GOAL_REACHED);
    uint64_t flags = bytes_get(r, 255);
    g->is_idle = flags & 1;
    g->agenda.has_stay = flags & 2;
    g->has_stay = flags & 4;
    g->has_transfer = flags & 8;
    g->stay.must_disturb = flags & 16;
    g->transfer.is_refused = flags & 32;
    g->removal.is_refused = flags & 64;
    g->has_leader_removal = flags & 128;
    g->due_us = bytes_get(r, UINT64_MAX);
    g->agenda.follower = (node_id)bytes_get(r, cluster_count(c));
    g->agenda.target = (node_id)bytes_get(r, cluster_count(c));
    g->agenda.removals = (uint32_t)bytes_get(r, NODE_MAX);
    g->removals_left = (uint32_t)bytes_get(r, NODE_MAX);
    g->leader = (node_id)bytes_get(r, cluster_count(c));
    g->term = bytes_get(r, NODE_BYTES_MAX);
    g->unread = bytes_get(r, UINT64_MAX) & cluster_ids(c);
    g->read = bytes_get(r, UINT64_MAX);
    g->read_due_us = bytes_get(r, UINT64_MAX);
    g->established.count = (uint32_t)bytes_get(r, UINT32_MAX);
    g->established.leader = (node_id)bytes_get(r, cluster_count(c));
    g->established.term = bytes_get(r, NODE_BYTES_MAX);
    g->reelections.count = (uint32_t)bytes_get(r, UINT32_MAX);
    g->reelections.term = bytes_get(r, NODE_BYTES_MAX);
    g->final.first = bytes_get(r, UINT64_MAX);
    g->final.begun_us = bytes_get(r, UINT64_MAX);
    g->final.written_us = bytes_get(r, UINT64_MAX);
    g->noop_index = bytes_get(r, NODE_BYTES_MAX);
    g->noop_term = bytes_get(r, NODE_BYTES_MAX);
    g->load_index = bytes_get(r, NODE_BYTES_MAX);
    g->caught_up = bytes_get(r, UINT64_MAX) & cluster_ids(c);
    g->quiet_us = bytes_get(r, UINT64_MAX);
    g->stay.restarted = (node_id)bytes_get(r, cluster_count(c));
    g->transfer.target = (node_id)bytes_get(r, cluster_count(c));
    g->transfer.proposals_left = (uint32_t)bytes_get(r, UINT32_MAX);
    g->removal.step = (enum removal_step)bytes_get(r, REMOVAL_WAIT);
    g->removal.voter = (node_id)bytes_get(r, cluster_count(c));
    g->removal.requests = (uint32_t)bytes_get(r, UINT32_MAX);
    g->removal.retry_us = bytes_get(r, UINT64_MAX);
    g->removal.reads_left = (uint32_t)bytes_get(r, UINT32_MAX);
    load_disturbances(c, g, r);
}

/* ---- the queue ---- */

/* Writes the events in the order in which they are due, each with the time since the one before, so
 * that events in another order cannot be expressed. A packet is named by its place in `order`. */
static void save_queue(const struct cluster *c, const struct packet_order *order,
                       struct bytes_writer *w) {
    uint64_t before_us = 0;
    bytes_put(w, c->queue.count);
    for (uint32_t i = 0; i < c->queue.count; i++) {
        struct event event = queue_at(&c->queue, i);
        bytes_put(w, event.due_us - before_us);
        before_us = event.due_us;
        bytes_put(w, event.key);
        if (event_type(event) == EVENT_PACKET) bytes_put(w, order->places[event.item]);
        else if (event_type(event) == EVENT_CLIENT) bytes_put(w, event.item);
    }
}

/* Each packet arrives once: its slot is removed from `order`. */
static uint32_t take_packet(struct cluster *c, struct packet_order *order, struct event event,
                            struct bytes_reader *r) {
    uint64_t place = bytes_get(r, order->count);
    uint32_t slot = place == 0 ? 0 : order->slots[place];
    if (slot == 0 || network_packet(&c->network, slot)->target != event_node(event))
        return (uint32_t)bytes_fail(r);
    order->slots[place] = 0;
    return slot;
}

static bool is_event(const struct cluster *c, struct event event) {
    node_id id = event_node(event);
    switch (event_type(event)) {
    case EVENT_PACKET:
    case EVENT_TIMER:
    case EVENT_SYNC:
    case EVENT_RESTART:
    case EVENT_COMPACT:
    case EVENT_CONTINUE: return id >= 1 && id <= cluster_count(c);
    case EVENT_CLIENT: return id == 0 && event.item <= client_last(c);
    case EVENT_OPERATOR:
    case EVENT_FAULT: return id == 0;
    case EVENT_DISCONNECT:
    case EVENT_SHUTDOWN: break; /* Only nodes of host.h have them. */
    }
    return false;
}

static void load_queue(struct cluster *c, struct packet_order *order, struct bytes_reader *r) {
    struct queue *q = &c->queue;
    uint64_t due_us = 0;
    uint32_t count = (uint32_t)bytes_get(r, QUEUE_MAX);
    queue_clear(q);
    for (uint32_t i = 0; i < count; i++) {
        due_us += bytes_get(r, TIME_MAX_US - due_us);
        struct event event = {.due_us = due_us};
        event.key = (uint32_t)bytes_get(r, event_key(EVENT_FAULT, NODE_MAX));
        if (event_type(event) == EVENT_PACKET) event.item = take_packet(c, order, event, r);
        else if (event_type(event) == EVENT_CLIENT) event.item = (uint32_t)bytes_get(r, UINT32_MAX);
        if (!is_event(c, event)) bytes_fail(r);
        q->events[count - i] = event;
    }
    q->count = count;
}

/* ---- the cluster ---- */

static void save_head(const struct cluster *c, enum checkpoint_detail detail,
                      struct bytes_writer *w) {
    bytes_put(w, cluster_count(c));
    bytes_put(w, (uint32_t)detail | (uint32_t)c->is_manual << 1 |
                     (uint32_t)c->is_liveness_phase << 2 | (uint32_t)c->has_changed << 3 |
                     (uint32_t)(c->used_ids != 0) << 4);
    bytes_put(w, c->clock_us);
    bytes_put(w, c->term_max);
    bytes_put(w, c->live_quorum);
    bytes_put(w, c->reach);
    bytes_put(w, c->gone);
    bytes_put(w, c->unrecoverable);
    if (c->used_ids != 0) bytes_put(w, c->used_ids);
    if (detail == CHECKPOINT_STATE) return;
    bytes_put(w, c->steps);
    bytes_put(w, c->events);
    bytes_put(w, c->excused_events);
    bytes_put_word(w, c->digest);
}

static enum checkpoint_detail load_head(struct cluster *c, struct bytes_reader *r) {
    if (bytes_get(r, NODE_MAX) != cluster_count(c)) bytes_fail(r);
    uint64_t flags = bytes_get(r, 31);
    enum checkpoint_detail detail = flags & 1 ? CHECKPOINT_EXACT : CHECKPOINT_STATE;
    c->is_manual = flags & 2;
    c->is_liveness_phase = flags & 4;
    c->has_changed = flags & 8;
    c->clock_us = bytes_get(r, TIME_MAX_US);
    c->term_max = bytes_get(r, NODE_BYTES_MAX);
    c->live_quorum = bytes_get(r, UINT64_MAX) & cluster_ids(c);
    c->reach = bytes_get(r, UINT64_MAX) & cluster_ids(c);
    c->gone = bytes_get(r, UINT64_MAX) & cluster_ids(c);
    c->unrecoverable = bytes_get(r, UINT64_MAX) & c->gone;
    c->used_ids = flags & 16 ? bytes_get(r, UINT64_MAX) & cluster_ids(c) : 0;
    c->steps = c->events = c->excused_events = c->digest = 0;
    if (detail == CHECKPOINT_STATE) return detail;
    c->steps = bytes_get(r, UINT64_MAX);
    c->events = bytes_get(r, UINT64_MAX);
    c->excused_events = bytes_get(r, NODE_BYTES_MAX);
    c->digest = bytes_get_word(r);
    return detail;
}

void cluster_save(const struct cluster *c, enum checkpoint_detail detail, struct bytes_writer *w) {
    assert(cluster_has_checkpoints(c));
    struct packet_order order;
    save_head(c, detail, w);
    network_save_cuts(c, w);
    for (node_id id = 1; id <= cluster_count(c); id++) save_process(c, id, detail, w);
    network_save_flying(c, &order, w);
    if (c->is_manual) return;
    save_queue(c, &order, w);
    for (uint32_t i = 0; i <= client_last(c); i++) save_client(&c->clients[i], w);
    save_request(c, w);
    if (c->is_liveness_phase) save_goal(&c->goal, w);
    else save_faults(c, w);
}

/* Resets the fields that load_all() does not set to their values at the beginning of a run. */
static void clear_state(struct cluster *c) {
    memset(c->processes, 0, sizeof c->processes);
    memset(c->counts, 0, sizeof c->counts);
    queue_clear(&c->queue);
    network_clear(&c->network);
    c->goal = (struct goal){0};
    c->operator.tries = 0;
    c->isolation = (struct isolation){0};
    c->record.node = 0;
    c->record.effects = nullptr;
    c->record.source = 0;
    c->record.received = nullptr;
    c->record.fact_count = c->record.unhashed_count = 0;
    c->record.has_answers = false;
    c->action.crash.u.crash.point = CRASH_NONE;
    c->action.side_count = 0;
}

static void load_all(struct cluster *c, struct bytes_reader *r) {
    struct packet_order order;
    enum checkpoint_detail detail = load_head(c, r);
    network_load_cuts(c, r);
    for (node_id id = 1; id <= cluster_count(c); id++) load_process(c, id, detail, r);
    network_load_flying(c, &order, r);
    if (c->is_manual) return;
    load_queue(c, &order, r);
    for (uint32_t i = 0; i <= client_last(c); i++) load_client(c, &c->clients[i], r);
    load_request(c, r);
    if (c->is_liveness_phase) load_goal(c, &c->goal, r);
    else load_faults(c, r);
}

bool cluster_load(struct cluster *c, const struct cluster_config *config, struct choices *choices,
                  struct bytes_reader *r) {
    static struct choices none = CHOICES_NONE;
    assert(cluster_has_checkpoints(c));
    assert(config_problem(config) == nullptr);
    cluster_stop(c);
    c->config = *config;
    c->disk_driver = c->driver->reset(c);
    clear_state(c);
    load_all(c, r);
    c->choices = c->is_manual ? &none : choices;
    if (r->has_failed) clear_state(c);
    return !r->has_failed;
}

/* ---- in parts ---- */

void cluster_save_part(const struct cluster *c, node_id part, struct bytes_writer *w) {
    assert(c->is_manual);
    if (part != 0) {
        save_process(c, part, CHECKPOINT_STATE, w);
        return;
    }
    save_head(c, CHECKPOINT_STATE, w);
    network_save_cuts(c, w);
}

bool cluster_load_part(struct cluster *c, node_id part, struct bytes_reader *r) {
    assert(c->is_manual);
    if (part == 0) {
        load_head(c, r);
        network_load_cuts(c, r);
        return !r->has_failed;
    }
    if (c->processes[part].has_memory) c->impl->stop(cluster_node(c, part));
    c->processes[part] = (struct process){0};
    network_forget(&c->network, part);
    load_process(c, part, CHECKPOINT_STATE, r);
    return !r->has_failed;
}
