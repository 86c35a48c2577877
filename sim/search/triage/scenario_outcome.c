/* scenario_outcome.c - says where and why a scenario has failed. */
#include "scenario_outcome.h"

#include "run/scenario/scenario_print.h"

const char *scenario_outcome(const struct job_result *r) {
    static const char *const names[] = {[PLAY_PASSED] = "held",
                                        [PLAY_UNMET] = "unmet",
                                        [PLAY_IMPOSSIBLE] = "impossible",
                                        [PLAY_UNDECIDED] = "undecided"};
    if (r == nullptr) return "held";
    if (!r->has_died && r->play.outcome == PLAY_VIOLATED)
        return violation_verdict(&r->play.violation);
    return r->has_died ? outcome_kind_name(r->outcome.kind) : names[r->play.outcome];
}

const struct statement *scenario_failed_statement(const struct scenario_report *report) {
    const struct scenario *s = report->job->scenario;
    return &s->statements[report->result->failure->play.statement];
}

void scenario_place(const struct scenario_report *report, struct text *out) {
    const struct statement *s = scenario_failed_statement(report);
    text_add(out, "%s:%u:%u: ", report->path, s->line, s->column);
    scenario_print_statement(report->job->scenario, s, out);
}

/* The condition without `expect`, `run until` and `within`. */
static void add_condition(const struct scenario_report *report, struct text *out) {
    struct statement condition = *scenario_failed_statement(report);
    condition.clause = CLAUSE_PLAIN;
    condition.clause_us = 0;
    scenario_print_statement(report->job->scenario, &condition, out);
}

static void explain_violation(const struct play_result *play, struct text *out) {
    const char *section = finding_section(&play->violation);
    text_add(out, "%s %s", violation_verdict(&play->violation),
             check_table[play->violation.check].name);
    if (section != nullptr) text_add(out, " (%s)", section);
    text_add(out, ": %s", play->text);
}

static void explain_unmet(const struct scenario_report *report, struct text *out) {
    const struct play_result *play = &report->result->failure->play;
    text_add(out, "expected ");
    if (report->job->verdict == JOB_VIOLATED)
        text_add(out, "violation %s", check_table[report->job->check].name);
    else add_condition(report, out);
    text_add(out, ", but %s", play->text);
}

static void explain_run(const struct scenario_report *report, struct text *out) {
    const struct job_result *r = report->result->failure;
    if (r->has_died) {
        struct outcome_text text = outcome_describe(&r->outcome);
        text_add(out, "%s", text.message);
        return;
    }
    switch (r->play.outcome) {
    case PLAY_PASSED: return;
    case PLAY_UNMET: explain_unmet(report, out); return;
    case PLAY_IMPOSSIBLE: text_add(out, "the action is not possible: %s", r->play.text); return;
    case PLAY_VIOLATED: explain_violation(&r->play, out); return;
    case PLAY_UNDECIDED: text_add(out, "undecided: %s", r->play.text); return;
    }
}

void scenario_explain(const struct scenario_report *report, struct text *out) {
    explain_run(report, out);
    if (report->nondeterminism != nullptr)
        nondeterminism_add_other_run(out, &report->nondeterminism->divergence);
}
