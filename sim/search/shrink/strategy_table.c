/* strategy_table.c - one row for each strategy. They run from top to bottom, each if its condition holds then. */
#include "strategy.h"

#include "search/shrink/passes/pass_order.h"

/* ---- the best result so far ---- */

static bool has_result(const struct session *a) { return session_has_best(a, SIZE_MAX); }
static bool is_short(const struct session *a) { return session_has_best(a, SESSION_SHORT_MAX); }
static bool is_unfinished(const struct session *a) { return has_result(a) && !a->best.is_minimal; }

/* Only the finding of a campaign has a seed's settings and fault rates, from which other runs are drawn. */
static bool has_other_runs(const struct session *a) { return a->runs.config != nullptr; }

/* ---- conditions for a library ---- */

/* A scenario in mode manual shows every event, so it is preferred. After a slow start it usually stays long,
 * because that start alone takes hundreds of statements. */
static bool has_tasks_and_starts_slowly(const struct session *a) {
    return node_has_tasks(a->input->impl) && node_facts(a->input->impl)->starts_slowly;
}

/* Without one, a search that hardly gains anything still does not give up. */
static bool has_second_start(const struct session *a) {
    return has_other_runs(a) || has_tasks_and_starts_slowly(a);
}

static bool unless_stopped_in_mode_timed(const struct session *a) {
    return !(has_tasks_and_starts_slowly(a) && session_is_stopped(a));
}

static bool is_long_with_other_runs(const struct session *a) {
    return has_result(a) && !is_short(a) && has_other_runs(a);
}

static bool has_given_up(const struct session *a) {
    return is_unfinished(a) && has_second_start(a);
}

static bool is_long_with_tasks(const struct session *a) {
    return !is_short(a) && node_has_tasks(a->input->impl);
}

/* ---- conditions for an executable ---- */

/* No search in mode timed is tried for a failure that kills the simulator's own process. */
static bool may_search(const struct session *a) {
    return a->failure.signal_number == 0 && !trials_are_over(&a->shrinker.trials, a->budget);
}

static bool has_long_input(const struct session *a) {
    return may_search(a) && a->state->length > SHRINK_SHORT_MAX;
}

static bool is_unreadable(const struct session *a) {
    return may_search(a) && !session_has_best(a, SESSION_READABLE_MAX);
}

static bool is_unreadable_with_other_runs(const struct session *a) {
    return is_unreadable(a) && has_other_runs(a);
}

static bool has_used_up_its_share(const struct session *a) {
    return may_search(a) && is_unfinished(a);
}

static bool is_short_without_elect(const struct session *a) {
    return may_search(a) && is_short(a) && scenario_find(&a->best.scenario, FORM_ELECT) == nullptr;
}

static bool is_longer_than_input(const struct session *a) {
    return !session_is_stopped(a) && !session_has_best(a, a->state->length_first);
}

static bool is_longer_than_scenario(const struct session *a) {
    return a->input->scenario != nullptr && is_longer_than_input(a);
}

/* ---- the table ---- */

constexpr int FEW_VARIANTS = 64;
constexpr int VARIANTS_MAX = 400;

/* clang-format off */
static const struct strategy strategies[] = {
    {OF_LIBRARIES, has_tasks_and_starts_slowly, strategy_timed_input, .variants = FEW_VARIANTS},
    {OF_LIBRARIES, unless_stopped_in_mode_timed, strategy_input, .may_give_up = true},
    {OF_LIBRARIES, is_long_with_other_runs, strategy_other_runs, .may_give_up = true},
    {OF_LIBRARIES, has_given_up, strategy_resume, .may_give_up = false},
    {OF_LIBRARIES, is_short, strategy_restructure, .may_give_up = false},
    {OF_LIBRARIES, is_long_with_tasks, strategy_timed_input, .variants = VARIANTS_MAX},

    {OF_SERVERS, has_long_input, strategy_torn_writes, .may_give_up = true, .variants = 1},
    {OF_SERVERS, is_unreadable, strategy_outline, .variants = OUTLINE_VARIANTS},
    {OF_SERVERS, is_unreadable, strategy_outline_again, .variants = OUTLINE_VARIANTS},
    {OF_SERVERS, is_unreadable, strategy_converted, .may_give_up = true, .variants = VARIANTS_MAX},
    {OF_SERVERS, is_unreadable_with_other_runs, strategy_short_runs, .may_give_up = true, .variants = FEW_VARIANTS},
    {OF_SERVERS, has_used_up_its_share, strategy_resume_timed, .may_give_up = false},
    {OF_SERVERS, is_short_without_elect, strategy_force_elections, .may_give_up = false},
    {OF_SERVERS, is_longer_than_scenario, strategy_as_written, .variants = 1},
    {OF_SERVERS, is_longer_than_input, strategy_input, .may_give_up = false}};
/* clang-format on */

/* No later strategy for libraries can continue a result in mode timed. */
void strategies_run(struct session *a, struct recording *input) {
    for (size_t i = 0; i < sizeof strategies / sizeof strategies[0]; i++) {
        struct strategy row = strategies[i];
        if ((row.nodes == OF_SERVERS) != session_is_slow(a)) continue;
        if (row.nodes == OF_LIBRARIES && has_result(a) && shrink_is_timed(&a->best.scenario)) break;
        row.may_give_up &= has_second_start(a);
        if (row.applies(a)) row.search(a, &row, input);
        a->shrinker.trials.has_given_up = false;
    }
    scenario_free(&input->scenario);
}
