/* test_json.c - writes the record of a scenario, a conformance test, a known bug or a saved run. */
#include "test_json.h"

#include "app/output/claims_output.h"
#include "app/output/explanation.h"
#include "app/output/format.h"
#include "base/common/json_writer.h"
#include "finding_json.h"
#include "run/scenario/scenario_print.h"
#include "search/conformance/known_bug.h"

static void put_outcome(struct json_writer *w, const struct test *test) {
    const char *word = test->end == TEST_PASSED  ? "held"
                       : test->end == TEST_KNOWN ? "known"
                                                 : "skipped";
    json_put_string(w, "outcome",
                    test->end == TEST_FAILED ? outcome_kind_name(test->finding->outcome.kind)
                                             : word);
    if (test->end != TEST_SKIPPED || test->kind != TEST_SCENARIO)
        json_put_string(w, "known", test->known != nullptr ? test->known->reason : nullptr);
}

static void put_explanation(struct json_writer *w, const char *key, const struct test *test) {
    char line[OUTPUT_COMMAND_MAX];
    struct text t = text_begin(line, sizeof line);
    test_explain(test, &t);
    json_put_string(w, key, t.length > 0 ? line : nullptr);
}

static void put_scenario_failure(struct json_writer *w, const struct test *test) {
    const struct finding *f = test->finding;
    const struct violation *v = &f->outcome.result.violation;
    const struct statement *statement = test_failed_statement(test);
    char line[OUTPUT_COMMAND_MAX];
    struct text t = text_begin(line, sizeof line);
    json_put_uint(w, "line", statement->line);
    json_put_uint(w, "column", statement->column);
    scenario_print_statement(test->job->scenario, statement, &t);
    json_put_string(w, "statement", line);
    put_explanation(w, "text", test);
    json_put_string(w, "check", v->is_found ? outcome_name(&f->outcome) : nullptr);
    finding_put_failure(w, f);
    json_put_string(w, "cause", explanation_cause_name(v));
    json_put_string(w, "again", f->again);
    finding_put_divergence(w, f);
    finding_put_state(w, &f->description);
    if (f->trace != nullptr) trace_ring_put(f->trace, w, "trace");
}

static void put_scenario(const struct test *test) {
    const struct job_result *r = test->result;
    if (test->end == TEST_PASSED && printing.options->is_quiet) return;
    struct json_writer w = json_begin_line(stdout, "scenario");
    json_put_string(&w, "file", test->path);
    put_outcome(&w, test);
    json_put_string(&w, "node", test->job->impl->name);
    if (test->end == TEST_SKIPPED) {
        json_put_string(&w, "needs", test->missing);
        json_end_line(&w);
        return;
    }
    json_put_uint(&w, "seeds", r->runs);
    json_put_uint(&w, "seed", r->seed);
    json_put_uint(&w, "steps", test->steps);
    json_put_uint(&w, "time_us", test->clock_us);
    json_put_double(&w, "seconds", r->seconds, 3);
    if (test->campaign_seeds > 0) json_put_uint(&w, "campaign_seeds", test->campaign_seeds);
    if (test->missed_case != nullptr) json_put_string(&w, "missed_case", test->missed_case);
    if (test->finding != nullptr) put_scenario_failure(&w, test);
    claims_put(&w, test->verdict, &r->judged.cases);
    json_end_line(&w);
}

static void put_situation(const struct test *test) {
    struct json_writer w = json_begin_line(stdout, "situation");
    json_put_string(&w, "shows", test->title);
    json_put_string(&w, "answer",
                    test->end == TEST_PASSED    ? "held"
                    : test->end == TEST_SKIPPED ? "not supported"
                                                : "failed");
    put_outcome(&w, test);
    put_explanation(&w, "reason", test);
    json_put_string(&w, "needs", test->missing);
    json_put_string(&w, "hint", test->hint);
    finding_put_failure(&w, test->finding);
    json_put_string(&w, "again", test->again);
    json_end_line(&w);
}

static void put_known_bug(const struct test *test) {
    static const char *const answers[BUG_VERDICT_COUNT] = {[BUG_NOT_REPRODUCED] = "not here",
                                                           [BUG_REPRODUCED] = "HERE",
                                                           [BUG_SUSPECTED] = "suspected",
                                                           [BUG_INCONCLUSIVE] = "cannot be told"};
    const struct scenario *s = test->bug_scenario;
    const struct statement *reference = scenario_find(s, FORM_REFERENCE);
    struct json_writer w = json_begin_line(stdout, "known-bug");
    json_put_string(&w, "bug", test->title);
    json_put_string(&w, "section", reference != nullptr ? scenario_text(s, reference->name) : "");
    json_put_string(&w, "answer", answers[test->bug->verdict]);
    put_outcome(&w, test);
    put_explanation(&w, "reason", test);
    finding_put_failure(&w, test->finding);
    json_put_string(&w, "scenario", test->path);
    json_put_string(&w, "again", test->again);
    json_put_string(&w, "node", test->typed_node);
    json_begin_array(&w, "found");
    for (const struct statement *line = s->statements; line < s->statements + s->statement_count;
         line++) {
        if (line->form != FORM_FOUND) continue;
        json_begin_object(&w, nullptr);
        json_put_uint(&w, "year", line->count);
        json_put_string(&w, "system", scenario_text(s, line->name));
        json_put_string(&w, "address", scenario_text(s, line->value));
        json_close(&w);
    }
    json_end_line(&w);
}

static void put_saved_run(const struct test *test) {
    const struct run_result *end = &test->result->outcome.result;
    if (test->end == TEST_FAILED) {
        finding_print_json(test->finding);
        return;
    }
    struct json_writer w = json_begin_line(stdout, "held");
    json_put_uint(&w, "step", end->steps);
    json_put_digest(&w, "digest", end->digest);
    if (test->known != nullptr) json_put_string(&w, "known", test->known->reason);
    json_end_line(&w);
}

void test_print_json(const struct test *test) {
    switch (test->kind) {
    case TEST_SCENARIO: put_scenario(test); return;
    case TEST_CONFORMANCE: put_situation(test); return;
    case TEST_KNOWN_BUG: put_known_bug(test); return;
    case TEST_SAVED_RUN: put_saved_run(test); return;
    }
}
