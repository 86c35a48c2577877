/* player.c - performs single actions and events, and passes each step to the checks and the client
 * history. */
#include "player.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "base/common/node_set.h"
#include "cluster/engine/engine.h"
#include "node/catalog/needs.h"
#include "node/machine/request.h"
#include "variation.h"

void player_begin(struct player *p, struct simulator *simulator, const struct scenario *scenario,
                  const struct play_options *options, struct play_result *out) {
    *out = (struct play_result){.outcome = PLAY_PASSED};
    p->simulator = simulator;
    p->scenario = scenario;
    p->options = options;
    p->setup = setup_read(scenario, options->seed);
    struct cluster_config *config = &p->setup.settings.config;
    if (options->observe != OBSERVE_ALL) config->observe = options->observe;
    if (options->ignored != nullptr) ignored_join(&config->ignored, options->ignored);
    p->written_us = config->election_us_min;
    needs_scale(simulator->cluster->impl, config);
    p->result = out;
    /* A scenario with assumptions was written for another node, and ends where this one differs. */
    bool is_foreign = scenario_find(scenario, FORM_ASSUMES) != nullptr;
    p->enforced = options->enforced | (is_foreign ? guarantee_bit(GUARANTEE_ORDERED_LINKS) : 0);
    p->is_reproducer = scenario_is_reproducer(scenario);
    p->is_regression_test = scenario_is_regression_test(scenario);
    p->is_portable = scenario_find(scenario, FORM_SETUP) != nullptr ||
                     scenario_find(scenario, FORM_FOUND) != nullptr;
    p->is_varied = options->is_varied || variation_is_wanted(scenario, options->seed);
    if (p->is_varied) variation_reseed(simulator->cluster->impl, options->seed, config);
    p->has_ended = p->has_totals = false;
    p->stopped = p->doomed = 0;
    p->given = p->kv_name_count = 0;
    p->overdue_node = 0;
    memset(p->named, 0, sizeof p->named);
    memset(p->held, 0, sizeof p->held);
    p->next = p->postponed_at = 0;
    p->loaded = p->planned.count = 0;
    p->log = (struct played_log){0};
    p->symptom = (struct symptom_watch){0};
    p->list.line = (struct list_line){0};
    p->waits.has_begun = false;
    p->waits.line_count = 0;
    p->after_step = nullptr;
    memset(p->kv_buckets, 0, sizeof p->kv_buckets);
    client_history_begin(&p->history, scenario);
    liveness_script_begin(&p->liveness, simulator->cluster);
}

/* ---- names ---- */

uint64_t player_us(const struct player *p, uint64_t us) {
    uint64_t own_us = p->setup.settings.config.election_us_min;
    return us / p->written_us * own_us + us % p->written_us * own_us / p->written_us;
}

void player_name(struct player *p, uint64_t operation, text_id name) {
    char text[REQUEST_NOTATION_SIZE];
    const char *from = scenario_text(p->scenario, name);
    int length = (int)strlen(from);
    bool is_quoted = from[0] == '"';
    if (length == 0 || client_history_recorded(from) != 0) return;
    int digits = length -= 2 * is_quoted;
    from += is_quoted;
    while (digits > 0 && isdigit((unsigned char)from[digits - 1])) digits--;
    if (digits >= 2 && digits < length && memcmp(from + digits - 2, " #", 2) == 0)
        length = digits - 2;
    snprintf(text, sizeof text, "%.*s", length, from);
    checks_name(p->simulator->checks, operation, text);
}

static const char *name_of(const void *player, uint64_t operation) {
    const struct player *p = player;
    text_id name = client_history_name(&p->history, operation);
    return name == 0 ? nullptr : scenario_text(p->scenario, name);
}

struct operation_names player_operation_names(const struct player *p) {
    return (struct operation_names){name_of, p};
}

/* ---- steps ---- */

void player_observe_symptom(struct player *p) {
    if (p->scenario->symptom.kind != SYMPTOM_NONE)
        symptom_observe(&p->symptom, &p->scenario->symptom, p->simulator);
}

void player_observe(struct player *p) {
    const struct cluster *c = p->simulator->cluster;
    checks_observe(p->simulator->checks, c, &c->record);
    client_history_observe(&p->history, c);
    played_observe(&p->log, c);
    player_observe_symptom(p);
    if (p->simulator->heartbeat != nullptr)
        atomic_fetch_add_explicit(p->simulator->heartbeat, 1, memory_order_relaxed);
    uint64_t events_max = p->options->events_max == 0 ? PLAY_EVENTS_MAX : p->options->events_max;
    const _Atomic uint64_t *outer_max = p->simulator->events_max;
    if (outer_max != nullptr && *outer_max < events_max) events_max = *outer_max;
    p->has_ended = checks_violation(p->simulator->checks) != nullptr ||
                   checks_undecided(p->simulator->checks) != nullptr || c->events >= events_max;
    if (p->after_step != nullptr && !p->has_ended) p->after_step(p);
}

guarantee_set player_broken_by(const struct player *p, const struct action *a) {
    const struct cluster *c = p->simulator->cluster;
    guarantee_set broken = guarantees_broken_by(c, a);
    if (!p->options->checks_requests) return broken;
    if (a->type == ACTION_READ && client_history_has_ended(&p->history, a->u.request.command))
        broken |= guarantee_bit(GUARANTEE_PENDING_READS);
    return broken | guarantees_broken_by_request(c, a);
}

/* A broken guarantee is noted first, because the node may end the process in this action. */
static enum action_status perform(struct player *p, struct action *a) {
    struct cluster *c = p->simulator->cluster;
    guarantee_set broken_before = p->result->broken;
    if (broken_before == 0) p->result->broken_at = p->result->statement;
    p->result->broken |= player_broken_by(p, a);
    a->at_us = c->clock_us;
    const uint64_t steps = c->steps;
    enum action_status status = cluster_perform(c, a);
    if (c->is_manual && c->steps != steps && p->next > 0 &&
        cluster_has_fired_overdue(c, c->record.node)) {
        p->overdue_node = c->record.node;
        p->overdue_line = p->scenario->statements[p->next - 1].line;
    }
    if (status == ACTION_OK) client_history_note_request(&p->history, c, a);
    else p->result->broken = broken_before;
    player_observe(p);
    return status;
}

/* Performs one sync, or one further step of a hosted node. False: the node needs neither. */
static bool finish_step(struct player *p, node_id id) {
    const struct cluster *c = p->simulator->cluster;
    const struct process *process = &c->processes[id];
    struct action a = {.type = ACTION_SYNC, .node = id, .u.count = c->disks[id].pending};
    if (a.u.count == 0 || process->hung_us > c->clock_us) {
        if (!node_facts(c->impl)->has_long_events || !process->has_more) return false;
        a = (struct action){.type = ACTION_CONTINUE, .node = id};
    }
    return process->is_alive && perform(p, &a) == ACTION_OK;
}

void player_finish_event(struct player *p, node_id id) {
    while (!p->has_ended && finish_step(p, id)) continue;
}

void player_finish_events(struct player *p) {
    const struct cluster *c = p->simulator->cluster;
    if (!c->is_manual || p->setup.settings.is_disk_manual) return;
    for (node_id id = 1; id <= cluster_count(c); id++) player_finish_event(p, id);
}

/* Completes the node's syncs. Returns true if it then sends, or changes its role or term. */
static bool acts_after_syncs(struct player *p, node_id id) {
    const struct cluster *c = p->simulator->cluster;
    const struct node_view before = *cluster_view(c, id), *now = cluster_view(c, id);
    bool has_sent = false;
    while (!p->has_ended && finish_step(p, id)) has_sent = has_sent || c->driver->sent(c) > 0;
    return has_sent || now->role != before.role || now->term != before.term;
}

/* All ticks of `timeout` are one event, so a node that waits for a sync of its first tick lets them
 * pass. Its syncs then complete, and the ticks are repeated. A reproducer gets only one round, because
 * it states each round of its run, and one more would change that run. */
static void repeat_ticks(struct player *p, struct action *a) {
    constexpr int ROUNDS_MAX = 8; /* A node that never acts may sync on every tick. */
    const struct cluster *c = p->simulator->cluster;
    const struct process *process = &c->processes[a->node];
    if (p->is_reproducer || p->setup.settings.is_disk_manual) return;
    for (int round = 1; round < ROUNDS_MAX && !p->has_ended; round++) {
        bool may_sync = c->disks[a->node].pending > 0 && process->hung_us <= c->clock_us;
        if (!process->is_alive || !may_sync || !process->has_only_ticked) return;
        if (acts_after_syncs(p, a->node) || p->has_ended || perform(p, a) != ACTION_OK) return;
    }
}

/* In mode timed a node that the scenario crashes stays down until the scenario restarts it. */
static void stay_down(struct player *p) {
    FOR_EACH_NODE (id, p->doomed) {
        if (p->simulator->cluster->processes[id].is_alive) continue;
        p->doomed &= ~node_bit(id);
        perform(p, &(struct action){.type = ACTION_STOP, .node = id});
    }
}

enum action_status player_act(struct player *p, struct action *a) {
    const struct cluster *c = p->simulator->cluster;
    if (a->type == ACTION_END_FAULTS) p->planned.count = 0;
    if (a->type == ACTION_STOP) p->stopped |= node_bit(a->node);
    if (a->type == ACTION_RESTART) p->stopped &= ~node_bit(a->node);
    if (a->type == ACTION_CRASH && !c->is_manual) {
        if (!c->processes[a->node].is_alive) return ACTION_NODE_DOWN;
        a->type = ACTION_STOP;
    }
    enum action_status status = perform(p, a);
    if (a->type == ACTION_CRASH_BEFORE && status == ACTION_OK) p->doomed |= node_bit(a->node);
    if (a->type == ACTION_SHUTDOWN && status == ACTION_OK && !c->is_manual) {
        p->doomed |= node_bit(a->node);
        stay_down(p);
    }
    bool is_timer = a->type == ACTION_TIMEOUT || a->type == ACTION_HEARTBEAT;
    if (is_timer && status == ACTION_OK) repeat_ticks(p, a);
    player_finish_events(p);
    return status;
}

/* Like the adversary (move_election.c), this fires timers until they have their effect, for at most twice
 * the longest election timeout. A pre-vote need not show in the view, but a packet after a long silence
 * is no ping of a failure detector. */
enum action_status player_time_out(struct player *p, node_id id) {
    const struct cluster *c = p->simulator->cluster;
    const struct process *process = &c->processes[id];
    const struct node_view before = process->view, *now = &process->view;
    if (!node_facts(c->impl)->has_own_timers || c->level < LEVEL_ROLE || !process->is_alive)
        return player_act(p, &(struct action){.type = ACTION_TIMEOUT, .node = id});
    constexpr int FIRINGS_MAX = 256; /* Timers that are overdue do not advance the clock. */
    const uint64_t first_us = c->driver->event_clocks(c, id).monotonic_us;
    for (uint64_t from_us = first_us, count = 0; count < FIRINGS_MAX; count++) {
        enum action_status status =
            player_act(p, &(struct action){.type = ACTION_TIMEOUT, .node = id});
        if (status != ACTION_OK) return count == 0 ? status : ACTION_OK;
        if (p->has_ended || !process->is_alive || process->is_behind) break;
        if (now->term != before.term || now->role != before.role) break;
        const uint64_t to_us = c->driver->event_clocks(c, id).monotonic_us;
        if (to_us - from_us > c->config.election_us_min / 2) break;
        if (to_us - first_us > 2 * (uint64_t)c->config.election_us_max) break;
        from_us = to_us;
    }
    return ACTION_OK;
}

/* ---- time ---- */

bool player_run_event(struct player *p, uint64_t until_us) {
    for (struct action fault; planned_faults_take(&p->planned, p->simulator->cluster, &fault);)
        perform(p, &fault);
    if (!cluster_run(p->simulator->cluster, until_us)) return false;
    player_observe(p);
    if (p->doomed != 0) stay_down(p);
    return !p->has_ended;
}

void player_run(struct player *p, uint64_t until_us) {
    while (player_run_event(p, until_us)) continue;
}
