/* simplify_timers.c - the recording of a hosted node has a statement `timer` for each tick. These
 * passes remove the ticks that do nothing, and give the others a name that says what they do. */
#include "simplify.h"

#include <string.h>

#include "base/common/node_set.h"

/* ---- names ---- */

/* Returns true if the node's next timer after statement `i` that acts is before `end`. */
static bool is_followed(const struct shrinker *k, size_t i, size_t end) {
    const struct statement *s = k->scenario.statements;
    for (size_t j = i + 1; j < end; j++)
        if (s[j].form == FORM_TIMER && s[j].node == s[i].node && k->played[j].has_acted)
            return true;
    return false;
}

/* True if a crash has prevented some calls of this timer, and has not just followed it. */
static bool is_cut_off(const struct shrinker *k, size_t i) {
    const struct statement *s = k->scenario.statements;
    if (!k->played[i].has_crashed) return k->played[i].is_blocked;
    for (size_t j = i; j-- > 0;)
        if (s[j].form == FORM_CRASH_BEFORE && s[j].node == s[i].node) return s[j].word != CRASH_END;
    return false;
}

/* `timeout` and `heartbeat` fire timers until the node acts. A timer that only applies, writes or
 * leads to a crash would thereby start an election, so it stays, unless it causes the failure. */
static enum form name_of_timer(const struct shrinker *k, size_t i) {
    const struct played *played = &k->played[i];
    if (played->has_acted || is_cut_off(k, i) || i + 1 == k->scenario.statement_count)
        return played->has_led ? FORM_HEARTBEAT : FORM_TIMEOUT;
    return played->is_idle && !played->has_crashed ? FORM_REMOVED : FORM_TIMER;
}

/* The schedule of a removed tick would otherwise apply to the node's next event. */
bool simplify_name_timer(struct shrinker *k, size_t position, size_t i) {
    struct statement *timer = &k->candidate[position];
    timer->form = name_of_timer(k, i);
    for (struct statement *s = timer - 1;
         timer->form == FORM_REMOVED && statement_has(s, TRAIT_SCHEDULE); s--)
        if (s->node == timer->node) s->form = FORM_REMOVED;
    return timer->form != FORM_TIMER;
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
        if (simplify_name_timer(k, i, i)) has_changed = true;
    }
    return !has_changed || shrink_try_copy(k);
}

/* If a span needs some of its ticks, one of its halves may still need none. Success may also remove
 * earlier statements, so the limits are checked. */
static void halve_timers(struct shrinker *k, size_t first, size_t end, size_t size_min) {
    if (end > k->scenario.statement_count) end = k->scenario.statement_count;
    if (first >= end || shrink_is_over(k)) return;
    if (try_named_timers(k, first, end) || end - first < 2 * size_min) return;
    halve_timers(k, first + (end - first) / 2, end, size_min);
    halve_timers(k, first, first + (end - first) / 2, size_min);
}

/* A long scenario gets only a few attempts, because removing spans is faster there. */
void simplify_timers(struct shrinker *k) {
    constexpr int LONG_PARTS_MAX = 4;
    const size_t count = k->scenario.statement_count;
    halve_timers(k, 0, count, shrink_is_long(k) ? count / LONG_PARTS_MAX : 1);
}

/* ---- overdue timers ----
 *
 * The timers of tasks fire in any event once their time has come, so removing their statements often keeps
 * the failure. But such a scenario hides its elections, and passes as soon as a timeout is changed. */

struct overdue {
    size_t statement;
    node_id node;
};

/* The places for the timer, relative to the statement in which it has fired. */
static const int offsets[] = {0, 1, -1, -2, -3};
constexpr int OFFSETS = sizeof offsets / sizeof offsets[0];
/* The first two need no time at all. The last keeps the times, and so changes the least. */
static const enum form timer_forms[] = {FORM_TIMEOUT, FORM_HEARTBEAT, FORM_TIMER};
constexpr int TIMER_FORMS = sizeof timer_forms / sizeof timer_forms[0];
/* A stall has counted the locks of the timer, too, so each way is also tried with one lock less. */
constexpr int PLAIN_WAYS = OFFSETS * TIMER_FORMS;
constexpr int TIMER_WAYS = 2 * PLAIN_WAYS;

/* REQUIRES: the last statement of the scenario is that of shrink_grow(). */
static size_t with_timer(struct shrinker *k, const void *context, size_t index) {
    const struct overdue *o = context;
    const size_t count = k->scenario.statement_count;
    const int offset = offsets[index % PLAIN_WAYS / TIMER_FORMS];
    const size_t position = o->statement + (size_t)offset;
    struct statement *all = k->candidate,
                     timer = {.form = timer_forms[index % TIMER_FORMS], .node = o->node};
    if (position >= count) return 0;
    shrink_copy(k);
    if (timer.form == FORM_TIMER && all[o->statement].clause == CLAUSE_AT) {
        timer.clause = CLAUSE_AT;
        timer.clause_us = all[o->statement].clause_us;
        all[o->statement].clause = CLAUSE_PLAIN;
    }
    memmove(all + position + 1, all + position, (count - 1 - position) * sizeof timer);
    all[position] = timer;
    for (struct statement *s = all; s < all + count; s++) {
        if (timer.form != FORM_TIMER && s->clause == CLAUSE_AT) s->clause = CLAUSE_PLAIN;
        if (index >= PLAIN_WAYS && s->form == FORM_STALL && s->node == o->node && s->nth > 1)
            s->nth--;
        if (s->form == FORM_NONE && s->clause == CLAUSE_PLAIN) s->form = FORM_REMOVED;
    }
    return shrink_close_gaps(k, count);
}

static size_t count_overdue(const struct shrinker *k) {
    return shrink_count_overdue(k->played, k->scenario.statement_count);
}

static bool state_timer(struct shrinker *k, struct overdue o) {
    if (!shrink_grow(k)) return false;
    k->overdue_max = count_overdue(k) - 1;
    if (shrink_search(k, with_timer, &o, 0, TIMER_WAYS) < TIMER_WAYS) return true;
    k->scenario.statement_count--;
    return false;
}

static bool state_first_timer(struct shrinker *k) {
    for (size_t i = 0; i < k->scenario.statement_count; i++)
        FOR_EACH_NODE (id, k->played[i].overdue)
            if (state_timer(k, (struct overdue){i, id})) return true;
    return false;
}

bool simplify_has_few_overdue(const struct shrinker *k) {
    constexpr int FEW = 6;
    return count_overdue(k) <= FEW;
}

/* A few timers are worth their replays even after the budget is spent. */
bool simplify_overdue_timers(struct shrinker *k) {
    const bool is_cancelled = k->trials.stops != nullptr && *k->trials.stops;
    bool has_changed = false;
    if (shrink_is_long(k)) return false;
    k->trials.is_ending = simplify_has_few_overdue(k) && !is_cancelled;
    while (!shrink_is_over(k) && state_first_timer(k)) has_changed = true;
    k->trials.is_ending = false;
    k->overdue_max = count_overdue(k);
    return has_changed;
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
    /* A smaller gain is not worth a replay. */
    constexpr int RUN_MIN = 8;
    constexpr int PARTS_MAX = 32;
    const struct scenario *s = &k->scenario;
    size_t end = *(const size_t *)position - index / KEEP_WAYS, first = end;
    if (end < s->statement_count && is_timer(&s->statements[end])) return 0;
    while (first > 0 && is_timer(&s->statements[first - 1])) first--;
    if (end - first < RUN_MIN || end - first < s->statement_count / PARTS_MAX) return 0;
    node_set kept = index % KEEP_WAYS == KEEP_LAST ? 0 : UINT64_MAX;
    shrink_copy(k);
    for (struct statement *c = &k->candidate[end]; c-- > &k->candidate[first];) {
        if (c->form == FORM_SHUFFLE || node_set_has(kept, c->node)) c->form = FORM_REMOVED;
        else kept |= node_bit(c->node);
    }
    size_t count = shrink_close_gaps(k, k->scenario.statement_count);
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
