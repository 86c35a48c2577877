/* strategy_timed.c - the strategies that shrink a scenario in mode timed, which has only requests and faults. */
#include "strategy.h"

#include "search/shrink/timed/timed_passes.h"
#include "search/shrink/timed/timed_scenario.h"
#include "search/shrink/timed/timed_tears.h"

/* Takes the scenario, and shrinks the first of its variants that fails. That has a budget of its own. Half of the usual
 * one may go to the search for that variant. The replays of mode timed hardly become shorter, so they get twice the usual
 * work. But an executable has passes that need few of them. */
static void shrink_timed(struct session *a, const struct strategy *row, struct scenario *timed) {
    const bool is_slow = node_runtime(a->input->impl)->is_slow;
    struct shrinker *k = &a->shrinker;
    struct budget budget = a->budget;
    struct reduction r = {.options = {USUAL_VOTERS, .follows_leaders = is_slow}, .budget = &budget};
    k->trials.has_given_up = false;
    session_begin(a, &r, timed);
    k->failure = a->failure;
    k->broken = 0;
    budget = (struct budget){.limit = a->budget.limit / 2};
    r.has_failure = false;
    r.has_failure = k->candidate != NULL && k->played != NULL &&
                    shrink_timed_reproduce(k, row->variant_first, row->variant_end);
    budget.limit = (is_slow ? 1 : 2) * a->budget.limit;
    if (r.has_failure) (is_slow ? shrink_server_run : shrink_timed_run)(k);
    struct scenario s = session_end(a);
    if (r.has_failure && session_cost(&s) < session_cost(&a->best.scenario))
        session_keep(a, (struct best){s, r.source, !shrink_is_over(k)});
    else scenario_free(&s);
}

static bool convert_input(struct session *a, struct recording *out) {
    struct budget budget = a->budget;
    if (session_copy_timed_input(a, &out->scenario)) return true;
    session_record(a, (struct short_run){0}, &budget, out);
    if (timed_scenario_convert(&a->simulator, &out->config, &out->scenario)) return true;
    scenario_free(&out->scenario);
    return false;
}

void strategy_timed_input(struct session *a, const struct strategy *row, struct recording *input) {
    struct recording recorded;
    (void)input;
    if (a->failure.signal_number != 0 || session_is_stopped(a)) return;
    a->shrinker.trials.has_given_up = false;
    if (convert_input(a, &recorded)) shrink_timed(a, row, &recorded.scenario);
}

/* A torn write needs its crash at an exact moment, which no removal before it preserves. And one replay of an
 * executable with many crashes takes a large part of the budget. So such crashes are first tried alone. */
void strategy_torn_writes(struct session *a, const struct strategy *row, struct recording *input) {
    enum { TEARS_MAX = 3 };
    struct scenario s;
    for (size_t i = 0; i < TEARS_MAX && !session_has_best(a, SIZE_MAX); i++) {
        if (session_is_stopped(a) || !timed_tears_isolate(input, a->input->impl->name, i, &s))
            return;
        shrink_timed(a, row, &s);
    }
}
