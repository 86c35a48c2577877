/* command_check_node.c - raftsim check-node: runs the conformance tests or the scenarios of
 * known bugs against a node, or proposes its declaration. */
#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "clock.h"
#include "commands.h"
#include "diagnosis.h"
#include "file_list.h"
#include "finding_advice.h"
#include "finding_output.h"
#include "guide.h"
#include "interrupt.h"
#include "json_writer.h"
#include "known_bug.h"
#include "known_option.h"
#include "last_line.h"
#include "needs.h"
#include "node_suite.h"
#include "option_table.h"
#include "os_error.h"
#include "programs.h"
#include "progress_line.h"
#include "proposal_output.h"
#include "scenario_file.h"
#include "scenario_report.h"
#include "summary.h"

enum { TEXT_MAX = 4000 + NODE_NAME_SIZE };

static struct subject subject_of(const struct options *o, const struct node_impl *impl) {
    return (struct subject){.impl = impl, .observe = o->observe, .must_be_tested = true};
}

/* Counts the failure if it is a known finding, and returns its entry; otherwise NULL. */
static const struct known_entry *accept_known(const struct options *o,
                                              const struct scenario_job_result *r) {
    struct finding finding;
    if (!scenario_finding(r, &finding)) return NULL;
    struct known_entry *entry = known_find(o->campaign.known, &finding);
    if (entry != NULL) entry->count++;
    return entry;
}

static void print_known_line(const struct options *o, const struct scenario_job_result *r) {
    struct finding finding;
    struct finding_known known;
    if (!finding_has_known_file(o->campaign.known) || !scenario_finding(r, &finding)) return;
    finding_relate_in(&finding, &(struct finding_context){.known = o->campaign.known}, &known);
    finding_print_known("      ", &known);
}

/* A result without failures must mean that something was tested. */
static enum exit_code report_untested(const struct options *o, struct last_line *line,
                                      const char *text) {
    struct verdict v = {0};
    verdict_add(&v, EXIT_UNREACHED, "untested", "%s", text);
    fflush(stdout);
    summary_print(NULL, &v, &(struct summary_options){.format = o->format, .is_quiet = true});
    verdict_free(&v);
    line->errors++;
    return EXIT_UNREACHED;
}

/* Passed tests are not printed, and those of a slow node take a minute in all. */
static void show_tests(struct progress_line *p, const struct last_line *line) {
    const uint64_t count = line->passed + line->failed + line->known + line->skipped;
    if (progress_line_is_due(p))
        progress_line_show(p, "tests done: %llu", (unsigned long long)count);
}

/* ---- conformance tests ---- */

struct test_totals {
    const struct options *options;
    struct last_line line;
    struct progress_line progress;
    uint32_t setups, failed_setups;
    char last_reason[TEXT_MAX];
};

struct test_failure {
    char path[PATH_MAX], place[TEXT_MAX], reason[TEXT_MAX];
    char command[TEXT_MAX]; /* Replays the test; empty if the test was not saved. */
};

static void explain_failure(const struct options *o, const struct node_test *test,
                            struct test_failure *out) {
    const struct scenario_job_result *r = &test->result;
    struct text reason = text_begin(out->reason, sizeof out->reason);
    struct text place = text_begin(out->place, sizeof out->place);
    struct text command = text_begin(out->command, sizeof out->command);
    if (test->difference != NULL) {
        text_add(&reason, "nondeterminism: %s", test->difference);
        return;
    }
    if (!scenario_job_has_failed(r)) {
        text_add(&reason,
                 "each run leaves %llu bytes allocated; stop() must free all memory of the node",
                 (unsigned long long)r->leaked_bytes);
        return;
    }
    bool is_saved = node_test_save(test, o->out_dir, out->path, sizeof out->path);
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
    option_print_level(o, &command);
    text_add(&command, " --trace");
}

/* Several tests often fail for the same reason, which is printed once. */
static void print_failure(const struct options *o, const struct node_test *test,
                          const struct test_failure *f, struct test_totals *totals) {
    bool is_first = totals->line.failed == 1 && test->verdict == NODE_TEST_FAILED;
    if (!is_first && strcmp(f->reason, totals->last_reason) == 0) {
        printf("      as above\n");
        return;
    }
    memcpy(totals->last_reason, f->reason, sizeof f->reason);
    if (f->place[0] != 0) printf("      %s\n", f->place);
    enum wording wording = wording_of(test->job.impl->name);
    advice_print_line(wording, "      ", f->reason);
    if (is_first) finding_print_backtrace(test->result.description.backtrace, false);
    if (test->hint != NULL) advice_print_line(wording, "      hint: ", test->hint);
    if (f->command[0] != 0) printf("      reproduce: %s\n", f->command);
    if (f->command[0] != 0 && test->verdict == NODE_TEST_FAILED && test->difference == NULL)
        advice_print_keep("      ", o->program, f->path);
    if (test->difference == NULL) print_known_line(o, &test->result);
}

static bool report_test(void *context, struct node_test *test) {
    struct test_totals *totals = context;
    const struct options *o = totals->options;
    static const struct {
        const char *label, *json;
        enum output_style style;
    } verdicts[] = {[NODE_TEST_PASSED] = {"ok", "held", STYLE_GOOD},
                    [NODE_TEST_FAILED] = {"FAIL", "failed", STYLE_BAD},
                    [NODE_TEST_UNSUPPORTED] = {"skip", "not supported", STYLE_PLAIN}};
    static struct test_failure f;
    bool has_failed = test->verdict == NODE_TEST_FAILED;
    bool has_signature = has_failed && test->difference == NULL;
    const struct known_entry *known = has_signature ? accept_known(o, &test->result) : NULL;
    totals->line.passed += test->verdict == NODE_TEST_PASSED;
    totals->line.failed += has_failed && known == NULL;
    totals->line.known += known != NULL;
    totals->line.skipped += test->verdict == NODE_TEST_UNSUPPORTED;
    totals->setups += test->setup != NODE_SETUP_NONE;
    totals->failed_setups += test->setup == NODE_SETUP_FAILED;
    bool is_first = has_failed && known == NULL && totals->line.failed == 1;
    if (is_first && !diagnosis_add_hint(test)) return false;
    bool has_reason = has_failed || test->setup == NODE_SETUP_FAILED;
    if (has_reason) explain_failure(o, test, &f);
    progress_line_clear(&totals->progress);
    if (o->format == OUTPUT_JSON) {
        struct json_writer w = json_begin_line(stdout, "situation");
        json_put_string(&w, "shows", test->description);
        json_put_string(&w, "answer", verdicts[test->verdict].json);
        json_put_string(&w, "reason", has_reason ? f.reason : NULL);
        json_put_string(&w, "needs", test->missing);
        json_put_string(&w, "hint", test->hint);
        scenario_put_signature(&w, has_signature ? &test->result : NULL);
        json_put_string(&w, "known", known != NULL ? known->reason : NULL);
        json_put_string(&w, "again", has_reason && f.command[0] != 0 ? f.command : NULL);
        json_end_line(&w);
    } else if (known != NULL) {
        if (o->is_verbose) printf("known %s\n", test->description);
    } else if (has_failed || o->is_verbose) {
        printf("%s%-4s%s  %s", output_style(stdout, verdicts[test->verdict].style),
               verdicts[test->verdict].label, output_style(stdout, STYLE_PLAIN), test->description);
        if (test->missing != NULL) printf(": needs %s", test->missing);
        putchar('\n');
        if (has_reason) print_failure(o, test, &f, totals);
    }
    fflush(stdout);
    show_tests(&totals->progress, &totals->line);
    return true;
}

static void write_command(const struct options *o, const char *command,
                          const struct node_impl *impl, char out[TEXT_MAX]) {
    struct text t = text_begin(out, TEXT_MAX);
    text_add_quoted(&t, o->program);
    text_add(&t, " %s ", command);
    text_add_quoted(&t, impl->name);
    option_print_level(o, &t);
}

static enum level level_of(const struct options *o, const struct node_impl *impl) {
    return needs_level(impl, &(struct cluster_config){.observe = o->observe});
}

static void print_untested(const struct options *o, const struct node_impl *impl) {
    char command[TEXT_MAX];
    guide_print(stdout, impl, level_of(o, impl));
    summary_print_faults(stdout, &(struct campaign){.impl = impl});
    write_command(o, "check-node --propose", impl, command);
    if (node_traits(impl)->has_declarations)
        printf("to find the flags that need no code: %s\n", command);
}

static void print_next(const struct options *o, const struct node_impl *impl) {
    char command[TEXT_MAX], advice[2 * TEXT_MAX];
    struct text t = text_begin(advice, sizeof advice);
    write_command(o, "check-node --propose", impl, command);
    guide_add_next(&t, impl, level_of(o, impl), command);
    write_command(o, "run --node", impl, command);
    printf("next: %s\n", t.length > 0 ? advice : command);
}

static enum exit_code conclude_tests(const struct options *o, struct test_totals *totals) {
    char text[TEXT_MAX];
    if (totals->line.failed > 0) return EXIT_VIOLATED;
    if (2 * totals->failed_setups <= totals->setups) return EXIT_PASSED;
    snprintf(text, sizeof text,
             "%u of %u tests could not be set up, so the node is mostly untested; -v shows why",
             totals->failed_setups, totals->setups);
    return report_untested(o, &totals->line, text);
}

static enum exit_code check_conformance(const struct options *o, const struct node_impl *impl) {
    const struct subject node = subject_of(o, impl);
    struct test_totals totals = {.options = o};
    double start = clock_seconds();
    progress_line_begin(&totals.progress);
    bool is_done = node_tests_run(node_suite, &node, o->campaign.workers, report_test, &totals);
    progress_line_clear(&totals.progress);
    if (!is_done) {
        os_error_print("run the conformance test");
        return interrupt_signal ? EXIT_INTERRUPTED : EXIT_INTERNAL;
    }
    totals.line.seconds = clock_seconds() - start;
    if (o->format != OUTPUT_TEXT) return conclude_tests(o, &totals);
    if (o->is_verbose || totals.line.failed > 0) putchar('\n');
    summary_print_known(o->campaign.known);
    if (o->is_verbose) print_untested(o, impl);
    enum exit_code code = conclude_tests(o, &totals);
    last_line_print(&totals.line);
    if (code == EXIT_PASSED) print_next(o, impl);
    if (totals.line.failed > 1)
        puts("next: fix the first failure, which often explains the others");
    return code;
}

/* ---- known bugs ---- */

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
    const struct known_entry *known; /* The entry of --known that accepts its failure, or NULL. */
    char reason[TEXT_MAX];           /* For verdicts other than BUG_NOT_REPRODUCED. */
    char command[TEXT_MAX];          /* Replays the scenario. */
};

static bool fails(const struct known_bug *bug) {
    return bug->result.verdict == BUG_REPRODUCED || bug->result.has_other_bug;
}

static void explain_bug(const struct options *o, struct known_bug *bug) {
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
    text_add_quoted(&command, o->file);
    option_print_level(o, &command);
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
    if (verdict != BUG_NOT_REPRODUCED) printf("%16s%s\n", "", bug->reason);
    if (fails(bug)) printf("%16sreproduce: %s\n", "", bug->command);
    if (bug->known != NULL) output_line(stdout, "                known: ", bug->known->reason);
}

static void print_bug_json(const struct options *o, const struct known_bug *bug) {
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
    json_put_string(&w, "node", o->file);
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
    const struct options *options;
    struct subject node;
    struct known_bug *bugs;
    uint32_t counts[BUG_VERDICT_COUNT];
    struct last_line line;
    struct progress_line progress;
    bool has_run, has_printed;
};

static bool report_bug(void *context, size_t index, const struct scenario_job_result *played,
                       const struct activity *activity) {
    struct bug_totals *totals = context;
    const struct options *o = totals->options;
    struct known_bug *bug = &totals->bugs[index];
    (void)activity;
    known_bug_decide(played, &totals->node, &bug->result);
    bug->known = fails(bug) ? accept_known(o, &bug->result.played) : NULL;
    explain_bug(o, bug);
    progress_line_clear(&totals->progress);
    const bool is_shown = o->is_verbose || fails(bug) || bug->result.is_early;
    if (o->format == OUTPUT_JSON) print_bug_json(o, bug);
    else if (is_shown) print_bug(bug);
    totals->has_printed |= is_shown;
    fflush(stdout);
    totals->counts[bug->result.verdict]++;
    totals->has_run |= bug->result.missing == NULL;
    if (bug->known != NULL) totals->line.known++;
    else if (fails(bug)) totals->line.failed++;
    else if (bug->result.verdict == BUG_INCONCLUSIVE) totals->line.skipped++;
    else totals->line.passed++;
    show_tests(&totals->progress, &totals->line);
    return true;
}

static enum exit_code play_bugs(struct bug_totals *totals, const struct file_list *files) {
    struct known_bug *bugs = totals->bugs = exit_if_null(calloc(files->count + 1, sizeof *bugs));
    struct scenario_job *jobs = exit_if_null(calloc(files->count + 1, sizeof *jobs));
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

static enum exit_code check_bugs(const struct options *o, const struct node_impl *impl,
                                 const struct file_list *files) {
    struct bug_totals totals = {.options = o, .node = subject_of(o, impl)};
    struct last_line *line = &totals.line;
    double start = clock_seconds();
    progress_line_begin(&totals.progress);
    enum exit_code code = play_bugs(&totals, files);
    progress_line_clear(&totals.progress);
    if (code != EXIT_PASSED) return code;
    line->seconds = clock_seconds() - start;
    if (line->failed > 0) code = EXIT_VIOLATED;
    if (totals.has_run && line->skipped == files->count)
        code = report_untested(
            o, line, "no scenario reached the precondition of its bug, so the node is untested");
    if (o->format == OUTPUT_TEXT) {
        printf("%s%zu known bugs: %u reproduced, %u not reproduced, %u inconclusive\n",
               totals.has_printed ? "\n" : "", files->count, totals.counts[BUG_REPRODUCED],
               totals.counts[BUG_NOT_REPRODUCED], totals.counts[BUG_INCONCLUSIVE]);
        last_line_print(line);
    }
    return code;
}

static enum exit_code check_known_bugs(const struct options *o, const struct node_impl *impl) {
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
    enum exit_code code = check_bugs(o, impl, &files);
    if (code == EXIT_INTERNAL) os_error_print("run the scenario");
    file_list_free(&files);
    return code;
}

/* ---- the declaration ---- */

static void show_trial(void *line, const char *text) {
    if (progress_line_is_due(line)) progress_line_show(line, "%s", text);
}

static enum exit_code propose(const struct options *o, const struct node_impl *impl) {
    enum { SEEDS_DEFAULT = 500 };
    static struct proposal proposal;
    struct campaign campaign = o->campaign;
    struct progress_line progress;
    if (!node_traits(impl)->has_declarations) {
        output_remark("--propose: '%s' is no node of host.h, so it has no flags", o->file);
        return EXIT_USAGE;
    }
    campaign_set_node(&campaign, impl);
    if (!o->has_seeds) campaign.last = SEEDS_DEFAULT;
    const struct trial_setup setup = {&campaign, o->observe, show_trial, &progress};
    progress_line_begin(&progress);
    const bool is_done = proposal_find(&setup, &proposal);
    progress_line_clear(&progress);
    if (is_done) proposal_print(&proposal, o->format);
    else os_error_print("try the flags");
    proposal_free(&proposal);
    if (!is_done) return interrupt_signal ? EXIT_INTERRUPTED : EXIT_INTERNAL;
    if (!proposal.is_untested) return EXIT_PASSED;
    return report_untested(o, &(struct last_line){0},
                           "most seeds fail, so no capability was tried; fix that first");
}

/* ---- the command ---- */

static bool check_options(const struct options *o) {
    if (o->proposes && o->campaign.has_known_bugs)
        return output_fail("--known-bugs cannot be used with --propose");
    if (!o->proposes && o->has_seeds) return output_fail("--seeds needs --propose");
    return true;
}

enum exit_code command_check_node(const struct options *o) {
    struct node_problem problem;
    if (!check_options(o)) return EXIT_USAGE;
    const struct node_impl *impl = node_open_argument(o->file, &problem);
    if (impl == NULL) {
        fprintf(stderr, "raftsim: node '%s': %s\n", o->file, problem.text);
        return EXIT_USAGE;
    }
    interrupt_catch();
    struct options options = *o;
    struct known_list known;
    options.campaign.known = &known;
    if (!known_option_load(o, &known)) return EXIT_USAGE;
    enum exit_code code = known_option_verify(o, &known, impl);
    if (code == EXIT_PASSED)
        code = o->proposes                  ? propose(&options, impl)
               : o->campaign.has_known_bugs ? check_known_bugs(&options, impl)
                                            : check_conformance(&options, impl);
    known_free(&known);
    return code;
}
