/* results.c - hands each finding and the verdict to the writers of all formats. */
#include "results.h"

#include <signal.h>

#include "app/output/report/report_html.h"
#include "base/os/interrupt.h"
#include "finding_advice.h"
#include "github.h"
#include "last_line.h"
#include "run/scenario/file_list.h"

static struct junit junit;
static bool has_ended;

struct junit *results_junit(void) { return junit.cases != nullptr ? &junit : nullptr; }

void results_begin(const struct common_options *o, const char *suite) {
    if (o->junit != nullptr) junit_begin(&junit, suite);
}

/* ---- findings ---- */

static void write_report(struct finding *f, const struct shrink_input *run, const char *file) {
    char path[PATH_MAX];
    struct html_report report = {.run = {.run = *run, .program = f->options->program, .file = file},
                                 .shrunk = f->shrunk,
                                 .shrunk_file = f->scenario,
                                 .is_of_finding = true};
    path_beside(file, ".html", path, sizeof path);
    if (!interrupt_signal && html_report_save(&report, path)) finding_set(&f->report, path);
}

/* A finding that has files of its own is shown even if its signature is not new. */
static void show_seed(const struct finding *f, struct finding_row *example) {
    static uint64_t signatures;
    const struct common_options *o = f->options;
    const struct signature *shrunk = f->shrunk.failure;
    if (example != nullptr) {
        const struct outcome_text text = outcome_describe(&f->outcome);
        example->verdict = outcome_verdict(&f->outcome);
        finding_set(&example->message, shrunk != nullptr ? shrunk->sentence : text.message);
        finding_set(&example->cause, advice_cause(finding_violation(f)));
        finding_set(&example->again, f->again);
        finding_set(&example->report, f->report);
        finding_set(&example->scenario, f->shrunk.text);
        signatures++;
    }
    const bool is_shown = example != nullptr || f->saved_run != nullptr;
    if (is_shown || o->format == OUTPUT_JSON) finding_print(f);
    if (results_junit() != nullptr) junit_add_finding(&junit, f);
    if (is_shown && github_is_wanted(o->is_github)) github_show_finding(signatures, f);
    if (ferror(stdout)) interrupt_signal = SIGPIPE; /* The reader of the output is gone. */
}

static void show_other(const struct finding *f, struct finding_row *example) {
    (void)example;
    finding_print(f);
    if (results_junit() != nullptr) junit_add_fuzzed(&junit, f);
}

const struct finding_printer results_of_seeds = {write_report, show_seed},
                             results_of_others = {write_report, show_other};

/* ---- the verdict ---- */

void results_print_notice_json(const struct notice *n) {
    struct json_writer w = json_begin_line(stdout, n->code == EXIT_PASSED ? "warning" : "error");
    json_put_string(&w, "kind", n->kind);
    json_put_string(&w, "text", n->text);
    json_put_uint(&w, "exit", n->code);
    json_put_bool(&w, "of_totals", n->is_of_totals);
    json_end_line(&w);
}

static void print_notice(const struct notice *n, const struct common_options *o) {
    const bool is_warning = n->code == EXIT_PASSED;
    if (o->format == OUTPUT_JSON) results_print_notice_json(n);
    fflush(stdout);
    if (!is_warning) output_line(stderr, "raftsim: ", n->text);
    else if (!n->is_shown && o->format == OUTPUT_JSON)
        output_line(stderr, "raftsim: warning: ", n->text);
    else if (!n->is_shown) output_line(stdout, "warning: ", n->text);
    if (github_is_wanted(o->is_github)) github_show_notice(o->format, n);
}

static bool save_junit(const struct common_options *o, const struct verdict *v,
                       struct store_error *error) {
    if (o->junit == nullptr) return true;
    if (results_junit() == nullptr) junit_begin(&junit, "raftsim");
    junit_add_notices(&junit, v);
    return junit_end(&junit, o->junit, error);
}

/* The last line reports an interruption, which after a closed pipe must not print anything. */
void results_add_notices(const struct common_options *o, struct verdict *v) {
    struct store_error error;
    has_ended = true;
    if (!save_junit(o, v, &error))
        verdict_add(v, EXIT_INTERNAL, "output", "--junit: %s", error.text);
    for (size_t i = 0; i < v->notice_count; i++)
        if (v->notices[i].code != EXIT_INTERRUPTED) print_notice(&v->notices[i], o);
}

void results_print_last_line(const struct common_options *o, const struct verdict *v) {
    if (o->format == OUTPUT_TEXT && !o->is_quiet) last_line_print(v);
    fflush(stdout);
}

enum exit_code results_end_without_counts(const struct common_options *o, struct verdict *v) {
    results_add_notices(o, v);
    verdict_free(v);
    return v->code;
}

enum exit_code results_end(const struct common_options *o, struct verdict *v) {
    results_add_notices(o, v);
    results_print_last_line(o, v);
    verdict_free(v);
    return v->code;
}

/* The command has printed the cause, which may be that JUnit's file must not be replaced. */
void results_complete(const struct common_options *o, enum exit_code code) {
    struct verdict v = {0};
    if (has_ended || code == EXIT_PASSED) return;
    verdict_add(&v, code, "unfinished", "raftsim has ended with status %d before it had a result",
                (int)code);
    save_junit(o, &v, &(struct store_error){0});
    if (o->format == OUTPUT_JSON && code != EXIT_INTERRUPTED) results_print_notice_json(v.notices);
    verdict_free(&v);
}
