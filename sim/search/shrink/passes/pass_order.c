/* pass_order.c - the order of the passes: first those that gain the most for the fewest steps, and then
 * all of them in turn until none makes progress. */
#include "pass_order.h"

#include "drop.h"
#include "search/shrink/explain/annotate.h"
#include "simplify.h"
#include "simplify_commands.h"

/* The measure of progress: mainly the number of statements, and then their optional arguments. */
static size_t weigh(const struct scenario *s) {
    constexpr int STATEMENT = 100;
    size_t weight = 0;
    for (size_t i = 0; i < s->statement_count; i++) {
        const struct statement *statement = &s->statements[i];
        bool details[] = {statement->nth > 0,    statement->count > 0,  statement->value != 0,
                          statement->has_option, statement->other != 0, statement->clause != 0};
        weight += STATEMENT;
        for (size_t j = 0; j < sizeof details / sizeof details[0]; j++) weight += details[j];
    }
    return weight;
}

/* Without ticks and syncs, a scenario is shorter, and no longer depends on their exact number. */
static void simplify_hosted(struct shrinker *k) {
    if (!shrink_has_own_timers(k)) return;
    simplify_timers(k);
    simplify_syncs(k);
}

/* Each candidate that still stalls costs many events, however short it is, so the passes that take
 * large steps must come before those that remove one statement at a time. */
static bool is_costly_stall(const struct shrinker *k) {
    constexpr int EVENTS_MIN = 1000;
    return k->liveness_events >= EVENTS_MIN;
}

static bool has_lost_a_quarter(const struct shrinker *k, size_t before) {
    return k->scenario.statement_count <= before - before / 4;
}

/* These passes take a few replays each, and may remove most of a long scenario. */
static void take_shortcuts(struct shrinker *k) {
    if (!shrink_has_own_timers(k)) return;
    drop_workload(k);
    drop_maintenance(k);
    /* The cause of a stall may be old, because nothing has repaired it since. */
    if (shrink_is_long(k) && is_costly_stall(k)) drop_end(k);
    if (shrink_is_long(k)) drop_beginning(k);
    const size_t with_ticks = k->scenario.statement_count;
    simplify_hosted(k);
    /* Without the idle ticks, each tail reaches further back, and depends less on exact times. */
    if (shrink_is_long(k) && has_lost_a_quarter(k, with_ticks)) drop_beginning(k);
    if (shrink_is_long(k)) drop_refused(k);
    if (shrink_is_long(k)) simplify_snapshots(k);
    if (shrink_is_long(k)) simplify_timer_runs(k);
}

static size_t largest_span(const struct shrinker *k) {
    size_t size = 1;
    while (size < k->scenario.statement_count / 2) size *= 2;
    return size;
}

/* Halves the size of the spans, down to `size_min`, or until there would be more than `parts_max` of
 * them. A shortcut that has failed may work once the scenario is much shorter. */
static void drop_all(struct shrinker *k, size_t size_min, size_t parts_max, bool is_forward) {
    size_t tried = k->scenario.statement_count;
    for (size_t size = largest_span(k); size >= size_min && !shrink_is_over(k); size /= 2) {
        if (k->scenario.statement_count / size > parts_max) return;
        if (is_forward) drop_spans_forward(k, size);
        else drop_spans_backward(k, size);
        if (!shrink_is_long(k) || !has_lost_a_quarter(k, tried)) continue;
        take_shortcuts(k);
        tried = k->scenario.statement_count;
    }
}

static void drop_spans(struct shrinker *k) {
    drop_all(k, 1, SIZE_MAX, k->options.starts_forward);
    drop_all(k, 2, SIZE_MAX, !k->options.starts_forward);
}

/* Runs each of the cheap passes once. Returns true if that has added timers. Their packets leave in another
 * order, which matters less before `settle` has replaced the deliveries. */
static bool simplify(struct shrinker *k) {
    simplify_hosted(k);
    drop_schedules(k);
    simplify_timer_runs(k);
    simplify_machine(k);
    simplify_snapshots(k);
    simplify_all_times(k);
    simplify_syncs(k);
    simplify_nodes(k);
    const bool has_new_timers = simplify_has_few_overdue(k) && simplify_overdue_timers(k);
    simplify_deliveries(k);
    simplify_arguments(k);
    return has_new_timers;
}

static void repeat_passes(struct shrinker *k) {
    size_t before;
    do {
        before = weigh(&k->scenario);
        drop_spans(k);
        if (simplify(k)) before = SIZE_MAX;
        if (weigh(&k->scenario) == before) drop_pairs(k);
    } while (weigh(&k->scenario) < before && !shrink_is_over(k));
    simplify_times(k);
}

void shrink_run(struct shrinker *k) {
    constexpr int COARSE_PARTS_MAX = 12;
    simplify_machine(k);
    drop_pile_up(k);
    take_shortcuts(k);
    if (shrink_has_own_timers(k) && shrink_is_long(k))
        drop_all(k, 1, COARSE_PARTS_MAX, k->options.starts_forward);
    drop_kinds(k);
    if (is_costly_stall(k)) {
        drop_settings(k);
        simplify_nodes(k);
    }
    repeat_passes(k);
    if (simplify_overdue_timers(k)) repeat_passes(k);
    simplify_numbers(k);
    k->trials.is_ending = true;
    annotate_names(k);
    k->trials.is_ending = false;
    /* Some of the commands may be alike now, and no longer needed. */
    while (simplify_commands_run(k) && !shrink_is_over(k)) drop_spans(k);
}

size_t shrink_length(const struct scenario *s) {
    size_t length = 0;
    for (size_t i = 0; i < s->statement_count; i++) {
        const struct statement *statement = &s->statements[i];
        bool is_line = statement->form != FORM_NONE || statement->clause != CLAUSE_PLAIN;
        length += is_line && grammar_table[statement->form].kind == KIND_ACTION;
    }
    return length;
}
