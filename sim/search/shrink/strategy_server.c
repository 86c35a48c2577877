/* strategy_server.c - the strategies for an executable, whose replays are so costly that there is time for only a few
 * hundred. Each start gets a share of the budget, so that one which hardly shrinks leaves room for the next. */
#include "strategy.h"

#include <string.h>

#include "cluster/world/wire/wire_traffic.h"
#include "search/shrink/passes/pass_order.h"
#include "search/shrink/record/least_amounts.h"
#include "search/shrink/timed/near_miss.h"
#include "search/shrink/timed/term_outline.h"
#include "search/shrink/timed/timed_passes.h"
#include "search/shrink/timed/timed_scenario.h"
#include "search/shrink/timed/timed_tears.h"

/* ---- one start ---- */

struct start {
    struct scenario scenario;
    struct source source;
    /* Finds the first variant that fails, as in timed_passes.h. */
    bool (*reproduce)(struct shrinker *k, size_t first, size_t end);
    size_t variants, skipped_variants;
    size_t slack;       /* Its result is preferred unless it has so many statements more. */
    bool shares_budget; /* Its passes leave work for later starts. */
    bool may_give_up;
    bool uses_near_miss; /* If no variant has the failure, it edits one that has another. */
    const struct option_values
        *options; /* They replace those of an outline's run; may be nullptr. */
};

static struct budget share_of(const struct session *a, uint64_t shares) {
    const uint64_t limit = a->budget.spent + a->budget.limit / shares;
    return (struct budget){a->budget.spent, limit < a->budget.limit ? limit : a->budget.limit};
}

static bool is_better(const struct session *a, const struct scenario *s, size_t slack) {
    return session_cost(s) < session_cost(&a->best.scenario) ||
           shrink_length(s) < shrink_length(&a->best.scenario) + slack;
}

constexpr int SEARCH_SHARES = 6;
constexpr int PASS_SHARES = 3;

/* The variant that has had another failure becomes the scenario, and its edits get a new share of the budget. */
static bool start_from_near_miss(struct session *a, const struct start *start) {
    struct shrinker *k = &a->shrinker;
    const size_t variant = k->trials.near_miss.index;
    if (!start->uses_near_miss || !k->trials.near_miss.failure.is_found) return false;
    a->budget.spent = k->budget->spent;
    *k->budget = share_of(a, SEARCH_SHARES);
    k->failure = k->trials.near_miss.failure;
    trials_forget(&k->trials);
    const bool is_repeated = start->reproduce(k, variant, variant + 1);
    k->failure = a->failure;
    return is_repeated && near_miss_correct(k);
}

/* Takes the start's scenario. */
static void shrink_start(struct session *a, struct start start) {
    struct shrinker *k = &a->shrinker;
    struct budget budget = share_of(a, SEARCH_SHARES);
    struct reduction r = {start.source, {USUAL_VOTERS, .follows_leaders = true}, .budget = &budget};
    session_begin_search(a, &r, &start.scenario);
    if (k->events < a->runs.events / 2)
        k->events = a->runs.events / 2; /* It limits the variants. */
    const size_t first = start.skipped_variants, end = first + start.variants;
    const bool fails = k->played != nullptr && k->candidate != nullptr &&
                       (start.reproduce(k, first, end) || start_from_near_miss(a, &start));
    a->budget.spent = r.halved.work = budget.spent;
    budget = share_of(a, start.shares_budget ? PASS_SHARES : 1);
    r.has_failure = fails;
    r.may_give_up = start.may_give_up;
    if (fails) shrink_server_run(k);
    a->budget.spent = budget.spent;
    struct scenario s = session_end(a);
    if (fails && is_better(a, &s, start.slack))
        session_keep(a, (struct best){s, r.source, !shrink_is_over(k)});
    else scenario_free(&s);
    k->trials.has_given_up = false;
}

static void set_options(struct scenario *s, const struct option_values *options) {
    scenario_remove(s, FORM_SET_OPTION);
    for (uint32_t i = options->count; i-- > 0;) {
        const struct option_value *option = &options->items[i];
        const text_id name = scenario_add_text(s, option->name, strlen(option->name));
        scenario_insert(
            s, 0,
            &(struct statement){FORM_SET_OPTION, .name = name, .option_value = option->value});
    }
}

/* The start gets its scenario here. An outline is never so long that its passes give up. */
static void shrink_outline(struct session *a, const struct recording *run, struct start start) {
    if (start.reproduce == nullptr) start.reproduce = term_outline_reproduce;
    start.shares_budget = true;
    start.uses_near_miss = !session_has_best(a, SESSION_READABLE_MAX);
    if (!wire_shows_roles(a->simulator.cluster) ||
        !term_outline_write(&a->shrinker.player, &a->simulator, run,
                            start.reproduce == term_outline_reproduce_with_bursts, &start.scenario))
        return;
    if (start.options != nullptr) set_options(&start.scenario, start.options);
    shrink_start(a, start);
}

static void shrink_timed(struct session *a, const struct strategy *row, struct scenario s,
                         struct source source) {
    shrink_start(a, (struct start){s, source, shrink_timed_reproduce, row->variants,
                                   .shares_budget = row->may_give_up,
                                   .may_give_up = row->may_give_up});
}

/* ---- the input ---- */

/* A torn write needs its crash at an exact moment, which no removal before it preserves. And one replay of an
 * executable with many crashes takes a large part of the budget. So such crashes are first tried alone. */
void strategy_torn_writes(struct session *a, const struct strategy *row, struct recording *input) {
    constexpr int TEARS_MAX = 3;
    struct scenario s;
    for (size_t i = 0; i < TEARS_MAX && !session_has_best(a, SIZE_MAX); i++) {
        if (session_is_stopped(a) || !timed_tears_isolate(input, a->input->impl->name, i, &s))
            return;
        shrink_timed(a, row, s, (struct source){0});
    }
}

void strategy_outline(struct session *a, const struct strategy *row, struct recording *input) {
    shrink_outline(a, input, (struct start){.variants = row->variants});
}

/* The same variants with the least amounts are a better second try than further ones, if there is an option to lower. */
void strategy_outline_again(struct session *a, const struct strategy *row,
                            struct recording *input) {
    struct option_values options = input->config.options;
    struct start start = {.variants = row->variants};
    if (!a->input->keeps_options && least_amounts_choose(a->input->impl, &options)) {
        start.reproduce = term_outline_reproduce_with_bursts;
        start.options = &options;
    } else {
        start.skipped_variants = OUTLINE_VARIANTS;
    }
    shrink_outline(a, input, start);
}

void strategy_converted(struct session *a, const struct strategy *row, struct recording *input) {
    struct scenario s;
    (void)input;
    if (session_convert_input(a, &s)) shrink_timed(a, row, s, (struct source){0});
}

/* A recording has a statement for each effect of `elect` or `crash all`, so its result may be the longer one. */
void strategy_as_written(struct session *a, const struct strategy *row, struct recording *input) {
    struct scenario s;
    (void)input;
    if (timed_scenario_copy_written(a->input->scenario, a->input->impl->name, a->input->seed, &s))
        shrink_timed(a, row, s, (struct source){0});
}

/* ---- other starts ---- */

void strategy_short_runs(struct session *a, const struct strategy *row, struct recording *input) {
    constexpr int RUNS_MAX = 3;
    struct trials *t = &a->shrinker.trials;
    struct recording recorded;
    (void)input;
    for (int i = 0; i < RUNS_MAX && row->applies(a); i++) {
        const uint64_t spent = a->runs.budget.spent;
        a->state->is_searching = true;
        const struct source source = {.run = short_runs_next(&a->runs, t)};
        a->state->is_searching = false;
        a->budget.spent += a->runs.budget.spent - spent;
        if (source.run.steps == 0) return;
        session_record(a, source.run, &a->budget, &recorded);
        shrink_outline(a, &recorded,
                       (struct start){.source = source, .variants = OUTLINE_VARIANTS});
        if (row->applies(a) &&
            timed_scenario_convert(&a->simulator, &recorded.config, &recorded.scenario))
            shrink_timed(a, row, recorded.scenario, source);
        else scenario_free(&recorded.scenario);
    }
}

void strategy_resume_timed(struct session *a, const struct strategy *row, struct recording *input) {
    struct scenario s;
    const struct scenario *best = &a->best.scenario;
    (void)row;
    (void)input;
    if (!timed_scenario_copy_written(best, a->input->impl->name, setup_seed(best), &s)) return;
    shrink_start(a, (struct start){s, a->best.source, shrink_timed_reproduce, 1, .slack = 1});
}

/* A scenario that forces its elections also fails with other seeds, which is worth a few statements. */
void strategy_force_elections(struct session *a, const struct strategy *row,
                              struct recording *input) {
    constexpr int SLACK = 4;
    struct recording recorded;
    (void)row;
    (void)input;
    recording_of_scenario(&a->simulator, &a->best.scenario, setup_seed(&a->best.scenario),
                          &recorded);
    shrink_outline(
        a, &recorded,
        (struct start){.source = a->best.source, .variants = OUTLINE_VARIANTS, .slack = SLACK});
    scenario_free(&recorded.scenario);
}
