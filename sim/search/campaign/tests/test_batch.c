/* test_batch.c - scenarios in processes: a node that dies or hangs is a finding with its statement,
 * and the results are the same for any number of processes. */
#include "base/os/interrupt.h"
#include "search/campaign/scenario_batch.h"

#include <assert.h>
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/os/shared_memory.h"
#include "cluster/world/command.h"
#include "node/catalog/nodes.h"
#include "run/scenario/scenario_parse.h"

/* ---- a node that commands lead astray ---- */

enum { ABORTS = 1, EXITS, HANGS, IS_KILLED, IS_KILLED_ONCE };

static atomic_int *kills; /* In shared memory. */

static void go_astray(uint64_t what) {
    if (what == ABORTS) assert(what != ABORTS);
    if (what == EXITS) exit(5);
    while (what == HANGS) sleep(1000);
    if (what == IS_KILLED || (what == IS_KILLED_ONCE && atomic_fetch_add(kills, 1) == 0))
        raise(SIGKILL);
}

static void step_astray(void *node, const struct node_event *event, struct node_effects *out) {
    if (event->type == NODE_PROPOSE && client_of(event->u.propose.command) == 1)
        go_astray(number_of(event->u.propose.command));
    node_raft.step(node, event, out);
}

static struct node_impl astray(void) {
    struct node_impl impl = node_raft;
    impl.name = "astray";
    impl.step = step_astray;
    return impl;
}

/* ---- batches ---- */

enum { TRIALS_MAX = 8 };

static struct seen {
    size_t count;
    struct job_result results[TRIALS_MAX];
} seen;

static bool see(void *context, size_t trial, const struct job_result *result,
                const struct observer *observer) {
    (void)context, (void)observer;
    cr_assert_eq(trial, seen.count, "the results come in the order of the trials");
    seen.results[trial] = *result;
    seen.count++;
    return true;
}

static void parse(const char *text, struct scenario *out) {
    struct scenario_errors errors;
    cr_assert(scenario_parse(text, strlen(text), out, &errors), "%s", errors.items[0].text);
}

static void run(const struct job *trials, size_t count, uint32_t workers) {
    struct scenario_batch batch = {
        .jobs = trials, .count = count, .workers = workers, .finished = see};
    memset(&seen, 0, sizeof seen);
    cr_assert(scenario_batch_run(&batch));
    cr_assert_eq(seen.count, count);
}

/* ---- tests ---- */

static const struct {
    const char *text;
    enum outcome_kind kind;
    int signal, exit_status;
    const char *assertion;
} deaths[] = {
    {"mode manual\ntimeout n1\npropose n1 c1.1\nheal\n", OUTCOME_ABORTED, SIGABRT, 0,
     "what != ABORTS"},
    {"mode manual\ntimeout n1\npropose n1 c1.2\nheal\n", OUTCOME_ABORTED, 0, 5, ""},
    {"mode manual\ntimeout n1\npropose n1 c1.3\nheal\n", OUTCOME_HUNG, 0, 0, ""},
    {"mode manual\ntimeout n1\npropose n1 c1.4\nheal\n", OUTCOME_ABORTED, SIGKILL, 0, ""},
};
enum { DEATH_COUNT = sizeof deaths / sizeof deaths[0] };

Test(batch, a_death_is_a_finding_with_its_statement) {
    struct node_impl impl = astray();
    struct scenario scenarios[DEATH_COUNT + 1];
    struct job trials[DEATH_COUNT + 1];
    kills = shared_memory_new(sizeof *kills);
    for (int i = 0; i <= DEATH_COUNT; i++) {
        parse(i < DEATH_COUNT ? deaths[i].text : "mode manual\ntimeout n1\npropose n1 c1.5\n",
              &scenarios[i]);
        trials[i] = (struct job){
            .scenario = &scenarios[i], .impl = &impl, .first = 1, .last = 1, .hang_seconds = 1};
    }
    run(trials, DEATH_COUNT + 1, 2);
    for (int i = 0; i < DEATH_COUNT; i++) {
        const struct job_result *r = &seen.results[i];
        cr_assert(seen.results[i].has_failed && r->has_died);
        cr_expect_eq(r->play.statement, 2);
        cr_expect_eq(r->outcome.kind, deaths[i].kind);
        cr_expect_eq(r->outcome.signal, deaths[i].signal);
        cr_expect_eq(r->outcome.exit_status, deaths[i].exit_status);
        cr_expect_eq(r->outcome.place.node, 1);
        cr_expect(strstr(r->outcome.assertion, deaths[i].assertion) != NULL);
    }
    cr_expect_not(seen.results[DEATH_COUNT].has_failed, "a signal from outside is no finding");
    cr_expect_eq(atomic_load(kills), 2);
    for (int i = 0; i <= DEATH_COUNT; i++) scenario_free(&scenarios[i]);
}

/* Goal: `expect death` is met by a death, and by nothing else. Method: the command that kills the
 * node, and another one. All seeds are played, since the process goes on. */
Test(batch, expects_a_death) {
    static const char *const texts[] = {"mode manual\ntimeout n1\npropose n1 c1.1\nexpect death\n",
                                        "mode manual\ntimeout n1\npropose n1 c2.1\nexpect death\n"};
    struct node_impl impl = astray();
    struct scenario scenarios[2];
    struct job trials[2];
    for (int i = 0; i < 2; i++) {
        parse(texts[i], &scenarios[i]);
        trials[i] = (struct job){
            .scenario = &scenarios[i], .impl = &impl, .first = 1, .last = 3, .hang_seconds = 30};
    }
    run(trials, 2, 1);
    cr_expect_not(seen.results[0].has_failed);
    cr_expect_eq(seen.results[0].runs, 3);
    cr_assert(seen.results[1].has_failed);
    cr_expect(!seen.results[1].has_died && seen.results[1].play.outcome == PLAY_UNMET);
    for (int i = 0; i < 2; i++) scenario_free(&scenarios[i]);
}

/* Goal: the seed that is reported, and all sums, do not depend on the processes. */
Test(batch, is_the_same_for_any_number_of_processes) {
    static const char *const texts[] = {"cluster 3..7\nrun 1s\n",
                                        "expect not leader n2\nrun until leader n1 within 1s\n",
                                        "mode manual\ntimeout n1\n"};
    enum { COUNT = sizeof texts / sizeof texts[0], SEEDS = 40 };
    struct scenario scenarios[COUNT];
    struct job trials[COUNT];
    for (int i = 0; i < COUNT; i++) {
        parse(texts[i], &scenarios[i]);
        trials[i] = (struct job){.scenario = &scenarios[i],
                                 .impl = &node_raft,
                                 .first = 1,
                                 .last = SEEDS,
                                 .hang_seconds = 30};
    }
    run(trials, COUNT, 0);
    struct seen expected = seen;
    cr_expect_not(expected.results[0].has_failed);
    cr_expect_eq(expected.results[0].runs, SEEDS);
    cr_assert(expected.results[1].has_failed);
    cr_expect_lt(expected.results[1].runs, SEEDS);
    for (uint32_t workers = 1; workers <= 4; workers++) {
        run(trials, COUNT, workers);
        for (int i = 0; i < COUNT; i++) {
            cr_expect_eq(seen.results[i].runs, expected.results[i].runs);
            cr_expect_eq(seen.results[i].steps, expected.results[i].steps);
            cr_expect_eq(seen.results[i].clock_us, expected.results[i].clock_us);
            cr_expect_eq(seen.results[i].seed, expected.results[i].seed);
            cr_expect_eq(seen.results[i].play.digest, expected.results[i].play.digest);
        }
    }
    for (int i = 0; i < COUNT; i++) scenario_free(&scenarios[i]);
}

/* Goal: --expect asks the checks alone. */
Test(batch, judges_by_the_checks_alone) {
    static const char text[] = "start n1 term 1 log 1/1=\"x=1\"\nstart n2 term 1 log 1/1\n"
                               "expect leader n3\ntimeout n1\nexpect violation log-matching\n";
    struct scenario s;
    parse(text, &s);
    struct job trials[] = {
        {.verdict = JOB_AS_WRITTEN},
        {.verdict = JOB_PASSED},
        {.verdict = JOB_VIOLATED, .check = CHECK_LOG_MATCHING},
        {.verdict = JOB_VIOLATED, .check = CHECK_VOTE_ONCE},
    };
    static const bool passes[] = {true, false, true, false};
    for (int i = 0; i < 4; i++) {
        trials[i].scenario = &s;
        trials[i].impl = &node_raft;
        trials[i].hang_seconds = 30;
    }
    run(trials, 4, 1);
    for (int i = 0; i < 4; i++) cr_expect_eq(!seen.results[i].has_failed, passes[i], "%d", i);
    scenario_free(&s);
}
