/* scenario_session.c - reads all files, runs them in a job pool, and repeats each failure
 * (repetition.h). */
#include "scenario_session.h"

#include <stdlib.h>
#include <string.h>

#include "app/output/claims_output.h"
#include "app/output/github.h"
#include "app/output/junit.h"
#include "app/output/summary_output.h"
#include "base/os/clock.h"
#include "base/os/interrupt.h"
#include "base/os/os_error.h"
#include "base/os/warning.h"
#include "run/scenario/file_list.h"
#include "run/scenario/requirement.h"
#include "run/scenario/scenario_file.h"
#include "search/campaign/claims/notes.h"
#include "search/triage/node_choice.h"
#include "search/triage/repetition.h"

/* All files of the command line that could be read. */
struct session {
    const struct common_options *options;
    const struct scenario_options *own;
    struct file_list files;
    struct scenario *scenarios;
    struct job *jobs; /* One for each file. */
    struct scenario_totals totals;
    uint64_t ignored_harm;
    bool has_skipped_test; /* A regression test was skipped. */
    enum exit_code code;
    struct tracing tracing;
    struct junit junit;
};

/* ---- before ---- */

/* Seeds matter only where the file leaves something open. A trace shows one run. */
static void set_seeds(const struct common_options *o, struct job *job) {
    job->first = job->last = setup_seed(job->scenario);
    if (!o->has_trace) job->last = setup_last_seed(job->scenario);
    if (!o->has_seeds) return;
    job->first = o->campaign.first;
    job->last = setup_is_open(job->scenario) ? o->campaign.last : job->first;
}

/* Returns the implementation for the scenario, or NULL after printing why there is none. */
static const struct node_impl *make_job(const struct session *session, const char *path,
                                        const struct scenario *s, struct job *job) {
    const struct common_options *o = session->options;
    *job = (struct job){.scenario = s,
                        .impl = node_of_scenario(o, path, s),
                        .verdict = session->own->verdict,
                        .check = session->own->check,
                        .enabled = o->campaign.enabled,
                        .observe = o->observe,
                        .ignored = &o->campaign.ignored,
                        .is_unforked = o->no_fork,
                        .after = &o->campaign.after,
                        .hang_seconds = CAMPAIGN_HANG_SECONDS};
    set_seeds(o, job);
    return job->impl;
}

/* Reads the scenario. The errors go to stderr, and into the results for JUnit. */
static bool read_scenario(struct session *s, const char *path, struct scenario *scenario,
                          struct job *job) {
    char *errors = NULL;
    size_t size;
    FILE *out = open_memstream(&errors, &size);
    if (out == NULL) return output_fail("cannot read %s: out of memory", path);
    bool is_read = scenario_load(path, scenario, out), is_good = is_read;
    fclose(out);
    fputs(errors, stderr);
    if (is_read && make_job(s, path, scenario, job) == NULL) {
        scenario_free(scenario);
        is_good = false;
    }
    const char *problem = is_read ? "unknown implementation" : errors;
    if (!is_good && s->options->junit != NULL) junit_add_unreadable(&s->junit, path, problem);
    s->totals.unreadable += !is_good;
    free(errors);
    return is_good;
}

static void report_skip(struct session *s, const char *path, const struct job *job,
                        const char *missing) {
    if (!s->options->is_quiet || s->options->format == OUTPUT_JSON)
        scenario_skip_print(s->options->format, path, job->impl->name, missing);
    if (s->options->junit != NULL) junit_add_skipped(&s->junit, path, missing);
    s->totals.skipped++;
    if (scenario_is_regression_test(job->scenario)) s->has_skipped_test = true;
}

static struct subject subject_of(const struct job *job) {
    return (struct subject){.impl = job->impl, .observe = job->observe};
}

static bool is_skipped(struct session *s, const char *path, const struct job *job) {
    const struct subject node = subject_of(job);
    const char *missing = requirement_missing(job->scenario, &node);
    if (missing == NULL || job->verdict != JOB_AS_WRITTEN) return false;
    report_skip(s, path, job, missing);
    return true;
}

/* Every file is read before the first one runs. Those that cannot run are left out. */
static bool read_files(struct session *s) {
    size_t count = s->files.count, kept = 0;
    s->scenarios = calloc(count, sizeof *s->scenarios);
    s->jobs = calloc(count, sizeof *s->jobs);
    if (s->scenarios == NULL || s->jobs == NULL)
        return output_fail("cannot read the scenarios: out of memory");
    for (size_t i = 0; i < count; i++) {
        char *path = s->files.paths[i];
        bool is_read = read_scenario(s, path, &s->scenarios[kept], &s->jobs[kept]);
        if (is_read && !is_skipped(s, path, &s->jobs[kept])) {
            s->files.paths[kept++] = path;
            continue;
        }
        if (is_read) scenario_free(&s->scenarios[kept]);
        free(path);
    }
    s->files.count = kept;
    return true;
}

/* ---- results ---- */

static enum exit_code code_of(const struct job_result *failure) {
    if (failure == NULL) return EXIT_PASSED;
    if (failure->has_died) return EXIT_VIOLATED;
    bool is_undecided = failure->play.outcome == PLAY_UNDECIDED;
    return is_undecided || job_has_stalled(failure) ? EXIT_UNREACHED : EXIT_VIOLATED;
}

/* Returns the assumption of the scenario that explains its failure or makes its pass meaningless, or
 * NULL. The core, its mutants and a node that the file itself names must meet all assumptions. */
static const char *unmet_assumption(const struct common_options *o, const struct job *job,
                                    const struct job_result *failure) {
    const char *name = job->impl->name;
    bool is_core = strcmp(name, "raft") == 0 || strncmp(name, "mutant:", strlen("mutant:")) == 0;
    const struct subject node = subject_of(job);
    if (job->verdict != JOB_AS_WRITTEN) return NULL;
    if (failure == NULL) return requirement_of_kept(job->scenario, &node, job->enabled);
    if (!o->has_node || is_core) return NULL;
    const char *broken = requirement_broken(job->scenario, &node, &failure->play);
    if (broken != NULL || failure->has_died) return broken;
    return requirement_unmet(job->scenario, &node, &failure->play);
}

/* Such a scenario still runs, because users may write one, but its failure proves no bug. */
static void warn_of_broken_guarantee(const struct scenario_report *report) {
    const struct scenario *scenario = report->job->scenario;
    const struct batch_result *r = report->result;
    if (r->broken == 0 || (r->failure == NULL && !scenario_expects_failure(scenario))) return;
    output_remark("%s:%u: the scenario needs %s, which the node or a setting rules out",
                  report->path, scenario->statements[r->broken_at].line,
                  guarantees_rule_out(r->broken));
}

static void warn_of_clients(const struct scenario_report *report) {
    const struct result_count *items = report->result->warnings.items;
    for (size_t i = 0; i < RESULT_WARNING_COUNT && items[i].failures > 0; i++) {
        char line[RESULT_WARNING_SIZE];
        struct text t = text_begin(line, sizeof line);
        result_add_warning(&t, &items[i]);
        warning_print("client", "%s: %s", report->path, line);
    }
}

/* A scenario that expects a violation shows nothing to hold. */
static struct verdict judge_pass(const struct scenario_report *report) {
    const struct job *job = report->job;
    const struct batch_result *r = report->result;
    const struct rules_off off = rules_off_for(job->impl, r->judged.level);
    const struct campaign runs = {.impl = job->impl,
                                  .enabled = r->judged.enabled,
                                  .ignored = r->judged.ignored,
                                  .rules_off = &off};
    struct verdict v = {0};
    v.claims = claims_make(
        &(struct claimed_runs){.campaign = &runs,
                               .counts = &r->judged.cases,
                               .has_passed = r->failure == NULL && job->verdict != JOB_VIOLATED &&
                                             !scenario_expects_failure(job->scenario),
                               .has_lost_track = r->judged.has_lost_track,
                               .is_store = node_is_store(job->impl)});
    /* The faults of a scenario are its own. */
    free(v.claims.others);
    v.claims.others = NULL;
    verdict_check_decoder(&v, &r->judged.cases, 0);
    for (size_t i = 0; i < v.notice_count; i++)
        warning_print(v.notices[i].kind, "%s: %s", report->path, v.notices[i].text);
    return v;
}

static void on_finished(void *context, size_t job, const struct batch_result *result) {
    struct session *s = context;
    const struct common_options *o = s->options;
    struct scenario_report report = {.path = s->files.paths[job],
                                     .job = &s->jobs[job],
                                     .result = result,
                                     .program = o->program,
                                     .is_verbose = o->is_verbose};
    const char *assumption = unmet_assumption(o, report.job, result->failure);
    if (assumption != NULL) {
        if (o->has_trace) tracing_end(&s->tracing, o);
        report_skip(s, report.path, report.job, assumption);
        return;
    }
    if (result->failure != NULL) repetition_of_scenario(o, &s->tracing, &report);
    if (report.nondeterminism != NULL) {
        output_remark("nondeterminism: the same scenario and seed gave two results");
        s->code = exit_code_worse(s->code, EXIT_NONDETERMINISTIC);
    }
    if (o->has_trace) tracing_end(&s->tracing, o);
    struct verdict verdict = judge_pass(&report);
    report.verdict = &verdict;
    report.names_unchecked = o->is_verbose || node_facts(report.job->impl)->decoder != NULL;
    if (!o->is_quiet || result->failure != NULL) scenario_report_print(o->format, &report);
    warn_of_broken_guarantee(&report);
    warn_of_clients(&report);
    if (o->junit != NULL) junit_add_scenario(&s->junit, &report);
    s->code = exit_code_worse(s->code, code_of(result->failure));
    s->totals.files++;
    s->totals.failures += result->failure != NULL;
    if (result->failure != NULL && github_is_wanted(o->is_github))
        github_show_scenario(o->format, s->totals.failures, &report);
    s->totals.runs += result->runs;
    s->ignored_harm += result->ignored_harm;
    s->totals.steps += result->steps;
    verdict_free(&verdict);
}

static bool save_junit(struct session *s) {
    struct store_error error;
    const char *path = s->options->junit;
    return path == NULL || junit_end(&s->junit, path, &error) ||
           output_fail("--junit: %s", error.text);
}

/* The projects of `new-node` replay a directory whose sample needs level 1, and their tests must keep
 * passing at level 0. */
static void report_nothing_tested(struct session *s) {
    bool is_inconclusive = s->has_skipped_test;
    for (size_t i = 0; i < s->own->path_count; i++)
        if (!path_is_directory(s->own->paths[i])) is_inconclusive = true;
    fflush(stdout);
    if (is_inconclusive)
        output_remark("inconclusive: every scenario was skipped, so nothing was tested");
    else warning_print("inconclusive", "every scenario was skipped, so nothing was tested");
    if (is_inconclusive) s->code = EXIT_UNREACHED;
}

static enum exit_code run_files(struct session *s) {
    const struct common_options *o = s->options;
    struct scenario_batch batch = {.jobs = s->jobs,
                                   .count = s->files.count,
                                   .workers = o->no_fork ? 0 : o->campaign.workers,
                                   .finished = on_finished,
                                   .context = s};
    tracing_begin(&s->tracing, o);
    if (o->has_trace && batch.count > 0) s->jobs[0].trace = &s->tracing.trace;
    struct trial_memory *trial = trial_process_memory();
    if (trial != NULL) {
        if (batch.count > 0) repetition_serve_job(&s->jobs[0], trial);
        return EXIT_PASSED;
    }
    double start = clock_seconds();
    interrupt_catch();
    bool is_done = scenario_batch_run(&batch);
    s->totals.seconds = clock_seconds() - start;
    s->totals.runs += batch.rest_runs;
    s->totals.steps += batch.rest_steps;
    s->totals.is_interrupted = interrupt_signal;
    bool is_saved = save_junit(s);
    size_t files = s->totals.files + s->totals.unreadable + s->totals.skipped;
    if (files > 0 && files == s->totals.skipped && is_done && !interrupt_signal)
        report_nothing_tested(s);
    struct verdict notes = {0};
    notes_add_ignored_harm(&notes, s->ignored_harm);
    claims_print_notes(o->format == OUTPUT_TEXT ? stdout : stderr, &notes);
    verdict_free(&notes);
    /* Programs expect the JSON of a single scenario to be one record. */
    bool has_totals = files > 1 || (o->format == OUTPUT_TEXT && files > s->totals.unreadable);
    if ((has_totals && !o->is_quiet) || interrupt_signal)
        scenario_totals_print(o->format, &s->totals);
    if (interrupt_signal) return EXIT_INTERRUPTED;
    if (is_done && is_saved) return s->code;
    if (!is_done) os_error_print("run the scenarios");
    return EXIT_INTERNAL;
}

static enum exit_code run_session(struct session *s) {
    const struct common_options *o = s->options;
    if (o->junit != NULL) junit_begin(&s->junit, "scenarios");
    if (!read_files(s)) return EXIT_INTERNAL;
    if (s->totals.unreadable > 0) s->code = EXIT_USAGE;
    bool is_one = s->files.count == 1 && s->jobs[0].first == s->jobs[0].last;
    if ((o->has_trace || o->campaign.after.range_count > 0) && s->files.count > 0 && !is_one) {
        output_remark("%s needs a single scenario and a single seed",
                      o->has_trace ? "--trace" : "--after");
        return EXIT_USAGE;
    }
    return run_files(s);
}

enum exit_code scenario_session_run(const struct common_options *o,
                                    const struct scenario_options *own) {
    static struct session session;
    session.options = o;
    session.own = own;
    if (!file_list_make(&session.files, own->paths, own->path_count)) {
        os_error_print("list the scenarios");
        return EXIT_USAGE;
    }
    enum exit_code code = run_session(&session);
    for (size_t i = 0; session.scenarios != NULL && i < session.files.count; i++)
        scenario_free(&session.scenarios[i]);
    free(session.scenarios);
    free(session.jobs);
    file_list_free(&session.files);
    return code;
}
