/* node_suite.c - runs an embedded scenario against an implementation, and derives the verdict. */
#include "node_suite.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/common/store.h"
#include "base/os/exit_code.h"
#include "base/os/os_error.h"
#include "node/catalog/needs.h"
#include "other_setups.h"
#include "run/scenario/scenario_parse.h"

static const char title_prefix[] = "A node that ";

/* Inserts the name of the implementation after the title, and parses the result. */
static bool parse_test(const struct embedded_text *source, const char *node,
                       struct node_test *out) {
    struct scenario_errors errors;
    struct text t = text_begin(out->text, sizeof out->text);
    const char *body = strchr(source->text, '\n') + 1;
    text_add(&t, "%.*snode %s\n%s", (int)(body - source->text), source->text, node, body);
    assert(!t.is_cut);
    if (!scenario_parse(out->text, t.length, &out->scenario, &errors)) {
        scenario_begin(&out->scenario);
        errno = EINVAL;
        return os_fail("%s.scn:%u: %s", source->name, errors.items[0].line, errors.items[0].text);
    }
    const char *title =
        scenario_text(&out->scenario, scenario_find(&out->scenario, FORM_TITLE)->name);
    assert(strncmp(title, title_prefix, strlen(title_prefix)) == 0);
    out->description = title + strlen(title_prefix);
    return true;
}

static bool is_test(const struct node_test *test, const char *name) {
    return strcmp(test->name, name) == 0;
}

/* ---- skips ---- */

/* A node may ignore a request for a snapshot, or keep the log that the snapshot covers. It then meets
 * the expectations of these tests without doing what they are about. */
static const char *missing_subject(const struct node_test *test, const struct activity *a) {
    if (is_test(test, "compaction") && !a->has_snapshot) return "log compaction on request";
    if (is_test(test, "follower-snapshot") && !a->has_snapshot)
        return "a follower that applies and compacts entries while the leader hears nothing from "
               "it";
    if ((is_test(test, "install") || is_test(test, "lost-snapshot")) && !a->has_installed)
        return "a leader that compacts its log on request, and then sends its snapshot";
    if ((is_test(test, "own-snapshot") || is_test(test, "slow-snapshot")) && !a->has_loaded)
        return "a snapshot on request, from which the node restarts";
    return nullptr;
}

static const char *reason_to_skip(const struct node_test *test, const struct subject *node) {
    if (test->result.has_died) return nullptr;
    if (!test->result.has_failed) return missing_subject(test, &test->activity);
    return requirement_unmet(&test->scenario, node, &test->result.play);
}

static enum node_test_setup outcome_of_setup(const struct node_test *test) {
    if (scenario_find(&test->scenario, FORM_SETUP) == nullptr) return NODE_SETUP_NONE;
    bool has_failed = !test->result.has_died &&
                      requirement_of_setup(&test->scenario, &test->result.play) != nullptr;
    return has_failed ? NODE_SETUP_FAILED : NODE_SETUP_PASSED;
}

/* ---- determinism ---- */

static bool differs_in_one_process(struct node_test *test, const struct job_result *r) {
    if (r->has_died || r->first_digest == r->play.digest) return false;
    test->difference = "two runs of one seed in the same process differ";
    test->hint = "the usual causes are rand() or another generator that config.seed does not "
                 "seed, a static variable that survives a run, an order that depends on "
                 "addresses, and iteration over a randomly seeded hash table, such as Rust's "
                 "HashMap or a map of Go";
    return true;
}

/* The job has run its seed twice. A third run gets a process of its own. If the first two have followed
 * other tests, a fourth shows whether the first run of a process leaves something behind. */
static bool compare_runs(struct node_test *test) {
    static struct job_result other;
    if (test->result.has_died || differs_in_one_process(test, &test->result)) return true;
    struct job job = test->job;
    job.is_repeated = jobs_share_process(&job, 1);
    job.is_quiet = true;
    if (!job_run(&job, &other)) return false;
    if (job.is_repeated && differs_in_one_process(test, &other)) return true;
    if (!other.has_died && other.play.digest == test->result.first_digest) return true;
    test->difference = "runs of one seed in two processes differ";
    test->hint =
        "the usual causes are getpid(), a generator or hash function that is seeded once for each "
        "process, and real files such as /dev/urandom; derive all random numbers from config.seed";
    return true;
}

/* The signature is empty if the test has no violation, crash or hang. */
static void write_signature(const struct node_test *test, char signature[OUTCOME_SIGNATURE_MAX]) {
    signature[0] = 0;
    if (test->result.has_finding) outcome_signature(&test->result.outcome, signature);
}

/* A bug that cuts the runs short is no nondeterminism. The test is skipped then, unless that would hide
 * the bug because no earlier test has failed with it. In that case it fails under another description. */
static void skip_if_cut_short(struct node_test *test, const struct node_test *first) {
    char own[OUTCOME_SIGNATURE_MAX], other[OUTCOME_SIGNATURE_MAX];
    if (!test->job.is_repeated || test->difference != nullptr) return;
    write_signature(test, own);
    for (const struct node_test *earlier = first; earlier < test && own[0] != 0; earlier++) {
        write_signature(earlier, other);
        if (earlier->verdict != NODE_TEST_FAILED || strcmp(own, other) != 0) continue;
        test->verdict = NODE_TEST_UNSUPPORTED;
        test->missing = "a run without the failure of an earlier test";
    }
    if (test->verdict == NODE_TEST_FAILED) test->description = "passes a run with random faults";
}

/* ---- running ---- */

/* A test that the node cannot run gets no job. */
static bool prepare_test(const struct embedded_text *source, const struct subject *node,
                         const struct campaign *c, struct node_test *out) {
    out->name = source->name;
    out->verdict = NODE_TEST_UNSUPPORTED;
    if (!parse_test(source, node->impl->name, out)) return false;
    out->missing = requirement_missing(&out->scenario, node);
    if (is_test(out, "memory") && node_facts(node->impl)->is_program)
        out->missing = "a node in a shared library"; /* Its heap is in another process. */
    if (out->missing != nullptr) return true;
    out->job = (struct job){.scenario = &out->scenario,
                            .impl = node->impl,
                            .observe = node->observe,
                            .ignored = node->ignored,
                            .known = c->known,
                            .first = 1,
                            .last = 1,
                            .finds_leaks = is_test(out, "memory"),
                            .is_repeated = is_test(out, "determinism"),
                            .hang_seconds = CAMPAIGN_HANG_SECONDS};
    return true;
}

static bool decide_test(const struct subject *node, struct node_test *out) {
    if (out->job.is_repeated && !compare_runs(out)) return false;
    out->setup = outcome_of_setup(out);
    out->missing = reason_to_skip(out, node);
    if (out->missing != nullptr) return true;
    bool has_failed = out->result.has_failed;
    bool is_good = !has_failed && out->result.leaked_bytes == 0 && out->difference == nullptr;
    out->verdict = is_good ? NODE_TEST_PASSED : NODE_TEST_FAILED;
    return true;
}

struct suite_run {
    const struct embedded_text *sources;
    struct node_test *tests;
    const struct subject *node;
    node_test_handler *handler;
    void *context;
    uint32_t last_setup; /* It has worked for the last test, whose seed was the same. */
};

static bool run_text(const struct suite_run *r, struct node_test *test, const char *text) {
    const struct embedded_text source = {.name = test->name, .text = text};
    scenario_free(&test->scenario);
    return parse_test(&source, r->node->impl->name, test) &&
           activity_of_job(test->job, &test->result, &test->activity);
}

/* If all of them fail, the original test explains the skip. */
static bool try_other_setups(struct suite_run *r, struct node_test *test, const char *original) {
    if (outcome_of_setup(test) != NODE_SETUP_FAILED) return true;
    const struct cluster_config config = {.observe = r->node->observe};
    const bool sees_roles = needs_level(r->node->impl, &config) >= LEVEL_ROLE;
    const uint32_t count =
        other_setups_count(&test->scenario, test->result.play.statement, sees_roles);
    for (uint32_t i = 0; i < count; i++) {
        const uint32_t number = (r->last_setup + i) % count;
        char text[NODE_TEST_TEXT_MAX];
        struct text t = text_begin(text, sizeof text);
        other_setups_write(&t, original, number, sees_roles);
        if (!run_text(r, test, text)) return false;
        if (outcome_of_setup(test) == NODE_SETUP_FAILED) continue;
        r->last_setup = number;
        return true;
    }
    return count == 0 || run_text(r, test, original);
}

static bool finish_test(void *context, size_t index, const struct job_result *result,
                        const struct observer *activity) {
    struct suite_run *r = context;
    struct node_test *test = &r->tests[index];
    test->result = *result;
    test->activity = *(const struct activity *)activity;
    if (confirmation_has_failed(&test->job, result, test->unconfirmed)) {
        test->verdict = NODE_TEST_FAILED;
        test->difference = test->unconfirmed;
        return r->handler(r->context, test);
    }
    if (test->missing == nullptr && !try_other_setups(r, test, r->sources[index].text))
        return false;
    if (test->missing == nullptr && !decide_test(r->node, test)) return false;
    skip_if_cut_short(test, r->tests);
    return r->handler(r->context, test);
}

bool node_tests_run(const struct embedded_text *sources, const struct subject *node,
                    const struct campaign *c, node_test_handler *handler, void *context) {
    size_t count = 0;
    while (sources[count].name != nullptr) count++;
    struct node_test *tests = exit_if_null(calloc(count + 1, sizeof *tests));
    struct job *jobs = exit_if_null(calloc(count + 1, sizeof *jobs));
    struct suite_run run = {sources, tests, node, handler, context, 0};
    bool is_done = true;
    for (size_t i = 0; i < count && is_done; i++) {
        is_done = prepare_test(&sources[i], node, c, &tests[i]);
        jobs[i] = tests[i].job;
    }
    is_done = is_done && activity_of_suite((struct scenario_batch){.jobs = jobs,
                                                                   .count = count,
                                                                   .workers = c->workers,
                                                                   .finished = finish_test,
                                                                   .context = &run});
    for (size_t i = 0; i < count; i++) scenario_free(&tests[i].scenario);
    free(tests), free(jobs);
    return is_done;
}

bool node_test_save(const struct node_test *test, const char *directory, char path[PATH_MAX]) {
    struct store_error error;
    snprintf(path, PATH_MAX, "%s/check-%s", directory, test->name);
    return store_scenario(path, test->text, &error);
}
