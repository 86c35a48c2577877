/* simplify_schedule.c - leaves the timing of events to the player wherever the failure does not
 * depend on it: times, syncs, timers and the order of deliveries. */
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
    const bool has_long_events = node_traits(k->simulator->cluster->impl)->has_long_events;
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

/* ---- timers of hosted nodes ---- */

/* Returns true if the node's next timer after statement `i` that does something is before `end`. */
static bool is_followed(const struct shrinker *k, size_t i, size_t end) {
    const struct statement *s = k->scenario.statements;
    for (size_t j = i + 1; j < end; j++)
        if (s[j].form == FORM_TIMER && s[j].node == s[i].node && !k->played[j].is_idle) return true;
    return false;
}

/* In the span, `timeout` or `heartbeat` replaces each timer that does something, along
 * with the idle ticks before it. Returns true if nothing is left to do there. */
static bool try_named_timers(struct shrinker *k, size_t first, size_t end) {
    size_t timers = 0;
    shrink_copy(k);
    for (size_t i = first; i < end; i++) timers += k->candidate[i].form == FORM_TIMER;
    if (timers == 0 || shrink_is_over(k)) return true;
    shrink_observe(k);
    bool has_changed = false;
    for (size_t i = 0; i < end; i++) {
        struct statement *s = &k->candidate[i];
        if (s->form != FORM_TIMER) continue;
        bool is_idle = k->played[i].is_idle;
        /* Before the span, only the idle ticks that lead up to a timer of the span are removed. */
        bool leads_in = i < first && is_idle && !is_followed(k, i, first) && is_followed(k, i, end);
        if (i < first && !leads_in) continue;
        const enum form named = k->played[i].has_led ? FORM_HEARTBEAT : FORM_TIMEOUT;
        s->form = is_idle ? FORM_REMOVED : named;
        has_changed = true;
    }
    return !has_changed || shrink_try_copy(k);
}

/* As halve_times(), but success may also remove earlier statements, so the limits are checked. */
static void halve_timers(struct shrinker *k, size_t first, size_t end) {
    if (end > k->scenario.statement_count) end = k->scenario.statement_count;
    if (first >= end || try_named_timers(k, first, end) || end - first == 1) return;
    halve_timers(k, first + (end - first) / 2, end);
    halve_timers(k, first, first + (end - first) / 2);
}

/* A long scenario gets only one attempt, because removing spans is faster there. */
void simplify_hosted(struct shrinker *k) {
    enum { STATEMENTS_MAX = 300 };
    if (!node_traits(k->simulator->cluster->impl)->has_own_timers) return;
    if (k->scenario.statement_count > STATEMENTS_MAX)
        try_named_timers(k, 0, k->scenario.statement_count);
    else halve_timers(k, 0, k->scenario.statement_count);
    simplify_syncs(k);
}

/* ---- deliveries ---- */

static bool is_passive(const struct statement *s) {
    return s->form == FORM_DELIVER || s->form == FORM_SYNC || s->form == FORM_DROP ||
           s->form == FORM_DELIVER_ALL || s->form == FORM_DELIVER_LINK ||
           s->form == FORM_DELIVER_TO || s->form == FORM_SETTLE || s->form == FORM_CONTINUE;
}

/* One statement of that form stands for `count` statements from `first` on. */
static bool try_merged(struct shrinker *k, size_t first, size_t count, enum form form) {
    shrink_copy(k);
    k->candidate[first] = (struct statement){.form = form};
    for (size_t i = 1; i < count; i++) k->candidate[first + i].form = FORM_REMOVED;
    return shrink_try_copy(k);
}

/* From each statement on, the longest span is tried first, and then spans of half the size. */
void simplify_deliveries(struct shrinker *k) {
    for (size_t i = k->scenario.statement_count; i-- > 0 && !shrink_is_over(k);) {
        size_t count = 0;
        if (i >= k->scenario.statement_count) continue;
        while (i + count < k->scenario.statement_count &&
               is_passive(&k->scenario.statements[i + count]))
            count++;
        for (; count > 1; count = count == 3 ? 2 : count / 2)
            if (try_merged(k, i, count, FORM_SETTLE) || try_merged(k, i, count, FORM_DELIVER_ALL))
                break;
    }
}
