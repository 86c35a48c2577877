/* command_check_machine.c - raftsim check-machine: runs the conformance tests of a state machine. */
#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "app/output/results.h"
#include "base/common/json_writer.h"
#include "base/os/clock.h"
#include "base/os/interrupt.h"
#include "commands.h"
#include "search/conformance/machine_suite.h"
#include "search/judge/other_verdicts.h"

constexpr int TESTS_MAX = 16;

struct test_outcome {
    const struct machine_test *test;
    const char *missing; /* Why it was skipped; nullptr: it was run. */
    struct machine_test_result result;
    const char *same_as; /* The first earlier test that failed for the same cause, or nullptr. */
};

static void print_json(const struct test_outcome *t) {
    bool has_failed = t->result.has_failed;
    struct json_writer w = json_begin_line(stdout, "machine-test");
    json_put_string(&w, "shows", t->test->description);
    json_put_string(&w, "answer",
                    t->missing != nullptr ? "not supported"
                    : has_failed          ? "failed"
                                          : "held");
    json_put_string(&w, "needs", t->missing);
    json_put_string(&w, "reason", has_failed ? t->result.text : nullptr);
    json_put_string(&w, "cause", has_failed ? t->result.cause : nullptr);
    json_put_string(&w, "same_as", t->same_as);
    json_end_line(&w);
}

static void print_text(const struct test_outcome *t) {
    bool has_failed = t->result.has_failed;
    enum output_style style = t->missing != nullptr ? STYLE_PLAIN
                              : has_failed          ? STYLE_BAD
                                                    : STYLE_GOOD;
    const char *word = t->missing != nullptr ? "skip" : has_failed ? "FAIL" : "ok";
    printf("%s%-4s%s  %s", output_style(stdout, style), word, output_style(stdout, STYLE_PLAIN),
           t->test->description);
    if (t->missing != nullptr) printf(": needs %s", t->missing);
    if (t->same_as != nullptr) printf(": same cause as above");
    putchar('\n');
    if (has_failed && t->same_as == nullptr) output_line(stdout, "      ", t->result.text);
}

static void print_next(const struct options *o) {
    char next[OUTPUT_TEXT_MAX];
    struct text t = text_begin(next, sizeof next);
    text_add_quoted(&t, o->common.program);
    text_add(&t, " run --machine ");
    text_add_quoted(&t, o->file);
    if (o->common.model != nullptr) {
        text_add(&t, " --model ");
        text_add_quoted(&t, o->common.model);
    }
    printf("next: %s\n", next);
}

static const char *find_same(const struct test_outcome *first, const struct test_outcome *t) {
    for (; first < t && t->result.has_failed; first++)
        if (strcmp(first->result.cause, t->result.cause) == 0) return first->test->description;
    return nullptr;
}

enum exit_code command_check_machine(const struct options *o) {
    struct shared_error error;
    struct test_outcome outcomes[TESTS_MAX] = {0};
    struct verdict v = {0};
    double start = clock_seconds();
    const struct machine_impl *impl = machine_open(o->file, &error);
    if (impl == nullptr) {
        fprintf(stderr, "raftsim: machine '%s': %s\n", o->file, error.text);
        return EXIT_USAGE;
    }
    const struct machine_impl *model =
        o->common.model != nullptr ? machine_open_model(o->common.model, &error) : nullptr;
    interrupt_catch();
    assert(machine_suite_count <= TESTS_MAX);
    for (struct test_outcome *t = outcomes; t < outcomes + machine_suite_count; t++) {
        t->test = &machine_suite[t - outcomes];
        t->missing = machine_test_missing(t->test, impl, model);
        fflush(stdout);
        if (t->missing == nullptr && !machine_test_run(t->test, impl, model, &t->result)) {
            verdict_add_abort(&v, "run the conformance test");
            break;
        }
        t->same_as = find_same(outcomes, t);
        (o->printing.format == OUTPUT_JSON ? print_json : print_text)(t);
        verdict_add_machine_test(&v, t->missing, &t->result);
    }
    v.counts.seconds = clock_seconds() - start;
    if (o->printing.format == OUTPUT_TEXT) putchar('\n');
    if (o->printing.format == OUTPUT_TEXT && v.code == EXIT_PASSED) print_next(o);
    return results_end(&v);
}
