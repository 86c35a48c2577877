/* github.c - writes workflow commands, and Markdown for the step summary. */
#include "github.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "app/output/report/report_events.h"
#include "differential_output.h"
#include "finding_advice.h"
#include "run/scenario/scenario_file.h"
#include "run/scenario/setup.h"

bool github_is_wanted(bool is_requested) {
    const char *actions = getenv("GITHUB_ACTIONS");
    return is_requested || (actions != nullptr && strcmp(actions, "true") == 0);
}

/* ---- annotations ---- */

struct annotation {
    const char *title, *text;
    const char *file; /* nullptr: it is about no file. */
    uint32_t line, column;
    bool is_warning;
};

/* Within a property, a colon and a comma have a meaning, too. */
static void write_escaped(FILE *out, const char *text, bool is_property) {
    for (; *text != 0; text++) {
        bool is_special = strchr("%\r\n", *text) != nullptr;
        if (is_property && strchr(":,", *text) != nullptr) is_special = true;
        if (is_special) fprintf(out, "%%%02X", (unsigned char)*text);
        else fputc(*text, out);
    }
}

/* GitHub reads both streams; with JSON, standard output is for another program. */
static void annotate(enum output_format format, const struct annotation *a) {
    FILE *out = format == OUTPUT_JSON ? stderr : stdout;
    /* A command must start a line, and a node may have left its last line unterminated. */
    fputs(a->is_warning ? "\n::warning " : "\n::error ", out);
    if (a->file != nullptr) {
        fputs("file=", out);
        write_escaped(out, a->file, true);
        fprintf(out, ",line=%u,col=%u,", a->line, a->column);
    }
    fputs("title=", out);
    write_escaped(out, a->title, true);
    fputs("::", out);
    write_escaped(out, a->text, false);
    fputc('\n', out);
    fflush(out);
}

/* ---- the summary of the step ---- */

/* nullptr: there is none. */
static FILE *open_summary(void) {
    const char *path = getenv("GITHUB_STEP_SUMMARY");
    return path == nullptr || path[0] == 0 ? nullptr : fopen(path, "a");
}

/* The fence is longer than any run of backticks in the text, so that the text cannot close it. */
static void write_block(FILE *out, const char *language, const char *text) {
    size_t length = strlen(text), fence = 3;
    for (const char *at = strchr(text, '`'); at != nullptr; at = strchr(at, '`')) {
        size_t run = strspn(at, "`");
        if (run >= fence) fence = run + 1;
        at += run;
    }
    fputc('\n', out);
    for (size_t i = 0; i < fence; i++) fputc('`', out);
    fprintf(out, "%s\n%s%s", language, text, length > 0 && text[length - 1] != '\n' ? "\n" : "");
    for (size_t i = 0; i < fence; i++) fputc('`', out);
    fputc('\n', out);
}

/* Characters that Markdown would interpret become character references. */
static void write_inline(FILE *out, const char *text) {
    for (; *text != 0; text++)
        if ((unsigned char)*text < ' ' || strchr("\\`*_~[]<>&$", *text) != nullptr)
            fprintf(out, "&#%d;", *text);
        else fputc(*text, out);
}

/* Draws the scenario, unless it is too long. */
static void draw(FILE *out, const struct scenario *s, const struct node_impl *impl, uint64_t seed) {
    struct report_run run = {
        .run = {.impl = impl, .scenario = s, .seed = seed, .enabled = CHECK_ALL}};
    char *diagram = report_draw(&run);
    if (diagram != nullptr) write_block(out, "mermaid", diagram);
    free(diagram);
}

static void draw_file(FILE *out, const char *path, const struct node_impl *impl) {
    struct scenario s;
    if (!scenario_load(path, &s, stderr)) return;
    draw(out, &s, impl, setup_seed(&s));
    scenario_free(&s);
}

/* ---- failures ---- */

/* The diagram and the scenario are those of the shrunk run, which numbers its nodes and steps anew. */
static void add_failure(struct text *t, const struct finding *f) {
    const struct signature *shrunk = f->shrunk.failure;
    const struct violation *v = finding_violation(f);
    const uint64_t step = shrunk != nullptr ? v->step : f->outcome.result.steps;
    if (step != 0) text_add(t, "step %" PRIu64 ": ", step);
    text_add(t, "%s", shrunk != nullptr ? shrunk->sentence : outcome_describe(&f->outcome).message);
    finding_add_evidence(t, v);
    if (advice_cause(v) != nullptr) text_add(t, "\n  " CAUSE_LABEL "%s", advice_cause(v));
    if (finding_nondeterminism(f) != nullptr)
        nondeterminism_add_lines(t, finding_nondeterminism(f), "\n");
    if (f->again != nullptr) text_add(t, "\nreproduce: %s", f->again);
}

static void summarize_finding(const char *title, const char *words, const struct finding *f) {
    FILE *out = open_summary();
    if (out == nullptr) return;
    fprintf(out, "\n### %s\n", title);
    write_block(out, "text", words);
    if (f->scenario != nullptr) draw_file(out, f->scenario, f->impl);
    char *abridged = f->shrunk.text != nullptr ? finding_abridge(f->shrunk.text) : nullptr;
    if (abridged != nullptr) write_block(out, "text", abridged);
    free(abridged);
    fclose(out);
}

void github_show_finding(uint64_t nth, const struct finding *f) {
    if (nth > GITHUB_ANNOTATIONS_MAX && f->scenario == nullptr) return;
    char title[200], words[OUTPUT_COMMAND_MAX];
    snprintf(title, sizeof title, "%s, seed %" PRIu64, outcome_describe(&f->outcome).outcome,
             f->outcome.seed);
    struct text t = text_begin(words, sizeof words);
    add_failure(&t, f);
    summarize_finding(title, words, f);
    char *actions = f->shrunk.text != nullptr ? finding_actions(f->shrunk.text) : nullptr;
    if (actions != nullptr) text_add(&t, "\nshrunk scenario:\n%s", actions);
    free(actions);
    annotate(f->options->format, &(struct annotation){.title = title, .text = words});
}

void github_show_scenario(enum output_format format, uint64_t nth,
                          const struct scenario_report *report) {
    if (nth > GITHUB_ANNOTATIONS_MAX) return;
    const struct job_result *r = report->result->failure;
    const struct scenario *s = report->job->scenario;
    const struct statement *statement = &s->statements[r->play.statement];
    char text[1024], place[8400];
    struct text t = text_begin(text, sizeof text);
    scenario_explain(report, &t);
    annotate(format, &(struct annotation){.title = scenario_outcome(r),
                                          .text = text,
                                          .file = report->path,
                                          .line = statement->line,
                                          .column = statement->column});
    FILE *out = open_summary();
    if (out == nullptr) return;
    t = text_begin(place, sizeof place);
    scenario_place(report, &t);
    fputs("\n### ", out);
    write_inline(out, report->path);
    fprintf(out, ": %s\n", scenario_outcome(r));
    write_block(out, "text", place);
    write_block(out, "text", text);
    draw(out, s, report->job->impl, r->seed);
    fclose(out);
}

void github_show_merged(enum output_format format, const char *signature, const char *text,
                        const char *again) {
    char words[OUTPUT_COMMAND_MAX];
    struct text t = text_begin(words, sizeof words);
    text_add(&t, "%s", text);
    if (again != nullptr) text_add(&t, "\n%s", again);
    annotate(format, &(struct annotation){.title = signature, .text = words});
}

void github_show_differential(const struct differential *d) {
    struct output_buffer text;
    FILE *out = open_summary();
    if (out == nullptr) return;
    differential_print(output_buffer_begin(&text), d, true);
    char *tables = output_buffer_end(&text);
    fputs("\n### Comparison with the base\n", out);
    write_block(out, "text", tables + 1); /* They begin with an empty line. */
    free(tables);
    fclose(out);
}

void github_show_notice(enum output_format format, const struct notice *notice) {
    bool is_warning = notice->code == EXIT_PASSED;
    annotate(format, &(struct annotation){
                         .title = notice->kind, .text = notice->text, .is_warning = is_warning});
    FILE *out = open_summary();
    if (out == nullptr) return;
    fprintf(out, "\n### %s: %s\n", is_warning ? "warning" : "error", notice->kind);
    write_block(out, "text", notice->text);
    fclose(out);
}
