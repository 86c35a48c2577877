/* github.c - writes workflow commands, and Markdown for the step summary. */
#include "github.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "app/output/report/report_events.h"
#include "app/output/text/finding_output.h"
#include "differential_output.h"
#include "finding_advice.h"
#include "finding_details.h"
#include "run/scenario/scenario_file.h"
#include "run/scenario/setup.h"
#include "search/judge/shard_merge.h"
#include "search/judge/summary.h"
#include "search/triage/test.h"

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
static void annotate(const struct annotation *a) {
    FILE *out = printing.format == OUTPUT_JSON ? stderr : stdout;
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

/* GitHub shows no more annotations per step than this. */
constexpr int ANNOTATIONS_MAX = 10;

static uint64_t shown_failures;

static void add_details(struct text *t, const struct finding *f) {
    const struct account run = finding_account(f);
    finding_add_details(t, f, &run, true);
    if (advice_cause(run.violation) != nullptr)
        text_add(t, "\n" CAUSE_LABEL "%s", advice_cause(run.violation));
    if (finding_nondeterminism(f) != nullptr)
        nondeterminism_add_lines(t, finding_nondeterminism(f), "\n");
    if (f->again != nullptr) text_add(t, "\nreproduce: %s", f->again);
}

static void summarize_finding(const char *title, const char *words, const struct finding *f) {
    FILE *out = open_summary();
    if (out == nullptr) return;
    fprintf(out, "\n### %s\n", title);
    write_block(out, "text", words);
    if (f->scenario != nullptr) draw_file(out, f->scenario, f->run.impl);
    char *abridged = f->shrunk.text != nullptr ? finding_abridge(f->shrunk.text) : nullptr;
    if (abridged != nullptr) write_block(out, "text", abridged);
    free(abridged);
    fclose(out);
}

/* Later findings are shown only if they have a shrunk scenario, as the first of each group has. */
static void github_put_finding(const struct finding *f) {
    static char words[2 * DETAILS_SIZE];
    if (f->is_repeat || (++shown_failures > ANNOTATIONS_MAX && f->scenario == nullptr)) return;
    const struct account run = finding_account(f);
    char title[200];
    struct text t = text_begin(title, sizeof title);
    text_add(&t, "%s, ", outcome_describe(&f->outcome).outcome);
    if (f->is_of_seed) text_add(&t, "seed %" PRIu64, f->outcome.seed);
    else text_add(&t, "%s", f->origin);
    t = text_begin(words, sizeof words);
    if (finding_preface(f) != nullptr) text_add(&t, "%s\n", finding_preface(f));
    if (run.step != 0) text_add(&t, "step %" PRIu64 ": ", run.step);
    text_add(&t, "%s", run.text);
    add_details(&t, f);
    summarize_finding(title, words, f);
    char *actions = f->shrunk.text != nullptr ? finding_actions(f->shrunk.text) : nullptr;
    if (actions != nullptr) text_add(&t, "\nshrunk scenario:\n%s", actions);
    free(actions);
    annotate(&(struct annotation){.title = title, .text = words});
}

static void summarize_test(const struct test *test, const char *text) {
    const struct finding *f = test->finding;
    char place[OUTPUT_COMMAND_MAX];
    struct text t = text_begin(place, sizeof place);
    FILE *out = open_summary();
    if (out == nullptr) return;
    test_place(test, &t);
    fputs("\n### ", out);
    write_inline(out, test->path);
    fprintf(out, ": %s\n", outcome_kind_name(f->outcome.kind));
    if (test->kind == TEST_SCENARIO || test->reason == nullptr) write_block(out, "text", place);
    write_block(out, "text", text);
    if (test->reason == nullptr) draw(out, test->job->scenario, test->job->impl, f->outcome.seed);
    fclose(out);
}

/* Only the user's scenarios are files of the repository. */
static void github_put_test(const struct test *test) {
    static char text[2 * DETAILS_SIZE];
    if (test->end != TEST_FAILED) return;
    if (test->kind == TEST_SAVED_RUN) github_put_finding(test->finding);
    if (test->kind == TEST_SAVED_RUN || ++shown_failures > ANNOTATIONS_MAX) return;
    const struct statement *statement = test_failed_statement(test);
    struct text t = text_begin(text, sizeof text);
    if (test->title != nullptr) text_add(&t, "%s: ", test->title);
    test_explain(test, &t);
    if (test->finding->warnings.list.count > 0) add_details(&t, test->finding);
    annotate(&(struct annotation){.title = outcome_kind_name(test->finding->outcome.kind),
                                  .text = text,
                                  .file = test->kind == TEST_SCENARIO ? test->path : nullptr,
                                  .line = statement->line,
                                  .column = statement->column});
    summarize_test(test, text);
}

/* Without a base, the shard has annotated the finding. With one, only the merge has the verdict. */
static void github_put_merged(const struct merged_group *group) {
    const struct merged_finding *f = group->example;
    char title[2 * OUTCOME_SIGNATURE_MAX], words[OUTPUT_COMMAND_MAX];
    if (!merge_has_base(group->merge)) return;
    snprintf(title, sizeof title, "%s %s", outcome_kind_name(f->outcome.kind), f->signature);
    struct text t = text_begin(words, sizeof words);
    text_add(&t, "%s", f->text != nullptr ? f->text : "");
    if (f->again != nullptr) text_add(&t, "\n%s", f->again);
    annotate(&(struct annotation){.title = title, .text = words});
}

/* The step summary gets the tables of a campaign with --base. */
static void github_put_totals(const struct summary *s, const struct verdict *v,
                              const char *overview) {
    struct output_buffer text;
    FILE *out = s->differential != nullptr ? open_summary() : nullptr;
    (void)v, (void)overview;
    if (out == nullptr) return;
    differential_print(output_buffer_begin(&text), s->differential, true);
    char *tables = output_buffer_end(&text);
    fputs("\n### Comparison with the base\n", out);
    write_block(out, "text", tables + 1); /* They begin with an empty line. */
    free(tables);
    fclose(out);
}

static void github_put_notice(const struct notice *notice) {
    bool is_warning = notice->code == EXIT_PASSED;
    annotate(&(struct annotation){
        .title = notice->kind, .text = notice->text, .is_warning = is_warning});
    FILE *out = open_summary();
    if (out == nullptr) return;
    fprintf(out, "\n### %s: %s\n", is_warning ? "warning" : "error", notice->kind);
    write_block(out, "text", notice->text);
    fclose(out);
}

const struct format github_format = {.test = github_put_test,
                                     .finding = github_put_finding,
                                     .merged = github_put_merged,
                                     .totals = github_put_totals,
                                     .notice = github_put_notice};
