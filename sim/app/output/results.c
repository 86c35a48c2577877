/* results.c - hands all that a search emits to the printer of each format. */
#include "results.h"

#include <signal.h>

#include "app/output/json/json_printer.h"
#include "app/output/report/html_printer.h"
#include "app/output/text/last_line.h"
#include "app/output/text/text_printer.h"
#include "base/os/interrupt.h"
#include "github.h"
#include "junit.h"

constexpr int FORMATS_MAX = 3;

static const struct format *formats[FORMATS_MAX + 1]; /* nullptr follows the last one. */
static bool has_ended;

#define EMIT(event, ...)                                                                           \
    for (const struct format **each = formats; *each != nullptr; each++)                           \
        if ((*each)->event != nullptr) (*each)->event(__VA_ARGS__)

static void emit_test(const struct test *test) {
    EMIT(test, test);
    fflush(stdout);
}

static void emit_search(const struct finding *f) { EMIT(search, f); }

static void emit_finding(const struct finding *f) {
    EMIT(finding, f);
    fflush(stdout);
    if (ferror(stdout)) interrupt_signal = SIGPIPE; /* The reader of the output is gone. */
}

static void emit_unreproduced(const struct unreproduced_input *input) { EMIT(unreproduced, input); }

static void emit_merged(const struct merged_group *group) { EMIT(merged, group); }

/* The last line reports an interruption, which after a closed pipe must not print anything. */
void results_add_notices(struct verdict *v) {
    struct store_error error;
    has_ended = true;
    if (!junit_save(v, &error)) verdict_add(v, EXIT_INTERNAL, "output", "--junit: %s", error.text);
    for (size_t i = 0; i < v->notice_count; i++) {
        if (v->notices[i].code == EXIT_INTERRUPTED) continue;
        EMIT(notice, &v->notices[i]);
    }
}

static void emit_summary(const struct summary *summary, struct verdict *v) {
    const char *overview = html_save_overview(summary, v);
    EMIT(totals, summary, v, overview);
    results_add_notices(v);
    EMIT(end, summary, v);
    fflush(stdout);
}

const struct printer *results_begin(struct printing choices) {
    static struct printer printer = {.test = emit_test,
                                     .search = emit_search,
                                     .draw = html_draw_finding,
                                     .finding = emit_finding,
                                     .unreproduced = emit_unreproduced,
                                     .merged = emit_merged,
                                     .summary = emit_summary};
    const bool is_json = choices.format == OUTPUT_JSON;
    const struct format **next = formats;
    printing = choices;
    *next++ = is_json ? &json_format : &text_format;
    if (choices.options->junit != nullptr) *next++ = &junit_format;
    if (github_is_wanted(choices.is_github)) *next = &github_format;
    printer.trace_format = is_json                    ? TRACE_JSON
                           : output_has_color(stdout) ? TRACE_COLOR
                                                      : TRACE_TEXT;
    printer.shows_conditions = is_json || choices.is_verbose;
    printer.shows_time_use = choices.is_verbose;
    return &printer;
}

enum exit_code results_end_without_counts(struct verdict *v) {
    results_add_notices(v);
    verdict_free(v);
    return v->code;
}

enum exit_code results_end(struct verdict *v) {
    results_add_notices(v);
    if (printing.format == OUTPUT_TEXT && !printing.options->is_quiet) last_line_print(v);
    verdict_free(v);
    return v->code;
}

/* The command has printed the cause, which may be that JUnit's file must not be replaced. */
void results_complete(enum exit_code code) {
    struct verdict v = {0};
    if (has_ended || code == EXIT_PASSED) return;
    verdict_add(&v, code, "unfinished", "raftsim has ended with status %d before it had a result",
                (int)code);
    (void)junit_save(&v, &(struct store_error){0});
    if (printing.format == OUTPUT_JSON && code != EXIT_INTERRUPTED) json_put_notice(v.notices);
    verdict_free(&v);
}
