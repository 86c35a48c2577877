/* base_replay.c - plays a scenario and its variations on the base, in a pool of workers. */
#include "base_replay.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/os/exit_code.h"
#include "base/os/interrupt.h"
#include "near_settings.h"
#include "run/scenario/scenario_play.h"
#include "run/scenario/setup.h"
#include "search/campaign/worker_pool.h"

/* ---- variations ---- */

enum edit { EDIT_NONE, EDIT_REPEAT, EDIT_REMOVE, EDIT_SWAP, EDIT_RESEED, EDIT_SETTING };
/* All edits up to EDIT_RESEED are tried at each place. The two ends of a range add the most lines. */
constexpr int EDITS_PER_PLACE = EDIT_RESEED;
constexpr int ADDED_LINES_MAX = 2;

/* At most this many actions are edited. They are spread evenly over the scenario. */
constexpr int PLACES_MAX = 48;
/* A scenario with more actions is little more than the run of its seed, which the base is known to
 * pass. */
constexpr int SHORT_ACTIONS_MAX = 100;

struct variation {
    enum edit edit;
    size_t place; /* The index of an action, or that of near_settings.h. */
};

static bool is_action(const struct statement *s) {
    return s->form != FORM_NONE && s->form != FORM_LIVENESS &&
           !statement_has(s, TRAIT_SETUP_MARK) && grammar_table[s->form].kind == KIND_ACTION;
}

static text_id add_text(struct scenario *s, const char *text) {
    return scenario_add_text(s, text, strlen(text));
}

static struct statement setting(struct scenario *s, const char *name, size_t value) {
    char digits[24];
    snprintf(digits, sizeof digits, "%zu", value);
    const text_id name_id = add_text(s, name);
    return (struct statement){.form = FORM_SET, .name = name_id, .value = add_text(s, digits)};
}

static struct cluster_config config_of(const struct scenario *s) {
    return setup_read(s, setup_seed(s)).settings.config;
}

/* Writes the statements that the variation appends, and returns their number. Another node-seed gives the
 * nodes other random numbers, and their tasks another order. */
static size_t write_settings(const struct base_replay *r, struct variation v,
                             struct statement *out) {
    size_t count = 0;
    const struct cluster_config own = config_of(r->scenario);
    struct cluster_config near = own;
    if (v.edit == EDIT_RESEED) near.node_seed = (uint32_t)v.place + 1;
    if (v.edit == EDIT_SETTING) near_settings_apply(r->base, v.place, &near);
    for (const struct config_field *f = config_fields; f < config_fields + CONFIG_FIELD_COUNT; f++)
        if (config_get(&near, f) != config_get(&own, f))
            out[count++] = setting(r->scenario, f->name, config_get(&near, f));
    assert(count <= ADDED_LINES_MAX);
    return count;
}

/* Applies the edit to a copy. `out` shares everything with the original except its array of
 * statements, which must have room for ADDED_LINES_MAX more. */
static void vary(const struct base_replay *r, struct variation v, struct scenario *out) {
    const struct scenario *original = r->scenario;
    struct statement *lines = out->statements;
    const size_t count = original->statement_count, size = sizeof lines[0];
    const size_t added = write_settings(r, v, lines + count);
    *out = *original;
    out->statement_count += added;
    out->statements = memcpy(lines, original->statements, count * size);
    if (v.edit == EDIT_REPEAT) {
        memmove(lines + v.place + 1, lines + v.place, (count - v.place) * size);
        out->statement_count++;
    } else if (v.edit == EDIT_REMOVE) {
        lines[v.place] = (struct statement){0};
    } else if (v.edit == EDIT_SWAP) {
        size_t next = v.place + 1;
        while (next < count && !is_action(&lines[next])) next++;
        if (next == count) return;
        lines[v.place] = original->statements[next];
        lines[next] = original->statements[v.place];
    }
}

/* ---- a worker ---- */

struct replays {
    const struct base_replay *replay;
    char signature[OUTCOME_SIGNATURE_MAX];
    size_t places[PLACES_MAX], place_count;
    size_t settings, settings_tried; /* Indexes of near_settings.h. */
    size_t started; /* The other trials so far. The first is the unedited scenario. */
    enum base_answer answer;
    uint64_t steps;
};

struct replay_trial {
    struct variation variation;
    struct cluster_place place;
    uint64_t steps;
    bool is_complete; /* Every action was possible, and nothing ended the run. */
    bool has_stalled;
    char signature[OUTCOME_SIGNATURE_MAX]; /* That of the finding that ended it, or empty. */
};

static bool is_stall(const struct violation *v) {
    return v->is_found && v->check == CHECK_PROGRESS && !message_has(v->message, IS_MINOR);
}

/* The run continues past other checks, since the base may have other bugs on the way. */
static void run_replay(void *context, void *state) {
    static struct simulator s;
    static struct player player;
    static struct scenario varied;
    static struct play_result played;
    const struct base_replay *r = ((const struct replays *)context)->replay;
    const struct violation *expected = &r->outcome->result.violation;
    struct replay_trial *t = state;
    if (s.cluster == nullptr) {
        supervisor_simulator_new(&s, r->base->impl, r->base->enabled, &t->place);
        s.cluster->place = s.place;
        varied.statements = exit_if_null(
            calloc(r->scenario->statement_count + ADDED_LINES_MAX, sizeof varied.statements[0]));
    }
    subprocess_set_quiet(true);
    subprocess_beat();
    vary(r, t->variation, &varied);
    struct play_options options = {.seed = setup_seed(r->scenario),
                                   .is_lenient = true,
                                   .awaited = expected->is_found ? 1 + expected->check : 0};
    scenario_play(&player, &s, &varied, &options, &played);
    t->steps = played.steps;
    t->is_complete = played.skipped == 0 && !player.has_ended;
    t->has_stalled = is_stall(&played.violation);
    struct text name = text_begin(t->signature, sizeof t->signature);
    if (played.violation.is_found) violation_add_signature(&name, &played.violation);
}

/* ---- the parent ---- */

static size_t count_actions(const struct scenario *scenario) {
    size_t actions = 0;
    for (size_t i = 0; i < scenario->statement_count; i++)
        actions += is_action(&scenario->statements[i]);
    return actions;
}

static void choose_places(struct replays *s, size_t actions) {
    const struct scenario *scenario = s->replay->scenario;
    size_t seen = 0;
    for (size_t i = 0; i < scenario->statement_count; i++)
        if (is_action(&scenario->statements[i]) && seen++ * PLACES_MAX >= s->place_count * actions)
            s->places[s->place_count++] = i;
}

static bool next_replay(void *context, void *state) {
    struct replays *s = context;
    struct replay_trial *t = state;
    while (s->started > 0 && s->settings_tried < s->settings) {
        struct cluster_config config = config_of(s->replay->scenario);
        t->variation = (struct variation){EDIT_SETTING, s->settings_tried++};
        if (near_settings_apply(s->replay->base, t->variation.place, &config)) return true;
    }
    const size_t edits = EDITS_PER_PLACE, index = s->started++;
    if (index > edits * s->place_count) return false;
    if (index > 0)
        t->variation = (struct variation){(enum edit)(1 + (index - 1) % edits),
                                          s->places[(index - 1) / edits]};
    return true;
}

static bool record_replay_crash(void *context, void *state, const struct subprocess *worker) {
    struct replay_trial *t = state;
    struct outcome crash = {0};
    (void)context;
    supervisor_report(worker, &t->place, &crash);
    outcome_signature(&crash, t->signature);
    return false;
}

/* The signature of a stall is a diagnosis, which may differ between two runs of one bug. An edit could cause
 * an unrelated stall, so a variation must have the same signature. */
static bool has_same_bug(const struct replays *s, const struct replay_trial *t) {
    if (strncmp(t->signature, s->signature, sizeof t->signature) == 0) return true;
    return t->variation.edit == EDIT_NONE && t->has_stalled &&
           is_stall(&s->replay->outcome->result.violation);
}

static bool merge_replay(void *context, const void *state) {
    struct replays *s = context;
    const struct replay_trial *t = state;
    s->steps += t->steps;
    const bool is_varied = t->variation.edit != EDIT_NONE;
    if (has_same_bug(s, t)) s->answer = is_varied ? ANSWER_FAILS_VARIED : ANSWER_FAILS;
    else if (!is_varied && t->is_complete) s->answer = ANSWER_COMPLETES;
    return !has_same_bug(s, t);
}

static enum base_outcome outcome_of(enum base_answer answer, bool is_short) {
    if (answer == ANSWER_FAILS) return BASE_FAILS;
    if (answer == ANSWER_FAILS_VARIED) return BASE_FAILS_VARIED;
    if (!is_short) return BASE_UNTESTED;
    return answer == ANSWER_COMPLETES ? BASE_COMPLETES : BASE_DEVIATES;
}

bool base_replay_run(const struct base_replay *replay, struct base_replay_result *out) {
    struct replays s = {.replay = replay, .answer = ANSWER_DEVIATES};
    outcome_signature(replay->outcome, s.signature);
    const size_t actions = count_actions(replay->scenario);
    const bool is_short = actions <= SHORT_ACTIONS_MAX;
    if (is_short) s.settings = NEAR_SETTINGS_COUNT;
    if (is_short) choose_places(&s, actions);
    const struct worker_pool pool = {.workers = replay->base->workers,
                                     .tasks_max = 2 * replay->base->workers,
                                     .hang_seconds = replay->base->hang_seconds,
                                     .state_size = sizeof(struct replay_trial),
                                     .context = &s,
                                     .next = next_replay,
                                     .run = run_replay,
                                     .crashed = record_replay_crash,
                                     .merge = merge_replay};
    bool is_done = worker_pool_run(&pool) && !interrupt_signal;
    *out = (struct base_replay_result){s.answer, outcome_of(s.answer, is_short), s.steps};
    return is_done;
}
