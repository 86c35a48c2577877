/* scenario_replay.c - reads all files, runs them in a batch, and hands each result to the triage. */
#include "scenario_replay.h"

#include <stdlib.h>
#include <string.h>

#include "base/os/clock.h"
#include "base/os/interrupt.h"
#include "base/os/os_error.h"
#include "base/os/terminal/output.h"
#include "base/os/warning.h"
#include "kept_search.h"
#include "run/scenario/file_list.h"
#include "run/scenario/requirement.h"
#include "run/scenario/scenario_file.h"
#include "search/campaign/claims/notes.h"
#include "search/campaign/scenario_batch.h"
#include "search/triage/node_choice.h"
#include "search/triage/printer.h"
#include "search/triage/repetition.h"
#include "search/triage/test.h"
#include "search/triage/triage.h"
#include "summary.h"

/* All files of the command line that could be read. */
struct scenario_replay {
    const struct common_options *options;
    const struct scenario_options *own;
    struct verdict *verdict;
    struct file_list files;
    struct scenario *scenarios;
    struct job *jobs; /* One for each file. */
    uint64_t runs, ignored_harm;
    struct kept_claim *claims; /* Of the kept tests that wait for their campaign. */
    size_t claim_count;
    bool has_skipped_test;
    struct triage triage;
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

/* Returns the implementation for the scenario, or nullptr after printing why there is none. */
static const struct node_impl *make_job(const struct scenario_replay *session, const char *path,
                                        const struct scenario *s, struct job *job) {
    const struct common_options *o = session->options;
    *job = (struct job){.scenario = s,
                        .impl = node_of_scenario(o, path, s),
                        .verdict = session->own->verdict,
                        .check = session->own->check,
                        .enabled = o->campaign.enabled,
                        .named = o->campaign.named,
                        .observe = o->observe,
                        .ignored = &o->campaign.ignored,
                        .known = o->campaign.known,
                        .is_unforked = o->no_fork,
                        .after = &o->campaign.after,
                        .hang_seconds = CAMPAIGN_HANG_SECONDS};
    set_seeds(o, job);
    return job->impl;
}

/* Reads the scenario. The errors go to stderr, and to the printer. */
static bool read_scenario(struct scenario_replay *s, const char *path, struct scenario *scenario,
                          struct job *job) {
    char *errors = nullptr;
    size_t size;
    FILE *out = exit_if_null(open_memstream(&errors, &size));
    bool is_read = scenario_load(path, scenario, out), is_good = is_read;
    fclose(out);
    fputs(errors, stderr);
    if (is_read && make_job(s, path, scenario, job) == nullptr) {
        scenario_free(scenario);
        is_good = false;
    }
    if (!is_good) {
        s->verdict->counts.unreadable++;
        s->verdict->code = exit_code_worse(s->verdict->code, EXIT_USAGE);
        s->options->printer->test(
            &(struct test){.end = TEST_UNREADABLE,
                           .path = path,
                           .reason = is_read ? "unknown implementation" : errors});
    }
    free(errors);
    return is_good;
}

static void report_skip(struct scenario_replay *s, const char *path, const struct job *job,
                        const char *missing) {
    triage_take_test(
        &s->triage,
        &(struct test){.end = TEST_SKIPPED, .path = path, .job = job, .missing = missing});
    if (!scenario_is_regression_test(job->scenario)) return;
    s->has_skipped_test = true;
    verdict_add(s->verdict, EXIT_UNREACHED, "kept-test",
                "%s: inconclusive: this kept test was skipped, so its bug may exist", path);
}

static struct subject subject_of(const struct job *job) {
    return (struct subject){.impl = job->impl, .observe = job->observe};
}

static bool is_skipped(struct scenario_replay *s, const char *path, const struct job *job) {
    const struct subject node = subject_of(job);
    const char *missing = requirement_missing(job->scenario, &node);
    if (missing == nullptr || job->verdict != JOB_AS_WRITTEN) return false;
    report_skip(s, path, job, missing);
    return true;
}

/* Every file is read before the first one runs. Those that cannot run are left out. */
static void read_files(struct scenario_replay *s) {
    size_t count = s->files.count, kept = 0;
    s->scenarios = exit_if_null(calloc(count + 1, sizeof *s->scenarios));
    s->jobs = exit_if_null(calloc(count + 1, sizeof *s->jobs));
    s->claims = exit_if_null(calloc(count + 1, sizeof *s->claims));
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
}

/* ---- results ---- */

/* Returns the assumption of the scenario that explains its failure or makes its pass meaningless, or
 * nullptr. The core, its mutants and a node that the file itself names must meet all assumptions. */
static const char *unmet_assumption(const struct common_options *o, const struct job *job,
                                    const struct job_result *failure) {
    const char *name = job->impl->name;
    bool is_core = strcmp(name, "raft") == 0 || strncmp(name, "mutant:", strlen("mutant:")) == 0;
    const struct subject node = subject_of(job);
    if (job->verdict != JOB_AS_WRITTEN) return nullptr;
    if (failure == nullptr) return requirement_of_kept(job->scenario, &node, job->enabled);
    if (!o->has_node || is_core) return nullptr;
    const char *broken = requirement_broken(job->scenario, &node, &failure->play);
    if (broken != nullptr || failure->has_died) return broken;
    return requirement_unmet(job->scenario, &node, &failure->play);
}

/* Such a scenario still runs, because users may write one, but its failure proves no bug. */
static void warn_of_broken_guarantee(const struct test *test) {
    const struct scenario *scenario = test->job->scenario;
    const struct play_result *play = &test->result->play;
    if (play->broken == 0 || (!test->result->has_failed && !scenario_expects_failure(scenario)))
        return;
    output_remark("%s:%u: the scenario needs %s, which the node or a setting rules out", test->path,
                  scenario->statements[play->broken_at].line, guarantees_rule_out(play->broken));
}

static void warn_of_clients(const struct test *test) {
    const struct result_count *items = test->result->warnings.items;
    for (size_t i = 0; i < RESULT_WARNING_COUNT && items[i].failures > 0; i++) {
        char line[RESULT_WARNING_SIZE];
        struct text t = text_begin(line, sizeof line);
        result_add_warning(&t, &items[i]);
        warning_print("client", "%s: %s", test->path, line);
    }
}

static bool expects_failure(const struct job *job) {
    return job->verdict == JOB_VIOLATED || scenario_expects_failure(job->scenario);
}

/* A scenario that expects a violation shows nothing to hold. */
static struct verdict judge_pass(const struct test *test, struct verdict *whole) {
    const struct job *job = test->job;
    const struct job_result *r = test->result;
    const struct rules_off off = rules_off_for(job->impl, r->judged.level);
    const struct campaign runs = {.impl = job->impl,
                                  .enabled = r->judged.enabled,
                                  .ignored = r->judged.ignored,
                                  .rules_off = &off};
    struct verdict v = {0};
    v.claims = claims_make(&(struct claimed_runs){
        .campaign = &runs,
        .counts = &r->judged.cases,
        .has_passed = !r->has_failed && r->known == nullptr && !expects_failure(job),
        .has_lost_track = r->judged.has_lost_track,
        .is_store = node_is_store(job->impl)});
    /* The faults of a scenario are its own. */
    free(v.claims.others);
    v.claims.others = nullptr;
    if (r->judged.has_stopped_clients && !r->has_failed)
        output_remark("note: %s: raftsim stopped the workload at %u entries, because the node took "
                      "no snapshot",
                      test->path, job->impl->log_max / 4 * 3);
    verdict_check_decoder(&v, &r->judged.cases, 0);
    for (size_t i = 0; i < v.notice_count; i++) {
        const struct notice *n = &v.notices[i];
        if (n->code == EXIT_PASSED) warning_print(n->kind, "%s: %s", test->path, n->text);
        else verdict_add(whole, n->code, n->kind, "%s: %s", test->path, n->text);
    }
    return v;
}

static struct test test_of(const struct scenario_replay *s, const struct job *job,
                           const struct job_result *result) {
    return (struct test){.path = s->files.paths[job - s->jobs], .job = job, .result = result};
}

static void conclude_test(struct scenario_replay *s, struct test test) {
    if (expects_failure(test.job)) s->verdict->failed_option = nullptr;
    struct verdict verdict = judge_pass(&test, s->verdict);
    test.verdict = &verdict;
    triage_take_test(&s->triage, &test);
    warn_of_broken_guarantee(&test);
    warn_of_clients(&test);
    s->runs += test.result->runs;
    s->ignored_harm += test.result->ignored_harm;
    s->verdict->counts.steps += test.steps;
    verdict_free(&verdict);
}

static bool on_finished(void *context, size_t index, const struct job_result *result,
                        const struct observer *observer) {
    struct scenario_replay *s = context;
    const struct test test = test_of(s, &s->jobs[index], result);
    const char *assumption =
        unmet_assumption(s->options, test.job, result->has_failed ? result : nullptr);
    (void)observer;
    if (assumption != nullptr) report_skip(s, test.path, test.job, assumption);
    else if (!kept_search_is_needed(s->options, test.job, result)) conclude_test(s, test);
    else s->claims[s->claim_count++] = kept_claim_of(test.job, result);
    if (s->options->has_trace) tracing_end(&s->triage.tracing, s->options);
    return true;
}

/* Returns false after Ctrl-C, or with os_error set. */
static bool conclude_kept_tests(struct scenario_replay *s) {
    const bool is_done =
        kept_search_run(s->options, s->claims, s->claim_count, s->own->read_options, s->verdict);
    for (struct kept_claim *claim = s->claims; claim < s->claims + s->claim_count; claim++) {
        struct test test = test_of(s, claim->job, claim->result);
        test.campaign_seeds = claim->seeds;
        test.missed_case = claim->missed_case;
        test.reason = claim->reason[0] != 0 ? claim->reason : nullptr;
        if (is_done || test.reason != nullptr) conclude_test(s, test);
    }
    return is_done;
}

/* The projects of `new-node` replay a directory whose sample needs level 1, and their tests must keep
 * passing at level 0. */
static void report_nothing_tested(struct scenario_replay *s) {
    bool is_inconclusive = false;
    for (size_t i = 0; i < s->own->path_count; i++)
        if (!path_is_directory(s->own->paths[i])) is_inconclusive = true;
    if (is_inconclusive)
        verdict_add(s->verdict, EXIT_UNREACHED, "inconclusive",
                    "inconclusive: every scenario was skipped, so nothing was tested");
    else warning_print("inconclusive", "every scenario was skipped, so nothing was tested");
}

static void run_files(struct scenario_replay *s) {
    const struct common_options *o = s->options;
    struct verdict_counts *counts = &s->verdict->counts;
    struct scenario_batch batch = {.jobs = s->jobs,
                                   .count = s->files.count,
                                   .workers = o->no_fork ? 0 : o->campaign.workers,
                                   .finished = on_finished,
                                   .context = s};
    const double start = clock_seconds();
    interrupt_catch();
    if (!scenario_batch_run(&batch) || !conclude_kept_tests(s))
        verdict_add_abort(s->verdict, "run the scenarios");
    else if (counts->skipped > 0 && !s->has_skipped_test &&
             counts->passed + counts->failed + counts->known + counts->unreadable == 0)
        report_nothing_tested(s);
    counts->seconds = clock_seconds() - start;
    counts->steps += batch.rest_steps;
    s->runs += batch.rest_runs;
    notes_add_ignored_harm(s->verdict, s->ignored_harm);
}

/* A process that is a trial (trial_process.h) has no result of its own. */
static bool replay_files(struct scenario_replay *s) {
    const struct common_options *o = s->options;
    read_files(s);
    bool is_one = s->files.count == 1 && s->jobs[0].first == s->jobs[0].last;
    if ((o->has_trace || o->campaign.after.range_count > 0) && s->files.count > 0 && !is_one) {
        verdict_add(s->verdict, EXIT_USAGE, "options",
                    "%s needs a single scenario and a single seed",
                    o->has_trace ? "--trace" : "--after");
        return false;
    }
    static struct ignored ignored;
    if (o->has_trace && s->files.count > 0) {
        ignored = job_find_ignored(s->jobs[0], o->campaign.known);
        s->jobs[0].ignored = &ignored;
        s->jobs[0].known = nullptr;
        s->jobs[0].trace = &s->triage.tracing.trace;
    }
    struct trial_memory *trial = trial_process_memory();
    if (trial == nullptr) run_files(s);
    else if (s->files.count > 0) repetition_serve_job(&s->jobs[0], trial);
    return trial == nullptr;
}

void scenario_replay_run(const struct common_options *o, const struct scenario_options *own,
                         struct verdict *v) {
    struct scenario_replay s = {.options = o, .own = own, .verdict = v};
    const bool is_listed = file_list_make(&s.files, own->paths, own->path_count);
    if (!is_listed)
        verdict_add(v, EXIT_USAGE, "input", "cannot list the scenarios: %s: %s", os_error.operation,
                    os_error_cause(&os_error));
    triage_begin(&s.triage, o, v);
    const bool has_run = is_listed && replay_files(&s);
    verdict_conclude(v, o->warnings_are_errors);
    o->printer->summary(&(struct summary){.kind = SUMMARY_SCENARIOS,
                                          .campaign = &o->campaign,
                                          .is_empty = !has_run,
                                          .runs = s.runs},
                        v);
    triage_free(&s.triage);
    if (!is_listed) return;
    for (size_t i = 0; i < s.files.count; i++) scenario_free(&s.scenarios[i]);
    for (size_t i = 0; i < s.claim_count; i++) free(s.claims[i].result);
    free(s.scenarios);
    free(s.jobs);
    free(s.claims);
    file_list_free(&s.files);
}
