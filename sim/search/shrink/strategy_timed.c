/* strategy_timed.c - shrinks a library's scenario in mode timed, which has only requests and faults. */
#include "strategy.h"

#include "search/shrink/timed/timed_passes.h"

/* It shrinks the first variant that fails, with a budget of its own. Half of the usual one may go to the search for that
 * variant. The replays of mode timed hardly become shorter, so they get twice the usual work. */
void strategy_timed_input(struct session *a, const struct strategy *row, struct recording *input) {
    struct shrinker *k = &a->shrinker;
    struct budget budget = a->budget;
    struct reduction r = {.options = {.voters_min = USUAL_VOTERS}, .budget = &budget};
    struct scenario s;
    (void)input;
    if (a->failure.signal_number != 0 || session_is_stopped(a)) return;
    if (!session_convert_input(a, &s)) return;
    session_begin_search(a, &r, &s);
    budget = (struct budget){.limit = a->budget.limit / 2};
    r.has_failure = k->candidate != nullptr && k->played != nullptr &&
                    shrink_timed_reproduce(k, 0, row->variants);
    budget.limit = 2 * a->budget.limit;
    if (r.has_failure) shrink_timed_run(k);
    s = session_end(a);
    if (r.has_failure && session_cost(&s) < session_cost(&a->best.scenario))
        session_keep(a, (struct best){s, r.source, !shrink_is_over(k)});
    else scenario_free(&s);
}
