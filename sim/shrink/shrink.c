/* shrink.c - delta debugging: removes statements, and alternates that with the other passes until
 * none of them makes progress. */
#include "shrink.h"

#include <string.h>

#include "annotate.h"
#include "simplify.h"
#include "simplify_commands.h"

/* ---- removing statements ---- */

/* Removes all statements of one form at a time. */
static void drop_kinds(struct shrinker *k) {
    for (int form = FORM_NONE + 1; form < FORM_COUNT; form++) {
        const struct scenario *s = &k->scenario;
        size_t count = 0;
        for (size_t i = 0; i < s->statement_count; i++)
            if (s->statements[i].form != (enum form)form) k->candidate[count++] = s->statements[i];
        if (count < s->statement_count) shrink_try(k, count);
    }
}

/* Most schedules of tasks have no effect, but each span of a recording has one that does. They are
 * therefore removed on their own, from spans of halving size. The second half comes first, so that
 * the positions in the first half stay valid. */
static void drop_schedules(struct shrinker *k, size_t first, size_t end) {
    const struct scenario *s = &k->scenario;
    size_t count = 0;
    for (size_t i = 0; i < s->statement_count; i++) {
        enum form form = s->statements[i].form;
        if (i < first || i >= end || (form != FORM_SHUFFLE && form != FORM_STALL))
            k->candidate[count++] = s->statements[i];
    }
    size_t removed = s->statement_count - count;
    if (removed == 0 || shrink_try(k, count) || removed == 1 || shrink_is_over(k)) return;
    drop_schedules(k, first + (end - first) / 2, end);
    drop_schedules(k, first, first + (end - first) / 2);
}

/* Replaces a span by up to two statements. */
static bool try_replacement(struct shrinker *k, size_t first, size_t count,
                            const struct statement *replacement, size_t replacement_count) {
    const struct scenario *s = &k->scenario;
    size_t rest = s->statement_count - first - count, end = first + replacement_count;
    memcpy(k->candidate, s->statements, first * sizeof k->candidate[0]);
    memcpy(k->candidate + first, replacement, replacement_count * sizeof k->candidate[0]);
    memcpy(k->candidate + end, s->statements + first + count, rest * sizeof k->candidate[0]);
    return shrink_try(k, end + rest);
}

static bool try_without(struct shrinker *k, size_t first, size_t count) {
    return try_replacement(k, first, count, k->scenario.statements, 0);
}

/* Replaces a span by the delivery of all packets in flight. */
static bool try_settled(struct shrinker *k, size_t first, size_t count) {
    const struct statement settle = {.form = FORM_SETTLE};
    return try_replacement(k, first, count, &settle, 1);
}

/* Replaces a span by an undisturbed election, with each node as the winner in turn. */
static bool try_elected(struct shrinker *k, size_t first, size_t count) {
    enum { STATEMENTS_MAX = 64 }; /* It is worth the time only at the end. */
    uint64_t nodes = scenario_find(&k->scenario, FORM_CLUSTER)->count;
    if (k->scenario.statement_count > STATEMENTS_MAX) return false;
    for (node_id id = 1; id <= nodes; id++) {
        const struct statement election[] = {{.form = FORM_TIMEOUT, .node = id},
                                             {.form = FORM_SETTLE}};
        if (try_replacement(k, first, count, election, 2)) return true;
    }
    return false;
}

/* Returns true if the scenario became shorter. */
static bool drop_span(struct shrinker *k, size_t first, size_t count) {
    return try_without(k, first, count) || (count > 2 && try_settled(k, first, count)) ||
           (count > 3 && try_elected(k, first, count));
}

/* Removes spans from back to front. After a removal, the scenario may end before `first`. */
static void drop_backward(struct shrinker *k, size_t size) {
    for (size_t end = k->scenario.statement_count; end > 0 && !shrink_is_over(k);) {
        size_t first = end > size ? end - size : 0;
        drop_span(k, first, end - first);
        end = first < k->scenario.statement_count ? first : k->scenario.statement_count;
    }
}

static void drop_forward(struct shrinker *k, size_t size) {
    for (size_t first = 0; first + size <= k->scenario.statement_count && !shrink_is_over(k);)
        first += drop_span(k, first, size) ? 0 : size;
}

/* Halves the size of the spans, down to `size_min`. */
static void drop_all(struct shrinker *k, size_t size_min, bool is_forward) {
    size_t size = 1;
    while (size < k->scenario.statement_count / 2) size *= 2;
    for (; size >= size_min && !shrink_is_over(k); size /= 2)
        if (is_forward) drop_forward(k, size);
        else drop_backward(k, size);
}

/* Each direction removes statements that the other one cannot. */
static void drop_spans(struct shrinker *k) {
    drop_all(k, 1, k->starts_forward);
    drop_all(k, 2, !k->starts_forward);
}

/* Removes two statements that depend on each other, such as a crash and its restart. */
static void drop_pairs(struct shrinker *k) {
    enum { STATEMENTS_MAX = 64 }; /* Their number is squared. */
    for (size_t j = k->scenario.statement_count; j-- > 1;)
        for (size_t i = j; i-- > 0;) {
            const struct scenario *s = &k->scenario;
            size_t count = 0;
            if (s->statement_count > STATEMENTS_MAX || shrink_is_over(k)) return;
            if (j >= s->statement_count) break;
            for (size_t l = 0; l < s->statement_count; l++)
                if (l != i && l != j) k->candidate[count++] = s->statements[l];
            if (shrink_try(k, count)) break;
        }
}

/* ---- the order of the passes ---- */

/* The measure of progress: mainly the number of statements, and then their optional arguments. */
static size_t weigh(const struct scenario *s) {
    enum { STATEMENT = 100 };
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

/* Runs each of the cheap passes once. */
static void simplify(struct shrinker *k) {
    simplify_hosted(k);
    simplify_machine(k);
    simplify_compaction(k);
    simplify_all_times(k);
    simplify_syncs(k);
    simplify_nodes(k);
    simplify_deliveries(k);
    simplify_arguments(k);
}

bool shrink_run(struct shrinker *k) {
    size_t before;
    simplify_hosted(k);
    simplify_machine(k);
    drop_kinds(k);
    drop_schedules(k, 0, k->scenario.statement_count);
    do {
        before = weigh(&k->scenario);
        drop_spans(k);
        simplify(k);
        if (weigh(&k->scenario) == before) drop_pairs(k);
    } while (weigh(&k->scenario) < before && !shrink_is_over(k));
    simplify_times(k);
    simplify_numbers(k);
    k->is_ending = true;
    annotate_names(k);
    k->is_ending = false;
    /* Some of the commands may be alike now, and no longer needed. */
    while (simplify_commands_run(k) && !shrink_is_over(k)) drop_spans(k);
    return annotate_scenario(k, !shrink_is_over(k));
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
