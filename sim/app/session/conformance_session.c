/* conformance_session.c - explains the failed conformance tests, and suggests the next step. */
#include "conformance_session.h"

#include <limits.h>
#include <string.h>

#include "app/output/benchmark_output.h"
#include "app/output/claims_output.h"
#include "app/output/finding_advice.h"
#include "app/output/results.h"
#include "app/output/summary_output.h"
#include "node/catalog/needs.h"
#include "node/catalog/programs.h"
#include "search/campaign/claims/unchecked.h"
#include "search/conformance/guide.h"
#include "search/triage/repro_command.h"

constexpr int TEST_TEXT_MAX = 4000 + NODE_NAME_SIZE;

struct test_failure {
    char path[PATH_MAX], place[TEST_TEXT_MAX], reason[TEST_TEXT_MAX];
    char command[TEST_TEXT_MAX]; /* Replays the test; empty if the test was not saved. */
};

static void explain_failure(const struct common_options *o, const struct node_test *test,
                            struct test_failure *out) {
    const struct job_result *r = &test->result;
    struct text reason = text_begin(out->reason, sizeof out->reason);
    struct text place = text_begin(out->place, sizeof out->place);
    struct text command = text_begin(out->command, sizeof out->command);
    if (test->difference != nullptr) {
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
    finding_relate_in(o->campaign.known, &r->outcome, nullptr, &known);
    finding_print_known("      ", &known);
}

/* Several tests often fail for the same reason, which is printed once. */
static void print_failure(const struct common_options *o, const struct node_test *test,
                          const struct test_failure *f, uint64_t failures) {
    static char last_reason[TEST_TEXT_MAX];
    bool is_first = failures == 1 && test->verdict == NODE_TEST_FAILED;
    if (!is_first && strcmp(f->reason, last_reason) == 0) {
        printf("      as above\n");
        return;
    }
    memcpy(last_reason, f->reason, sizeof f->reason);
    if (f->place[0] != 0) output_line(stdout, "      ", f->place);
    enum wording wording = wording_of(test->job.impl->name);
    advice_print_line(wording, "      ", f->reason);
    if (is_first) finding_print_backtrace(test->result.description.backtrace, false);
    if (test->hint != nullptr) advice_print_line(wording, "      hint: ", test->hint);
    if (test->result.play.outcome == PLAY_VIOLATED)
        advice_print_way_out(wording, "      note: ", &test->result.play.violation);
    if (f->command[0] != 0) printf("      reproduce: %s\n", f->command);
    if (f->command[0] != 0 && test->verdict == NODE_TEST_FAILED && test->difference == nullptr)
        advice_print_keep("      ", o->program, f->path);
    if (test->difference == nullptr) print_known_line(o, &test->result);
}

static void print_test(const struct node_check *c, const struct node_test *test,
                       const struct known_entry *known) {
    const struct common_options *o = c->options;
    static const struct {
        const char *label, *json;
        enum output_style style;
    } verdicts[] = {[NODE_TEST_PASSED] = {"ok", "held", STYLE_GOOD},
                    [NODE_TEST_FAILED] = {"FAIL", "failed", STYLE_BAD},
                    [NODE_TEST_UNSUPPORTED] = {"skip", "not supported", STYLE_PLAIN}};
    static struct test_failure f;
    bool has_failed = test->verdict == NODE_TEST_FAILED;
    bool has_signature = has_failed && test->difference == nullptr;
    bool has_reason = has_failed || test->setup == NODE_SETUP_FAILED;
    if (has_reason) explain_failure(o, test, &f);
    if (o->format == OUTPUT_JSON) {
        struct json_writer w = json_begin_line(stdout, "situation");
        json_put_string(&w, "shows", test->description);
        json_put_string(&w, "answer", verdicts[test->verdict].json);
        json_put_string(&w, "reason", has_reason ? f.reason : nullptr);
        json_put_string(&w, "needs", test->missing);
        json_put_string(&w, "hint", test->hint);
        scenario_put_signature(&w, has_signature ? &test->result : nullptr);
        json_put_string(&w, "known", known != nullptr ? known->reason : nullptr);
        json_put_string(&w, "again", has_reason && f.command[0] != 0 ? f.command : nullptr);
        json_end_line(&w);
    } else if (known != nullptr) {
        if (o->is_verbose) printf("known %s\n", test->description);
    } else if (has_failed || o->is_verbose) {
        printf("%s%-4s%s  %s", output_style(stdout, verdicts[test->verdict].style),
               verdicts[test->verdict].label, output_style(stdout, STYLE_PLAIN), test->description);
        if (test->missing != nullptr) printf(": needs %s", test->missing);
        putchar('\n');
        if (has_reason) print_failure(o, test, &f, c->verdict.counts.failed);
    }
    fflush(stdout);
}

static void write_command(const struct common_options *o, const char *command,
                          const struct node_impl *impl, char out[TEST_TEXT_MAX]) {
    struct text t = text_begin(out, TEST_TEXT_MAX);
    text_add_quoted(&t, o->program);
    text_add(&t, " %s ", command);
    text_add_quoted(&t, impl->name);
    repro_add_relaxations(o, &t);
}

static enum level level_of(const struct common_options *o, const struct node_impl *impl) {
    return needs_level(impl, &(struct cluster_config){.observe = o->observe});
}

static void print_untested(const struct common_options *o, const struct node_impl *impl) {
    char command[TEST_TEXT_MAX];
    guide_print(stdout, impl, level_of(o, impl));
    unchecked_write_faults(stdout, &(struct campaign){.impl = impl});
    write_command(o, "check-node --propose", impl, command);
    if (node_facts(impl)->has_declarations)
        printf("to find the flags that need no code: %s\n", command);
}

static void print_next(const struct common_options *o, const struct node_impl *impl) {
    char command[TEST_TEXT_MAX], advice[2 * TEST_TEXT_MAX];
    struct text t = text_begin(advice, sizeof advice);
    write_command(o, "check-node --propose", impl, command);
    guide_add_next(&t, impl, level_of(o, impl), command);
    write_command(o, "run --node", impl, command);
    output_line(stdout, "next: ", t.length > 0 ? advice : command);
}

static void print_totals(const struct node_check *c) {
    const struct common_options *o = c->options;
    if (c->has_benchmarks) {
        putchar('\n');
        benchmarks_print(stdout, c->benchmarks);
    }
    if (o->is_verbose || c->verdict.counts.failed > 0) putchar('\n');
    struct output_buffer lines;
    FILE *out = output_buffer_begin(&lines);
    summary_print_known(out, o->campaign.known);
    claims_print_notes(out, &c->verdict);
    output_buffer_print(&lines, stdout);
    if (o->is_verbose) print_untested(o, o->campaign.impl);
}

void conformance_session_run(struct node_check *c) {
    const struct common_options *o = c->options;
    c->print_test = print_test;
    c->printer = &results_of_others;
    node_check_conformance(c);
    if (o->format == OUTPUT_TEXT) print_totals(c);
    results_add_notices(o, &c->verdict);
    results_print_last_line(o, &c->verdict);
    if (o->format != OUTPUT_TEXT) return;
    if (c->verdict.code == EXIT_PASSED) print_next(o, o->campaign.impl);
    if (c->verdict.counts.failed > 1)
        puts("next: fix the first failure, which often explains the others");
}
