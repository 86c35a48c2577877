/* test_output.c - prints one line per scenario, and the details of each failure. */
#include "test_output.h"

#include <inttypes.h>
#include <string.h>

#include "app/output/claims_output.h"
#include "app/output/finding_advice.h"
#include "app/output/format.h"
#include "finding_output.h"
#include "run/scenario/kept/kept_test.h"
#include "run/scenario/scenario_print.h"
#include "search/triage/finding_known.h"
#include "search/triage/repro_command.h"

constexpr int STATEMENT_MAX = 8300;

static void print_seconds(uint64_t time_us) {
    printf("%" PRIu64 ".%03" PRIu64 " s", time_us / 1000000, time_us / 1000 % 1000);
}

/* A bare "pass" would suggest that the node is correct. */
static void print_expected(const struct job *job) {
    const struct statement *violation = scenario_find(job->scenario, FORM_VIOLATION);
    if (job->verdict == JOB_PASSED) return;
    if (job->verdict == JOB_VIOLATED || violation != nullptr)
        printf("reproduced the expected violation of %s; ",
               check_table[job->verdict == JOB_VIOLATED ? job->check : violation->word - 1u].name);
    else if (scenario_find(job->scenario, FORM_DEATH) != nullptr)
        printf("reproduced the expected crash; ");
}

/* True if the run has ended without the failure that the file expects. A fix may also make one of
 * the actions impossible. */
static bool is_no_longer_reproduced(const struct test *test) {
    if (test->finding == nullptr || test->job->verdict != JOB_AS_WRITTEN) return false;
    if (!scenario_expects_failure(test->job->scenario)) return false;
    const enum outcome_kind kind = test->finding->outcome.kind;
    const enum form form = test_failed_statement(test)->form;
    if (kind == OUTCOME_IMPOSSIBLE) return grammar_table[form].kind == KIND_ACTION;
    return kind == OUTCOME_UNMET && (form == FORM_VIOLATION || form == FORM_DEATH);
}

/* Says so if a kept test has failed in the way that it was kept for. */
static void print_reproduced(const struct test *test) {
    const struct outcome *outcome = &test->finding->outcome;
    const char *signature = kept_test_signature(test->job->scenario), *name = outcome_name(outcome);
    if (signature == nullptr || test->reason != nullptr) return;
    const struct passed_warnings *warnings = &test->finding->warnings.list;
    bool is_own = kept_test_covers(name, signature);
    for (uint32_t i = 0; i < warnings->count; i++)
        is_own |= kept_test_is_for(test->job->scenario, warnings->items[i].signature);
    if (!is_own) return;
    if (outcome->kind == OUTCOME_ABORTED) printf("reproduced the crash; ");
    else if (outcome->kind == OUTCOME_STALLED) printf("reproduced the stall; ");
    else if (outcome->kind == OUTCOME_SUSPECT) printf("reproduced the suspect of %s; ", name);
    else if (outcome->kind == OUTCOME_VIOLATED) printf("reproduced the violation of %s; ", name);
}

static void print_line(const struct test *test) {
    const struct job_result *r = test->result;
    const bool has_failed = test->end == TEST_FAILED, has_passed = test->end == TEST_PASSED;
    printf("%s%s%s%s",
           output_style(stdout, has_failed   ? STYLE_BAD
                                : has_passed ? STYLE_GOOD
                                             : STYLE_PLAIN),
           has_failed   ? "FAIL"
           : has_passed ? "pass"
                        : "known",
           output_style(stdout, STYLE_PLAIN), test->end == TEST_KNOWN ? " " : "  ");
    output_printable(stdout, test->path);
    printf(": ");
    if (has_passed) print_expected(test->job);
    if (has_failed) print_reproduced(test);
    if (has_failed && is_no_longer_reproduced(test)) printf("the finding no longer reproduces; ");
    if (test->job->first != test->job->last)
        printf("%" PRIu64 " seed%s, ", r->runs, plural(r->runs));
    if (has_passed && r->play.skipped > 0)
        printf("%u impossible action%s skipped, ", r->play.skipped, plural(r->play.skipped));
    printf("%" PRIu64 " step%s, ", test->steps, plural(test->steps));
    print_seconds(test->clock_us);
    printf(" of virtual time, %.3f s\n", r->seconds);
}

static void print_commands(const struct finding *f, const char *topic) {
    const bool is_of_run = f->test->reason == nullptr && finding_nondeterminism(f) == nullptr;
    const char *report = is_of_run ? repro_scenario_report(f) : nullptr;
    if (f->again != nullptr) {
        printf("  reproduce: %s\n", f->again);
        puts("             add --trace to see every step, and --logs for the logs of the nodes");
    }
    if (report != nullptr) printf("  draw it:   %s\n", report);
    advice_print_explain(f->options->program, topic);
}

/* Another signature may be that of another bug. */
static void print_kept_signature(const struct finding *f, const char *topic) {
    const char *signature = kept_test_signature(f->test->job->scenario);
    if (signature == nullptr || strchr(signature, '/') == nullptr || strcmp(signature, topic) == 0)
        return;
    for (uint32_t i = 0; i < f->warnings.list.count; i++)
        if (strcmp(signature, f->warnings.list.items[i].signature) == 0) return;
    output_line(stdout, "  the test was kept for another signature: ", signature);
}

static void print_failed_run(const struct finding *f, const char *topic) {
    const enum wording wording = wording_of(f->run.impl->name);
    const struct advice_context advice = finding_advice_of(f, topic);
    const struct description *d = &f->description;
    const bool has_signature = f->test->result->has_finding;
    finding_print_details(f, "  ");
    advice_print_log_lines(wording, d->log_lines);
    if (has_signature) advice_print_cause(&advice, &f->outcome.result.violation);
    if (has_signature && finding_nondeterminism(f) == nullptr) print_kept_signature(f, topic);
    advice_print_creation_crash(wording, &f->met);
    advice_print_peer_names(wording);
    advice_print_logs(wording, d->logs);
    finding_print_backtrace(d->backtrace, printing.is_verbose);
    printf("  seed %" PRIu64 ", node %s, step %" PRIu64 "\n", f->outcome.seed, f->run.impl->name,
           f->play.steps);
    finding_print_nondeterminism(f);
    if (printing.is_verbose && f->trace != nullptr) {
        printf("  last actions (--trace prints all of them):\n");
        trace_ring_print(f->trace, stdout);
    }
    if (f->outcome.kind == OUTCOME_STALLED) advice_print_lines(wording, "waits for", d->waits_for);
    /* An unmet expectation has no evidence, so the states of the nodes must show what went wrong. */
    if (printing.is_verbose || f->outcome.kind == OUTCOME_UNMET)
        output_lines(stdout, "nodes", f->table);
    if (!has_signature || !finding_has_known_file(f->campaign.known)) return;
    struct finding_known known;
    finding_relate_in(f, &known);
    finding_print_known("  ", &known);
}

static void print_failed_scenario(const struct test *test) {
    const struct finding *f = test->finding;
    char line[STATEMENT_MAX], topic[OUTCOME_SIGNATURE_MAX];
    outcome_signature(&f->outcome, topic);
    struct text t = text_begin(line, sizeof line);
    test_place(test, &t);
    output_line(stdout, "", line);
    t = text_begin(line, sizeof line);
    test_explain(test, &t);
    advice_print_line(wording_of(f->run.impl->name), "  ", line);
    if (test->reason == nullptr) print_failed_run(f, topic);
    print_commands(f, topic);
}

static void print_campaign(const struct test *test) {
    char line[OUTPUT_TEXT_MAX];
    struct text t = text_begin(line, sizeof line);
    if (test->campaign_seeds == 0) return;
    text_add(&t, "a campaign of %" PRIu64 " seed%s does not find its bug either",
             test->campaign_seeds, plural(test->campaign_seeds));
    output_line(stdout, "  ", line);
    if (test->missed_case == nullptr) return;
    t = text_begin(line, sizeof line);
    text_add(&t,
             "its run has no case in which %s; unless the fix prevents that, the test is out of "
             "date: keep a new finding of a build with the bug",
             test->missed_case);
    output_line(stdout, "  ", line);
}

static void print_claims(const struct test *test) {
    struct output_buffer lines;
    FILE *out = output_buffer_begin(&lines);
    if (printing.is_verbose) claims_print_held(out, &test->verdict->claims, true);
    if (printing.is_verbose || node_facts(test->job->impl)->decoder != nullptr)
        claims_print_unchecked(out, &test->verdict->claims, false);
    output_buffer_print(&lines, stdout);
}

static void print_skip(const struct test *test) {
    printf("skip  ");
    output_printable(stdout, test->path);
    printf(": needs ");
    output_printable(stdout, test->missing);
    printf(" (node %s)\n", test->job->impl->name);
}

/* The errors of an unreadable file are on stderr already. */
void scenario_print_result(const struct test *test) {
    if (test->end == TEST_UNREADABLE || (printing.options->is_quiet && test->end != TEST_FAILED))
        return;
    if (test->end == TEST_SKIPPED) print_skip(test);
    else print_line(test);
    if (test->end == TEST_FAILED) print_failed_scenario(test);
    else print_campaign(test);
    if (test->end == TEST_PASSED) print_claims(test);
}

void saved_run_print_result(const struct test *test) {
    const struct run_result *end = &test->result->outcome.result;
    if (test->end == TEST_PASSED)
        printf("no violation: %" PRIu64 " steps, digest %016" PRIx64 "\n", end->steps, end->digest);
    if (test->end != TEST_FAILED) return;
    finding_print(test->finding);
    if (test->is_as_saved && !printing.options->is_quiet)
        puts("reproduced the finding of the saved run");
}
