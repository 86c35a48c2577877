/* machine_suite.c - applies random commands to two replicas, and compares them with the reference. */
#include "machine_suite.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "base/common/choice.h"
#include "base/common/hash.h"
#include "base/common/simulated_libc.h"
#include "base/common/text.h"
#include "base/os/interrupt.h"
#include "base/os/leak_check.h"
#include "base/os/shared_memory.h"
#include "node/machine/replicas.h"
#include "search/campaign/supervisor.h"

constexpr int COMMANDS = 60;
constexpr int ROUNDS = 50;
constexpr int HANG_SECONDS = 10;

/* Shared with the child that runs the test, so that its last activity is known after a crash. */
struct test_context {
    struct subprocess_progress progress;
    const struct machine_test *test;
    const struct machine_impl *impl, *model;
    char activity[200];
    struct machine_test_result result;
    /* The rest is used only by the child. */
    struct replicas *replicas;
    uint64_t random;
    uint64_t states[COMMANDS + 1]; /* The state after each command. */
};

/* ---- operations ---- */

__attribute__((format(printf, 3, 4))) static void fail(struct test_context *s, const char *cause,
                                                       const char *format, ...) {
    va_list args;
    va_start(args, format);
    vsnprintf(s->result.text, sizeof s->result.text, format, args);
    va_end(args);
    s->result.has_failed = true;
    snprintf(s->result.cause, sizeof s->result.cause, "%s", cause);
}

static void record_activity(struct test_context *s, const char *what, uint64_t operation,
                            bool is_query) {
    char text[REQUEST_NOTATION_SIZE];
    (void)replicas_text(s->replicas, operation, is_query, text);
    snprintf(s->activity, sizeof s->activity, "%s \"%.150s\"", what, text);
    s->progress.heartbeat++;
}

static void execute(struct test_context *s, uint32_t node, uint32_t number, bool is_again) {
    constexpr int CLIENTS = 3;
    constexpr int INTERVAL_US = 50 * 1000;
    uint64_t now_us = (uint64_t)number * INTERVAL_US;
    struct replica_entry entry = {.index = 2 * number + is_again,
                                  .term = 1,
                                  .operation = number,
                                  .client = 1 + number % CLIENTS,
                                  .serial = number,
                                  .is_again = is_again};
    record_activity(s, is_again ? "executes again" : "executes", number, false);
    replicas_set_clocks(s->replicas, now_us, WALL_CLOCK_EPOCH_US + now_us);
    replicas_apply(s->replicas, node, &entry);
}

static void query(struct test_context *s, uint32_t node, uint32_t number) {
    record_activity(s, "answers", COMMANDS + number, true);
    replicas_query(s->replicas, node, COMMANDS + number);
}

static void install_snapshot(struct test_context *s, uint32_t node, uint32_t number) {
    constexpr int CHUNKS = 3;
    snprintf(s->activity, sizeof s->activity, "loads a snapshot");
    for (uint64_t i = 0; i < CHUNKS; i++)
        replicas_stage(s->replicas, node, s->states[number], CHUNKS, i, 1);
    replicas_restore(s->replicas, node, s->states[number]);
}

/* ---- the tests ---- */

static void test_agreement(void *context) {
    for (uint32_t i = 1; i <= COMMANDS; i++) {
        execute(context, 1, i, false);
        execute(context, 2, i, false);
    }
}

static void test_queries(void *context) {
    for (uint32_t i = 1; i <= COMMANDS; i++) {
        execute(context, 1, i, false);
        query(context, 1, i);
    }
}

static void test_restart(void *context) {
    constexpr int EVERY = 7;
    struct test_context *s = context;
    for (uint32_t i = 1; i <= COMMANDS; i++) {
        execute(s, 1, i, false);
        query(s, 1, i);
        if (i % EVERY == 0) replicas_start(s->replicas, 1, s->states[i], true);
    }
}

/* The second replica is in use, but lagging, when it installs a snapshot of the first. */
static void test_snapshot_install(void *context) {
    constexpr int EVERY = 6;
    for (uint32_t i = 1; i <= COMMANDS; i++) {
        execute(context, 1, i, false);
        if (i % EVERY < EVERY / 2) execute(context, 2, i, false);
        if (i % EVERY < EVERY / 2) query(context, 2, i);
        if (i % EVERY == EVERY - 1) install_snapshot(context, 2, i);
        if (i % EVERY == EVERY - 1) query(context, 2, i);
    }
}

/* A crash follows every few commands, and may also hit the recovery or a snapshot installation. */
static void test_recovery(void *context) {
    constexpr int EVERY = 5;
    struct test_context *s = context;
    for (uint32_t i = 1; i <= COMMANDS; i++) {
        execute(s, 1, i, false);
        if (i % EVERY != 0) continue;
        for (uint32_t node = 1; node <= 2; node++) {
            if (node == 2) install_snapshot(s, node, i);
            do {
                snprintf(s->activity, sizeof s->activity, "recovers from its files");
                replicas_crash(s->replicas, node, directory_random_crash(random_next(&s->random)));
                replicas_start(s->replicas, node, 0, false);
            } while (random_next(&s->random) % 4 == 0);
        }
        for (uint32_t again = 1; again <= i; again++) execute(s, 1, again, false);
    }
}

static void test_retries(void *context) {
    for (uint32_t i = 1; i <= COMMANDS; i++) {
        execute(context, 1, i, false);
        execute(context, 1, i, true);
    }
}

/* A machine that always draws the same command cannot expose any bug. */
static void test_variety(void *context) {
    struct test_context *s = context;
    char first[REQUEST_NOTATION_SIZE], text[REQUEST_NOTATION_SIZE];
    if (!replicas_text(s->replicas, 1, false, first)) return;
    for (uint32_t i = 2; i <= COMMANDS; i++) {
        execute(s, 1, i - 1, false); /* A command may depend on earlier replies. */
        if (!replicas_text(s->replicas, i, false, text) || strcmp(text, first) != 0) return;
    }
    fail(s, "one-command", "draw() always writes \"%.200s\"", first);
}

/* ---- the child ---- */

static void run_round(struct test_context *s, uint32_t seed) {
    constexpr int NODES = 2;
    s->random = seed;
    replicas_reset(s->replicas, seed);
    for (uint32_t node = 1; node <= NODES; node++) replicas_start(s->replicas, node, 0, false);
    s->test->play(s);
    const struct violation *outcome = replicas_violation(s->replicas);
    if (outcome == nullptr) return;
    char signature[sizeof s->result.cause];
    struct text t = text_begin(signature, sizeof signature);
    violation_add_signature(&t, outcome);
    /* Without a cluster, the only evidence is the advice of reopen.c. */
    if (outcome->evidence_count == 0) fail(s, signature, "%s", outcome->text);
    else fail(s, signature, "%s; %s", outcome->text, outcome->evidence[0].text);
}

/* The leak is the smallest growth over many identical rounds; job.c explains why. */
static void find_leaks(struct test_context *s) {
    uint64_t before = 0, leaked = UINT64_MAX;
    for (uint32_t i = 0; i < ROUNDS && !s->result.has_failed; i++) {
        run_round(s, 1);
        replicas_reset(s->replicas, 1);
        uint64_t bytes = leak_check_allocated_bytes(), growth = bytes > before ? bytes - before : 0;
        if (i > 0 && growth < leaked) leaked = growth;
        before = bytes;
    }
    if (s->result.has_failed || leaked == 0) return;
    fail(s, "leak", "the memory of the process grows by %llu bytes each time",
         (unsigned long long)leaked);
}

static void run_in_child(void *context) {
    struct test_context *s = context;
    for (uint32_t i = 0; i < COMMANDS; i++) s->states[i + 1] = hash_apply(s->states[i], 1, i + 1);
    s->replicas = replicas_new(s->impl, s->model);
    if (s->replicas == nullptr) {
        os_fail_allocation();
        subprocess_fail();
    }
    for (uint32_t i = 1; i <= ROUNDS && !s->result.has_failed; i++) run_round(s, i);
    find_leaks(s);
    snprintf(s->activity, sizeof s->activity, "stops");
    replicas_free(s->replicas);
}

static void record_machine_crash(struct test_context *s, const struct subprocess *child) {
    const char *assertion = s->progress.crash.assertion;
    bool is_hung = child->state == SUBPROCESS_HUNG;
    const char *cause = child->signal != 0 ? strsignal(child->signal) : "exit";
    fail(s, is_hung ? "hang" : "crash", "the state machine %s (%s) while it %s%s%.100s",
         is_hung ? "hangs" : "crashes", is_hung ? "10 s" : cause, s->activity,
         assertion[0] != 0 ? ": " : "", assertion);
}

bool machine_test_run(const struct machine_test *test, const struct machine_impl *impl,
                      const struct machine_impl *model, struct machine_test_result *out) {
    struct test_context *s = shared_memory_new(sizeof *s);
    if (s == nullptr) return false;
    *s = (struct test_context){.test = test,
                               .impl = impl,
                               .model = test->needs == MACHINE_TEST_MODEL ? model : nullptr,
                               .activity = "starts"};
    struct subprocess child = {
        .work = run_in_child, .context = s, .progress = &s->progress, .hang_seconds = HANG_SECONDS};
    if (supervisor_start(&child)) subprocess_supervise(&child);
    if (child.state == SUBPROCESS_DIED || child.state == SUBPROCESS_HUNG)
        record_machine_crash(s, &child);
    *out = s->result;
    shared_memory_free(s, sizeof *s);
    return child.state != SUBPROCESS_FAILED && !interrupt_signal;
}

const char *machine_test_missing(const struct machine_test *test, const struct machine_impl *impl,
                                 const struct machine_impl *model) {
    if (test->needs == MACHINE_TEST_RETRIES && !(impl->supports & MACHINE_HAS_RETRIES))
        return "MACHINE_HAS_RETRIES";
    if (test->needs == MACHINE_TEST_FILES && impl->open == nullptr) return "open()";
    return test->needs == MACHINE_TEST_MODEL && model == nullptr ? "--model" : nullptr;
}

const struct machine_test machine_suite[] = {
    {"generates varied commands", MACHINE_TEST_ANY, test_variety},
    {"executes commands deterministically", MACHINE_TEST_ANY, test_agreement},
    {"answers a repeated query with the same reply", MACHINE_TEST_ANY, test_queries},
    {"restarts from its snapshot with the same state", MACHINE_TEST_ANY, test_restart},
    {"installs a snapshot over an existing state", MACHINE_TEST_ANY, test_snapshot_install},
    {"recognises a retried command", MACHINE_TEST_RETRIES, test_retries},
    {"recovers from its files after a kill or a power loss", MACHINE_TEST_FILES, test_recovery},
    {"gives the same replies as its model", MACHINE_TEST_MODEL, test_queries},
};
const size_t machine_suite_count = sizeof machine_suite / sizeof machine_suite[0];
