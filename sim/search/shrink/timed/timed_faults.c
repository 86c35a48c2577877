/* timed_faults.c - plays one statement at a time, and compares the cluster before and after it. */
#include "timed_faults.h"

#include <string.h>

#include "base/common/stall_place.h"
#include "search/campaign/crash_trap.h"
#include "timed_deliveries.h"

/* A statement follows the events that are due at its time. So one that prepares such an event comes a microsecond
 * before it. */
static uint64_t just_before(uint64_t us) { return us > 0 ? us - 1 : 0; }

struct departure {
    uint64_t at_us;
    uint32_t
        nth; /* Among the packets that have left on the link at that time. A copy has that of its original. */
    size_t duplication; /* For a copy: 1 + the position of its added statement. */
};

struct conversion {
    struct observer observer; /* First: the observer is this. */
    struct simulator *simulator;
    const struct cluster_config *config;
    struct scenario *recording;
    /* The new statements, and the places of stalls. The player borrows the arrays of the recording. */
    struct scenario added;
    struct statement *playing;
    struct departure copy; /* Of the last duplication. */
    uint64_t fastest_packet_us, fastest_sync_us;
    struct departure packets[NETWORK_PACKETS_MAX + 1]; /* By slot. */
    struct link_times {
        struct departure last;
        uint64_t silent_from_us; /* The first departure since the last arrival; 0: there is none. */
        uint64_t held_from_us, held_until_us; /* Its last statement `delay ... until`. */
    } links[NODE_MAX + 1][NODE_MAX + 1];
    struct node_times {
        uint64_t stepped_us, started_us, syncs_from_us;
        uint64_t reset_us;    /* Since then it has had a reset to learn of. */
        uint64_t affected_us; /* The time of the last statement that its events may depend on. */
        uint64_t ordered_until_us; /* Until then, its events keep their statements. */
        uint32_t start_line;       /* That of its last `restart`, or 0. */
        struct statement *stall;   /* The last one. It keeps its place in `value`. */
        struct statement *event;   /* The last one that happens by itself, and its recorded form. */
        enum form event_form;
        size_t unprepared; /* The statement after its last step. */
    } nodes[NODE_MAX + 1];
};

/* The odd lines remain for statements that must directly follow another. */
static uint32_t line_of(size_t position) { return 2 * ((uint32_t)position + 1); }

static void add_at(struct conversion *v, uint64_t at_us, struct statement s) {
    s.clause = CLAUSE_AT;
    s.clause_us = at_us;
    if (s.line == 0) s.line = line_of(v->recording->statement_count + v->added.statement_count);
    scenario_add(&v->added, &s);
}

/* Nothing takes any time in a recording without times. */
static void note_time(uint64_t *fastest_us, uint64_t time_us) {
    if (time_us > 0 && time_us < *fastest_us) *fastest_us = time_us;
}

/* ---- packets ---- */

static void note_departures(struct conversion *v, const struct cluster *c, uint64_t order,
                            bool is_copy) {
    for (uint32_t slot; (slot = network_after(&c->network, order)) != 0;) {
        const struct packet *p = &c->network.packets[slot];
        struct link_times *link = &v->links[p->source][p->target];
        struct departure *last = &link->last;
        if (link->silent_from_us == 0) link->silent_from_us = c->clock_us;
        if (!is_copy)
            *last =
                (struct departure){c->clock_us, last->at_us == c->clock_us ? last->nth + 1 : 1, 0};
        v->packets[slot] = is_copy ? v->copy : *last;
        order = p->order;
    }
}

static void plan_fault(struct conversion *v, enum form form, uint32_t slot, const struct packet *p,
                       uint64_t now_us) {
    const struct departure left = v->packets[slot];
    const uint64_t flight_us = now_us - left.at_us;
    if (v->added.has_failed) return;
    if (form == FORM_DUPLICATE_NEXT) {
        v->copy = (struct departure){left.at_us, left.nth, v->added.statement_count + 1};
    } else if (left.duplication != 0) {
        struct statement *duplication = &v->added.statements[left.duplication - 1];
        duplication->time_us = flight_us;
        if (form == FORM_DROP_NEXT) duplication->form = FORM_NONE;
        return;
    }
    add_at(v, just_before(left.at_us),
           (struct statement){.form = form,
                              .source = p->source,
                              .node = p->target,
                              .nth = left.nth == 1 ? 0 : left.nth,
                              .time_us = form == FORM_DELAY_NEXT ? flight_us : 0});
}

/* One statement for a whole link also delays the packets that only another timing sends. */
static void state_arrival(struct conversion *v, uint32_t slot, const struct packet *p,
                          uint64_t now_us) {
    struct link_times *link = &v->links[p->source][p->target];
    if (link->silent_from_us != 0 &&
        now_us > link->silent_from_us + v->config->latency_us_min + v->config->heartbeat_us) {
        link->held_from_us = link->silent_from_us;
        link->held_until_us = now_us;
        add_at(v, just_before(link->held_from_us),
               (struct statement){.form = FORM_DELAY_LINK,
                                  .source = p->source,
                                  .node = p->target,
                                  .time_us = now_us});
    }
    link->silent_from_us = 0;
    if (now_us != link->held_until_us || v->packets[slot].at_us < link->held_from_us)
        plan_fault(v, FORM_DELAY_NEXT, slot, p, now_us);
}

static void delay_packets_in_flight(struct conversion *v, const struct network *n,
                                    uint64_t until_us) {
    for (uint32_t slot = network_after(n, 0); slot != 0;
         slot = network_after(n, n->packets[slot].order))
        state_arrival(v, slot, &n->packets[slot], until_us);
}

/* No pause holds back a packet for a node that is down. If it must wait for its statement, it is therefore late. */
static void note_delivery(struct conversion *v, const struct cluster *c, uint32_t slot,
                          const struct packet *p) {
    struct node_times *node = &v->nodes[p->target];
    const uint64_t now_us = c->clock_us, flight_us = now_us - v->packets[slot].at_us;
    note_time(&v->fastest_packet_us,
              flight_us << config_latency_shift(v->config, p->source, p->target));
    if (v->playing->form == FORM_DELIVER) v->playing->packet_hash = timed_deliveries_hash(p);
    if (flight_us == 0) node->affected_us = now_us;
    const bool was_down = !c->processes[p->target].is_alive || node->started_us == now_us;
    state_arrival(v, slot, p, now_us + (was_down && node->affected_us == now_us));
}

static void observe_timed_fault(struct observer *self, const struct cluster *c,
                                const struct performed *p) {
    struct conversion *v = (struct conversion *)self;
    const struct action *a = p->action;
    if (a->type == ACTION_SYNC)
        note_time(&v->fastest_sync_us, c->clock_us - v->nodes[a->node].syncs_from_us);
    if (a->type == ACTION_DELIVER) note_delivery(v, c, a->slot, p->packet);
    if (a->type == ACTION_DROP) plan_fault(v, FORM_DROP_NEXT, a->slot, p->packet, c->clock_us);
    if (a->type == ACTION_DUPLICATE)
        plan_fault(v, FORM_DUPLICATE_NEXT, a->slot, p->packet, c->clock_us);
    for (const struct fact *f = p->facts; f < p->facts + p->fact_count; f++) {
        const char *place = f->type == FACT_LOG ? stall_place_in(f->u.text) : nullptr;
        if (place != nullptr && v->nodes[f->node].stall != nullptr)
            v->nodes[f->node].stall->value = scenario_add_text(&v->added, place, strlen(place));
    }
}

/* ---- nodes ---- */

/* The sync ends by itself at that time, unless a crash or a statement `sync` precedes it. */
static void state_slow_sync(struct conversion *v, node_id id, uint64_t until_us) {
    const uint64_t from_us = v->nodes[id].syncs_from_us;
    add_at(v, from_us, (struct statement){.form = FORM_SYNC_HANG, .node = id, .time_us = until_us});
}

/* A pause around this instant keeps the node's events from happening by themselves, so that their statements decide
 * the order. Without its statement, each event is only a microsecond late. */
static void state_order(struct conversion *v, node_id id, uint64_t now_us) {
    struct node_times *node = &v->nodes[id];
    if (node->ordered_until_us > now_us) return;
    node->ordered_until_us = now_us + 1;
    const bool starts = node->started_us == now_us;
    add_at(v, starts ? now_us : just_before(now_us),
           (struct statement){.form = FORM_PAUSE,
                              .node = id,
                              .has_option = cluster_pauses_processes(v->simulator->cluster),
                              .time_us = node->ordered_until_us,
                              .line = starts ? node->start_line + 1 : 0});
    if (node->event != nullptr && node->event->clause_us == now_us)
        node->event->form = node->event_form;
}

/* Holds back the timer of the node, its snapshot, or the rest of its event, until that time. */
static void state_pause(struct conversion *v, node_id id, const struct process *before,
                        uint64_t now_us) {
    const uint64_t stepped_us = v->nodes[id].stepped_us;
    uint64_t due_us = before->timer != NODE_TIMER_KEEP ? before->timer_at_us : now_us;
    if (before->has_more || before->is_compacting || due_us < stepped_us) due_us = stepped_us;
    if (due_us >= now_us || before->process_resume_us > now_us) return;
    if (due_us == stepped_us) state_order(v, id, stepped_us);
    add_at(v, due_us == stepped_us ? due_us : just_before(due_us),
           (struct statement){.form = FORM_PAUSE,
                              .node = id,
                              .has_option = cluster_pauses_processes(v->simulator->cluster),
                              .time_us = now_us});
}

static bool happens_by_itself(const struct statement *s, const struct process *before,
                              uint32_t pending) {
    switch (s->form) {
    case FORM_DELIVER:
    case FORM_CONTINUE: return true;
    case FORM_SYNC: return s->count == 0 || s->count == pending;
    case FORM_TIMER: return before->timer_at_us <= s->clause_us;
    case FORM_SNAPSHOT: return before->is_compacting;
    case FORM_DISCONNECT: return node_set_has(before->resets, s->source);
    default: return false;
    }
}

/* Other statements of the conversion have the effect of such a one. */
static bool is_replaced(const struct statement *s) {
    return s->form == FORM_DROP || s->form == FORM_DUPLICATE || s->form == FORM_SYNC_HANG ||
           s->form == FORM_SNAPSHOT_BEGIN;
}

/* Removes the statement of an event, and moves what prepares that event ahead of its time. */
static void leave_to_cluster(struct conversion *v, struct statement *event) {
    struct node_times *node = &v->nodes[event->node];
    for (struct statement *s = v->recording->statements + node->unprepared; s < event; s++)
        if (statement_has(s, TRAIT_PREPARATION) && s->node == event->node &&
            s->clause_us == event->clause_us)
            s->clause_us = just_before(s->clause_us);
    node->event = event;
    node->event_form = event->form;
    event->form = FORM_NONE;
}

/* True if the statement comes before another event of the node that is already due. */
static bool overtakes(const struct statement *s, const struct process *before) {
    if (before->process_resume_us > s->clause_us) return false;
    const bool has_timer = before->timer != NODE_TIMER_KEEP && before->timer_at_us <= s->clause_us;
    return (has_timer && s->form != FORM_TIMER) || (before->has_more && s->form != FORM_CONTINUE) ||
           (before->is_compacting && s->form != FORM_SNAPSHOT) ||
           (s->form == FORM_DISCONNECT && before->resets & ~node_bit(s->source));
}

/* ---- statements ---- */

static void state_slow_reset(struct conversion *v, node_id id, uint64_t until_us) {
    add_at(v, v->nodes[id].reset_us,
           (struct statement){.form = FORM_DELAY_RESET, .node = id, .time_us = until_us});
}

/* The statement has been played, and was an event, a crash or a start of that node. */
static void convert_event(struct conversion *v, struct statement *s, node_id id,
                          const struct process *before, bool is_automatic) {
    const struct cluster *c = v->simulator->cluster;
    const uint64_t now_us = c->clock_us;
    const bool is_alive = c->processes[id].is_alive;
    struct node_times *node = &v->nodes[id];
    const bool was_syncing = before->is_alive && before->is_syncing;
    const bool ends_sync = s->form == FORM_SYNC || s->form == FORM_SYNC_FAIL;
    if (was_syncing && (ends_sync || !is_alive))
        state_slow_sync(v, id, now_us + !(ends_sync && is_automatic));
    if (!was_syncing || ends_sync) node->syncs_from_us = now_us;
    if (before->resets != 0 && (s->form == FORM_DISCONNECT || !is_alive))
        state_slow_reset(v, id, now_us + !(s->form == FORM_DISCONNECT && is_automatic));
    if (s->form == FORM_DISCONNECT) node->reset_us = now_us;
    if (s->form == FORM_RESTART)
        *node = (struct node_times){
            .started_us = now_us, .syncs_from_us = now_us, .start_line = s->line};
    const bool follows = is_automatic && node->affected_us == now_us;
    if (before->is_alive) state_pause(v, id, before, now_us);
    if (before->is_alive && (follows || overtakes(s, before))) state_order(v, id, now_us);
    if (is_automatic && !follows && node->ordered_until_us <= now_us) leave_to_cluster(v, s);
    node->stepped_us = now_us;
    node->unprepared = (size_t)(s - v->recording->statements) + 1;
}

static void convert_statement(struct conversion *v, struct player *player, size_t i) {
    const struct cluster *c = v->simulator->cluster;
    struct statement *s = &v->recording->statements[i];
    const node_id id =
        s->form == FORM_TRANSFER || s->form == FORM_RECONFIGURE ? s->source : s->node;
    const struct process before = c->processes[id];
    const uint64_t order = network_newest(&c->network), steps = c->steps;
    if (s->form == FORM_STALL) v->nodes[id].stall = s;
    const bool is_automatic = happens_by_itself(s, &before, c->disks[id].pending);
    if (s->form == FORM_DROP_ALL) delay_packets_in_flight(v, &c->network, s->clause_us + 1);
    FOR_EACH_NODE (other, cluster_ids(c))
        if (c->processes[other].resets == 0) v->nodes[other].reset_us = s->clause_us;
    v->playing = s;
    scenario_play_to(player, i + 1);
    note_departures(v, c, order, s->form == FORM_DUPLICATE);
    if (is_replaced(s)) s->form = FORM_NONE;
    if (s->form == FORM_NONE || statement_has(s, TRAIT_PREPARATION)) return;
    const bool starts_or_ends = before.is_alive != c->processes[id].is_alive;
    const bool affects_all = id == 0 || starts_or_ends || s->form == FORM_HEAL_LINK;
    if (id != 0 && (is_automatic || starts_or_ends || c->steps != steps))
        convert_event(v, s, id, &before, is_automatic);
    FOR_EACH_NODE (other, affects_all ? cluster_ids(c) : node_bit(id))
        v->nodes[other].affected_us = c->clock_us;
}

/* What has not happened by the end of the recording must wait until then. */
static void delay_pending_events(struct conversion *v, const struct cluster *c) {
    const uint64_t until_us = c->clock_us + 1;
    delay_packets_in_flight(v, &c->network, until_us);
    FOR_EACH_NODE (id, cluster_ids(c)) {
        const struct process *p = &c->processes[id];
        if (!p->is_alive) continue;
        if (p->is_syncing) state_slow_sync(v, id, until_us);
        if (p->resets != 0) state_slow_reset(v, id, until_us);
        state_pause(v, id, p, until_us);
    }
}

static void replay(void *context) {
    static struct player player;
    static struct play_result result;
    struct conversion *v = context;
    const struct scenario *s = v->recording;
    const struct cluster *c = v->simulator->cluster;
    const struct play_options options = {.seed = setup_seed(s), .is_lenient = true};
    scenario_play_begin(&player, v->simulator, s, &options, &result);
    for (size_t i = 0; i < s->statement_count && s->statements[i].form != FORM_LIVENESS; i++)
        convert_statement(v, &player, i);
    delay_pending_events(v, c);
}

/* Only the runtimes of goroutines and executables know places. There, a stall that has delayed none is removed. */
static void note_place(const struct conversion *v, struct statement *stall) {
    const char *place = scenario_text(&v->added, stall->value);
    stall->value = 0;
    if (stall->name != 0 || !node_facts(v->simulator->cluster->impl)->names_stall_places) return;
    if (place[0] == 0) stall->form = FORM_NONE;
    else stall->value = scenario_add_text(v->recording, place, strlen(place));
}

static bool is_fault(const struct statement *s, const struct cluster_config *config) {
    if (s->form == FORM_SYNC_HANG) return s->time_us > s->clause_us + config->sync_us_min;
    if (s->form == FORM_DELAY_RESET) return s->time_us > s->clause_us + config->latency_us_min;
    return s->form != FORM_DELAY_NEXT ||
           s->time_us > config->latency_us_min >> config_latency_shift(config, s->source, s->node);
}

void timed_faults_state(struct simulator *simulator, struct cluster_config *config,
                        struct scenario *recording) {
    static struct conversion v;
    struct crash crash;
    v = (struct conversion){.observer.observe = observe_timed_fault,
                            .simulator = simulator,
                            .config = config,
                            .recording = recording,
                            .fastest_packet_us = UINT64_MAX,
                            .fastest_sync_us = UINT64_MAX};
    for (size_t i = 0; i < recording->statement_count; i++)
        recording->statements[i].line = line_of(i);
    scenario_begin(&v.added);
    simulator->cluster->observer = &v.observer;
    crash_trap_play_unforked(simulator, replay, &v, 0, &crash);
    simulator->cluster->observer = nullptr;
    if (v.fastest_packet_us < config->heartbeat_us)
        config->latency_us_min = (uint32_t)v.fastest_packet_us;
    if (v.fastest_sync_us < config->heartbeat_us) config->sync_us_min = (uint32_t)v.fastest_sync_us;
    for (size_t i = 0; i < recording->statement_count; i++)
        if (recording->statements[i].form == FORM_STALL) note_place(&v, &recording->statements[i]);
    for (size_t i = 0; i < v.added.statement_count; i++)
        if (is_fault(&v.added.statements[i], config))
            scenario_add(recording, &v.added.statements[i]);
    recording->has_failed |= v.added.has_failed;
    scenario_free(&v.added);
}
