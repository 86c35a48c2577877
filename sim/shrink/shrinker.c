/* shrinker.c - replays a candidate, and accepts it if it fails with the same signature. */
#include "shrinker.h"

#include <stdlib.h>
#include <string.h>

#include "clock.h"
#include "fault_summary.h"

/* ---- plays ---- */

struct attempt {
    struct shrinker *shrinker;
    struct simulator *simulator;
    const struct scenario *scenario;
    struct play_options options;
    struct play_result result;
};

static void play_attempt(void *context) {
    struct attempt *a = context;
    scenario_play(&a->shrinker->player, a->simulator, a->scenario, &a->options, &a->result);
}

/* Replays the scenario. `played` receives the record of each statement; without it, the scenario is
 * played as a user would replay it. */
static struct signature play(struct shrinker *k, struct simulator *simulator,
                             const struct scenario *s, struct played *played,
                             struct play_result *out) {
    enum { EVENTS_MAX = 10 * 1000 * 1000 };
    struct crash crash;
    struct attempt a = {
        .shrinker = k,
        .simulator = simulator,
        .scenario = s,
        .options = {
            .seed = setup_seed(s), .is_lenient = true, .events_max = EVENTS_MAX, .played = played}};
    if (played != NULL) a.options.enforced = ~k->broken;
    if (played != NULL) memset(played, 0, s->statement_count * sizeof played[0]);
    int signal_number = signature_trap(&k->failure, simulator, play_attempt, &a, &crash);
    k->replays++;
    *out = a.result;
    return signature_of(simulator, &a.result.violation, signal_number, &crash);
}

struct signature shrink_replay(struct shrinker *k, guarantee_set *broken) {
    struct play_result result;
    struct signature failure = play(k, k->simulator, &k->scenario, NULL, &result);
    *broken = result.broken;
    return failure;
}

void shrink_observe(struct shrinker *k) {
    struct play_result result;
    play(k, k->simulator, &k->scenario, k->played, &result);
}

/* ---- candidates ---- */

bool shrink_is_over(const struct shrinker *k) {
    if (k->is_ending) return false;
    return (k->stops != NULL && *k->stops) || (k->until > 0 && clock_seconds() > k->until);
}

/* These statements define the system under test, so no candidate may drop them. */
static bool is_fixed(const struct statement *s) {
    return s->form == FORM_CLUSTER || s->form == FORM_MANUAL || s->form == FORM_NODE ||
           s->form == FORM_NODE_ONE || s->form == FORM_CHECK || s->form == FORM_CHECK_NOT;
}

static size_t count_fixed(const struct statement *statements, size_t count) {
    size_t fixed = 0;
    for (size_t i = 0; i < count; i++) fixed += is_fixed(&statements[i]);
    return fixed;
}

/* True if the reference implementation fails, too. */
static bool fails_on_reference(struct shrinker *k, const struct scenario *s) {
    struct play_result result;
    if (k->reference == NULL) return false;
    struct signature f = play(k, k->reference, s, NULL, &result);
    return f.is_found;
}

/* The head must precede the actions, or the printed scenario would not parse. */
static bool is_ordered(const struct statement *statements, size_t count) {
    bool has_action = false;
    for (size_t i = 0; i < count; i++) {
        bool is_head = grammar_table[statements[i].form].kind == KIND_HEAD;
        if (is_head && has_action) return false;
        has_action = has_action || !is_head;
    }
    return true;
}

/* Each statement needs a unique line number, because packets are identified by the line that sent
 * them. */
static void number_lines(struct shrinker *k, struct statement *statements, size_t count) {
    for (size_t i = 0; i < count; i++)
        if (statements[i].line == 0) statements[i].line = ++k->line_last;
}

/* The packets of the first `count` statements get the names that they had in the play. */
static void name_packets(struct shrinker *k, struct statement *statements, size_t count) {
    for (size_t i = 0; i < count; i++) {
        const struct played *played = &k->played[i];
        if (played->nth == 0) continue;
        statements[i].nth = played->nth == 1 ? 0 : played->nth;
        if (!k->counts_packets) statements[i].origin = played->origin;
    }
}

bool shrink_try(struct shrinker *k, size_t count) {
    struct scenario tried = k->scenario;
    struct play_result result;
    tried.statements = k->candidate;
    tried.statement_count = count;
    if (shrink_is_over(k) || !is_ordered(k->candidate, count)) return false;
    if (count_fixed(k->candidate, count) <
        count_fixed(k->scenario.statements, k->scenario.statement_count))
        return false;
    number_lines(k, k->candidate, count);
    struct signature f = play(k, k->simulator, &tried, k->played, &result);
    if (k->progress != NULL) k->progress(k);
    if (!signature_matches(&f, &k->failure)) return false;
    if ((result.broken & ~k->broken) != 0 || (k->in_force & ~result.in_force) != 0) return false;
    name_packets(k, k->candidate, count);
    if (fails_on_reference(k, &tried)) return false;
    /* No action after the failure matters. A node may fail as it starts, before any statement. */
    size_t kept = 0;
    for (size_t i = 0; i < count; i++) {
        if (i > result.statement && grammar_table[k->candidate[i].form].kind != KIND_HEAD) break;
        if (!k->played[i].is_skipped) k->scenario.statements[kept++] = k->candidate[i];
    }
    k->scenario.statement_count = kept;
    k->broken = result.broken;
    return true;
}

void shrink_copy(struct shrinker *k) {
    const struct scenario *s = &k->scenario;
    memcpy(k->candidate, s->statements, s->statement_count * sizeof k->candidate[0]);
}

bool shrink_try_copy(struct shrinker *k) {
    size_t kept = 0;
    for (size_t i = 0; i < k->scenario.statement_count; i++)
        if (k->candidate[i].form != FORM_REMOVED) k->candidate[kept++] = k->candidate[i];
    return shrink_try(k, kept);
}

bool shrink_is_setting(const struct shrinker *k, const struct statement *s, const char *name) {
    return s->form == FORM_SET && strcmp(scenario_text(&k->scenario, s->name), name) == 0;
}

/* ---- setup ---- */

/* Removes comments, blank lines, titles and expectations, which cannot affect the failure. */
static void drop_annotations(struct scenario *s) {
    size_t kept = 0;
    for (size_t i = 0; i < s->statement_count; i++) {
        struct statement statement = s->statements[i];
        bool is_line = statement.form != FORM_NONE || statement.clause != CLAUSE_PLAIN;
        bool is_expectation =
            statement.clause == CLAUSE_EXPECT || statement.clause == CLAUSE_REFUTE;
        bool is_title = statement.form == FORM_TITLE || statement.form == FORM_REFERENCE ||
                        statement.form == FORM_COVERS || statement.form == FORM_ASSUMES;
        statement.line = 0;
        statement.has_comment = false;
        statement.comment = 0;
        if (is_line && !is_expectation && !is_title) s->statements[kept++] = statement;
    }
    s->statement_count = kept;
}

bool shrink_begin(struct shrinker *k, struct simulator *simulator, struct simulator *reference,
                  struct scenario *scenario, const struct signature *wanted) {
    struct play_result result;
    k->simulator = simulator;
    k->reference = reference;
    k->scenario = *scenario;
    k->failure = (struct signature){0};
    k->replays = 0;
    k->broken = ~(guarantee_set)0; /* The input is played as it is. */
    k->is_ending = false;
    k->line_last = 0;
    drop_annotations(&k->scenario);
    k->candidate = calloc(k->scenario.statement_count + 1, sizeof k->candidate[0]);
    k->played = calloc(k->scenario.statement_count + 1, sizeof k->played[0]);
    if (k->candidate == NULL || k->played == NULL) return false;
    number_lines(k, k->scenario.statements, k->scenario.statement_count);
    struct fault_summary faults;
    fault_summary_begin(&faults);
    simulator->cluster->observer = &faults.observer;
    k->failure = play(k, simulator, &k->scenario, k->played, &result);
    simulator->cluster->observer = NULL;
    fault_summary_end(&faults, simulator->cluster);
    k->original_faults = faults.seen;
    k->in_force = result.in_force;
    k->broken = result.broken;
    name_packets(k, k->scenario.statements, k->scenario.statement_count);
    return wanted != NULL ? signature_matches(&k->failure, wanted) : k->failure.is_found;
}

struct scenario shrink_end(struct shrinker *k) {
    free(k->candidate);
    free(k->played);
    return k->scenario;
}
