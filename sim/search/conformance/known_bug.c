/* known_bug.c - runs the scenario of a bug, and decides whether a violation in it is that bug. */
#include "known_bug.h"

#include "known_bug_signatures.h"

static bool is_expectation(const struct statement *s) { return s->clause == CLAUSE_EXPECT; }

/* `run until` and `tick` count as actions, because they advance the cluster. */
static bool is_action(const struct statement *s) {
    bool is_done = grammar_table[s->form].kind == KIND_ACTION && s->form != FORM_NONE;
    return is_done || s->clause == CLAUSE_UNTIL;
}

/* True if the statement follows all expectations that establish the precondition of the bug, that
 * is, if no later action is preceded by another expectation. */
static bool is_critical(const struct scenario *s, size_t statement) {
    bool has_expectation = false;
    for (size_t i = statement + 1; i < s->statement_count; i++) {
        if (has_expectation && is_action(&s->statements[i])) return false;
        has_expectation = has_expectation || is_expectation(&s->statements[i]);
    }
    return true;
}

static bool is_own(const char *path, const struct violation *v) {
    char signature[OUTCOME_SIGNATURE_MAX];
    struct text t = text_begin(signature, sizeof signature);
    violation_add_signature(&t, v);
    return known_bug_has_signature(path, signature);
}

static void classify_failure(const struct scenario *scenario, const struct subject *node,
                             struct known_bug_result *out) {
    const struct play_result *play = &out->played.play;
    out->missing = requirement_broken(scenario, node, play);
    if (out->missing != nullptr) return;
    bool is_violated = play->outcome == PLAY_VIOLATED;
    if (out->played.has_died || (is_violated && play->violation.check == CHECK_PANIC)) {
        out->has_other_bug = true;
        return;
    }
    if (!is_violated) out->assumption = requirement_unmet(scenario, node, play);
    else if (!is_critical(scenario, play->statement)) out->is_early = true;
    else if (is_own(out->path, &play->violation))
        out->verdict = out->played.outcome.kind == OUTCOME_SUSPECT ? BUG_SUSPECTED : BUG_REPRODUCED;
    else out->has_other_bug = true;
}

void known_bug_prepare(const char *path, const struct scenario *scenario,
                       const struct subject *node, struct known_bug_result *out) {
    *out = (struct known_bug_result){
        .verdict = BUG_INCONCLUSIVE, .path = path, .missing = requirement_missing(scenario, node)};
    if (out->missing != nullptr) return;
    out->job = job_of_scenario(scenario, node->impl);
    out->job.observe = node->observe;
    out->job.ignored = node->ignored;
}

void known_bug_decide(const struct job_result *played, const struct subject *node,
                      struct known_bug_result *out) {
    if (out->missing != nullptr) return;
    out->played = *played;
    if (played->has_failed) classify_failure(out->job.scenario, node, out);
    else out->verdict = BUG_NOT_REPRODUCED;
}
