/* simplify_schedule.c - leaves the timing of events to the player wherever the failure does not
 * depend on it: times, syncs and the order of deliveries. */
#include "simplify.h"

#include <string.h>

/* ---- times ---- */

/* Statements without a time happen as soon as those before them. True: the span has no times. */
static bool drop_times_of(struct shrinker *k, size_t first, size_t count) {
    shrink_copy(k);
    bool has_times = false;
    for (size_t i = first; i < first + count && i < k->scenario.statement_count; i++) {
        if (k->candidate[i].clause == CLAUSE_UNTIL) continue;
        has_times = has_times || k->candidate[i].clause == CLAUSE_AT;
        k->candidate[i].clause = CLAUSE_PLAIN;
        if (k->candidate[i].form == FORM_NONE) k->candidate[i].form = FORM_REMOVED;
    }
    return !has_times || shrink_try_copy(k);
}

/* If a span needs some of its times, one of its halves may still need none. The second half comes
 * first, so that the positions in the first half stay valid. */
static void halve_times(struct shrinker *k, size_t first, size_t count) {
    if (drop_times_of(k, first, count) || count <= 1) return;
    halve_times(k, first + count / 2, count - count / 2);
    halve_times(k, first, count / 2);
}

void simplify_all_times(struct shrinker *k) { drop_times_of(k, 0, k->scenario.statement_count); }

void simplify_times(struct shrinker *k) { halve_times(k, 0, k->scenario.statement_count); }

/* ---- syncs ---- */

void simplify_syncs(struct shrinker *k) {
    shrink_copy(k);
    bool is_manual = false;
    const bool has_long_events = node_facts(k->simulator->cluster->impl)->has_long_events;
    for (size_t i = 0; i < k->scenario.statement_count; i++) {
        struct statement *s = &k->candidate[i];
        bool is_disk = shrink_is_setting(k, s, "disk") &&
                       strcmp(scenario_text(&k->scenario, s->value), "manual") == 0;
        is_manual = is_manual || is_disk;
        if (is_disk || s->form == FORM_SYNC || (has_long_events && s->form == FORM_CONTINUE))
            s->form = FORM_REMOVED;
    }
    if (is_manual) shrink_try_copy(k);
}

/* ---- deliveries ---- */

static bool is_passive(const struct statement *s) {
    return s->form == FORM_DELIVER || s->form == FORM_SYNC || s->form == FORM_DROP ||
           s->form == FORM_DELIVER_ALL || s->form == FORM_DELIVER_LINK ||
           s->form == FORM_DELIVER_TO || s->form == FORM_SETTLE || s->form == FORM_CONTINUE;
}

/* Each statement has two candidates for each length of a span: the longest, half of it, and so on. */
constexpr int MERGED_LENGTHS = 20;
constexpr int MERGED_WAYS = 2 * MERGED_LENGTHS;

/* The indexes go through the first statements from back to front, beginning before `*position`. */
static size_t merge_deliveries(struct shrinker *k, const void *position, size_t index) {
    const struct scenario *s = &k->scenario;
    size_t first = *(const size_t *)position - 1 - index / MERGED_WAYS, count = 0;
    while (first + count < s->statement_count && is_passive(&s->statements[first + count])) count++;
    for (size_t halvings = index % MERGED_WAYS / 2; halvings > 0 && count > 1; halvings--)
        count = count == 3 ? 2 : count / 2;
    if (count <= 1) return 0;
    shrink_copy(k);
    k->candidate[first] =
        (struct statement){.form = index % 2 == 0 ? FORM_SETTLE : FORM_DELIVER_ALL};
    for (size_t i = 1; i < count; i++) k->candidate[first + i].form = FORM_REMOVED;
    return shrink_close_gaps(k, k->scenario.statement_count);
}

void simplify_deliveries(struct shrinker *k) {
    for (size_t position = k->scenario.statement_count; position > 0;) {
        size_t index = shrink_search(k, merge_deliveries, &position, 0, position * MERGED_WAYS);
        if (index == position * MERGED_WAYS) return;
        position -= index / MERGED_WAYS + 1;
        if (position > k->scenario.statement_count) position = k->scenario.statement_count;
    }
}
