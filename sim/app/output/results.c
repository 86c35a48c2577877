/* results.c - hands each finding to the writers of all formats. */
#include "results.h"

#include <signal.h>

#include "app/output/report/report_html.h"
#include "base/os/interrupt.h"
#include "finding_advice.h"
#include "github.h"
#include "run/scenario/file_list.h"

static struct junit junit;

struct junit *results_junit(void) { return junit.cases != NULL ? &junit : NULL; }

void results_begin(const struct common_options *o, const char *suite) {
    if (o->junit != NULL) junit_begin(&junit, suite);
}

/* ---- findings ---- */

static void write_report(struct finding *f, const struct shrink_input *run, const char *file) {
    char path[PATH_MAX];
    struct html_report report = {.run = {.run = *run, .program = f->options->program, .file = file},
                                 .shrunk = f->shrunk,
                                 .shrunk_file = f->scenario};
    path_beside(file, ".html", path, sizeof path);
    if (!interrupt_signal && html_report_save(&report, path)) finding_set(&f->report, path);
}

/* A finding that has files of its own is shown even if its signature is not new. */
static void show_seed(const struct finding *f, struct finding_row *example) {
    static uint64_t signatures;
    const struct common_options *o = f->options;
    const struct signature *shrunk = f->shrunk.failure;
    if (example != NULL) {
        const struct outcome_text text = outcome_describe(&f->outcome);
        finding_set(&example->message, shrunk != NULL ? shrunk->sentence : text.message);
        finding_set(&example->cause, advice_cause(finding_violation(f)));
        finding_set(&example->again, f->again);
        finding_set(&example->report, f->report);
        finding_set(&example->scenario, f->shrunk.text);
        signatures++;
    }
    const bool is_shown = example != NULL || f->saved_run != NULL;
    if (is_shown || o->format == OUTPUT_JSON) finding_print(f);
    if (results_junit() != NULL) junit_add_finding(&junit, f);
    if (is_shown && github_is_wanted(o->is_github)) github_show_finding(signatures, f);
    if (ferror(stdout)) interrupt_signal = SIGPIPE; /* The reader of the output is gone. */
}

static void show_fuzzed(const struct finding *f, struct finding_row *example) {
    (void)example;
    finding_print(f);
    if (results_junit() != NULL) junit_add_fuzzed(&junit, f);
}

const struct finding_printer results_of_seeds = {write_report, show_seed},
                             results_of_fuzzer = {write_report, show_fuzzed};
