/* conformance_session.c - runs the conformance tests, explains their failures, and suggests the
 * next step. */
#include "conformance_session.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "app/output/benchmark_output.h"
#include "app/output/claims_output.h"
#include "app/output/finding_advice.h"
#include "app/output/finding_output.h"
#include "app/output/scenario_report.h"
#include "app/output/summary_output.h"
#include "base/common/json_writer.h"
#include "base/os/clock.h"
#include "base/os/interrupt.h"
#include "base/os/os_error.h"
#include "node/catalog/needs.h"
#include "node/catalog/programs.h"
#include "node_check.h"
#include "search/campaign/claims/notes.h"
#include "search/campaign/claims/unchecked.h"
#include "search/conformance/diagnosis.h"
#include "search/conformance/guide.h"
#include "search/conformance/node_suite.h"
#include "search/triage/benchmark_file.h"
#include "search/triage/repro_command.h"

struct test_totals {
    const struct common_options *options;
    struct last_line line;
    struct progress_line progress;
    uint32_t setups, failed_setups;
    uint64_t ignored_harm;
    struct verdict service; /* It has the warnings of the benchmarks. */
    char last_reason[NODE_CHECK_TEXT_MAX];
};

struct test_failure {
    char path[PATH_MAX], place[NODE_CHECK_TEXT_MAX], reason[NODE_CHECK_TEXT_MAX];
    char command[NODE_CHECK_TEXT_MAX]; /* Replays the test; empty if the test was not saved. */
};

static void explain_failure(const struct common_options *o, const struct node_test *test,
                            struct test_failure *out) {
    const struct job_result *r = &test->result;
    struct text reason = text_begin(out->reason, sizeof out->reason);
    struct text place = text_begin(out->place, sizeof out->place);
    struct text command = text_begin(out->command, sizeof out->command);
    if (test->difference != NULL) {
        text_add(&reason, "nondeterminism: %s", test->difference);
        return;
    }
    if (!r->has_failed) {
        text_add(&reason,
                 "each run leaves %llu bytes allocated; stop() must free all memory of the node",
                 (unsigned long long)r->leaked_bytes);
        return;
    }
    bool is_saved = node_test_save(test, o->out_dir, out->path);
    struct batch_result result = {.failure = r};
    struct scenario_report report = {
        .path = is_saved ? out->path : test->name, .job = &test->job, .result = &result};
    scenario_explain(&report, &reason);
    scenario_place(&report, &place);
    if (!is_saved) return;
    text_add_quoted(&command, o->program);
    text_add(&command, " replay ");
    text_add_quoted(&command, out->path);
    program_add_option(&command);
    repro_add_relaxations(o, &command);
    text_add(&command, " --trace");
}

static void print_known_line(const struct common_options *o, const struct job_result *r) {
    struct finding_known known;
    if (!finding_has_known_file(o->campaign.known) || !r->has_finding) return;
    finding_relate_in(o->campaign.known, &r->outcome, NULL, &known);
    finding_print_known("      ", &known);
}

/* Several tests often fail for the same reason, which is printed once. */
static void print_failure(const struct common_options *o, const struct node_test *test,
                          const struct test_failure *f, struct test_totals *totals) {
    bool is_first = totals->line.failed == 1 && test->verdict == NODE_TEST_FAILED;
    if (!is_first && strcmp(f->reason, totals->last_reason) == 0) {
        printf("      as above\n");
        return;
    }
    memcpy(totals->last_reason, f->reason, sizeof f->reason);
    if (f->place[0] != 0) output_line(stdout, "      ", f->place);
    enum wording wording = wording_of(test->job.impl->name);
    advice_print_line(wording, "      ", f->reason);
    if (is_first) finding_print_backtrace(test->result.description.backtrace, false);
    if (test->hint != NULL) advice_print_line(wording, "      hint: ", test->hint);
    if (test->result.play.outcome == PLAY_VIOLATED)
        advice_print_way_out(wording, "      note: ", &test->result.play.violation);
    if (f->command[0] != 0) printf("      reproduce: %s\n", f->command);
    if (f->command[0] != 0 && test->verdict == NODE_TEST_FAILED && test->difference == NULL)
        advice_print_keep("      ", o->program, f->path);
    if (test->difference == NULL) print_known_line(o, &test->result);
}

static bool report_test(void *context, struct node_test *test) {
    struct test_totals *totals = context;
    const struct common_options *o = totals->options;
    static const struct {
        const char *label, *json;
        enum output_style style;
    } verdicts[] = {[NODE_TEST_PASSED] = {"ok", "held", STYLE_GOOD},
                    [NODE_TEST_FAILED] = {"FAIL", "failed", STYLE_BAD},
                    [NODE_TEST_UNSUPPORTED] = {"skip", "not supported", STYLE_PLAIN}};
    static struct test_failure f;
    bool has_failed = test->verdict == NODE_TEST_FAILED;
    bool has_signature = has_failed && test->difference == NULL;
    const struct known_entry *known =
        has_signature ? node_check_accept_known(o, &test->result) : NULL;
    totals->line.passed += test->verdict == NODE_TEST_PASSED;
    totals->line.failed += has_failed && known == NULL;
    totals->line.known += known != NULL;
    totals->line.skipped += test->verdict == NODE_TEST_UNSUPPORTED;
    totals->ignored_harm += test->result.ignored_harm;
    totals->setups += test->setup != NODE_SETUP_NONE;
    totals->failed_setups += test->setup == NODE_SETUP_FAILED;
    bool is_first = has_failed && known == NULL && totals->line.failed == 1;
    if (is_first && !diagnosis_add_hint(test)) return false;
    bool has_reason = has_failed || test->setup == NODE_SETUP_FAILED;
    if (has_reason) explain_failure(o, test, &f);
    progress_line_clear(&totals->progress);
    if (o->format == OUTPUT_JSON) {
        struct json_writer w = json_begin_line(stdout, "situation");
        json_put_string(&w, "shows", test->description);
        json_put_string(&w, "answer", verdicts[test->verdict].json);
        json_put_string(&w, "reason", has_reason ? f.reason : NULL);
        json_put_string(&w, "needs", test->missing);
        json_put_string(&w, "hint", test->hint);
        scenario_put_signature(&w, has_signature ? &test->result : NULL);
        json_put_string(&w, "known", known != NULL ? known->reason : NULL);
        json_put_string(&w, "again", has_reason && f.command[0] != 0 ? f.command : NULL);
        json_end_line(&w);
    } else if (known != NULL) {
        if (o->is_verbose) printf("known %s\n", test->description);
    } else if (has_failed || o->is_verbose) {
        printf("%s%-4s%s  %s", output_style(stdout, verdicts[test->verdict].style),
               verdicts[test->verdict].label, output_style(stdout, STYLE_PLAIN), test->description);
        if (test->missing != NULL) printf(": needs %s", test->missing);
        putchar('\n');
        if (has_reason) print_failure(o, test, &f, totals);
    }
    fflush(stdout);
    node_check_show_progress(&totals->progress, &totals->line);
    return true;
}

static void write_command(const struct common_options *o, const char *command,
                          const struct node_impl *impl, char out[NODE_CHECK_TEXT_MAX]) {
    struct text t = text_begin(out, NODE_CHECK_TEXT_MAX);
    text_add_quoted(&t, o->program);
    text_add(&t, " %s ", command);
    text_add_quoted(&t, impl->name);
    repro_add_relaxations(o, &t);
}

static enum level level_of(const struct common_options *o, const struct node_impl *impl) {
    return needs_level(impl, &(struct cluster_config){.observe = o->observe});
}

static void add_poor_service(const struct common_options *o,
                             const struct benchmark benchmarks[BENCHMARK_COUNT],
                             struct verdict *v) {
    const uint64_t heartbeat_us = benchmark_timing(o->campaign.impl).heartbeat_us;
    for (size_t i = 0; i < SERVICE_COMPARISON_COUNT; i++) {
        struct poor_service service;
        if (!service_is_poor(benchmarks, i, heartbeat_us, &service)) continue;
        char *again = benchmark_save(o, service.benchmark, service.seed);
        benchmark_add_poor_service(&service, again, v);
        free(again);
    }
}

/* A failed test often explains poor service, and a node that fails most tests would only run into the limits of the
 * benchmarks. Returns false after Ctrl-C, or with os_error set. */
static bool run_benchmarks(struct test_totals *totals, const struct node_impl *impl) {
    enum { SEEDS = 4 }; /* With all benchmarks, they take about as long as the tests. */
    struct benchmark benchmarks[BENCHMARK_COUNT] = {0};
    struct common_options o = *totals->options;
    const bool compares = totals->line.failed == 0 && totals->line.passed > 0;
    const bool prints =
        o.is_verbose && o.format == OUTPUT_TEXT && totals->line.failed < totals->line.passed;
    campaign_set_node(&o.campaign, impl);
    if (compares) service_want_seeds(benchmarks, SEEDS);
    for (size_t i = 0; i < BENCHMARK_COUNT && prints; i++) benchmarks[i].seeds_wanted = SEEDS;
    if (!benchmarks_run(&o.campaign, benchmarks)) return false;
    if (compares) add_poor_service(&o, benchmarks, &totals->service);
    if (!prints) return true;
    putchar('\n');
    benchmarks_print(stdout, benchmarks);
    return true;
}

static void print_untested(const struct common_options *o, const struct node_impl *impl) {
    char command[NODE_CHECK_TEXT_MAX];
    guide_print(stdout, impl, level_of(o, impl));
    unchecked_write_faults(stdout, &(struct campaign){.impl = impl});
    write_command(o, "check-node --propose", impl, command);
    if (node_facts(impl)->has_declarations)
        printf("to find the flags that need no code: %s\n", command);
}

static void print_next(const struct common_options *o, const struct node_impl *impl) {
    char command[NODE_CHECK_TEXT_MAX], advice[2 * NODE_CHECK_TEXT_MAX];
    struct text t = text_begin(advice, sizeof advice);
    write_command(o, "check-node --propose", impl, command);
    guide_add_next(&t, impl, level_of(o, impl), command);
    write_command(o, "run --node", impl, command);
    output_line(stdout, "next: ", t.length > 0 ? advice : command);
}

static enum exit_code report_service(const struct common_options *o, struct test_totals *totals) {
    struct verdict *v = &totals->service;
    if (v->notice_count == 0) return EXIT_PASSED;
    verdict_conclude(v, o->warnings_are_errors);
    summary_print(NULL, v, &(struct summary_options){.format = o->format, .is_quiet = true});
    const enum exit_code code = v->code;
    totals->line.errors += summary_last_line(NULL, v).errors;
    verdict_free(v);
    return code;
}

static enum exit_code conclude_tests(const struct common_options *o, struct test_totals *totals) {
    char text[NODE_CHECK_TEXT_MAX];
    if (totals->line.failed > 0) return EXIT_VIOLATED;
    const enum exit_code code = report_service(o, totals);
    if (2 * totals->failed_setups <= totals->setups) return code;
    snprintf(text, sizeof text,
             "%u of %u tests could not be set up, so the node is mostly untested; -v shows why",
             totals->failed_setups, totals->setups);
    return node_check_report_untested(o, &totals->line, text);
}

enum exit_code conformance_session_run(const struct common_options *o,
                                       const struct node_impl *impl) {
    const struct subject node = node_check_subject(o, impl);
    struct test_totals totals = {.options = o};
    double start = clock_seconds();
    progress_line_begin(&totals.progress);
    bool is_done = node_tests_run(node_suite, &node, o->campaign.workers, report_test, &totals);
    progress_line_clear(&totals.progress);
    is_done = is_done && run_benchmarks(&totals, impl);
    if (!is_done) {
        os_error_print("run the conformance test");
        return interrupt_signal ? EXIT_INTERRUPTED : EXIT_INTERNAL;
    }
    totals.line.seconds = clock_seconds() - start;
    if (o->format != OUTPUT_TEXT) return conclude_tests(o, &totals);
    if (o->is_verbose || totals.line.failed > 0) putchar('\n');
    struct verdict notes = {0};
    notes_add_options(&notes, &o->campaign, o->campaign.known, o->is_verbose);
    notes_add_ignored_harm(&notes, totals.ignored_harm);
    struct output_buffer lines;
    FILE *out = output_buffer_begin(&lines);
    summary_print_known(out, o->campaign.known);
    claims_print_notes(out, &notes);
    output_buffer_print(&lines, stdout);
    verdict_free(&notes);
    if (o->is_verbose) print_untested(o, impl);
    enum exit_code code = conclude_tests(o, &totals);
    last_line_print(&totals.line);
    if (code == EXIT_PASSED) print_next(o, impl);
    if (totals.line.failed > 1)
        puts("next: fix the first failure, which often explains the others");
    return code;
}
