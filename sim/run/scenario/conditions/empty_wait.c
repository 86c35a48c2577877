/* empty_wait.c - keeps the set of lines that have had nothing to wait for. */
#include "empty_wait.h"

#include <string.h>

#include "base/common/node_set.h"
#include "condition.h"

constexpr int WORD_BITS = 64;

static uint64_t bit_of(size_t line) { return (uint64_t)1 << line % WORD_BITS; }

/* A line with `for` tests something in any case. */
static bool only_waits(const struct statement *s) {
    const bool waits =
        s->clause == CLAUSE_UNTIL || (s->clause == CLAUSE_EXPECT && s->clause_us != 0);
    return waits && s->hold_us == 0;
}

/* Any other line describes a state that a cluster reaches or returns to. Its seed and its implementation decide whether it is
 * there already, and a scenario must be able to wait for it in either case. */
static bool needs_change(const struct player *p, const struct statement *s) {
    if (s->form == (s->is_negated ? FORM_DOWN : FORM_ALIVE)) return !p->waits.has_random_faults;
    return condition_denies(p->scenario, s) || s->form == FORM_CONFIG || s->form == FORM_LEARNERS;
}

/* A request may be answered in the step that makes it, so its absence counts as the time before the answer. For a denial,
 * it does not: the line is about the time since its node or request exists. */
static bool has_something_to_wait_for(struct player *p, const struct statement *s) {
    if (p->waits.has_stepped && !needs_change(p, s)) return true;
    const enum truth truth = condition_evaluate(p, s, nullptr);
    return truth == TRUTH_FALSE || (truth == TRUTH_NO_SUBJECT && !condition_denies(p->scenario, s));
}

static void evaluate_lines(struct player *p) {
    struct empty_waits *w = &p->waits;
    for (size_t word = 0; w->count > 0 && word * WORD_BITS < w->line_count; word++) {
        for (uint64_t rest = w->lines[word]; rest != 0; rest &= rest - 1) {
            const size_t line = word * WORD_BITS + (size_t)__builtin_ctzll(rest);
            if (!has_something_to_wait_for(p, &p->scenario->statements[line])) continue;
            w->lines[word] &= ~bit_of(line);
            w->count--;
        }
    }
}

static void after_step(struct player *p) {
    p->waits.has_stepped = true;
    evaluate_lines(p);
}

/* A node may begin an election as it starts, and a single voter then wins it. */
static bool has_election_begun(const struct cluster *c) {
    FOR_EACH_NODE (id, cluster_ids(c))
        if (cluster_view(c, id)->role != NODE_FOLLOWER) return true;
    return false;
}

/* Only a recorded run, which has no such lines, can be longer than a file. */
static void begin_wait(struct player *p) {
    const struct scenario *s = p->scenario;
    struct empty_waits *w = &p->waits;
    w->has_begun = true;
    w->has_stepped = has_election_begun(p->simulator->cluster);
    w->has_random_faults =
        scenario_find(s, FORM_FAULTS) != nullptr || scenario_find(s, FORM_FAULTS_SWARM) != nullptr;
    w->line_count = s->statement_count <= SCENARIO_LINES_MAX ? s->statement_count : 0;
    w->count = 0;
    memset(w->lines, 0, (w->line_count + WORD_BITS - 1) / WORD_BITS * sizeof w->lines[0]);
    for (size_t line = 0; line < w->line_count; line++) {
        if (!only_waits(&s->statements[line])) continue;
        w->lines[line / WORD_BITS] |= bit_of(line);
        w->count++;
    }
    p->after_step = after_step;
}

void empty_waits_update(struct player *p) {
    if (!p->waits.has_begun) begin_wait(p);
    evaluate_lines(p);
}

void empty_waits_stop(struct player *p) {
    p->waits.has_begun = true;
    p->waits.line_count = p->waits.count = 0;
    p->after_step = nullptr;
}

#define EMPTY "that was never otherwise, so the line waits for nothing; "

const char *empty_wait_problem(const struct player *p) {
    const size_t line = p->next - 1;
    const struct statement *s = &p->scenario->statements[line];
    if (line >= p->waits.line_count || (p->waits.lines[line / WORD_BITS] & bit_of(line)) == 0)
        return nullptr;
    if (s->form == FORM_NO_VIOLATION)
        return EMPTY "let time pass before 'expect no violation', as in 'run 5s'";
    if (p->simulator->cluster->is_manual)
        return EMPTY "to require that it stays so, write 'expect' after the actions";
    if (s->clause == CLAUSE_UNTIL)
        return EMPTY "to require that it stays so, write 'expect CONDITION for TIME'";
    return EMPTY "to require that it stays so, write 'for' instead of 'within'";
}
