/* strategy_table.c - one row for each strategy. */
#include "strategy.h"

#include "search/shrink/passes/pass_order.h"

/* ---- when they apply ---- */

static bool has_best(const struct session *a) { return session_has_best(a, SIZE_MAX); }
static bool is_long(const struct session *a) { return !session_has_best(a, SESSION_SHORT_MAX); }
static bool has_other_runs(const struct session *a) { return a->runs.config != NULL; }

/* A scenario in mode manual shows every event, so it is preferred. After a slow start it usually stays long,
 * because that start alone takes hundreds of statements. */
static bool prefers_timed(const struct session *a) {
    return node_has_tasks(a->input->impl) && node_facts(a->input->impl)->starts_slowly;
}

static bool has_second_start(const struct session *a) {
    return has_other_runs(a) || prefers_timed(a);
}

static bool may_shrink_input(const struct session *a) {
    return !prefers_timed(a) || !session_is_stopped(a);
}

static bool retries_timed(const struct session *a) { return prefers_timed(a) && is_long(a); }
static bool needs_other_runs(const struct session *a) { return has_other_runs(a) && has_best(a); }
static bool may_resume(const struct session *a) { return has_second_start(a) && has_best(a); }
static bool is_short(const struct session *a) { return !is_long(a); }

static bool falls_back_to_timed(const struct session *a) {
    return node_has_tasks(a->input->impl) && !prefers_timed(a) && is_long(a);
}

/* ---- when they apply to an executable ---- */

static bool has_time(const struct session *a) {
    return a->failure.signal_number == 0 && !trials_are_over(&a->shrinker.trials, a->budget);
}

static bool has_long_input(const struct session *a) {
    return has_time(a) && a->state->length > SHRINK_SHORT_MAX;
}

static bool may_be_shorter(const struct session *a) {
    enum { SHORT_MAX = 12 };
    return has_time(a) && !session_has_best(a, SHORT_MAX);
}

static bool is_unreadable(const struct session *a) {
    enum { READABLE_MAX = 20 };
    return has_time(a) && !session_has_best(a, READABLE_MAX);
}

static bool may_take_other_runs(const struct session *a) {
    return has_other_runs(a) && is_unreadable(a);
}
static bool has_no_start(const struct session *a) { return has_time(a) && !has_best(a); }
static bool was_cut_short(const struct session *a) {
    return has_time(a) && has_best(a) && !a->best.is_minimal;
}

static bool leaves_elections_to_chance(const struct session *a) {
    return has_time(a) && is_short(a) && scenario_find(&a->best.scenario, FORM_ELECT) == NULL;
}

static bool exceeds_input(const struct session *a) {
    return !session_is_stopped(a) && !session_has_best(a, a->state->length_first);
}

static bool exceeds_scenario(const struct session *a) {
    return a->input->scenario != NULL && exceeds_input(a);
}

/* ---- the table ---- */

enum { FEW_VARIANTS = 64, VARIANTS_MAX = 400 };

static const struct strategy strategies[] = {
    /* Either mode may get nowhere with a library that starts slowly, so each has a brief turn before the long ones. */
    {OF_LIBRARIES, prefers_timed, strategy_timed_input, .variant_end = FEW_VARIANTS},
    {OF_LIBRARIES, may_shrink_input, strategy_input, .may_give_up = true},
    {OF_LIBRARIES, retries_timed, strategy_timed_input, .variant_first = FEW_VARIANTS,
     .variant_end = VARIANTS_MAX},
    {OF_LIBRARIES, needs_other_runs, strategy_other_runs, .may_give_up = true},
    {OF_LIBRARIES, may_resume, strategy_resume, .may_give_up = false},
    {OF_LIBRARIES, is_short, strategy_restructure, .may_give_up = false},
    {OF_LIBRARIES, falls_back_to_timed, strategy_timed_input, .variant_end = VARIANTS_MAX},

    {OF_SERVERS, has_long_input, strategy_torn_writes, .may_give_up = true, .variant_end = 1},
    {OF_SERVERS, is_unreadable, strategy_outline, .variant_end = OUTLINE_VARIANTS},
    {OF_SERVERS, may_be_shorter, strategy_outline, .variant_first = OUTLINE_VARIANTS,
     .variant_end = 2 * OUTLINE_VARIANTS},
    {OF_SERVERS, is_unreadable, strategy_converted, .may_give_up = true,
     .variant_end = FEW_VARIANTS},
    {OF_SERVERS, may_take_other_runs, strategy_short_runs, .may_give_up = true,
     .variant_end = FEW_VARIANTS},
    {OF_SERVERS, has_no_start, strategy_converted, .variant_first = FEW_VARIANTS,
     .variant_end = VARIANTS_MAX},
    {OF_SERVERS, was_cut_short, strategy_resume_timed, .may_give_up = false},
    {OF_SERVERS, leaves_elections_to_chance, strategy_force_elections, .may_give_up = false},
    {OF_SERVERS, exceeds_scenario, strategy_as_written, .variant_end = 1},
    {OF_SERVERS, exceeds_input, strategy_input, .may_give_up = false}};

/* No later strategy for libraries can continue a result in mode timed. */
void strategies_run(struct session *a, struct recording *input) {
    for (size_t i = 0; i < sizeof strategies / sizeof strategies[0]; i++) {
        struct strategy row = strategies[i];
        if ((row.nodes == OF_SERVERS) != session_is_slow(a)) continue;
        if (row.nodes == OF_LIBRARIES && has_best(a) && shrink_is_timed(&a->best.scenario)) break;
        row.may_give_up &= has_second_start(a);
        if (row.applies(a)) row.search(a, &row, input);
    }
    scenario_free(&input->scenario);
}
