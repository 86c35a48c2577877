/* shrink_driver.c - the child records the run, shrinks it, and publishes each improvement. The
 * parent polls for these, and enforces the time limit. */
#include "shrink_driver.h"

#include <stdio.h>

#include "annotate.h"
#include "campaign.h"
#include "clock.h"
#include "commenter.h"
#include "crash_trap.h"
#include "interrupt.h"
#include "nodes.h"
#include "recording.h"
#include "scenario_print.h"
#include "shared_memory.h"
#include "shrink.h"
#include "shrink_choices.h"

enum { USUAL_VOTERS = 3 };

struct shrink_driver {
    struct shrink_input input;
    struct shrink_state *state;
    struct subprocess process;
    uint32_t original_faults; /* Those of the run, as the child found them. */
};

/* ---- texts ---- */

/* Ranks scenarios by how hard they are to read. Different bugs look alike with two voters, so such a
 * scenario must be much shorter to beat one with three: 4 statements cost as much as 7. */
static size_t cost_of(const struct scenario *s) {
    size_t length = shrink_length(s);
    bool has_few = scenario_find(s, FORM_CLUSTER)->count < USUAL_VOTERS;
    return has_few ? 3 * length + 2 : 2 * length;
}

/* Double buffering: writes the buffer that the parent is not reading, then makes it current. */
static void publish(struct shrink_state *state, const struct scenario *s,
                    const struct signature *failure) {
    uint32_t next = state->version + 1;
    FILE *out = fmemopen(state->texts[next % 2], SHRINK_TEXT_MAX, "w");
    if (out == NULL) return;
    scenario_print(s, out);
    bool is_written = fflush(out) == 0;
    long size = ftell(out);
    fclose(out);
    if (!is_written || size <= 0) return;
    state->sizes[next % 2] = (size_t)size;
    state->failures[next % 2] = failure != NULL ? *failure : (struct signature){0};
    state->length = shrink_length(s);
    state->cost = cost_of(s);
    state->version = next;
}

static void report_progress(struct shrinker *k) {
    static double published;
    const double pause = 0.2;
    struct shrink_state *state = k->context;
    state->replays++;
    state->progress.heartbeat++;
    if (k->simulator->cluster->limit_halvings != 0) return; /* The scenario is not confirmed. */
    bool is_better = state->version == 0 || cost_of(&k->scenario) < state->cost;
    if (!is_better || clock_seconds() < published + pause) return;
    published = clock_seconds();
    publish(state, &k->scenario, NULL);
}

/* ---- the child ---- */

static void record(const struct shrink_driver *r, struct simulator *simulator,
                   struct recording *out) {
    const struct shrink_input *input = &r->input;
    struct choices choices = input->choices; /* The run consumes them. */
    if (input->scenario != NULL)
        recording_of_scenario(simulator, input->scenario, input->seed, out);
    else recording_of_run(simulator, &input->config, &choices, input->title, out);
}

/* The shrinker and its environment. */
struct session {
    struct shrink_driver *driver;
    struct simulator *simulator, *reference;
    double until, choices_until;
    struct shrinker shrinker;
};

/* Shrinks the scenario in place. Returns false if it does not reproduce the recorded failure, or
 * if the result is not valid. */
static bool shrink_once(struct session *a, struct recording *recorded) {
    struct shrinker *k = &a->shrinker;
    struct shrink_driver *r = a->driver;
    bool fails =
        shrink_begin(k, a->simulator, a->reference, &recorded->scenario, &recorded->failure);
    k->original_faults |= r->original_faults;
    r->original_faults = k->original_faults;
    k->until = a->until;
    k->progress = report_progress;
    k->context = r->state;
    bool is_valid = fails && shrink_run(k);
    recorded->scenario = shrink_end(k);
    return is_valid;
}

/* A shrunk scenario is recorded and shrunk again, as long as it becomes shorter. Recording expands
 * one statement into several actions, some of which may be unnecessary. */
static void shrink(struct session *a, struct recording *recorded) {
    struct shrink_state *state = a->driver->state;
    size_t cost = SIZE_MAX;
    while (shrink_once(a, recorded)) {
        struct scenario s = recorded->scenario;
        if (cost_of(&s) >= cost) return;
        cost = cost_of(&s);
        if (state->version == 0 || cost <= state->cost) publish(state, &s, &a->shrinker.final);
        if (shrink_is_over(&a->shrinker)) return;
        recording_of_scenario(a->simulator, &s, setup_seed(&s), recorded);
    }
}

static bool stops_choices(void *context) {
    struct session *a = context;
    struct shrink_state *state = a->driver->state;
    state->replays++;
    state->progress.heartbeat++;
    return state->stops || (a->until > 0 && clock_seconds() > a->choices_until);
}

/* Publishes the recording, so that an interrupt finds a result. If it does not reproduce the failure,
 * the original run takes its place. */
static void confirm(struct session *a, struct recording *recorded, const struct signature *failure,
                    const struct shrink_input *original) {
    struct shrinker *k = &a->shrinker;
    bool is_confirmed = shrink_begin(k, a->simulator, NULL, &recorded->scenario, failure);
    bool is_published = is_confirmed && a->simulator->cluster->limit_halvings == 0;
    k->original_faults |= a->driver->original_faults;
    is_published = is_published && annotate_scenario(k, false);
    recorded->scenario = shrink_end(k);
    if (is_published) publish(a->driver->state, &recorded->scenario, &k->final);
    if (is_confirmed) return;
    a->driver->input = *original;
    scenario_free(&recorded->scenario);
    record(a->driver, a->simulator, recorded);
}

/* Replaces the run of a hosted node by a shorter one, which lives as long as this process, and
 * records that. */
static void shorten_run(struct session *a, struct recording *recorded) {
    const double share = 0.3; /* Of the time limit. */
    struct shrink_input *input = &a->driver->input;
    static struct shrunk_run run;
    if (!node_traits(input->impl)->has_own_timers || input->scenario != NULL) return;
    const struct shrink_input original = *input;
    const struct signature failure = recorded->failure;
    a->choices_until = clock_seconds() + share * input->seconds;
    if (!shrink_choices(a->simulator, &input->config, &input->choices, &failure, stops_choices, a,
                        &run))
        return;
    input->config = run.config;
    choices_replay(&input->choices, run.record.items, run.record.count);
    scenario_free(&recorded->scenario);
    record(a->driver, a->simulator, recorded);
    confirm(a, recorded, &failure, &original);
}

/* A trial that stalls runs the whole liveness phase, which takes a library up to seconds. A first
 * round therefore gives up after a sixteenth of it. Its result counts only if it also fails with the
 * full limits; otherwise the original run is recorded again. */
static void screen_stall(struct session *a, struct recording *recorded) {
    enum { LIMIT_HALVINGS = 4 };
    const double share = 0.7; /* Of the time limit. */
    struct shrink_driver *r = a->driver;
    const struct shrink_input original = r->input;
    const struct signature failure = recorded->failure;
    const double until = a->until;
    if (until > 0) a->until = clock_seconds() + share * original.seconds;
    a->simulator->cluster->limit_halvings = LIMIT_HALVINGS;
    shorten_run(a, recorded);
    shrink_once(a, recorded);
    a->simulator->cluster->limit_halvings = 0;
    a->until = a->shrinker.until = until;
    r->input = original;
    confirm(a, recorded, &failure, &original);
}

/* Tries several strategies and keeps the best scenario. Only the last one may use fewer than the
 * usual number of voters. A long recording gets only the first, to limit the time. */
static void shrink_with_all_strategies(struct shrink_driver *r, struct simulator *simulator,
                                       struct recording *recorded) {
    enum { STRATEGIES = 5, STATEMENTS_MAX = 5000 };
    static struct session a;
    const struct node_impl *impl = r->input.reference;
    uint32_t seconds = r->input.seconds;
    struct simulator reference;
    a.driver = r;
    a.simulator = simulator;
    a.until = seconds > 0 ? clock_seconds() + seconds : 0;
    if (impl != NULL) supervisor_simulator_new(&reference, impl, CHECK_ALL, NULL);
    if (impl != NULL) a.reference = &reference;
    a.shrinker.voters_min = USUAL_VOTERS;
    a.shrinker.until = a.until;
    a.shrinker.stops = &r->state->stops;
    bool may_stall = scenario_find(&recorded->scenario, FORM_LIVENESS) != NULL;
    if (may_stall && node_traits(r->input.impl)->has_own_timers) screen_stall(&a, recorded);
    else shorten_run(&a, recorded);
    /* A round takes five replays even after the limit, and those of a stall take seconds each. */
    if (r->state->version == 0 || !shrink_is_over(&a.shrinker)) shrink(&a, recorded);
    for (int strategy = 1; strategy < STRATEGIES && r->state->length_first <= STATEMENTS_MAX;
         strategy++) {
        a.shrinker.counts_packets = strategy & 1;
        a.shrinker.starts_forward = strategy & 2;
        a.shrinker.voters_min = strategy == STRATEGIES - 1 ? 1 : USUAL_VOTERS;
        if (shrink_is_over(&a.shrinker)) break;
        record(r, simulator, recorded);
        if (!recorded->failure.is_found) break;
        shrink(&a, recorded);
    }
    r->state->is_complete = !shrink_is_over(&a.shrinker);
}

static void explain(struct simulator *simulator, struct scenario *s) {
    static struct player player;
    struct commenter commenter;
    struct play_options options = {.seed = setup_seed(s), .is_lenient = true};
    struct play_result result;
    commenter_begin(&commenter, s, &player);
    simulator->cluster->observer = &commenter.observer;
    scenario_play(&player, simulator, s, &options, &result);
    simulator->cluster->observer = NULL;
    commenter_end(&commenter);
}

static void stop_machines(void *checks) { checks_stop_machines(checks); }

static void run_in_child(void *context) {
    struct recording recording;
    struct shrink_driver *r = context;
    struct simulator simulator;
    supervisor_simulator_new(&simulator, r->input.impl, r->input.enabled, NULL);
    record(r, &simulator, &recording);
    r->state->length_first = shrink_length(&recording.scenario);
    r->state->has_failure = recording.failure.is_found;
    if (r->input.is_explained) explain(&simulator, &recording.scenario);
    recording.scenario.has_released_spelling = r->input.has_released_spelling;
    if (r->input.is_recorded_only) publish(r->state, &recording.scenario, NULL);
    else if (recording.failure.is_found) shrink_with_all_strategies(r, &simulator, &recording);
    crash_trap_call(stop_machines, simulator.checks, 1);
}

/* ---- the parent ---- */

static bool start_child(struct shrink_driver *r) {
    enum { HANG_SECONDS = 60 };
    r->process = (struct subprocess){.work = run_in_child,
                                     .context = r,
                                     .progress = &r->state->progress,
                                     .hang_seconds = HANG_SECONDS,
                                     .is_quiet = true};
    return supervisor_start(&r->process);
}

static void take_text(struct shrink_result *r) {
    uint32_t version = r->state->version;
    if (version == 0) return;
    r->version = version;
    r->text = r->state->texts[version % 2];
    r->size = r->state->sizes[version % 2];
    r->failure = &r->state->failures[version % 2];
    if (!r->failure->is_found) r->failure = NULL;
}

/* The note travels with the scenario into saved files, JUnit, merged results and HTML reports.
 * REQUIRES: the process has exited, so that the text no longer changes. */
static void note_cut(struct shrink_result *r, enum subprocess_state state) {
    const char *reason = r->is_interrupted          ? "was interrupted"
                         : state == SUBPROCESS_DONE ? "reached its time limit"
                                                    : "failed";
    uint32_t slot = r->state->version % 2;
    char *end = r->state->texts[slot] + r->state->sizes[slot];
    struct text t = text_begin(end, SHRINK_TEXT_MAX - r->state->sizes[slot]);
    text_add(&t, "# Shrinking %s. To continue, run 'raftsim shrink' on this file.\n", reason);
    if (t.is_cut) *end = 0;
    else r->state->sizes[slot] += t.length;
}

/* The child checks the time limit and Ctrl-C between two replays. It never gets there from a step
 * that does not end, so it is killed once it should have stopped and its heartbeat stands still. After
 * Ctrl-C, heartbeats earn it no more time. */
static enum subprocess_state wait_for_child(struct shrink_driver *driver,
                                            void (*progress)(void *context,
                                                             const struct shrink_result *),
                                            void *context, struct shrink_result *r) {
    const double patience_seconds = 2;
    double begin = clock_seconds(), heartbeat_at = 0;
    uint64_t heartbeat = 0;
    uint32_t limit = driver->input.seconds, pause_us = 0;
    enum subprocess_state state;
    while ((state = subprocess_poll(&driver->process)) == SUBPROCESS_RUNNING) {
        r->seconds = clock_seconds() - begin;
        if (interrupt_signal) r->state->stops = r->is_interrupted = true;
        if (heartbeat != r->state->progress.heartbeat && !r->is_interrupted)
            heartbeat_at = r->seconds;
        heartbeat = r->state->progress.heartbeat;
        bool should_stop = r->is_interrupted || (limit > 0 && r->seconds > limit);
        r->is_late = should_stop && r->seconds > heartbeat_at + patience_seconds;
        if (r->is_late) {
            subprocess_kill(&driver->process);
            return SUBPROCESS_DONE;
        }
        if (r->version != r->state->version) take_text(r);
        progress(context, r);
        subprocess_backoff(&pause_us);
    }
    r->seconds = clock_seconds() - begin;
    return state;
}

bool shrink_driver_run(const struct shrink_input *input,
                       void (*progress)(void *context, const struct shrink_result *), void *context,
                       struct shrink_result *out) {
    *out = (struct shrink_result){.state = shared_memory_new(sizeof *out->state)};
    struct shrink_driver driver = {.input = *input, .state = out->state};
    if (out->state == NULL || !start_child(&driver)) return false;
    enum subprocess_state state = wait_for_child(&driver, progress, context, out);
    if (state == SUBPROCESS_FAILED) return false;
    bool has_stopped = out->is_late || out->is_interrupted || out->state->has_failure;
    out->has_died = state != SUBPROCESS_DONE;
    out->is_cut_short = !input->is_recorded_only && has_stopped && !out->state->is_complete;
    if (out->is_cut_short && out->state->version != 0) note_cut(out, state);
    take_text(out);
    return true;
}

void shrink_result_free(struct shrink_result *r) {
    shared_memory_free(r->state, sizeof *r->state);
    *r = (struct shrink_result){0};
}

const struct node_impl *shrink_reference_for(const struct node_impl *impl) {
    const struct node_impl *raft = node_find("raft");
    return impl != raft ? raft : NULL;
}

struct single_run shrink_input_run(const struct shrink_input *input) {
    return (struct single_run){.impl = input->impl,
                               .config = input->config,
                               .choices = input->choices,
                               .enabled = input->enabled,
                               .hang_seconds = CAMPAIGN_HANG_SECONDS,
                               .is_quiet = true};
}
