/* node_check.c - adds the tests of check-node to the verdict, under the known findings. */
#include "node_check.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/os/clock.h"
#include "base/os/interrupt.h"
#include "base/os/path.h"
#include "idle_test.h"
#include "node/catalog/node_facts.h"
#include "run/scenario/file_list.h"
#include "run/scenario/scenario_file.h"
#include "search/campaign/claims/notes.h"
#include "search/campaign/pattern.h"
#include "search/compare/benchmark_notices.h"
#include "search/conformance/diagnosis.h"
#include "search/triage/benchmark_file.h"
#include "search/triage/stored_finding.h"

static void begin(struct node_check *c) {
    const struct common_options *o = c->options;
    c->node = (struct subject){.impl = o->campaign.impl,
                               .observe = o->observe,
                               .ignored = &o->campaign.ignored,
                               .must_be_tested = true};
    c->verdict.counts.seconds = -clock_seconds();
    progress_line_begin(&c->progress);
}

static void conclude(struct node_check *c) {
    progress_line_clear(&c->progress);
    c->verdict.counts.seconds += clock_seconds();
    verdict_conclude(&c->verdict, c->options->warnings_are_errors);
}

/* Counts the failure if it is a known finding, and returns its entry; otherwise nullptr. */
static const struct known_entry *accept_known(struct node_check *c, const struct job_result *r) {
    struct known_entry *entry =
        r->has_finding ? known_find(c->options->campaign.known, &r->outcome) : nullptr;
    if (entry == nullptr) return nullptr;
    entry->count++;
    c->verdict.counts.known++;
    return entry;
}

static enum exit_code code_of(const struct job_result *r) {
    return violation_is_unproved(&r->outcome.result.violation) ? EXIT_UNREACHED : EXIT_VIOLATED;
}

/* Passed tests are not printed, and those of a slow node take a minute in all. */
static void show_progress(struct node_check *c) {
    const struct verdict_counts *n = &c->verdict.counts;
    if (progress_line_is_due(&c->progress))
        progress_line_show(&c->progress, "tests done: %" PRIu64,
                           n->passed + n->failed + n->known + n->skipped);
}

/* ---- the conformance tests ---- */

static bool add_test(void *context, struct node_test *test) {
    struct node_check *c = context;
    struct verdict *v = &c->verdict;
    const bool has_failed = test->verdict == NODE_TEST_FAILED;
    const struct known_entry *known =
        has_failed && test->difference == nullptr ? accept_known(c, &test->result) : nullptr;
    v->counts.passed += test->verdict == NODE_TEST_PASSED;
    v->counts.skipped += test->verdict == NODE_TEST_UNSUPPORTED;
    if (has_failed && known == nullptr) verdict_add_failure(v, code_of(&test->result));
    if (has_failed && known == nullptr && v->counts.failed == 1 && !diagnosis_add_hint(test))
        return false;
    c->ignored_harm += test->result.ignored_harm;
    c->setups += test->setup != NODE_SETUP_NONE;
    c->failed_setups += test->setup == NODE_SETUP_FAILED;
    progress_line_clear(&c->progress);
    c->print_test(c, test, known);
    show_progress(c);
    return true;
}

/* A worker keeps only the signature, so the run is repeated. */
static bool add_benchmark_failure(struct node_check *c, size_t index,
                                  const struct benchmark_failure *failure) {
    const struct common_options *o = c->options;
    const struct benchmark_name name = benchmark_name(index);
    char stem[NAME_MAX], origin[96];
    struct scenario scenario;
    struct stored_finding run = {
        .scenario = &scenario, .impl = o->campaign.impl, .known = o->campaign.known};
    if (!benchmark_scenario(&o->campaign, index, failure->seed, failure->is_checked, &scenario))
        return false;
    snprintf(stem, sizeof stem, "check-%s", name.text);
    snprintf(origin, sizeof origin, "the benchmark %s, seed %" PRIu64, name.text, failure->seed);
    const bool is_done = stored_finding_replay(&run, o);
    if (is_done && !run.has_failed && !known_has_signature(run.known, failure->signature))
        verdict_add(&c->verdict, EXIT_NONDETERMINISTIC, "unrepeated",
                    "nondeterminism: %s, failed with %s, and passed when it was run again", origin,
                    failure->signature);
    else if (is_done && run.has_failed && accept_known(c, run.result) == nullptr)
        stored_finding_report(&run, o, stem, origin, c->printer, &c->verdict);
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
            const uint64_t before = c->verdict.counts.failed + c->verdict.notice_count;
            if (finding_table_has(&reported, failure->signature)) continue;
            is_done = add_benchmark_failure(c, i, failure);
            if (c->verdict.counts.failed + c->verdict.notice_count > before)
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
    benchmark_add_poor_service(s, again, &c->verdict);
    free(again);
}

/* A failed test often explains poor service, and a node that fails most tests would only run into the limits of the
 * benchmarks. Returns false after Ctrl-C, or with os_error set. */
static bool run_benchmarks(struct node_check *c) {
    const struct common_options *o = c->options;
    const struct verdict_counts *n = &c->verdict.counts;
    const bool compares = n->failed == 0 && n->passed > 0;
    struct service_result service = {0};
    c->has_benchmarks = o->is_verbose && o->format == OUTPUT_TEXT && n->failed < n->passed;
    if (!compares && !c->has_benchmarks) return true;
    for (size_t i = BENCHMARK_CELL_COUNT; i < BENCHMARK_COUNT && c->has_benchmarks; i++)
        c->benchmarks[i].seeds_wanted = 1;
    progress_line_clear(&c->progress);
    if (!service_run_cells(&o->campaign, c->benchmarks) ||
        (compares && !service_find_poor(&o->campaign, c->benchmarks, &service)) ||
        !add_benchmark_failures(c))
        return false;
    for (size_t i = 0; i < service.count && n->failed == 0; i++)
        add_poor_service(c, &service.poor[i]);
    benchmark_add_selection(c->node.impl, &c->verdict);
    return true;
}

void node_check_conformance(struct node_check *c) {
    const struct common_options *o = c->options;
    struct verdict *v = &c->verdict;
    begin(c);
    if (!node_tests_run(node_suite, &c->node, o->campaign.workers, add_test, c) ||
        !run_benchmarks(c)) {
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
    notes_add_options(v, &o->campaign, o->campaign.known, o->is_verbose);
    notes_add_ignored_harm(v, c->ignored_harm);
    conclude(c);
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
                    const struct activity *activity) {
    struct bug_series *series = context;
    struct node_check *c = series->check;
    struct known_bug_result *r = &series->bugs[index].result;
    char unconfirmed[CONFIRMATION_TEXT_SIZE];
    (void)activity;
    if (confirmation_has_failed(&r->job, played, unconfirmed))
        verdict_add(&c->verdict, EXIT_NONDETERMINISTIC, "unrepeated", "%s: nondeterminism: %s",
                    r->path, unconfirmed);
    known_bug_decide(played, &c->node, r);
    const struct known_entry *known =
        known_bug_has_failed(r) ? accept_known(c, &r->played) : nullptr;
    if (!known_bug_has_failed(r))
        ++*(r->verdict == BUG_INCONCLUSIVE ? &c->verdict.counts.skipped
                                           : &c->verdict.counts.passed);
    else if (known == nullptr) verdict_add_failure(&c->verdict, code_of(&r->played));
    c->bugs[r->verdict]++;
    series->has_run |= r->missing == nullptr;
    progress_line_clear(&c->progress);
    c->print_bug(c, &series->bugs[index].scenario, r, known);
    show_progress(c);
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
        jobs[count] = bugs[count].result.job;
    }
    if (count < files->count)
        verdict_add(&c->verdict, EXIT_USAGE, "input", "cannot read %s", files->paths[count]);
    else if (!activity_of_series(
                 &(struct job_series){jobs, count, c->options->campaign.workers, add_bug, &series}))
        verdict_add_abort(&c->verdict, "run the scenario");
    else if (series.has_run && c->verdict.counts.skipped == count)
        verdict_add(&c->verdict, EXIT_UNREACHED, "untested",
                    "no scenario reached the precondition of its bug, so the node is untested");
    for (size_t i = 0; i < count; i++) scenario_free(&bugs[i].scenario);
    free(bugs), free(jobs);
}

void node_check_known_bugs(struct node_check *c) {
    struct file_list files;
    char *directory = installed_directory("scenarios/bugs");
    begin(c);
    if (directory == nullptr) {
        verdict_add(&c->verdict, EXIT_USAGE, "input",
                    "cannot find the directory scenarios/bugs of this installation");
    } else if (!file_list_make(&files, &directory, 1)) {
        verdict_add_abort(&c->verdict, "list the scenarios");
    } else {
        play_bugs(c, &files);
        file_list_free(&files);
    }
    conclude(c);
}

/* ---- a proposal ---- */

static void show_trial(void *line, const char *text) {
    if (progress_line_is_due(line)) progress_line_show(line, "%s", text);
}

/* Only a flag that the node does not declare excuses a failure. */
static void add_own_failures(struct node_check *c, const struct proposal *p) {
    struct verdict *v = &c->verdict;
    const struct finding_table *seeds = &p->bare.findings;
    for (size_t i = 0; i < seeds->count; i++)
        verdict_add(v, pattern_exit_code(seeds->rows[i].signature), "own-failure",
                    "the node fails with %s; 'raftsim run' shows such a finding",
                    seeds->rows[i].signature);
    for (size_t i = 0; i < p->bare.tests.count; i++)
        verdict_add(v, EXIT_VIOLATED, "own-failure", "the node fails the test \"%s\"",
                    p->bare.tests.rows[i].signature);
    for (const struct flag_result *r = p->results; r < p->results + p->count; r++)
        if (r->answer == FLAG_FAILS && host_flag_is_in(r->flag, node_facts(c->node.impl)->written))
            verdict_add(v, pattern_exit_code(r->failure), "own-failure",
                        "the node declares %s, and fails with it: %s", r->flag->name, r->failure);
}

bool node_check_propose(struct node_check *c, struct proposal *out) {
    constexpr int SEEDS_DEFAULT = 500;
    static struct campaign campaign; /* The proposal borrows both. */
    static struct trial_setup setup;
    campaign = c->options->campaign;
    if (!c->options->has_seeds) campaign.last = SEEDS_DEFAULT;
    setup = (struct trial_setup){&campaign, c->options->observe, show_trial, &c->progress};
    begin(c);
    const bool is_done = proposal_find(&setup, out);
    if (!is_done) verdict_add_abort(&c->verdict, "try the flags");
    else if (!out->is_untested) add_own_failures(c, out);
    else
        verdict_add(&c->verdict, EXIT_UNREACHED, "untested",
                    "most seeds fail, so no capability was tried; fix that first");
    for (size_t i = 0; i < out->erratic.count; i++)
        verdict_add(
            &c->verdict, EXIT_NONDETERMINISTIC, "unrepeated",
            "the node seems nondeterministic, because a second run did not repeat this failure: %s",
            out->erratic.rows[i].signature);
    conclude(c);
    return is_done;
}
