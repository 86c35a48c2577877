/* timed_faults.c - plays one statement at a time, and compares the cluster before and after it. */
#include "timed_faults.h"

#include <string.h>

#include "base/common/stall_place.h"
#include "node/machine/shared_object.h"
#include "search/campaign/crash_trap.h"

/* A statement follows the events that are due at its time. So one that prepares such an event comes a microsecond
 * before it. */
static uint64_t just_before(uint64_t us) { return us > 0 ? us - 1 : 0; }

struct departure {
    uint64_t at_us;
    uint32_t nth; /* Among the packets that have left on the link at that time; 0: it is a copy. */
    size_t duplication; /* For a copy: 1 + the position of its added statement; 0: it has none. */
};

struct conversion {
    struct observer observer; /* First: the observer is this. */
    struct simulator *simulator;
    const struct cluster_config *config;
    struct scenario *recording;
    /* The new statements, and the places of stalls. The player borrows the arrays of the recording. */
    struct scenario added;
    struct departure copy; /* Of the last duplication. */
    uint64_t fastest_packet_us, fastest_sync_us;
    struct departure packets[NETWORK_PACKETS_MAX + 1]; /* By slot. */
    struct link_times {
        struct departure last;
        uint64_t silent_from_us; /* The first departure since the last arrival; 0: there is none. */
        uint64_t held_from_us, held_until_us; /* Its last statement `delay ... until`. */
    } links[NODE_MAX + 1][NODE_MAX + 1];
    struct node_times {
        uint64_t stepped_us, syncs_from_us;
        uint64_t reset_us;       /* Since then it has had a reset to learn of. */
        struct statement *stall; /* The last one. It keeps its place in `value`. */
        size_t unprepared;       /* The statement after its last step. */
    } nodes[NODE_MAX + 1];
};

static void add_at(struct conversion *v, uint64_t at_us, struct statement s) {
    s.clause = CLAUSE_AT;
    s.clause_us = at_us;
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
    if (form == FORM_DUPLICATE_NEXT)
        v->copy =
            (struct departure){left.at_us, 0, left.nth != 0 ? v->added.statement_count + 1 : 0};
    else if (left.duplication != 0 && !v->added.has_failed)
        v->added.statements[left.duplication - 1].time_us = flight_us;
    if (left.nth == 0) return;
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

static void observe(struct observer *self, const struct cluster *c, const struct performed *p) {
    struct conversion *v = (struct conversion *)self;
    const struct action *a = p->action;
    if (a->type == ACTION_DELIVER)
        note_time(&v->fastest_packet_us, c->clock_us - v->packets[a->slot].at_us);
    if (a->type == ACTION_SYNC)
        note_time(&v->fastest_sync_us, c->clock_us - v->nodes[a->node].syncs_from_us);
    if (a->type == ACTION_DELIVER) state_arrival(v, a->slot, p->packet, c->clock_us);
    if (a->type == ACTION_DROP) plan_fault(v, FORM_DROP_NEXT, a->slot, p->packet, c->clock_us);
    if (a->type == ACTION_DUPLICATE)
        plan_fault(v, FORM_DUPLICATE_NEXT, a->slot, p->packet, c->clock_us);
    for (const struct fact *f = p->facts; f < p->facts + p->fact_count; f++) {
        const char *place = f->type == FACT_LOG ? stall_place_in(f->u.text) : NULL;
        if (place != NULL && v->nodes[f->node].stall != NULL)
            v->nodes[f->node].stall->value = scenario_add_text(&v->added, place, strlen(place));
    }
}

/* ---- nodes ---- */

/* The sync ends by itself at that time, unless a crash or a statement `sync` precedes it. */
static void state_slow_sync(struct conversion *v, node_id id, uint64_t until_us) {
    const uint64_t from_us = v->nodes[id].syncs_from_us;
    add_at(v, from_us, (struct statement){.form = FORM_SYNC_HANG, .node = id, .time_us = until_us});
}

static void state_pause(struct conversion *v, node_id id, const struct process *before,
                        uint64_t now_us) {
    uint64_t from_us = before->timer != NODE_TIMER_KEEP ? just_before(before->timer_at_us) : now_us;
    if (before->has_more || from_us < v->nodes[id].stepped_us) from_us = v->nodes[id].stepped_us;
    if (now_us > from_us + 1)
        add_at(v, from_us, (struct statement){.form = FORM_PAUSE, .node = id, .time_us = now_us});
}

static bool happens_by_itself(const struct statement *s, const struct process *before,
                              uint32_t pending) {
    switch (s->form) {
    case FORM_DELIVER:
    case FORM_DROP:
    case FORM_DUPLICATE:
    case FORM_CONTINUE:
    case FORM_SNAPSHOT_BEGIN: return true;
    case FORM_SYNC: return s->count == 0 || s->count == pending;
    case FORM_TIMER: return before->timer_at_us <= s->clause_us;
    case FORM_SNAPSHOT: return before->is_compacting;
    case FORM_DISCONNECT: return node_set_has(before->resets, s->source);
    default: return false;
    }
}

/* Moves what prepares the event of statement `i` ahead of its time. Nothing can come between a restart and its first
 * event, so a crash within that event follows it instead. */
static void prepare_sooner(struct conversion *v, size_t i) {
    struct statement *all = v->recording->statements;
    const size_t first = v->nodes[all[i].node].unprepared;
    const bool is_start = first > 0 && all[first - 1].form == FORM_RESTART &&
                          all[first - 1].clause_us == all[i].clause_us;
    for (struct statement *s = all + first; s < all + i; s++) {
        const bool prepares = s->form == FORM_STALL || s->form == FORM_SHUFFLE ||
                              s->form == FORM_CRASH_BEFORE ||
                              (s->form >= FORM_SYNC_FULL && s->form <= FORM_FAIL_FILE) ||
                              grammar_table[s->form].action == ACTION_TEAR_FILE;
        if (!prepares || s->node != all[i].node) continue;
        if (!is_start) s->clause_us = just_before(s->clause_us);
        else if (s->form == FORM_CRASH_BEFORE) s->form = FORM_CRASH;
    }
}

static void convert_statement(struct conversion *v, struct player *player, size_t i) {
    const struct cluster *c = v->simulator->cluster;
    struct statement *s = &v->recording->statements[i];
    const node_id id =
        s->form == FORM_TRANSFER || s->form == FORM_RECONFIGURE ? s->source : s->node;
    const struct process before = c->processes[id], *after = &c->processes[id];
    const uint64_t order = network_newest(&c->network), steps = c->steps;
    struct node_times *node = &v->nodes[id];
    if (s->form == FORM_STALL) node->stall = s;
    const bool is_automatic = happens_by_itself(s, &before, c->disks[id].pending);
    if (s->form == FORM_DROP_ALL) delay_packets_in_flight(v, &c->network, s->clause_us + 1);
    FOR_EACH_NODE (other, cluster_ids(c))
        if (c->processes[other].resets == 0) v->nodes[other].reset_us = s->clause_us;
    scenario_play_to(player, i + 1);
    note_departures(v, c, order, s->form == FORM_DUPLICATE);
    if (id == 0) return;
    const bool was_syncing = before.is_alive && before.is_syncing;
    if (was_syncing && (s->form == FORM_SYNC || !after->is_alive))
        state_slow_sync(v, id, c->clock_us + !(s->form == FORM_SYNC && is_automatic));
    if (!was_syncing || s->form == FORM_SYNC) node->syncs_from_us = c->clock_us;
    if (is_automatic && s->form == FORM_DISCONNECT)
        add_at(v, node->reset_us,
               (struct statement){.form = FORM_DELAY_RESET, .node = id, .time_us = c->clock_us});
    if (s->form == FORM_DISCONNECT) node->reset_us = c->clock_us;
    if (is_automatic) s->form = FORM_NONE;
    if (c->steps == steps && before.is_alive == after->is_alive) return;
    if (s->form == FORM_NONE) prepare_sooner(v, i);
    if (before.is_alive) state_pause(v, id, &before, c->clock_us);
    node->stepped_us = c->clock_us;
    node->unprepared = i + 1;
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
    delay_packets_in_flight(v, &c->network, c->clock_us + 1);
}

/* Only the runtime of goroutines knows places. There, a stall that has delayed none is removed. */
static void name_place(const struct conversion *v, struct statement *stall) {
    const char *place = scenario_text(&v->added, stall->value);
    stall->value = 0;
    if (stall->name != 0 || !shared_runtime_handles_faults()) return;
    stall->nth = 0;
    if (place[0] == 0) stall->form = FORM_NONE;
    else stall->name = scenario_add_text(v->recording, place, strlen(place));
}

static bool is_fault(const struct statement *s, const struct cluster_config *config) {
    if (s->form == FORM_SYNC_HANG) return s->time_us > s->clause_us + config->sync_us_min;
    if (s->form == FORM_DELAY_RESET) return s->time_us > s->clause_us + config->latency_us_min;
    return s->form != FORM_DELAY_NEXT || s->time_us > config->latency_us_min;
}

void timed_faults_state(struct simulator *simulator, struct cluster_config *config,
                        struct scenario *recording) {
    static struct conversion v;
    struct crash crash;
    v = (struct conversion){.observer.observe = observe,
                            .simulator = simulator,
                            .config = config,
                            .recording = recording,
                            .fastest_packet_us = UINT64_MAX,
                            .fastest_sync_us = UINT64_MAX};
    scenario_begin(&v.added);
    simulator->cluster->observer = &v.observer;
    crash_trap_play_unforked(simulator, replay, &v, 0, &crash);
    simulator->cluster->observer = NULL;
    if (v.fastest_packet_us < config->heartbeat_us)
        config->latency_us_min = (uint32_t)v.fastest_packet_us;
    if (v.fastest_sync_us < config->heartbeat_us) config->sync_us_min = (uint32_t)v.fastest_sync_us;
    for (size_t i = 0; i < recording->statement_count; i++)
        if (recording->statements[i].form == FORM_STALL) name_place(&v, &recording->statements[i]);
    for (size_t i = 0; i < v.added.statement_count; i++)
        if (is_fault(&v.added.statements[i], config))
            scenario_add(recording, &v.added.statements[i]);
    recording->has_failed |= v.added.has_failed;
    scenario_free(&v.added);
}
