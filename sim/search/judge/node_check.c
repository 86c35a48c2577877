/* node_check.c - hands raftsim's own tests of a node to the triage. */
#include "node_check.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/os/clock.h"
#include "base/os/interrupt.h"
#include "base/os/path.h"
#include "idle_test.h"
#include "node/catalog/node_facts.h"
#include "node/catalog/programs.h"
#include "run/scenario/check_list.h"
#include "run/scenario/file_list.h"
#include "run/scenario/scenario_file.h"
#include "run/scenario/scenario_print.h"
#include "search/campaign/claims/notes.h"
#include "search/campaign/pattern.h"
#include "search/compare/benchmark.h"
#include "search/compare/benchmark_notices.h"
#include "search/conformance/diagnosis.h"
#include "search/conformance/known_bug.h"
#include "search/conformance/node_suite.h"
#include "search/triage/benchmark_file.h"
#include "search/triage/printer.h"
#include "search/triage/repro_command.h"
#include "search/triage/stored_scenario.h"
#include "search/triage/test.h"
#include "search/triage/triage.h"
#include "summary.h"

struct node_check {
    const struct common_options *options;
    struct verdict *verdict;
    struct triage triage;
    struct subject node;
    uint32_t setups, failed_setups;
    uint64_t ignored_harm;
    bool has_benchmarks;
    struct benchmark benchmarks[BENCHMARK_COUNT];
    uint32_t bugs[BUG_VERDICT_COUNT];
    const char *typed_name;
};

static struct node_check *begin(const struct common_options *o, struct verdict *v) {
    struct node_check *c = exit_if_null(calloc(1, sizeof *c));
    c->options = o;
    c->verdict = v;
    c->node = (struct subject){.impl = o->campaign.impl,
                               .observe = o->observe,
                               .ignored = &o->campaign.ignored,
                               .must_be_tested = true};
    v->counts.seconds = -clock_seconds();
    triage_begin(&c->triage, o, v);
    return c;
}

/* Frees the check. A proposal has no summary. */
static void conclude(struct node_check *c, struct summary *summary) {
    progress_line_clear(&c->triage.line);
    c->verdict->counts.seconds += clock_seconds();
    verdict_conclude(c->verdict, c->options->warnings_are_errors);
    if (summary != nullptr) {
        summary->campaign = &c->options->campaign;
        c->options->printer->summary(summary, c->verdict);
    }
    triage_free(&c->triage);
    free(c);
}

/* Passed tests are not printed, and those of a slow node take a minute in all. */
static void take_test(struct node_check *c, struct test *test) {
    const struct verdict_counts *n = &c->verdict->counts;
    triage_take_test(&c->triage, test);
    if (progress_line_is_due(&c->triage.line))
        progress_line_show(&c->triage.line, "tests done: %" PRIu64,
                           n->passed + n->failed + n->known + n->skipped);
}

/* `node` is nullptr if the file names it. */
static void write_replay(const struct common_options *o, const struct test *test, const char *node,
                         char out[OUTPUT_COMMAND_MAX]) {
    struct text t = text_begin(out, OUTPUT_COMMAND_MAX);
    text_add_quoted(&t, o->program);
    text_add(&t, " replay ");
    text_add_quoted(&t, test->path);
    if (node == nullptr) program_add_option(&t);
    else text_add(&t, " --node ");
    if (node != nullptr) text_add_quoted(&t, node);
    repro_add_relaxations(
        o, test->result != nullptr ? &test->result->outcome.ignored : &o->campaign.ignored, &t);
    text_add(&t, " --trace");
}

/* ---- the conformance tests ---- */

/* Two runs that differ, and a leak, are failures that no single run has. */
static void fail_for_reason(struct node_test *test, char reason[OUTPUT_COMMAND_MAX]) {
    struct job_result *r = &test->result;
    r->outcome = (struct outcome){.kind = test->difference != nullptr ? OUTCOME_NONDETERMINISTIC
                                                                      : OUTCOME_UNMET};
    r->has_failed = true;
    r->has_finding = r->has_died = false;
    if (test->difference != nullptr)
        snprintf(reason, OUTPUT_COMMAND_MAX, "nondeterminism: %s", test->difference);
    else
        snprintf(reason, OUTPUT_COMMAND_MAX,
                 "each run leaves %" PRIu64
                 " bytes allocated; stop() must free all memory of the node",
                 r->leaked_bytes);
}

static bool add_test(void *context, struct node_test *own) {
    struct node_check *c = context;
    const struct common_options *o = c->options;
    const struct job_result *r = &own->result;
    char path[PATH_MAX], words[OUTPUT_COMMAND_MAX];
    const bool has_failed = own->verdict == NODE_TEST_FAILED;
    const bool is_known = own->difference == nullptr && r->has_finding &&
                          known_find(o->campaign.known, &r->outcome) != nullptr;
    if (has_failed && !is_known && c->verdict->counts.failed == 0 && !diagnosis_add_hint(own))
        return false;
    struct test test = {.kind = TEST_CONFORMANCE,
                        .end = own->verdict == NODE_TEST_UNSUPPORTED ? TEST_SKIPPED : TEST_PASSED,
                        .path = own->name,
                        .title = own->description,
                        .job = &own->job,
                        .missing = own->missing,
                        .hint = own->hint};
    if (test.end != TEST_SKIPPED || own->setup == NODE_SETUP_FAILED) test.result = r;
    if (has_failed && (own->difference != nullptr || !r->has_failed)) {
        fail_for_reason(own, words);
        test.reason = words;
    } else if (test.result != nullptr && r->has_failed && node_test_save(own, o->out_dir, path)) {
        test.path = path;
        write_replay(o, &test, nullptr, words);
        test.again = words;
    }
    c->ignored_harm += r->ignored_harm;
    c->setups += own->setup != NODE_SETUP_NONE;
    c->failed_setups += own->setup == NODE_SETUP_FAILED;
    take_test(c, &test);
    return true;
}

static void report_benchmark(struct node_check *c, const struct job *job,
                             const struct job_result *r, struct scenario *scenario,
                             const char *name, const char *origin) {
    static struct finding f;
    check_list_ignore_all(scenario, &r->outcome.ignored);
    finding_begin(&f, c->options, job->impl, origin);
    finding_set_run(&f, job, r);
    f.unsaved_scenario = exit_if_null(scenario_to_text(scenario));
    snprintf(f.stem, sizeof f.stem, "check-%s", name);
    triage_take(&c->triage, &f);
    finding_free(&f);
}

/* A worker keeps only the signature, so the run is repeated. */
static bool add_benchmark_failure(struct node_check *c, size_t index,
                                  const struct benchmark_failure *failure) {
    static struct job_result r;
    const struct common_options *o = c->options;
    const struct benchmark_name name = benchmark_name(index);
    char origin[96];
    struct scenario scenario;
    if (!benchmark_scenario(&o->campaign, index, failure->seed, failure->is_checked, &scenario))
        return false;
    snprintf(origin, sizeof origin, "the benchmark %s, seed %" PRIu64, name.text, failure->seed);
    const struct job job = stored_scenario_job(o, &scenario, o->campaign.impl);
    const bool is_done = job_run(&job, &r);
    if (is_done && r.has_finding) report_benchmark(c, &job, &r, &scenario, name.text, origin);
    else if (is_done && !known_has_signature(job.known, failure->signature))
        verdict_add(c->verdict, EXIT_NONDETERMINISTIC, "unrepeated",
                    "nondeterminism: %s, failed with %s, and passed when it was run again", origin,
                    failure->signature);
    scenario_free(&scenario);
    return is_done;
}

/* An entry may have conditions, so its signature can still be a new finding in another run. */
static bool add_benchmark_failures(struct node_check *c) {
    struct finding_table reported = {0};
    bool is_done = true;
    for (size_t i = 0; i < BENCHMARK_COUNT && is_done; i++)
        for (uint32_t j = 0; j < c->benchmarks[i].failure_count && is_done; j++) {
            const struct benchmark_failure *failure = &c->benchmarks[i].failures[j];
            const uint64_t before = c->verdict->counts.failed + c->verdict->notice_count;
            if (finding_table_has(&reported, failure->signature)) continue;
            is_done = add_benchmark_failure(c, i, failure);
            if (c->verdict->counts.failed + c->verdict->notice_count > before)
                finding_table_add(&reported, failure->signature, failure->seed);
        }
    finding_table_free(&reported);
    return is_done;
}

static void add_poor_service(struct node_check *c, const struct poor_service *s) {
    const bool has_reference = s->reference_run != nullptr;
    const struct benchmark_choice runs[] = {
        {s->benchmark, s->run->seed}, {s->reference, has_reference ? s->reference_run->seed : 0}};
    char *again = benchmark_save(c->options, runs, 1 + has_reference, false);
    benchmark_add_poor_service(s, again, c->verdict);
    free(again);
}

/* A failed test often explains poor service, and a node that fails most tests would only run into the limits of the
 * benchmarks. Returns false after Ctrl-C, or with os_error set. */
static bool run_benchmarks(struct node_check *c) {
    const struct common_options *o = c->options;
    const struct verdict_counts *n = &c->verdict->counts;
    const bool compares = n->failed == 0 && n->passed > 0;
    struct service_result service = {0};
    c->has_benchmarks = n->failed < n->passed;
    if (!c->has_benchmarks) return true;
    for (size_t i = BENCHMARK_CELL_COUNT; i < BENCHMARK_COUNT; i++)
        c->benchmarks[i].seeds_wanted = 1;
    progress_line_clear(&c->triage.line);
    if (!service_run_cells(&o->campaign, c->benchmarks) ||
        (compares && !service_find_poor(&o->campaign, c->benchmarks, &service)) ||
        !add_benchmark_failures(c))
        return false;
    for (size_t i = 0; i < service.count && n->failed == 0; i++)
        add_poor_service(c, &service.poor[i]);
    benchmark_add_selection(c->node.impl, c->verdict);
    return true;
}

void node_check_conformance(const struct common_options *o, struct verdict *v) {
    struct node_check *c = begin(o, v);
    if (!node_tests_run(node_suite, &c->node, &o->campaign, add_test, c) || !run_benchmarks(c)) {
        c->has_benchmarks = false;
        verdict_add_abort(v, "run the conformance test");
    } else if (v->counts.failed == 0 && 2 * c->failed_setups > c->setups) {
        verdict_add(
            v, EXIT_UNREACHED, "untested",
            "%u of %u tests could not be set up, so the node is mostly untested; -v shows why",
            c->failed_setups, c->setups);
    }
    if (v->code == EXIT_PASSED && v->counts.passed > 0 && !idle_test_run(o, v))
        verdict_add_abort(v, "run the test of an idle cluster");
    notes_add_options(v, &o->campaign, o->campaign.known);
    notes_add_ignored_harm(v, c->ignored_harm);
    conclude(c, &(struct summary){.kind = SUMMARY_CONFORMANCE,
                                  .benchmarks = c->has_benchmarks ? c->benchmarks : nullptr});
}

/* ---- the known bugs ---- */

struct bug_series {
    struct node_check *check;
    struct bug {
        struct scenario scenario;
        struct known_bug_result result;
    } *bugs;
    bool has_run;
};

static bool add_bug(void *context, size_t index, const struct job_result *played,
                    const struct observer *activity) {
    struct bug_series *series = context;
    struct node_check *c = series->check;
    struct known_bug_result *r = &series->bugs[index].result;
    char unconfirmed[CONFIRMATION_TEXT_SIZE];
    (void)activity;
    if (confirmation_has_failed(&r->job, played, unconfirmed))
        verdict_add(c->verdict, EXIT_NONDETERMINISTIC, "unrepeated", "%s: nondeterminism: %s",
                    r->path, unconfirmed);
    known_bug_decide(played, &c->node, r);
    const struct scenario *scenario = &series->bugs[index].scenario;
    const struct statement *title = scenario_find(scenario, FORM_TITLE);
    char again[OUTPUT_COMMAND_MAX];
    struct test test = {.kind = TEST_KNOWN_BUG,
                        .end = r->verdict == BUG_INCONCLUSIVE && !known_bug_has_failed(r)
                                   ? TEST_SKIPPED
                                   : TEST_PASSED,
                        .path = r->path,
                        .title = title != nullptr ? scenario_text(scenario, title->name) : "",
                        .job = &r->job,
                        .result = r->missing == nullptr ? &r->played : nullptr,
                        .missing = r->missing,
                        .again = again,
                        .typed_node = c->typed_name,
                        .bug_scenario = scenario,
                        .bug = r};
    write_replay(c->options, &test, c->typed_name, again);
    c->bugs[r->verdict]++;
    series->has_run |= r->missing == nullptr;
    take_test(c, &test);
    return true;
}

static void play_bugs(struct node_check *c, const struct file_list *files) {
    struct bug *bugs = exit_if_null(calloc(files->count + 1, sizeof *bugs));
    struct job *jobs = exit_if_null(calloc(files->count + 1, sizeof *jobs));
    struct bug_series series = {.check = c, .bugs = bugs};
    size_t count = 0;
    for (;
         count < files->count && scenario_load(files->paths[count], &bugs[count].scenario, stderr);
         count++) {
        known_bug_prepare(files->paths[count], &bugs[count].scenario, &c->node,
                          &bugs[count].result);
        bugs[count].result.job.known = c->options->campaign.known;
        jobs[count] = bugs[count].result.job;
    }
    if (count < files->count)
        verdict_add(c->verdict, EXIT_USAGE, "input", "cannot read %s", files->paths[count]);
    else if (!activity_of_suite((struct scenario_batch){.jobs = jobs,
                                                        .count = count,
                                                        .workers = c->options->campaign.workers,
                                                        .finished = add_bug,
                                                        .context = &series}))
        verdict_add_abort(c->verdict, "run the scenario");
    else if (series.has_run && c->verdict->counts.skipped == count)
        verdict_add(c->verdict, EXIT_UNREACHED, "untested",
                    "no scenario reached the precondition of its bug, so the node is untested");
    for (size_t i = 0; i < count; i++) scenario_free(&bugs[i].scenario);
    free(bugs), free(jobs);
}

void node_check_known_bugs(const struct common_options *o, const char *typed_name,
                           struct verdict *v) {
    struct file_list files;
    char *directory = installed_directory("scenarios/bugs");
    struct node_check *c = begin(o, v);
    c->typed_name = typed_name;
    if (directory == nullptr) {
        verdict_add(c->verdict, EXIT_USAGE, "input",
                    "cannot find the directory scenarios/bugs of this installation");
    } else if (!file_list_make(&files, &directory, 1)) {
        verdict_add_abort(c->verdict, "list the scenarios");
    } else {
        play_bugs(c, &files);
        file_list_free(&files);
    }
    conclude(c, &(struct summary){.kind = SUMMARY_KNOWN_BUGS, .bugs = c->bugs});
}

/* ---- a proposal ---- */

static void show_trial(void *line, const char *text) {
    if (progress_line_is_due(line)) progress_line_show(line, "%s", text);
}

/* Only a flag that the node does not declare excuses a failure. */
static void add_own_failures(struct node_check *c, const struct proposal *p) {
    struct verdict *v = c->verdict;
    const struct finding_table *seeds = &p->bare.findings;
    for (size_t i = 0; i < seeds->count; i++)
        verdict_add(v, exit_code_of_kind(pattern_kind(seeds->rows[i].signature), false),
                    "own-failure", "the node fails with %s; 'raftsim run' shows such a finding",
                    seeds->rows[i].signature);
    for (size_t i = 0; i < p->bare.tests.count; i++)
        verdict_add(v, exit_code_of_kind(p->bare.tests.rows[i].kind, false), "own-failure",
                    "the node fails the test \"%s\"", p->bare.tests.rows[i].signature);
    for (const struct flag_result *r = p->results; r < p->results + p->count; r++)
        if (r->answer == FLAG_FAILS && host_flag_is_in(r->flag, node_facts(c->node.impl)->written))
            verdict_add(v, exit_code_of_kind(pattern_kind(r->failure), false), "own-failure",
                        "the node declares %s, and fails with it: %s", r->flag->name, r->failure);
}

bool node_check_propose(const struct common_options *o, struct verdict *v, struct proposal *out) {
    struct node_check *c = begin(o, v);
    constexpr int SEEDS_DEFAULT = 500;
    static struct campaign campaign; /* The proposal borrows both. */
    static struct trial_setup setup;
    campaign = c->options->campaign;
    if (!c->options->has_seeds) campaign.last = SEEDS_DEFAULT;
    setup = (struct trial_setup){&campaign, c->options->observe, show_trial, &c->triage.line};
    const bool is_done = proposal_find(&setup, out);
    if (!is_done) verdict_add_abort(c->verdict, "try the flags");
    else if (!out->is_untested) add_own_failures(c, out);
    else
        verdict_add(c->verdict, EXIT_UNREACHED, "untested",
                    "most seeds fail, so no capability was tried; fix that first");
    for (size_t i = 0; i < out->erratic.count; i++)
        verdict_add(
            c->verdict, EXIT_NONDETERMINISTIC, "unrepeated",
            "the node seems nondeterministic, because a second run did not repeat this failure: %s",
            out->erratic.rows[i].signature);
    conclude(c, nullptr);
    return is_done;
}
