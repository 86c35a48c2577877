/* shrink_session.c - publishes scenarios, and follows the progress of the shrinker. */
#include "shrink_session.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/os/clock.h"
#include "node/catalog/wording.h"
#include "run/scenario/scenario_print.h"
#include "search/campaign/known.h"
#include "search/shrink/passes/pass_order.h"
#include "search/shrink/timed/timed_scenario.h"

/* ---- texts ---- */

/* Different bugs look alike with two voters, so such a scenario must be much shorter to beat one with
 * three: 4 statements cost as much as 7. */
size_t session_cost(const struct scenario *s) {
    if (s->statement_count == 0) return SIZE_MAX;
    size_t length = shrink_length(s);
    bool has_few = scenario_find(s, FORM_CLUSTER)->count < USUAL_VOTERS;
    return has_few ? 3 * length + 2 : 2 * length;
}

static char *write_result(const struct session *a, const struct scenario *s,
                          const struct signature *failure) {
    const struct shrink_input *input = a->input;
    if (input->is_recorded_only || input->further != nullptr) return scenario_to_text(s);
    const struct kept_origin origin = input->origin.seeds == 0 && input->scenario != nullptr
                                          ? kept_test_origin(input->scenario)
                                          : input->origin;
    struct passed_warnings warnings = (failure != nullptr ? failure : &a->failure)->warnings;
    known_drop_harmless(input->known, &warnings);
    return signature_write_test(&a->failure, &warnings, &origin, s);
}

/* Double buffering: writes the buffer that the parent is not reading, then makes it current. */
void session_publish(struct session *a, const struct scenario *s, struct source from,
                     const struct signature *failure) {
    struct shrink_state *state = a->state;
    const struct short_run source = from.run;
    uint32_t next = state->version + 1;
    char *text = write_result(a, s, failure);
    FILE *out = text != nullptr ? fmemopen(state->texts[next % 2], SHRINK_TEXT_MAX, "w") : nullptr;
    if (out != nullptr) fputs(text, out);
    free(text);
    if (out == nullptr) return;
    if (source.steps != 0 && !a->input->passes_warnings)
        fprintf(out,
                "# Shrunk from another run: the settings of seed %" PRIu64
                ", %u steps, and random seed %" PRIu64 ".\n",
                a->input->seed, source.steps, source.seed);
    else if (source.steps != 0) fputs("# Shrunk from another run with the same settings.\n", out);
    bool is_written = fflush(out) == 0 && !ferror(out);
    long size = ftell(out);
    fclose(out);
    if (!is_written) state->is_too_long = true;
    if (!is_written || size <= 0) return;
    state->sizes[next % 2] = (size_t)size;
    state->failures[next % 2] = failure != nullptr ? *failure : (struct signature){0};
    if (failure != nullptr) state->descriptions[next % 2] = a->shrinker.description;
    if (failure != nullptr) state->warnings[next % 2] = a->shrinker.warnings;
    state->is_of_other_run[next % 2] = source.steps != 0;
    state->length = shrink_length(s);
    state->cost = session_cost(s);
    state->version = next;
    state->draft_version = 0;
}

void session_publish_draft(struct session *a, const struct scenario *s) {
    struct shrink_state *state = a->state;
    const uint32_t version = state->draft_version;
    struct shrink_draft *next = &state->drafts[(version + 1) % 2];
    if (version != 0 && session_cost(s) >= state->drafts[version % 2].cost) return;
    char *text = write_result(a, s, nullptr);
    if (text != nullptr && strlen(text) < sizeof next->text) {
        stpcpy(next->text, text);
        next->length = shrink_length(s);
        next->cost = session_cost(s);
        state->draft_version = version + 1;
    }
    free(text);
}

/* ---- progress ---- */

bool session_is_stopped(const struct session *a) {
    const double until = a->shrinker.trials.until;
    return a->state->stops || (until > 0 && clock_seconds() > until);
}

bool session_has_best(const struct session *a, size_t length_max) {
    return a->best.scenario.statement_count > 0 && shrink_length(&a->best.scenario) <= length_max;
}

/* A long scenario that will shrink at all usually halves every few dozen replays. The liveness phase
 * of a stall makes those costly, but would do so for any other run too. */
static void give_up_if_stuck(struct session *a, struct reduction *r, struct budget b) {
    constexpr int BUDGET_SHARES = 10;
    constexpr int STALL_REPLAYS = 16;
    struct shrinker *k = &a->shrinker;
    if (k->scenario.statement_count <= r->halved.statements / 2) {
        r->halved.statements = k->scenario.statement_count;
        r->halved.work = b.spent;
    }
    if (!r->may_give_up || !shrink_is_long(k) || session_has_best(a, SESSION_SHORT_MAX)) return;
    const uint64_t stall_work = k->liveness_events * node_facts(a->input->impl)->event_cost_us;
    if (b.spent - r->halved.work >
        (b.limit != 0 ? b.limit : SHRINK_BUDGET) / BUDGET_SHARES + STALL_REPLAYS * stall_work)
        k->trials.has_given_up = true;
}

/* A search with a budget of its own counts as that share of the common one. What is shown never falls. */
static void note_work(struct session *a, struct budget b) {
    uint64_t work = a->budget.spent;
    if (session_is_slow(a)) work = b.spent / SERVER_BUDGETS;
    else if (b.limit > a->budget.limit) work = b.spent / (b.limit / a->budget.limit);
    if (work > a->state->work) a->state->work = work;
}

/* These texts are for a process that is killed. The last one replaces them, so the clock decides nothing
 * about the result. */
static void report_progress(void *context, struct budget budget) {
    const double pause = 0.2;
    struct session *a = context;
    struct shrink_state *state = a->state;
    struct reduction *r = a->reduction;
    const struct scenario *s = &a->shrinker.scenario;
    state->replays = a->shrinker.trials.replays;
    if (a->budget.limit != 0) note_work(a, budget);
    state->progress.heartbeat++;
    if (r == nullptr || !r->has_failure) return;
    if (session_may_stall(s)) state->has_stall = true;
    give_up_if_stuck(a, r, budget);
    if (clock_seconds() < a->published_at + pause) return;
    a->published_at = clock_seconds();
    if (shrink_length(s) < state->length) state->length = shrink_length(s);
    if (r->options.shows_elections || (state->version != 0 && session_cost(s) >= state->cost))
        return;
    if (a->simulator.screens_stalls && session_may_stall(s)) session_publish_draft(a, s);
    else session_publish(a, s, r->source, nullptr);
}

/* A solution of the lab keeps the cluster sizes of the course's tests. */
void session_open(struct session *a, const struct shrink_input *input, struct shrink_state *state) {
    a->input = input;
    a->state = state;
    supervisor_simulator_new(&a->simulator, input->impl, input->enabled, &a->place);
    a->simulator.cluster->place = &a->place;
    if (input->passes_warnings) a->simulator.warnings = &a->warnings;
    a->shrinker.keeps_options = input->keeps_options;
    a->shrinker.keeps_odd_voters = wording_of(input->impl->name) == WORDING_LAB;
    a->shrinker.trials.simulator = &a->simulator;
    a->shrinker.trials.progress = report_progress;
    a->shrinker.trials.context = a;
}

/* ---- scenarios ---- */

void session_record(struct session *a, struct short_run run, struct budget *budget,
                    struct recording *out) {
    const struct shrink_input *input = a->input;
    struct cluster_config config = input->config;
    struct choices choices = input->choices; /* The run consumes them. */
    if (run.steps != 0) short_runs_draw(&a->runs, run, &config, &choices);
    if (input->scenario != nullptr)
        recording_of_scenario(&a->simulator, input->scenario, input->seed, out);
    else if (input->is_for_saved_run)
        recording_of_saved_run(&a->simulator, &config, &choices, input->title, out);
    else recording_of_run(&a->simulator, &config, &choices, input->title, out);
    trials_count(&a->shrinker.trials, budget, a->simulator.cluster->steps);
}

bool session_copy_timed_input(const struct session *a, struct scenario *out) {
    const struct shrink_input *input = a->input;
    return input->scenario != nullptr && node_has_tasks(input->impl) &&
           input->seed == setup_seed(input->scenario) &&
           timed_scenario_copy(input->scenario, input->impl->name, out);
}

bool session_convert_input(struct session *a, struct scenario *out) {
    struct budget budget = a->budget;
    struct recording recorded;
    if (session_copy_timed_input(a, out)) return true;
    session_record(a, (struct short_run){0}, &budget, &recorded);
    const bool is_converted =
        timed_scenario_convert(&a->simulator, &recorded.config, &recorded.scenario);
    if (is_converted) *out = recorded.scenario;
    else scenario_free(&recorded.scenario);
    return is_converted;
}

bool session_begin(struct session *a, struct reduction *r, struct scenario *s) {
    struct shrinker *k = &a->shrinker;
    k->options = r->options;
    const bool fails = shrink_begin(k, &a->simulator, a->reference, s, &a->failure, r->budget);
    r->source.faults = k->original_faults |= r->source.faults;
    r->has_failure = fails;
    r->halved.statements = k->scenario.statement_count;
    r->halved.work = r->budget->spent;
    a->reduction = r;
    return fails;
}

void session_begin_search(struct session *a, struct reduction *r, struct scenario *s) {
    (void)session_begin(a, r, s);
    a->shrinker.failure = a->failure;
    a->shrinker.broken = 0;
    r->has_failure = false;
}

struct scenario session_end(struct session *a) {
    a->reduction = nullptr;
    return shrink_end(&a->shrinker);
}

void session_keep(struct session *a, struct best best) {
    scenario_free(&a->best.scenario);
    a->best = best;
}
