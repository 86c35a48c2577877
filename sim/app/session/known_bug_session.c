/* known_bug_session.c - runs the scenarios of scenarios/bugs, and prints the verdict on each. */
#include "known_bug_session.h"

#include <stdlib.h>

#include "app/output/scenario_report.h"
#include "base/common/json_writer.h"
#include "base/os/clock.h"
#include "base/os/interrupt.h"
#include "base/os/os_error.h"
#include "base/os/path.h"
#include "node_check.h"
#include "run/scenario/file_list.h"
#include "run/scenario/scenario_file.h"
#include "search/conformance/activity.h"
#include "search/conformance/known_bug.h"
#include "search/triage/repro_command.h"

static const struct {
    const char *label, *json;
    enum output_style style;
} bug_verdicts[BUG_VERDICT_COUNT] = {
    [BUG_NOT_REPRODUCED] = {"not reproduced", "not here", STYLE_GOOD},
    [BUG_REPRODUCED] = {"reproduced", "HERE", STYLE_BAD},
    [BUG_INCONCLUSIVE] = {"inconclusive", "cannot be told", STYLE_PLAIN}};

/* The scenario of a known bug, and its result. */
struct known_bug {
    const char *path;
    struct scenario scenario;
    struct known_bug_result result;
    const struct known_entry *known;   /* The entry of --known that accepts its failure, or NULL. */
    char reason[NODE_CHECK_TEXT_MAX];  /* For verdicts other than BUG_NOT_REPRODUCED. */
    char command[NODE_CHECK_TEXT_MAX]; /* Replays the scenario. */
};

static bool fails(const struct known_bug *bug) {
    return bug->result.verdict == BUG_REPRODUCED || bug->result.has_other_bug;
}

static void explain_bug(const struct common_options *o, const char *node_name,
                        struct known_bug *bug) {
    const struct known_bug_result *r = &bug->result;
    struct text reason = text_begin(bug->reason, sizeof bug->reason);
    struct text command = text_begin(bug->command, sizeof bug->command);
    struct batch_result result = {.failure = &r->played};
    struct scenario_report report = {.path = bug->path, .job = &r->job, .result = &result};
    if (r->missing != NULL) text_add(&reason, "needs %s", r->missing);
    if (r->is_early) text_add(&reason, "an earlier failure intervened: ");
    if (r->has_other_bug) text_add(&reason, "another failure intervened: ");
    if (r->assumption != NULL) text_add(&reason, "needs %s: ", r->assumption);
    if (r->missing == NULL) scenario_explain(&report, &reason);
    text_add_quoted(&command, o->program);
    text_add(&command, " replay ");
    text_add_quoted(&command, bug->path);
    text_add(&command, " --node ");
    text_add_quoted(&command, node_name);
    repro_add_relaxations(o, &command);
    text_add(&command, " --trace");
}

static const char *text_of(const struct scenario *s, enum form form) {
    const struct statement *line = scenario_find(s, form);
    return line == NULL ? "" : scenario_text(s, line->name);
}

static void print_bug(const struct known_bug *bug) {
    const struct scenario *s = &bug->scenario;
    enum known_bug_verdict verdict = bug->result.verdict;
    printf("%s%-14s%s  %s\n", output_style(stdout, bug_verdicts[verdict].style),
           bug_verdicts[verdict].label, output_style(stdout, STYLE_PLAIN), text_of(s, FORM_TITLE));
    for (size_t i = 0; i < s->statement_count; i++) {
        const struct statement *found = &s->statements[i];
        if (found->form == FORM_FOUND)
            printf("%16s%s, %llu: %s\n", "", scenario_text(s, found->name),
                   (unsigned long long)found->count, scenario_text(s, found->value));
    }
    if (verdict != BUG_NOT_REPRODUCED) output_line(stdout, "                ", bug->reason);
    if (fails(bug)) printf("%16sreproduce: %s\n", "", bug->command);
    if (bug->known != NULL) output_line(stdout, "                known: ", bug->known->reason);
}

static void print_bug_json(const char *node_name, const struct known_bug *bug) {
    const struct scenario *s = &bug->scenario;
    enum known_bug_verdict verdict = bug->result.verdict;
    struct json_writer w = json_begin_line(stdout, "known-bug");
    json_put_string(&w, "bug", text_of(s, FORM_TITLE));
    json_put_string(&w, "section", text_of(s, FORM_REFERENCE));
    json_put_string(&w, "answer", bug_verdicts[verdict].json);
    json_put_string(&w, "known", bug->known != NULL ? bug->known->reason : NULL);
    json_put_string(&w, "reason", verdict == BUG_NOT_REPRODUCED ? NULL : bug->reason);
    scenario_put_signature(&w, verdict == BUG_NOT_REPRODUCED ? NULL : &bug->result.played);
    json_put_string(&w, "scenario", bug->path);
    json_put_string(&w, "again", bug->command);
    json_put_string(&w, "node", node_name);
    json_begin_array(&w, "found");
    for (size_t i = 0; i < s->statement_count; i++) {
        const struct statement *found = &s->statements[i];
        if (found->form != FORM_FOUND) continue;
        json_begin_object(&w, NULL);
        json_put_uint(&w, "year", found->count);
        json_put_string(&w, "system", scenario_text(s, found->name));
        json_put_string(&w, "address", scenario_text(s, found->value));
        json_close(&w);
    }
    json_end_line(&w);
}

struct bug_totals {
    const struct common_options *options;
    const char *node_name; /* As it was typed. */
    struct subject node;
    struct known_bug *bugs;
    uint32_t counts[BUG_VERDICT_COUNT];
    struct last_line line;
    struct progress_line progress;
    bool has_run, has_printed;
};

static bool report_bug(void *context, size_t index, const struct job_result *played,
                       const struct activity *activity) {
    struct bug_totals *totals = context;
    const struct common_options *o = totals->options;
    struct known_bug *bug = &totals->bugs[index];
    (void)activity;
    known_bug_decide(played, &totals->node, &bug->result);
    bug->known = fails(bug) ? node_check_accept_known(o, &bug->result.played) : NULL;
    explain_bug(o, totals->node_name, bug);
    progress_line_clear(&totals->progress);
    const bool is_shown = o->is_verbose || fails(bug) || bug->result.is_early;
    if (o->format == OUTPUT_JSON) print_bug_json(totals->node_name, bug);
    else if (is_shown) print_bug(bug);
    totals->has_printed |= is_shown;
    fflush(stdout);
    totals->counts[bug->result.verdict]++;
    totals->has_run |= bug->result.missing == NULL;
    if (bug->known != NULL) totals->line.known++;
    else if (fails(bug)) totals->line.failed++;
    else if (bug->result.verdict == BUG_INCONCLUSIVE) totals->line.skipped++;
    else totals->line.passed++;
    node_check_show_progress(&totals->progress, &totals->line);
    return true;
}

static enum exit_code play_bugs(struct bug_totals *totals, const struct file_list *files) {
    struct known_bug *bugs = totals->bugs = exit_if_null(calloc(files->count + 1, sizeof *bugs));
    struct job *jobs = exit_if_null(calloc(files->count + 1, sizeof *jobs));
    size_t count = 0;
    for (; count < files->count; count++) {
        struct known_bug *bug = &bugs[count];
        bug->path = files->paths[count];
        if (!scenario_load(bug->path, &bug->scenario, stderr)) break;
        known_bug_prepare(bug->path, &bug->scenario, &totals->node, &bug->result);
        jobs[count] = bug->result.job;
    }
    const struct job_series series = {jobs, count, totals->options->campaign.workers, report_bug,
                                      totals};
    enum exit_code code = count < files->count ? EXIT_USAGE : EXIT_PASSED;
    if (code == EXIT_PASSED && !activity_of_series(&series))
        code = interrupt_signal ? EXIT_INTERRUPTED : EXIT_INTERNAL;
    for (size_t i = 0; i < count; i++) scenario_free(&bugs[i].scenario);
    free(bugs), free(jobs);
    return code;
}

static enum exit_code check_bugs(const struct common_options *o, const struct node_impl *impl,
                                 const char *node_name, const struct file_list *files) {
    struct bug_totals totals = {
        .options = o, .node_name = node_name, .node = node_check_subject(o, impl)};
    struct last_line *line = &totals.line;
    double start = clock_seconds();
    progress_line_begin(&totals.progress);
    enum exit_code code = play_bugs(&totals, files);
    progress_line_clear(&totals.progress);
    if (code != EXIT_PASSED) return code;
    line->seconds = clock_seconds() - start;
    if (line->failed > 0) code = EXIT_VIOLATED;
    if (totals.has_run && line->skipped == files->count)
        code = node_check_report_untested(
            o, line, "no scenario reached the precondition of its bug, so the node is untested");
    if (o->format == OUTPUT_TEXT) {
        printf("%s%zu known bugs: %u reproduced, %u not reproduced, %u inconclusive\n",
               totals.has_printed ? "\n" : "", files->count, totals.counts[BUG_REPRODUCED],
               totals.counts[BUG_NOT_REPRODUCED], totals.counts[BUG_INCONCLUSIVE]);
        last_line_print(line);
    }
    return code;
}

enum exit_code known_bug_session_run(const struct common_options *o, const struct node_impl *impl,
                                     const char *node_name) {
    struct file_list files;
    char *directory = installed_directory("scenarios/bugs");
    if (directory == NULL) {
        fprintf(stderr, "raftsim: cannot find the directory scenarios/bugs of this installation\n");
        return EXIT_USAGE;
    }
    if (!file_list_make(&files, &directory, 1)) {
        os_error_print("list the scenarios");
        return EXIT_INTERNAL;
    }
    enum exit_code code = check_bugs(o, impl, node_name, &files);
    if (code == EXIT_INTERNAL) os_error_print("run the scenario");
    file_list_free(&files);
    return code;
}
