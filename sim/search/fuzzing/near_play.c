/* near_play.c - expands each statement of the start, and applies the edits at their points. */
#include "near_play.h"

#include <inttypes.h>
#include <stdio.h>

#include "near_edit.h"
#include "run/scenario/conditions/condition.h"
#include "run/scenario/player_alias.h"
#include "run/scenario/scenario_parse.h"
#include "run/scenario/scenario_play.h"

/* ---- the beginning ---- */

static void add_seeds(struct near_run *r) {
    constexpr int SEEDS = 1000 * 1000;
    struct scenario *s = &r->start->scenario;
    uint64_t seed = r->start->seed;
    for (uint32_t i = 0; i < r->edits->count; i++)
        if (r->edits->items[i].kind == NEAR_RESEED) seed = 1 + r->edits->items[i].random % SEEDS;
    scenario_add(s, &(struct statement){.form = FORM_SEED, .seed = seed});
    if (seed == r->start->seed) return;
    if (r->changes != nullptr)
        text_add(r->changes, "with the random numbers of seed %" PRIu64 "\n", seed);
    char line[48];
    snprintf(line, sizeof line, "set node-seed %" PRIu64, seed);
    if (r->cluster->impl->is_strict)
        (void)scenario_parse_line(s, line, &(struct scenario_error){0});
}

static bool sets_first_clock(const struct statement *s) {
    return s->clause == CLAUSE_AT && s->clause_us == 0 &&
           (s->form == FORM_CLOCK_SLOW || s->form == FORM_WALL_FORWARD ||
            s->form == FORM_WALL_BACK);
}

static void announce(struct scenario *s, struct statement request) {
    request.clause = CLAUSE_AT;
    scenario_add(s, &request);
}

/* A store, and a node whose level is limited, are started according to the requests of the whole scenario,
 * which is not written yet. These lines stand for them, and are skipped because their time has passed. */
static void announce_requests(struct near_run *r) {
    constexpr int PASSED_US = 100;
    const struct near_start *start = r->start;
    struct scenario *s = &r->start->scenario;
    const bool is_store = node_has_kv(r->cluster->impl, KV_PUT);
    const bool hides_changes =
        start->has_changes && setup_read(s, 0).settings.config.observe != OBSERVE_ALL;
    if (!is_store && !hides_changes) return;
    scenario_add(s, &(struct statement){.clause = CLAUSE_AT, .clause_us = PASSED_US});
    if (hides_changes)
        announce(s, (struct statement){.form = FORM_RECONFIGURE, .set = node_bit(1), .source = 1});
    if (!is_store) return;
    if (start->has_commands)
        announce(s, (struct statement){.form = FORM_LOAD, .node = 1, .count = 1});
    for (const struct statement *line = start->body; line < start->body + start->body_count; line++)
        if (line->form == FORM_KV_WATCH || line->form == FORM_KV_CANCEL)
            announce(s, (struct statement){.form = line->form, .node = 1, .watch = line->watch});
    const uint32_t value = start->value_max + NEAR_VALUES_MAX;
    announce(s, (struct statement){.form = FORM_KV_PUT,
                                   .node = 1,
                                   .key = start->key_max,
                                   .written = value < KV_NUMBER_MAX ? value : KV_NUMBER_MAX});
}

/* The player looks for the first clocks, a set-up and a late workload before it starts the nodes. */
static void write_head(struct near_run *r) {
    struct near_start *start = r->start;
    start->scenario.statement_count = start->head_count;
    start->scenario.text_size = start->text_size;
    add_seeds(r);
    for (r->statement = 0; sets_first_clock(&start->body[r->statement]); r->statement++)
        scenario_add(&start->scenario, &start->body[r->statement]);
    for (uint32_t i = 0; i < start->body_count; i++)
        if (statement_has(&start->body[i], TRAIT_SETUP_MARK) ||
            start->body[i].form == FORM_FINALLY_WORKLOAD)
            scenario_add(&start->scenario, &(struct statement){.form = start->body[i].form,
                                                               .name = start->body[i].name});
    announce_requests(r);
}

/* ---- points ---- */

static bool is_edit_due(const struct near_run *r, uint32_t point) {
    if (r->edit == r->edits->count || near_has_ended(r)) return false;
    const struct near_edit *e = &r->edits->items[r->edit];
    const uint32_t statement =
        e->statement < r->start->body_count ? e->statement : r->start->body_count;
    return statement < r->statement || (statement == r->statement && e->point <= point);
}

/* An edit that settles has points of its own, at which the next edit may interrupt it. */
static void apply_edits(struct near_run *r, uint32_t point, uint64_t due) {
    r->is_editing = true;
    while (is_edit_due(r, point)) near_edit_apply(r, &r->edits->items[r->edit++]);
    near_release(r, due);
    r->is_editing = false;
    r->next_slot = 0;
}

static void at_point(struct near_run *r) {
    if (r->observe != nullptr) r->observe(r->cluster);
    apply_edits(r, r->point++, ++r->point_count);
}

/* ---- statements ---- */

static uint64_t after_us(const struct near_run *r, uint64_t us) {
    return near_written_us(r, r->cluster->clock_us) + us;
}

static void settle(struct near_run *r, node_set targets, const struct statement *until) {
    near_settle(r, (struct settling){
                       .sources = cluster_ids(r->cluster), .targets = targets, .until = until});
}

static void play_condition(struct near_run *r, const struct statement *s) {
    const struct cluster *c = r->cluster;
    struct statement ticked = {.node = s->ticked};
    if (player_resolve(&r->player, &ticked) != nullptr) return;
    const node_id id = ticked.node;
    if (s->clause_us != 0) near_wait(r, after_us(r, s->clause_us), s);
    if (s->hold_us != 0) near_wait(r, after_us(r, s->hold_us), nullptr);
    for (int i = 0; c->is_manual && i < PLAYER_TICKS_MAX; i++) {
        settle(r, cluster_ids(c), s);
        if (id == 0 || condition_holds(&r->player, s)) return;
        const bool leads = cluster_view(c, id)->role == NODE_LEADER;
        if (!near_do(r,
                     (struct statement){.form = leads ? FORM_HEARTBEAT : FORM_TIMEOUT, .node = id}))
            return;
    }
}

/* Edits can reach the first attempt. The statement itself then makes further ones, if it has to. */
static void play_election(struct near_run *r, const struct statement *s) {
    const struct cluster *c = r->cluster;
    const struct statement leads = {.form = FORM_LEADER, .node = s->node};
    if (c->is_manual && c->level >= LEVEL_ROLE &&
        near_do(r, (struct statement){.form = FORM_TIMEOUT, .node = leads.node}))
        settle(r, cluster_ids(c), &leads);
    near_do(r, *s);
}

static uint32_t find_packet(const struct near_run *r, const struct statement *s, uint64_t order) {
    return near_find_packet(r, (struct packet_name){s->source, s->node, s->word, s->nth}, order);
}

static void play_packet(struct near_run *r, const struct statement *s) {
    const uint32_t slot = find_packet(r, s, 0);
    if (slot != 0) near_do(r, near_packet_statement(r, s->form, slot));
}

static void play_packets(struct near_run *r, const struct statement *s, enum form form) {
    const struct network *n = &r->cluster->network;
    const uint64_t newest = network_newest(n);
    for (uint64_t order = 0; !r->is_omitted && !near_has_ended(r);) {
        const uint32_t slot = find_packet(r, s, order);
        if (slot == 0 || n->packets[slot].order >= newest) return;
        order = n->packets[slot].order;
        near_do(r, near_packet_statement(r, form, slot));
        if (form == FORM_DELIVER) at_point(r);
    }
}

static void play_action(struct near_run *r, const struct statement *written) {
    struct statement resolved = *written;
    const struct statement *s = &resolved;
    if (player_resolve(&r->player, &resolved) != nullptr && !statement_has(s, TRAIT_LET)) return;
    switch (s->form) {
    case FORM_NONE:
    case FORM_FINALLY_WORKLOAD:
    case FORM_SETUP:
    case FORM_SETUP_END: return;
    case FORM_RUN: near_wait(r, after_us(r, s->time_us), nullptr); return;
    case FORM_SETTLE: settle(r, cluster_ids(r->cluster), nullptr); return;
    case FORM_SETTLE_SOME: settle(r, s->set, nullptr); return;
    case FORM_ELECT: play_election(r, s); return;
    case FORM_DELIVER:
    case FORM_DROP:
    case FORM_DUPLICATE: play_packet(r, s); return;
    case FORM_DELIVER_LINK:
    case FORM_DELIVER_TO:
    case FORM_DELIVER_ALL: play_packets(r, s, FORM_DELIVER); return;
    case FORM_DROP_LINK:
    case FORM_DROP_TO:
    case FORM_DROP_ALL: play_packets(r, s, FORM_DROP); return;
    default: near_do(r, *written); return;
    }
}

/* Waits for the time of the statement, unless it has passed, and returns the statement without it. */
static struct statement await_statement(struct near_run *r) {
    struct statement s = r->start->body[r->statement];
    r->point = 0;
    r->is_omitted = false;
    if (s.clause != CLAUSE_AT && s.clause != CLAUSE_AFTER) return s;
    near_wait(r, s.clause == CLAUSE_AT ? s.clause_us : after_us(r, s.clause_us), nullptr);
    s.clause = CLAUSE_PLAIN;
    s.clause_us = 0;
    return s;
}

static void play_statement(struct near_run *r) {
    const struct statement s = await_statement(r);
    if (s.form == FORM_DELIVER && is_edit_due(r, r->point)) r->next_slot = find_packet(r, &s, 0);
    at_point(r);
    if (grammar_table[s.form].kind == KIND_CONDITION) play_condition(r, &s);
    else if (!r->is_omitted) play_action(r, &s);
    if (r->points != nullptr) r->points[r->statement] = r->point;
}

void near_play(struct near_run *r) {
    constexpr int EVENTS_MAX = 1000 * 1000;
    struct scenario *s = &r->start->scenario;
    struct play_result *result = &r->result->play;
    r->cluster = r->simulator->cluster;
    r->at_point = at_point;
    r->edit = r->name_count = r->deferred_count = r->next_slot = 0;
    r->point_count = 0;
    write_head(r);
    r->result->written = 1; /* The head counts as one statement, in which the nodes start. */
    if (r->written_max == 1) return;
    r->options = (struct play_options){.seed = setup_seed(s),
                                       .is_lenient = true,
                                       .events_max = EVENTS_MAX,
                                       .ignored = r->ignored,
                                       .enforced = guarantee_bit(GUARANTEE_COUNT) - 1,
                                       .checks_requests = true};
    scenario_play(&r->player, r->simulator, s, &r->options, result);
    for (; r->statement < r->start->body_count && !near_has_ended(r); r->statement++)
        play_statement(r);
    struct statement liveness = await_statement(r);
    apply_edits(r, UINT32_MAX, UINT64_MAX);
    if (player_resolve(&r->player, &liveness) != nullptr)
        liveness = (struct statement){.form = FORM_LIVENESS};
    near_do(r, liveness);
    if (result->broken == 0) return;
    result->outcome = PLAY_UNDECIDED;
    result->violation.is_found = false;
}
