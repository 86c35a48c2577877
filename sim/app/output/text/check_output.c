/* check_output.c - explains the failed tests of a node, and suggests the next step. */
#include "check_output.h"

#include <inttypes.h>
#include <string.h>

#include "app/output/claims_output.h"
#include "app/output/format.h"
#include "benchmark_output.h"
#include "finding_output.h"
#include "node/catalog/needs.h"
#include "search/campaign/claims/unchecked.h"
#include "search/conformance/guide.h"
#include "search/conformance/known_bug.h"
#include "search/triage/finding_known.h"
#include "search/triage/repro_command.h"
#include "summary_output.h"

constexpr int TEST_TEXT_MAX = 4000 + NODE_NAME_SIZE;

/* ---- conformance tests ---- */

static void print_ways_on(const struct test *test) {
    const struct finding *f = test->finding;
    const enum wording wording = wording_of(f->run.impl->name);
    struct finding_known known;
    if (test->hint != nullptr) advice_print_line(wording, "      hint: ", test->hint);
    if (outcome_violation(&f->outcome)->is_found)
        advice_print_way_out(wording, "      note: ", &f->outcome.result.violation);
    if (test->again != nullptr) printf("      reproduce: %s\n", test->again);
    if (test->again != nullptr && test->end == TEST_FAILED)
        advice_print_keep("      ", f->options->program, test->path);
    if (!finding_has_known_file(f->campaign.known) || !test->result->has_finding) return;
    finding_relate_in(f, &known);
    finding_print_known("      ", &known);
}

/* Several tests often fail for the same reason, which is printed once. Only the first failure has all its details. */
static void print_test_failure(const struct test *test) {
    static char last_reason[TEST_TEXT_MAX];
    static bool has_failed;
    const struct finding *f = test->finding;
    char reason[TEST_TEXT_MAX], place[TEST_TEXT_MAX];
    struct text t = text_begin(reason, sizeof reason);
    test_explain(test, &t);
    const bool is_first = !has_failed && test->end == TEST_FAILED;
    has_failed |= is_first;
    if (!is_first && strcmp(reason, last_reason) == 0) {
        printf("      as above\n");
        return;
    }
    memcpy(last_reason, reason, sizeof reason);
    t = text_begin(place, sizeof place);
    if (test->reason == nullptr) test_place(test, &t);
    if (t.length > 0) output_line(stdout, "      ", place);
    advice_print_line(wording_of(f->run.impl->name), "      ", reason);
    if (f->warnings.list.count > 0) finding_print_details(f, "      ");
    if (is_first) finding_print_backtrace(f->description.backtrace, false);
    print_ways_on(test);
}

void conformance_print_test(const struct test *test) {
    const bool has_failed = test->end == TEST_FAILED, has_passed = test->end == TEST_PASSED;
    if (!has_failed && !printing.is_verbose) return;
    if (test->end == TEST_KNOWN) {
        printf("known %s\n", test->title);
        return;
    }
    printf("%s%-4s%s  %s",
           output_style(stdout, has_failed   ? STYLE_BAD
                                : has_passed ? STYLE_GOOD
                                             : STYLE_PLAIN),
           has_failed   ? "FAIL"
           : has_passed ? "ok"
                        : "skip",
           output_style(stdout, STYLE_PLAIN), test->title);
    if (test->missing != nullptr) printf(": needs %s", test->missing);
    putchar('\n');
    if (test->finding != nullptr) print_test_failure(test);
}

static void write_command(const char *command, const struct node_impl *impl,
                          char out[TEST_TEXT_MAX]) {
    const struct common_options *o = printing.options;
    struct text t = text_begin(out, TEST_TEXT_MAX);
    text_add_quoted(&t, o->program);
    text_add(&t, " %s ", command);
    text_add_quoted(&t, impl->name);
    repro_add_relaxations(o, &o->campaign.ignored, &t);
}

static enum level tested_level(const struct node_impl *impl) {
    return needs_level(impl, &(struct cluster_config){.observe = printing.options->observe});
}

static void print_untested(const struct node_impl *impl) {
    char command[TEST_TEXT_MAX];
    guide_print(stdout, impl, tested_level(impl));
    unchecked_write_faults(stdout, &(struct campaign){.impl = impl});
    write_command("check-node --propose", impl, command);
    if (node_facts(impl)->has_declarations)
        printf("to find the flags that need no code: %s\n", command);
}

void conformance_print_totals(const struct summary *s, const struct verdict *v) {
    if (s->benchmarks != nullptr && printing.is_verbose) {
        putchar('\n');
        benchmarks_print(stdout, s->benchmarks);
    }
    if (printing.is_verbose || v->counts.failed > 0) putchar('\n');
    struct output_buffer lines;
    FILE *out = output_buffer_begin(&lines);
    summary_print_known(out, s->campaign->known);
    claims_print_notes(out, v, printing.is_verbose);
    output_buffer_print(&lines, stdout);
    if (printing.is_verbose) print_untested(s->campaign->impl);
}

void conformance_print_next(const struct summary *s, const struct verdict *v) {
    const struct node_impl *impl = s->campaign->impl;
    char command[TEST_TEXT_MAX], advice[2 * TEST_TEXT_MAX];
    struct text t = text_begin(advice, sizeof advice);
    if (v->counts.failed > 1) puts("next: fix the first failure, which often explains the others");
    if (v->code != EXIT_PASSED) return;
    write_command("check-node --propose", impl, command);
    guide_add_next(&t, impl, tested_level(impl), command);
    write_command("run --node", impl, command);
    output_line(stdout, "next: ", t.length > 0 ? advice : command);
}

/* ---- known bugs ---- */

static bool has_printed_bug;

void known_bug_print_test(const struct test *test) {
    static const struct {
        const char *label;
        enum output_style style;
    } bug_labels[BUG_VERDICT_COUNT] = {[BUG_NOT_REPRODUCED] = {"not reproduced", STYLE_GOOD},
                                       [BUG_REPRODUCED] = {"reproduced", STYLE_BAD},
                                       [BUG_SUSPECTED] = {"suspected", STYLE_BAD},
                                       [BUG_INCONCLUSIVE] = {"inconclusive", STYLE_PLAIN}};
    static const char indent[] = "                ";
    const struct scenario *s = test->bug_scenario;
    const enum known_bug_verdict answer = test->bug->verdict;
    char reason[OUTPUT_COMMAND_MAX];
    struct text t = text_begin(reason, sizeof reason);
    if (!printing.is_verbose && !known_bug_has_failed(test->bug)) return;
    has_printed_bug = true;
    printf("%s%-14s%s  %s\n", output_style(stdout, bug_labels[answer].style),
           bug_labels[answer].label, output_style(stdout, STYLE_PLAIN), test->title);
    for (const struct statement *line = s->statements; line < s->statements + s->statement_count;
         line++)
        if (line->form == FORM_FOUND)
            printf("%s%s, %" PRIu64 ": %s\n", indent, scenario_text(s, line->name), line->count,
                   scenario_text(s, line->value));
    test_explain(test, &t);
    if (t.length > 0) output_line(stdout, indent, reason);
    if (test->finding != nullptr && test->finding->warnings.list.count > 0)
        finding_print_details(test->finding, indent);
    if (known_bug_has_failed(test->bug)) printf("%sreproduce: %s\n", indent, test->again);
    if (test->known != nullptr) output_line(stdout, "                known: ", test->known->reason);
}

void known_bug_print_totals(const struct summary *s) {
    const uint32_t *n = s->bugs;
    printf("%s%u known bugs: %u reproduced, ", has_printed_bug ? "\n" : "",
           n[BUG_REPRODUCED] + n[BUG_SUSPECTED] + n[BUG_NOT_REPRODUCED] + n[BUG_INCONCLUSIVE],
           n[BUG_REPRODUCED]);
    if (n[BUG_SUSPECTED] > 0) printf("%u suspected, ", n[BUG_SUSPECTED]);
    printf("%u not reproduced, %u inconclusive\n", n[BUG_NOT_REPRODUCED], n[BUG_INCONCLUSIVE]);
}
