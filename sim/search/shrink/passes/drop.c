/* drop.c - delta debugging on the statements of a scenario. */
#include "drop.h"

#include <string.h>

#include "outline.h"
#include "raftsim/threaded.h"
#include "simplify.h"

/* ---- kinds ---- */

static size_t without_form(struct shrinker *k, const void *context, size_t form) {
    (void)context;
    const struct scenario *s = &k->scenario;
    size_t count = 0;
    for (size_t i = 0; i < s->statement_count; i++)
        if (s->statements[i].form != (enum form)form) k->candidate[count++] = s->statements[i];
    return count < s->statement_count ? count : 0;
}

void drop_workload(struct shrinker *k) {
    shrink_search(k, without_form, nullptr, FORM_WORKLOAD, FORM_WORKLOAD + 1);
}

void drop_maintenance(struct shrinker *k) {
    bool has_changed = false;
    shrink_copy(k);
    for (struct statement *s = k->candidate; s < k->candidate + k->scenario.statement_count; s++) {
        bool is_finally = statement_has(s, TRAIT_STAGE);
        bool has_stages = s->form == FORM_LIVENESS &&
                          (s->has_option || s->node != 0 || s->source != 0 || s->count != 0);
        if (is_finally) s->form = FORM_REMOVED;
        if (has_stages) *s = (struct statement){.form = FORM_LIVENESS, .set = s->set};
        has_changed = has_changed || is_finally || has_stages;
    }
    if (has_changed) shrink_try_copy(k);
}

void drop_kinds(struct shrinker *k) {
    for (size_t form = FORM_NONE + 1; form < FORM_COUNT; form++)
        form = shrink_search(k, without_form, nullptr, form, FORM_COUNT);
}

/* Removes the selected statements on their own, from spans of halving size. The second half comes
 * first, so that the positions in the first half stay valid. */
static void halve_selected(struct shrinker *k, bool (*is_selected)(const struct statement *),
                           size_t first, size_t end) {
    const struct scenario *s = &k->scenario;
    size_t count = 0;
    for (size_t i = 0; i < s->statement_count; i++)
        if (i < first || i >= end || !is_selected(&s->statements[i]))
            k->candidate[count++] = s->statements[i];
    size_t removed = s->statement_count - count;
    if (removed == 0 || shrink_try(k, count) || removed == 1 || shrink_is_over(k)) return;
    halve_selected(k, is_selected, first + (end - first) / 2, end);
    halve_selected(k, is_selected, first, first + (end - first) / 2);
}

static bool is_schedule(const struct statement *s) { return statement_has(s, TRAIT_SCHEDULE); }

/* Most schedules of tasks have no effect, but each span of a recording has one that does. */
void drop_schedules(struct shrinker *k) {
    halve_selected(k, is_schedule, 0, k->scenario.statement_count);
}

static bool is_setting(const struct statement *s) {
    return s->form == FORM_SET || s->form == FORM_SET_NODE || s->form == FORM_SET_OPTION ||
           statement_has(s, TRAIT_PENDING);
}

void drop_settings(struct shrinker *k) {
    halve_selected(k, is_setting, 0, k->scenario.statement_count);
}

/* A node with tasks refuses a request only later, so the first candidate drops all those to followers. */
static size_t without_refused(struct shrinker *k, const void *context, size_t index) {
    (void)context;
    const size_t count = k->scenario.statement_count;
    shrink_copy(k);
    for (size_t i = 0; i + 1 < count; i++) {
        enum form form = k->candidate[i].form;
        bool is_request = form == FORM_PROPOSE || form == FORM_READ || form == FORM_OPEN ||
                          statement_has(&k->candidate[i], TRAIT_KEY);
        if (k->played[i].is_refused || (index == 0 && is_request && !k->played[i].has_led))
            k->candidate[i].form = FORM_REMOVED;
    }
    size_t kept = shrink_close_gaps(k, count);
    return kept < count ? kept : 0;
}

void drop_refused(struct shrinker *k) { shrink_search(k, without_refused, nullptr, 0, 2); }

/* ---- the beginning ---- */

/* Where the tail begins, from back to front: at doubling distances, and after the last elections, since
 * a new leader knows little of what went before. */
constexpr int CUTS_MAX = 32;
struct cuts {
    size_t count, positions[CUTS_MAX];
};

static struct cuts find_cuts(const struct shrinker *k) {
    constexpr int ELECTIONS_MAX = 4;
    const size_t end = k->scenario.statement_count;
    struct cuts cuts = {0};
    for (size_t tail = 1, elections = 0; tail <= end / 2 && cuts.count < CUTS_MAX; tail++) {
        const struct played *p = &k->played[end - tail];
        bool is_election =
            p->leader != 0 && p->leader != p[-1].leader && elections++ < ELECTIONS_MAX;
        if (is_election || (tail & (tail - 1)) == 0) cuts.positions[cuts.count++] = end - tail;
    }
    return cuts;
}

/* After an outline, the timers of a node are in another order. Named timers do not depend on that,
 * but some failures need the ticks. */
enum { TAIL_NAMED, TAIL_UNCHANGED, TAIL_FORMS, TAIL_WAYS = TAIL_FORMS * OUTLINE_DETAILS };

static size_t with_tail(struct shrinker *k, const void *context, size_t index) {
    const struct cuts *cuts = context;
    size_t cut = cuts->positions[index / TAIL_WAYS], way = index % TAIL_WAYS;
    size_t count = outline_span(k, 0, cut, (enum outline_detail)(way / TAIL_FORMS));
    if (count == 0 || way % TAIL_FORMS == TAIL_UNCHANGED) return count;
    size_t first = count - (k->scenario.statement_count - cut);
    for (size_t i = first; i < count; i++)
        if (k->candidate[i].form == FORM_TIMER) simplify_name_timer(k, i, cut + i - first);
    return shrink_close_gaps(k, count);
}

/* The cause of most failures is recent. The shortest tails come first, because they are the cheapest
 * to try and gain the most. */
void drop_beginning(struct shrinker *k) {
    const struct cuts cuts = find_cuts(k);
    shrink_search(k, with_tail, &cuts, 0, cuts.count * TAIL_WAYS);
}

/* ---- the end ---- */

static size_t with_beginning(struct shrinker *k, const void *context, size_t doublings) {
    constexpr int ACTIONS_MIN = 16;
    (void)context;
    const struct scenario *s = &k->scenario;
    const size_t actions_max = (size_t)ACTIONS_MIN << doublings;
    size_t count = 0, actions = 0;
    if (actions_max > s->statement_count / 2) return 0;
    for (size_t i = 0; i < s->statement_count; i++)
        if (shrink_is_frame(&s->statements[i]) || actions++ < actions_max)
            k->candidate[count++] = s->statements[i];
    return count;
}

void drop_end(struct shrinker *k) {
    constexpr int DOUBLINGS_MAX = 16;
    shrink_search(k, with_beginning, nullptr, 0, DOUBLINGS_MAX);
}

/* Keeps the first `kept` statements, and then floods the node of the last one, at its time. */
static bool try_flood(struct shrinker *k, size_t kept) {
    const struct statement last = k->scenario.statements[k->scenario.statement_count - 1];
    shrink_copy(k);
    k->candidate[kept] = (struct statement){.form = FORM_LOAD,
                                            .clause = last.clause,
                                            .clause_us = last.clause_us,
                                            .node = last.node,
                                            .count = THREADED_THREADS_MAX};
    return shrink_try(k, kept + 1);
}

/* Such a deadlock shows only after a thousand events, each of which the failure needs unless one load
 * or the liveness phase provides them all. It lasts once it has formed, so bisection finds the statement
 * that completes it. */
void drop_pile_up(struct shrinker *k) {
    if (strstr(k->failure.name, "/deadlock-behind-a-lock") == nullptr) return;
    if (scenario_find(&k->scenario, FORM_LIVENESS) != nullptr) return;
    for (size_t too_few = 0; too_few + 2 < k->scenario.statement_count && !shrink_is_over(k);) {
        const size_t middle = too_few + (k->scenario.statement_count - 1 - too_few) / 2;
        if (!try_flood(k, middle)) too_few = middle;
    }
}

/* ---- spans ---- */

static size_t replace_span(struct shrinker *k, size_t first, size_t end,
                           const struct statement *replacement, size_t replacement_count) {
    const struct scenario *s = &k->scenario;
    size_t rest = s->statement_count - end, count = first + replacement_count;
    memcpy(k->candidate, s->statements, first * sizeof k->candidate[0]);
    memcpy(k->candidate + first, replacement, replacement_count * sizeof k->candidate[0]);
    memcpy(k->candidate + count, s->statements + end, rest * sizeof k->candidate[0]);
    return count + rest;
}

/* The time of a few statements is short, and later ones may depend on their exact times. */
static size_t remove_span(struct shrinker *k, size_t first, size_t end) {
    constexpr int CLOSED_MIN = 4;
    size_t count = replace_span(k, first, end, k->scenario.statements, 0);
    if (shrink_has_own_timers(k) && end - first >= CLOSED_MIN)
        outline_close_time(k, count, first, end);
    return count;
}

/* What takes the place of a span: nothing, an outline, the delivery of all packets in flight, or an
 * undisturbed election with each node as the winner in turn. */
enum {
    BY_NOTHING,
    BY_OUTLINE,
    BY_SETTLE = BY_OUTLINE + OUTLINE_DETAILS,
    BY_ELECTION,
    WAYS = BY_ELECTION + NODE_MAX
};

static size_t edit_span(struct shrinker *k, size_t first, size_t end, size_t way) {
    constexpr int OUTLINED_MIN = 16; /* A shorter span rarely has anything that lasts. */
    const struct scenario *s = &k->scenario;
    bool is_outlined = shrink_has_own_timers(k) && shrink_is_long(k) && end - first >= OUTLINED_MIN;
    /* The first and the last span would otherwise never go. Settings are removed one by one. */
    if (shrink_has_own_timers(k) && end - first > 2) {
        while (first < end && shrink_is_frame(&s->statements[first])) first++;
        while (first < end && shrink_is_frame(&s->statements[end - 1])) end--;
    }
    node_id id = (node_id)(way - BY_ELECTION + 1);
    const struct statement election[] = {{.form = FORM_TIMEOUT, .node = id}, {.form = FORM_SETTLE}};
    if (first == end) return 0;
    if (way == BY_NOTHING) return remove_span(k, first, end);
    if (way < BY_SETTLE)
        return is_outlined ? outline_span(k, first, end, (enum outline_detail)(way - BY_OUTLINE))
                           : 0;
    if (way == BY_SETTLE)
        return end - first > 2 && !is_outlined ? replace_span(k, first, end, election + 1, 1) : 0;
    if (end - first <= 3 || shrink_is_long(k) || id > scenario_find(s, FORM_CLUSTER)->count)
        return 0;
    return replace_span(k, first, end, election, 2);
}

/* The spans of that size which adjoin a position, in one direction. */
struct spans {
    size_t size, position;
};

static size_t edit_backward(struct shrinker *k, const void *context, size_t index) {
    const struct spans *spans = context;
    size_t end = spans->position - index / WAYS * spans->size;
    return edit_span(k, end > spans->size ? end - spans->size : 0, end, index % WAYS);
}

/* After a removal, the scenario may end before that span. */
void drop_spans_backward(struct shrinker *k, size_t size) {
    for (struct spans spans = {size, k->scenario.statement_count}; spans.position > 0;) {
        size_t count = (spans.position + size - 1) / size;
        size_t passed = shrink_search(k, edit_backward, &spans, 0, count * WAYS) / WAYS + 1;
        if (passed >= count) return;
        spans.position -= passed * size;
        if (spans.position > k->scenario.statement_count)
            spans.position = k->scenario.statement_count;
    }
}

static size_t edit_forward(struct shrinker *k, const void *context, size_t index) {
    const struct spans *spans = context;
    size_t first = spans->position + index / WAYS * spans->size;
    return edit_span(k, first, first + spans->size, index % WAYS);
}

void drop_spans_forward(struct shrinker *k, size_t size) {
    for (struct spans spans = {size, 0}; spans.position + size <= k->scenario.statement_count;) {
        size_t count = (k->scenario.statement_count - spans.position) / size;
        size_t passed = shrink_search(k, edit_forward, &spans, 0, count * WAYS) / WAYS;
        if (passed == count) return;
        spans.position += passed * size;
    }
}

/* ---- pairs ---- */

/* The indexes go through the later statement from back to front, and then through the earlier one. */
static size_t without_pair(struct shrinker *k, const void *context, size_t index) {
    (void)context;
    size_t later = SHRINK_SHORT_MAX - 1 - index / SHRINK_SHORT_MAX;
    size_t earlier = SHRINK_SHORT_MAX - 1 - index % SHRINK_SHORT_MAX;
    if (earlier >= later || later >= k->scenario.statement_count) return 0;
    shrink_copy(k);
    k->candidate[earlier].form = k->candidate[later].form = FORM_REMOVED;
    return shrink_close_gaps(k, k->scenario.statement_count);
}

void drop_pairs(struct shrinker *k) {
    const size_t end = (size_t)SHRINK_SHORT_MAX * SHRINK_SHORT_MAX;
    if (shrink_is_long(k)) return;
    for (size_t index = 0; index < end; index += SHRINK_SHORT_MAX - index % SHRINK_SHORT_MAX)
        index = shrink_search(k, without_pair, nullptr, index, end);
}
