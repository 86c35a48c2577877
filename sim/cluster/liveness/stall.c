/* stall.c - follows the progress of the liveness phase. */
#include "stall.h"

#include <sys/param.h>

#include "base/common/result_counts.h"
#include "cluster/workload/client.h"
#include "cluster/world/presumed_leader.h"
#include "goal.h"
#include "key_value/requests/kv_requests.h"
#include "key_value/requests/kv_state.h"
#include "liveness.h"

static struct progress_point point_now(const struct stall_watch *w, const struct cluster *c) {
    uint64_t excused = c->excused_events + (c->idle_steps - w->idle_steps);
    return (struct progress_point){c->steps, c->clock_us, (int64_t)c->events - (int64_t)excused};
}

static int64_t events_max(const struct stall_watch *w, const struct cluster *c) {
    return (int64_t)(w->node_events * cluster_count(c));
}

/* ---- progress ---- */

/* Records a higher index. Returns true if that is progress, which it is not once the mark has
 * reached `index_max`. */
static bool raise_mark(const struct stall_watch *w, const struct cluster *c,
                       struct stall_mark *mark, uint64_t index) {
    if (index <= mark->index) return false;
    bool is_progress = mark->index < w->index_max;
    *mark = (struct stall_mark){index, c->steps};
    return is_progress;
}

static bool has_node_advanced(struct stall_watch *w, const struct cluster *c, node_id id) {
    struct stall_marks *m = &w->marks[id];
    bool has_advanced = raise_mark(w, c, &m->applied, c->processes[id].applied);
    if (c->level < LEVEL_LOG) return has_advanced;
    has_advanced |= raise_mark(w, c, &m->last, cluster_view(c, id)->last);
    has_advanced |= raise_mark(w, c, &m->commit, cluster_view(c, id)->commit);
    return has_advanced;
}

static bool is_client_served(struct stall_watch *w, const struct cluster *c) {
    uint32_t served = 0;
    for (uint32_t i = 0; i <= client_last(c); i++) served += c->workload->is_done(c, i);
    if (served <= w->served_clients) return false;
    w->served_clients = served;
    return true;
}

static void note_progress(struct stall_watch *w, const struct cluster *c) {
    w->progress = w->stable = point_now(w, c);
}

/* Any node may join the live quorum during the stage, so all of them get marks. */
static void begin_stage(struct stall_watch *w, const struct cluster *c) {
    w->due_us = c->goal.due_us;
    w->index_max = 0;
    FOR_EACH_NODE (id, c->live_quorum) {
        uint64_t held =
            c->level >= LEVEL_LOG ? cluster_view(c, id)->last : c->processes[id].applied;
        if (w->index_max <= held) w->index_max = held + 1;
    }
    if (w->index_max < c->goal.load_index) w->index_max = c->goal.load_index;
    const struct stall_mark none = {0, c->steps};
    FOR_EACH_NODE (id, cluster_ids(c)) {
        w->marks[id] = (struct stall_marks){none, none, none};
        w->terms[id] = cluster_view(c, id)->term;
        has_node_advanced(w, c, id);
    }
    w->served_clients = 0;
    is_client_served(w, c);
    note_progress(w, c);
}

/* Elections that the same node keeps winning in the same term do not depend on chance. */
static bool is_in_election(struct stall_watch *w, const struct cluster *c, node_id id) {
    const struct node_view *v = cluster_view(c, id);
    const bool has_new_term = v->term != w->terms[id];
    w->terms[id] = v->term;
    const struct reelections *r = &c->goal.reelections;
    if (r->count >= GOAL_STORM_ELECTIONS && r->term == v->term) return has_new_term;
    return has_new_term || v->role == NODE_CANDIDATE || v->role == NODE_PRECANDIDATE;
}

/* Client 0 writes again every few election timeouts, so a longer gap may hide elections. */
static bool may_hide_elections(struct stall_watch *w, const struct cluster *c,
                               const struct progress_point *now) {
    constexpr int GAP_ELECTIONS = 8;
    const uint64_t gap_us = now->clock_us - w->executed.clock_us;
    const uint64_t applied = c->processes[c->record.node].applied + c->kv->write_count;
    if (applied > w->executed_index) {
        w->executed_index = applied;
        w->executed = *now;
    }
    return gap_us > 2 * w->search_us + GAP_ELECTIONS * w->timeout_us;
}

/* True while one node keeps getting answers to its heartbeats. */
static bool keeps_leader(struct stall_watch *w, const struct cluster *c) {
    const node_id last = w->leader, id = leader_presumed(c, c->live_quorum);
    w->leader = leader_has_signs(c, id) && !c->has_changed ? id : 0;
    return w->leader != 0 && w->leader == last;
}

/* The long limit is for elections among changing members. An executable cannot show that it elects, but its
 * errors show that nothing changes. */
static bool is_judged_by_errors(const struct cluster *c) {
    return node_facts(c->impl)->answers_at_timeout;
}

/* Returns true if no request of this phase has failed with such an error before. */
static bool note_error(struct stall_watch *w, const struct kv_history *h, kv_id request) {
    for (uint32_t i = 0; i < w->error_count; i++)
        if (result_errors_are_alike(kv_at(h, w->errors[i])->note, kv_at(h, request)->note))
            return false;
    if (w->error_count < STALL_ERRORS_MAX) w->errors[w->error_count++] = request;
    return true;
}

static bool has_new_error(struct stall_watch *w, const struct cluster *c) {
    bool is_new = false;
    for (const struct fact *f = c->record.facts; f < c->record.facts + c->record.fact_count; f++) {
        const struct kv_operation *o = kv_of_fact(c, f);
        if (o != nullptr && o->result >= KV_REFUSED)
            is_new |= note_error(w, &c->kv_history, f->u.operation);
    }
    return is_new;
}

/* A removed node may depose one leader after the other, although each executes some commands. */
static bool has_leader(const struct stall_watch *w, const struct cluster *c) {
    if (c->level >= LEVEL_ROLE) return cluster_leader(c, c->live_quorum) != 0;
    if (is_judged_by_errors(c)) return true;
    return w->leader != 0 || (!c->has_changed && w->executed.step > w->middle.step);
}

/* ---- time ---- */

static uint64_t events_us(const struct stall_watch *w, const struct progress_point *from,
                          const struct progress_point *to) {
    return to->events > from->events ? (uint64_t)(to->events - from->events) * w->event_ns / 1000
                                     : 0;
}

/* Returns the time between the points that counts toward a limit. In a storm, the events count for
 * more time than has passed, and that excess is added. It is scaled so that `storm_elections`
 * timeouts of it reach `stable_limit_us`, because the allowances for clients and snapshots in that
 * limit should not prolong a storm. */
static uint64_t waited_us(const struct stall_watch *w, const struct progress_point *from,
                          const struct progress_point *to) {
    const uint64_t time_us = to->clock_us - from->clock_us, storm_us = events_us(w, from, to);
    if (storm_us <= time_us) return time_us;
    return time_us +
           (storm_us - time_us) * (w->stable_limit_us / w->timeout_us) / w->storm_elections;
}

/* Returns the events per node that make a storm. The limit grows if an election timeout, or the
 * pause between a client's requests, lasts for 100 heartbeat intervals or more. */
static uint64_t storm_events(const struct cluster_config *config) {
    uint64_t longest_us = config->election_us_max;
    if (longest_us < config->client_us) longest_us = config->client_us;
    /* A node may ignore `chunk`, and send a large snapshot in parts of a few dozen bytes. */
    constexpr int BYTES_PER_EVENT = 16;
    return config->snapshot / BYTES_PER_EVENT +
           STALL_STORM_EVENTS * (1 + longest_us / ((uint64_t)config->heartbeat_us * 100));
}

void stall_begin(struct stall_watch *w, const struct cluster *c, bool is_screening) {
    constexpr int SCREEN_STORM_ELECTIONS = 4;
    constexpr int SCREEN_STABLE_ELECTIONS = 12;
    constexpr int SCREEN_ELECTIONS = 24;
    constexpr int EVIDENCE_ELECTIONS = 4;
    const uint64_t events = storm_events(&c->config), deadline = goal_deadline_elections(c);
    w->node_events = deadline > GOAL_ELECTIONS ? events * deadline / GOAL_ELECTIONS : events;
    w->idle_steps = c->idle_steps;
    w->timeout_us = goal_election_us(c);
    w->event_ns = 1000 * w->timeout_us * GOAL_ELECTIONS / (events * cluster_count(c));
    w->search_us = goal_clients_us(c) / 2;
    w->stable_limit_us = goal_stable_limit_us(c);
    /* A whole server that doubles its waits for an unreachable peer may wait for as long as the outage
     * has lasted, and must then still catch up. */
    if (c->level < LEVEL_ROLE && w->stable_limit_us < 2 * c->clock_us)
        w->stable_limit_us = 2 * c->clock_us;
    w->limit_us = UINT64_MAX;
    /* A setup that has used up this limit gets only the time to collect evidence. */
    if (is_judged_by_errors(c) && c->kv->write_count == 0 && c->setup_awaits != 0)
        w->limit_us = EVIDENCE_ELECTIONS * w->timeout_us + goal_stable_limit_us(c) -
                      MIN(c->clock_us, goal_stable_limit_us(c));
    w->storm_elections = goal_stable_elections(c);
    if (is_screening) {
        w->storm_elections = SCREEN_STORM_ELECTIONS;
        w->stable_limit_us = w->search_us + SCREEN_STABLE_ELECTIONS * w->timeout_us;
        w->limit_us = w->search_us + SCREEN_ELECTIONS * w->timeout_us;
    }
    w->stage = c->goal.stage;
    w->requests = c->goal.removal.requests;
    begin_stage(w, c);
    w->middle = w->executed = w->stable;
    w->executed_index = w->error_count = w->leader = 0;
    w->waited_us = w->stable_waited_us = 0;
}

void stall_observe(struct stall_watch *w, const struct cluster *c) {
    const node_id id = c->record.node;
    const bool is_live = node_set_has(c->live_quorum, id);
    const struct progress_point now = point_now(w, c);
    if (c->goal.due_us != w->due_us) begin_stage(w, c);
    if (is_live && has_node_advanced(w, c, id)) note_progress(w, c);
    if (c->record.has_answers && is_client_served(w, c)) note_progress(w, c);
    if (is_live && is_in_election(w, c, id)) w->stable = now;
    if (is_live && c->level < LEVEL_ROLE) {
        const bool has_same_leader = keeps_leader(w, c);
        const bool may_change =
            is_judged_by_errors(c) ? has_new_error(w, c) : may_hide_elections(w, c, &now);
        if (may_change && !has_same_leader) w->stable = now;
    }
    /* A leader may refuse a removal, and the operator then pauses for longer and longer. */
    if (c->goal.stage != w->stage || c->goal.removal.requests != w->requests) w->stable = now;
    w->stage = c->goal.stage;
    w->requests = c->goal.removal.requests;
    w->waited_us = waited_us(w, &w->progress, &now);
    w->stable_waited_us = waited_us(w, &w->stable, &now);
    if (w->stable_waited_us <= w->stable_limit_us / 2) w->middle = now;
}

/* ---- limits ---- */

uint64_t stall_node_events(const struct stall_watch *w, const struct cluster *c) {
    int64_t events = point_now(w, c).events;
    if (events > events_max(w, c)) return w->node_events;
    return events > 0 ? (uint64_t)events / cluster_count(c) : 0;
}

/* True if the rate of events is growing into a storm. If every heartbeat starts another endless
 * exchange of messages, the rate grows linearly, and the second half of the time has three times
 * the events of the first. The steps must grow too, because requests may have excused all events
 * of the first half. */
static bool is_growing(const struct stall_watch *w, const struct progress_point *now) {
    constexpr int RATE_SHARE_MIN = 16; /* A lower share of a storm's rate may be noise. */
    const uint64_t recent_us = events_us(w, &w->middle, now);
    return recent_us > 2 * events_us(w, &w->stable, &w->middle) &&
           now->step - w->middle.step > w->middle.step - w->stable.step &&
           recent_us * RATE_SHARE_MIN > now->clock_us - w->middle.clock_us;
}

/* If the operator has to intervene (liveness_is_blocked), it may wait for the deadline of the
 * stage, so these shorter limits do not apply. */
static enum stall_limit exceeded_limit(const struct stall_watch *w, const struct cluster *c,
                                       uint64_t stable_limit_us, uint64_t limit_us) {
    const bool is_stable = w->stable_waited_us > stable_limit_us && has_leader(w, c);
    if (!is_stable && w->waited_us <= limit_us) return STALL_NO_LIMIT;
    if (!goal_is_settling(&c->goal) || liveness_is_blocked(c)) return STALL_NO_LIMIT;
    const struct progress_point now = point_now(w, c),
                                *from = is_stable ? &w->stable : &w->progress;
    const bool is_storm = events_us(w, from, &now) > now.clock_us - from->clock_us;
    return is_storm || (is_stable && is_growing(w, &now)) ? STALL_EVENT_LIMIT : STALL_TIME_LIMIT;
}

enum stall_limit stall_reached_limit(const struct stall_watch *w, const struct cluster *c) {
    if (point_now(w, c).events > events_max(w, c)) return STALL_EVENT_LIMIT;
    if (c->goal.stage != GOAL_STAY && c->clock_us > c->goal.due_us) return STALL_TIME_LIMIT;
    return exceeded_limit(w, c, w->stable_limit_us, w->limit_us);
}

enum stall_limit stall_near_limit(const struct stall_watch *w, const struct cluster *c) {
    const uint64_t deadline_us = goal_deadline_elections(c) * w->timeout_us;
    return exceeded_limit(w, c, w->search_us + w->stable_limit_us / 4,
                          w->search_us + deadline_us / 4);
}
