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

static bool may_isolate_tears(const struct session *a) {
    return node_runtime(a->input->impl)->is_slow && a->failure.signal_number == 0 &&
           a->state->length > SHRINK_SHORT_MAX;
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

/* ---- the table ---- */

enum { FEW_VARIANTS = 64, VARIANTS_MAX = 400 };

/* Either mode may get nowhere with a node that starts slowly, so each has a brief turn before the long ones. */
static const struct strategy strategies[] = {
    {may_isolate_tears, strategy_torn_writes, .variant_end = 1},
    {prefers_timed, strategy_timed_input, .variant_end = FEW_VARIANTS},
    {may_shrink_input, strategy_input, .may_give_up = true},
    {retries_timed, strategy_timed_input, .variant_first = FEW_VARIANTS,
     .variant_end = VARIANTS_MAX},
    {needs_other_runs, strategy_other_runs, .may_give_up = true},
    {may_resume, strategy_resume, .may_give_up = false},
    {is_short, strategy_restructure, .may_give_up = false},
    {falls_back_to_timed, strategy_timed_input, .variant_end = VARIANTS_MAX}};

/* No later strategy can continue a result in mode timed. */
void strategies_run(struct session *a, struct recording *input) {
    for (size_t i = 0; i < sizeof strategies / sizeof strategies[0]; i++) {
        struct strategy row = strategies[i];
        if (has_best(a) && shrink_is_timed(&a->best.scenario)) break;
        row.may_give_up &= has_second_start(a);
        if (row.applies(a)) row.search(a, &row, input);
    }
    scenario_free(&input->scenario);
}
