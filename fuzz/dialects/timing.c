/* timing.c - dialects that do their work later, or count time in another way. */
#include "hooks.h"

/* ---- tasks ---- */

/* Each packet and request has a task of its own, which passes every preemption point before it does
 * its work. */
static bool stall_task(struct layer *l, struct item *item) {
    struct host_schedule schedule = host_of(l)->schedule;
    bool has_task = item->type == EVENT_PACKET || is_request(item);
    return has_task && schedule.stall_point != 0 && layer_delay(l, item, schedule.stall_us);
}
const struct hooks tasks = {.take = stall_task};

/* A timeout that contact has outdated only starts a needless election, unless the node has promised a
 * lease with that contact. Its task then looks at the timer again. A task whose sleep is over no longer
 * counts as stalled, so it runs before any other event. */
static bool stall_timer_task(struct layer *l, struct item *item) {
    struct host_schedule schedule = host_of(l)->schedule;
    if (item->type < CALL_SEND) {
        layer_release(l, host_of(l)->now_us);
        layer_release(l - 1, host_of(l)->now_us); /* The layer of `tasks`. */
    }
    if (item->type == CALL_SET_TIMER && config_of(l)->lease_us != 0) layer_discard(l);
    return item->type == EVENT_TIMER && schedule.stall_point != 0 &&
           layer_delay(l, item, schedule.stall_us);
}

static void declare_timer_resets(struct host_impl *impl) {
    impl->capabilities |= HOST_TIMER_RESETS;
}
const struct hooks tasks_with_timer_resets = {.take = stall_timer_task,
                                              .declare = declare_timer_resets};

/* A task that is in the middle of a change sleeps until the alarm, and `flag` is set meanwhile. That
 * does not happen under the schedule 0, which is free of disturbances. */
static void begin_change(struct layer *l, const struct item *event) {
    constexpr int LENGTH_MAX = 8;
    if (l->flag || event->type == EVENT_START) return;
    if (event->type == EVENT_ALARM && event->id == l->position) return;
    if (host_of(l)->schedule.seed == 0 || !layer_one_in(l, 4)) return;
    l->flag = true;
    layer_set_alarm(l, layer_short_us(l) * (raftsim_random(&l->wrapper->sim) % LENGTH_MAX));
}

static void end_change(struct layer *l) { l->flag = false; }

/* The host must ignore the other fields, so they get values that would fail any check. */
static void defer(const struct layer *l, struct host_status *out) {
    if (!l->flag || l->wrapper->has_exited) return;
    out->is_deferred = true;
    out->vote = out->leader = UINT32_MAX;
}
const struct hooks deferred_status = {.after = begin_change, .alarm = end_change, .status = defer};

/* `count` is the token of the last sync, and `index` that of the last one that has ended. `flag` is set
 * once an event has followed the start. */
static bool follow_syncs(struct layer *l, struct item *item) {
    if (item->type == CALL_SYNC_ASYNC) l->count = item->id;
    if (item->type == EVENT_SYNCED) l->index = item->id;
    if (item->type != EVENT_START && item->type < CALL_SEND) l->flag = true;
    return false;
}

static void defer_during_syncs(const struct layer *l, struct host_status *out) {
    if (!l->flag || l->index >= l->count || l->wrapper->has_failed || l->wrapper->has_exited)
        return;
    out->is_deferred = true;
    out->vote = out->leader = UINT32_MAX;
}
const struct hooks locked_syncs = {.take = follow_syncs, .status = defer_during_syncs};

/* ---- queues ---- */

static bool delay_packet(struct layer *l, struct item *item) {
    return item->type == EVENT_PACKET && layer_delay(l, item, layer_short_us(l));
}
const struct hooks late_packets = {.take = delay_packet};

/* The first packet starts the timer, and those that follow are due with it. */
static bool collect_packet(struct layer *l, struct item *item) {
    if (item->type != EVENT_PACKET) return false;
    return l->first != nullptr ? layer_hold(l, item, 0)
                               : layer_delay(l, item, 2 * layer_short_us(l));
}

static void release_all(struct layer *l) { layer_release(l, UINT64_MAX); }
const struct hooks batches_packets = {.take = collect_packet, .alarm = release_all};

static bool delay_send(struct layer *l, struct item *item) {
    return item->type == CALL_SEND && layer_delay(l, item, layer_short_us(l));
}
const struct hooks late_sends = {.take = delay_send};

/* Any other event first empties the queue, so the node is still the leader when it appends them. */
static bool collect_proposal(struct layer *l, struct item *item) {
    if (item->type == EVENT_PROPOSE && raft_of(l)->role == RAFT_LEADER)
        return layer_delay(l, item, layer_short_us(l));
    if (item->type < CALL_SEND) release_all(l);
    return false;
}
const struct hooks batches_proposals = {.take = collect_proposal, .alarm = release_all};

/* ---- timers ---- */

/* `time_us` is the time at which the core's timer is due. */
static bool note_deadline(struct layer *l, struct item *item) {
    if (item->type != CALL_SET_TIMER) return false;
    l->time_us = host_of(l)->now_us + item->value;
    return true;
}

/* Rounding up lets a whole number of ticks reach a heartbeat interval. */
static uint64_t poll_us(const struct layer *l) {
    constexpr int TICKS_PER_HEARTBEAT = 3;
    return (config_of(l)->heartbeat_us + TICKS_PER_HEARTBEAT - 1) / TICKS_PER_HEARTBEAT;
}

static void poll_deadline(struct layer *l) {
    layer_set_alarm(l, poll_us(l));
    if (host_of(l)->now_us >= l->time_us) layer_pass(l, &(struct item){.type = EVENT_TIMER});
}

/* The random phase keeps nodes that start together from timing out together. */
static void start_polling(struct layer *l, const struct item *event) {
    if (event->type == EVENT_START)
        layer_set_alarm(l, raftsim_random(&l->wrapper->sim) % poll_us(l));
}
const struct hooks polls = {.take = note_deadline, .after = start_polling, .alarm = poll_deadline};

/* `count` is the number of ticks until the core's timer is due. The first of them may come at once, so
 * a node that promises leases waits for one more. */
static bool count_ticks(struct layer *l, struct item *item) {
    const struct host_config *config = config_of(l);
    if (item->type == EVENT_START)
        layer_set_alarm(l, raftsim_random(&l->wrapper->sim) % config->heartbeat_us);
    if (item->type != CALL_SET_TIMER) return false;
    l->count = item->value / config->heartbeat_us;
    if (item->value >= config->election_min_us && config->lease_us != 0) l->count++;
    return true;
}

static void tick(struct layer *l) {
    layer_set_alarm(l, config_of(l)->heartbeat_us);
    if (--l->count == 0) layer_pass(l, &(struct item){.type = EVENT_TIMER});
}
const struct hooks ticks = {.take = count_ticks, .alarm = tick};

static bool leads_alone(const struct raft *r) {
    return r->role == RAFT_LEADER && is_sole_voter(r) && r->members.learners == 0;
}

/* `flag` is set while the core has no timer. */
static bool drop_heartbeat(struct layer *l, struct item *item) {
    if (item->type == CALL_SET_TIMER) l->flag = false;
    if (item->type != EVENT_TIMER || !leads_alone(raft_of(l))) return false;
    l->flag = true;
    return true;
}

static void resume_heartbeats(struct layer *l, const struct item *event) {
    (void)event;
    if (!l->flag || leads_alone(raft_of(l))) return;
    l->flag = false;
    layer_pass(l, &(struct item){.type = EVENT_TIMER});
}
const struct hooks idle_sole_leader = {.take = drop_heartbeat, .after = resume_heartbeats};

static void declare_timeouts(struct host_impl *impl) {
    impl->heartbeat_us = 100 * 1000;
    impl->election_min_us = 10 * impl->heartbeat_us;
    impl->election_max_us = 20 * impl->heartbeat_us;
}

static bool use_declared_timeouts(struct layer *l, struct item *item) {
    struct host_config *config = config_of(l);
    if (item->type != EVENT_START) return false;
    config->heartbeat_us = config->impl->heartbeat_us;
    config->election_min_us = config->impl->election_min_us;
    config->election_max_us = config->impl->election_max_us;
    return false;
}
const struct hooks fixed_timeouts = {.take = use_declared_timeouts, .declare = declare_timeouts};
