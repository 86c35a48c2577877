/* text_printer.c - chooses the text for each thing that a search emits. */
#include "text_printer.h"

#include <inttypes.h>
#include <string.h>

#include "app/output/claims_output.h"
#include "check_output.h"
#include "exploration_output.h"
#include "finding_output.h"
#include "last_line.h"
#include "search/judge/shard_merge.h"
#include "search/triage/failing_input.h"
#include "search/triage/finding_known.h"
#include "summary_output.h"
#include "test_output.h"

static void text_put_test(const struct test *test) {
    switch (test->kind) {
    case TEST_SCENARIO: scenario_print_result(test); return;
    case TEST_CONFORMANCE: conformance_print_test(test); return;
    case TEST_KNOWN_BUG: known_bug_print_test(test); return;
    case TEST_SAVED_RUN: saved_run_print_result(test); return;
    }
}

/* The search may take a minute, and the user can already read the code. */
static void text_put_search(const struct finding *f) {
    if (printing.options->is_quiet) return;
    fflush(stdout);
    output_remark("searching for the harm of the suspect %s: %s",
                  outcome_run_end(&f->outcome, true).signature, f->outcome.result.violation.text);
}

static void text_put_finding(const struct finding *f) {
    if (!f->is_repeat) finding_print(f);
}

static void text_put_unreproduced(const struct unreproduced_input *input) {
    const struct fuzzer *fuzzer = input->fuzzer;
    char causes[2 * OUTPUT_TEXT_MAX];
    struct text t = text_begin(causes, sizeof causes);
    output_printable(stdout, input->path);
    fputs(": not reproduced: the fuzz target failed at this input", stdout);
    if (fuzzer->signature[0] != 0) fputs(" with ", stdout);
    output_printable(stdout, fuzzer->signature);
    if (input->replay.signature[0] != 0)
        output_line(stdout, ", but its replay failed with ", input->replay.signature);
    else puts(", but its replay passed");
    output_lines(stdout, "the target's failure", fuzzer->failure);
    if (input->replays == 0) return;
    if (input->do_replays_differ)
        printf("  diagnosis: the run differs between processes; it failed in %u of %u\n",
               input->failures, input->replays);
    else
        printf("  diagnosis: in %u new processes the replay was identical. State may leak from the "
               "target's earlier inputs, or it may have run out of memory or time\n",
               input->replays);
    nondeterminism_add_causes(&t, input->do_replays_differ ? CAUSE_PROCESS : CAUSE_UNKNOWN,
                              input->language);
    output_line(stdout, "  ", causes);
}

static void text_put_merged(const struct merged_group *group) {
    const struct merged_finding *f = group->example;
    struct finding_known known;
    const char *word = outcome_kind_name(f->outcome.kind);
    printf("\n%s", output_style(stdout, STYLE_BAD));
    if (strncmp(f->signature, word, strlen(word)) != 0) printf("%s ", word);
    output_printable(stdout, f->signature);
    printf("%s in %zu run%s, such as seed %" PRIu64 "\n", output_style(stdout, STYLE_PLAIN),
           group->count, plural(group->count), f->outcome.seed);
    output_line(stdout, "  ", f->text);
    output_lines(stdout, "earlier steps that may explain it", f->warnings);
    output_line(stdout, "  saved run: ", f->saved_run);
    output_line(stdout, "  reproduce: ", f->again);
    output_line(stdout, "  report:    ", f->report);
    merged_finding_relate(group->merge, f, &known);
    if (finding_has_known_file(group->merge->input->known)) finding_print_known("  ", &known);
    advice_print_explain(printing.options->program, f->signature);
    output_line(stdout, "  scenario:  ", group->scenario);
    finding_print_scenario(f->scenario);
}

static void text_put_totals(const struct summary *s, const struct verdict *v,
                            const char *overview) {
    const bool is_quiet = printing.options->is_quiet;
    if (s->kind == SUMMARY_SEEDS || s->kind == SUMMARY_MERGE) summary_print_seeds(s, v, overview);
    if (s->kind == SUMMARY_FUZZING && !s->is_empty && !is_quiet) summary_print_fuzzing(s, v);
    if (s->kind == SUMMARY_CONFORMANCE) conformance_print_totals(s, v);
    if (s->kind != SUMMARY_SCENARIOS && s->kind != SUMMARY_SAVED_RUN) return;
    if (!is_quiet) summary_print_known(stdout, s->campaign->known);
    claims_print_notes(stdout, v, printing.is_verbose);
}

static void text_put_notice(const struct notice *n) {
    fflush(stdout);
    if (n->code != EXIT_PASSED) output_line(stderr, "raftsim: ", n->text);
    else if (!n->is_shown) output_line(stdout, "warning: ", n->text);
}

static bool has_last_line(const struct summary *s, const struct verdict *v) {
    const struct verdict_counts *n = &v->counts;
    if (s->kind == SUMMARY_SCENARIOS && v->code == EXIT_INTERRUPTED) return true;
    if (printing.options->is_quiet || s->kind == SUMMARY_EXPLORATION) return false;
    if (s->is_empty) return s->kind == SUMMARY_MERGE;
    return s->kind != SUMMARY_SCENARIOS || n->passed + n->failed + n->known + n->skipped > 0 ||
           n->unreadable > 1;
}

static void text_put_end(const struct summary *s, const struct verdict *v) {
    const bool has_totals = !s->is_empty && !printing.options->is_quiet;
    if ((s->kind == SUMMARY_SEEDS || s->kind == SUMMARY_MERGE) && has_totals)
        summary_repeat_headline(s);
    if (s->kind == SUMMARY_EXPLORATION && has_totals) exploration_print(s->exploration);
    if (s->kind == SUMMARY_KNOWN_BUGS) known_bug_print_totals(s);
    if (has_last_line(s, v)) last_line_print(v);
    if (s->kind == SUMMARY_CONFORMANCE) conformance_print_next(s, v);
}

const struct format text_format = {.test = text_put_test,
                                   .search = text_put_search,
                                   .finding = text_put_finding,
                                   .unreproduced = text_put_unreproduced,
                                   .merged = text_put_merged,
                                   .totals = text_put_totals,
                                   .notice = text_put_notice,
                                   .end = text_put_end};
