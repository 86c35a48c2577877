/* test.c - says where and why a test has failed. */
#include "test.h"

#include "finding.h"
#include "outcome_text.h"
#include "run/scenario/scenario_print.h"
#include "search/conformance/known_bug.h"

const struct statement *test_failed_statement(const struct test *test) {
    return &test->job->scenario->statements[test->finding->play.statement];
}

void test_place(const struct test *test, struct text *out) {
    const struct statement *s = test_failed_statement(test);
    text_add(out, "%s:%u:%u: ", test->path, s->line, s->column);
    scenario_print_statement(test->job->scenario, s, out);
}

/* The condition has no `expect`, `run until` or `within`. */
static void explain_unmet(const struct job *job, const struct play_result *play, struct text *out) {
    struct statement condition = job->scenario->statements[play->statement];
    condition.clause = CLAUSE_PLAIN;
    condition.clause_us = 0;
    text_add(out, "expected ");
    if (job->verdict == JOB_VIOLATED) text_add(out, "violation %s", check_table[job->check].name);
    else scenario_print_statement(job->scenario, &condition, out);
    text_add(out, ", but %s", play->text);
}

static void explain_run(const struct job *job, const struct play_result *play,
                        const struct outcome *outcome, struct text *out) {
    const struct outcome_text text = outcome_describe(outcome);
    const char *section = finding_section(&outcome->result.violation);
    const bool has_died = outcome->kind == OUTCOME_ABORTED || outcome->kind == OUTCOME_HUNG;
    if (outcome->kind == OUTCOME_UNMET) {
        explain_unmet(job, play, out);
    } else if (outcome->kind == OUTCOME_IMPOSSIBLE) {
        text_add(out, "the action is not possible: %s", play->text);
    } else {
        text_add(out, "%s", text.outcome);
        if (section != nullptr) text_add(out, " (%s)", section);
        text_add(out, ": %s", has_died ? text.message : play->text);
    }
}

void scenario_explain(const struct job *job, const struct play_result *play,
                      const struct outcome *outcome, struct text *out) {
    struct outcome original;
    if (!outcome_original(outcome, &original)) {
        explain_run(job, play, outcome, out);
        return;
    }
    text_add(out, "%s: ", outcome_kind_name(outcome->kind));
    explain_run(job, play, &original, out);
    nondeterminism_add_other_run(out, &outcome->divergence);
}

void test_explain(const struct test *test, struct text *out) {
    const struct known_bug_result *bug = test->bug;
    if (bug != nullptr && bug->missing != nullptr) text_add(out, "needs %s", bug->missing);
    if (test->finding == nullptr) return;
    if (bug != nullptr && bug->is_early) text_add(out, "an earlier failure intervened: ");
    if (bug != nullptr && bug->has_other_bug) text_add(out, "another failure intervened: ");
    if (bug != nullptr && bug->assumption != nullptr) text_add(out, "needs %s: ", bug->assumption);
    if (test->reason != nullptr) text_add(out, "%s", test->reason);
    else scenario_explain(test->job, &test->finding->play, &test->finding->outcome, out);
}
