/* simplify_timers.c - the recording of a hosted node has a statement `timer` for each tick. These
 * passes remove the ticks that do nothing, and give the others a name that says what they do. */
#include "simplify.h"

#include "node_set.h"

/* ---- names ---- */

/* Returns true if the node's next timer after statement `i` that acts is before `end`. */
static bool is_followed(const struct shrinker *k, size_t i, size_t end) {
    const struct statement *s = k->scenario.statements;
    for (size_t j = i + 1; j < end; j++)
        if (s[j].form == FORM_TIMER && s[j].node == s[i].node && k->played[j].has_acted)
            return true;
    return false;
}

/* `timeout` and `heartbeat` fire timers until the node acts. One that only applies or writes would
 * thereby start an election, so it stays, unless it causes the failure. */
static enum form name_of_timer(const struct shrinker *k, size_t i) {
    const struct played *played = &k->played[i];
    if (played->has_acted || i + 1 == k->scenario.statement_count)
        return played->has_led ? FORM_HEARTBEAT : FORM_TIMEOUT;
    return played->is_idle ? FORM_REMOVED : FORM_TIMER;
}

/* In the span, a name replaces each timer that acts, along with the idle ticks before it. Returns true
 * if nothing is left to do there. */
static bool try_named_timers(struct shrinker *k, size_t first, size_t end) {
    bool has_changed = false;
    shrink_copy(k);
    for (size_t i = 0; i < end; i++) {
        if (k->candidate[i].form != FORM_TIMER) continue;
        /* Before the span, only the idle ticks that lead up to a timer of the span are removed. */
        if (i < first &&
            (!k->played[i].is_idle || is_followed(k, i, first) || !is_followed(k, i, end)))
            continue;
        k->candidate[i].form = name_of_timer(k, i);
        has_changed = has_changed || k->candidate[i].form != FORM_TIMER;
    }
    return !has_changed || shrink_try_copy(k);
}

/* If a span needs some of its ticks, one of its halves may still need none. Success may also remove
 * earlier statements, so the limits are checked. */
static void halve_timers(struct shrinker *k, size_t first, size_t end) {
    if (end > k->scenario.statement_count) end = k->scenario.statement_count;
    if (first >= end || shrink_is_over(k)) return;
    if (try_named_timers(k, first, end) || end - first == 1) return;
    halve_timers(k, first + (end - first) / 2, end);
    halve_timers(k, first, first + (end - first) / 2);
}

/* A long scenario gets only one attempt, because removing spans is faster there. */
void simplify_timers(struct shrinker *k) {
    if (shrink_is_long(k)) try_named_timers(k, 0, k->scenario.statement_count);
    else halve_timers(k, 0, k->scenario.statement_count);
}

/* ---- runs ---- */

static bool is_timer(const struct statement *s) {
    return s->form == FORM_TIMER || s->form == FORM_TIMEOUT || s->form == FORM_HEARTBEAT ||
           s->form == FORM_SHUFFLE;
}

/* What remains of a run. Its last timer of a node may be the one that expires, and keeps its time. */
enum { KEEP_NONE, KEEP_LAST, KEEP_WAYS };

/* The indexes go through the ends of the runs from back to front, beginning at `*position`. */
static size_t without_run(struct shrinker *k, const void *position, size_t index) {
    enum { RUN_MIN = 8 };
    const struct scenario *s = &k->scenario;
    size_t end = *(const size_t *)position - index / KEEP_WAYS, first = end;
    if (end < s->statement_count && is_timer(&s->statements[end])) return 0;
    while (first > 0 && is_timer(&s->statements[first - 1])) first--;
    if (end - first < RUN_MIN) return 0;
    node_set kept = index % KEEP_WAYS == KEEP_LAST ? 0 : UINT64_MAX;
    shrink_copy(k);
    for (struct statement *c = &k->candidate[end]; c-- > &k->candidate[first];) {
        if (c->form == FORM_SHUFFLE || node_set_has(kept, c->node)) c->form = FORM_REMOVED;
        else kept |= node_bit(c->node);
    }
    size_t count = shrink_close_gaps(k);
    return count < s->statement_count ? count : 0;
}

void simplify_timer_runs(struct shrinker *k) {
    for (size_t position = k->scenario.statement_count; position > 0;) {
        size_t before = k->scenario.statement_count;
        size_t passed =
            shrink_search(k, without_run, &position, 0, position * KEEP_WAYS) / KEEP_WAYS;
        passed += before - k->scenario.statement_count;
        position = passed < position ? position - passed : 0;
    }
}
