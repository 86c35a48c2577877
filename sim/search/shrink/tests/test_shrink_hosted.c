/* test_shrink_hosted.c - the passes for a node with its own timers, and the budget. */
#include "search/shrink/passes/pass_order.h"

#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "node/catalog/node_hosted.h"
#include "node/catalog/nodes.h"
#include "run/plan/profile.h"
#include "run/scenario/scenario_parse.h"
#include "run/scenario/scenario_print.h"
#include "search/shrink/passes/drop.h"
#include "search/shrink/passes/outline.h"
#include "search/shrink/passes/simplify.h"
#include "search/shrink/shrink_driver.h"

/* ---- a node ---- */

/* The core on host.h, with one idle tick after each start. It aborts when it installs a snapshot. The
 * mutant's own bug needs reads, which these scenarios lack. */
static const struct host_impl *core;
constexpr int TICK = 999;

static void *start(struct host *host, const struct host_config *config) {
    host->set_timer(host, TICK, 1000);
    return core->start(host, config);
}

static void timer(void *node, uint64_t id) {
    if (id != TICK) core->timer(node, id);
}

static bool is_deaf; /* It ignores all packets, so the cluster stalls. */

static void receive(void *node, uint32_t source, const void *bytes, size_t size) {
    struct host_status before = {0}, after = {0};
    if (is_deaf) return;
    core->status(node, &before);
    core->receive(node, source, bytes, size);
    core->status(node, &after);
    if (after.base > before.last) abort();
}

static struct budget unlimited;
static struct simulator simulator;
static struct shrinker k;

/* Returns true if the scenario fails. */
static bool begin(const char *text) {
    static struct host_impl host;
    static struct node_impl impl;
    struct scenario s;
    struct scenario_errors errors;
    core = node_find("hosted:RD01")->host;
    host = *core;
    host.start = start;
    host.timer = timer;
    host.receive = receive;
    cr_assert_null(node_hosted_make(&host, &impl));
    impl.name = "ticking";
    cr_assert(simulator_new(&simulator, &impl, CHECK_ALL));
    cr_assert(scenario_parse(text, strlen(text), &s, &errors), "%s", errors.items[0].text);
    k.options.voters_min = 3;
    return shrink_begin(&k, &simulator, nullptr, &s, nullptr, &unlimited);
}

static void end(void) {
    struct scenario s = shrink_end(&k);
    scenario_free(&s);
    trials_close(&k.trials);
    simulator_free(&simulator);
}

/* Borrowed until the next call. */
static const char *text_of(struct statement *statements, size_t count) {
    static char text[16384];
    struct scenario s = k.scenario;
    s.statements = statements;
    s.statement_count = count;
    FILE *file = fmemopen(text, sizeof text, "w");
    scenario_print(&s, file);
    fclose(file);
    return text;
}

#define HEAD "cluster 3\nmode manual\n"

/* ---- single passes ---- */

Test(hosted, an_outline_keeps_what_lasts, .fini = end) {
    begin(HEAD "at 1s timeout n1\ndeliver all\ndeliver all\nat 2s propose n2 \"a\"\n"
               "at 3s propose n1 \"b\"\npropose n1 \"c\"\ndeliver all\ndeliver all\ndeliver all\n"
               "at 4s crash n1\nat 5s restart n1\nat 6s timeout n2\ndeliver all\ndeliver all\n"
               "at 7s partition {n1 n2} {n3}\nat 7500ms heartbeat n2\n");
    size_t last = k.scenario.statement_count - 1;
    cr_expect_str_eq(text_of(k.candidate, outline_span(&k, 0, last, OUTLINE_RESULT)),
                     HEAD "at 0us restart n1\ntimeout n2\nsettle\nat 0us partition {n1 n2} {n3}\n"
                          "at 500ms heartbeat n2\n");
    cr_expect_str_eq(text_of(k.candidate, outline_span(&k, 0, last, OUTLINE_HISTORY)),
                     HEAD "timeout n1\nsettle\nat 3s propose n1 \"b\"\nsettle\nat 4s crash n1\n"
                          "at 5s restart n1\ntimeout n2\nsettle\nat 7s partition {n1 n2} {n3}\n"
                          "at 7500ms heartbeat n2\n");
}

/* Goal: only a tick without any effect goes, and only a timer that acts gets a name. */
Test(hosted, timers_are_named_by_their_effect, .fini = end) {
    begin(HEAD "set disk manual\nsettle\n"
               "timer n1\ntimer n1\nsettle\ntimer n1\n"
               "crash n2 before end\ntimer n2\n"
               "timer n3\ncrash n3 before save\ntimer n3\nsettle\n");
    shrink_copy(&k);
    for (size_t i = 0; i < k.scenario.statement_count; i++)
        if (k.candidate[i].form == FORM_TIMER) simplify_name_timer(&k, i, i);
    cr_expect_str_eq(text_of(k.candidate, shrink_close_gaps(&k, k.scenario.statement_count)),
                     HEAD "set disk manual\nsettle\n"
                          "timeout n1\nsettle\nheartbeat n1\n"
                          "crash n2 before end\ntimer n2\n"
                          "crash n3 before save\ntimeout n3\nsettle\n");
}

/* Goal: shrinking may be cut short after any candidate, so each must parse when it is printed. */
Test(hosted, a_scenario_without_its_spare_node_does_not_name_it, .fini = end) {
    cr_assert(begin("cluster 3\nspare n4\nmode manual\nset n4 pre-vote on\n"
                    "partition {n3} {n1 n2 n4}\ntimeout n1\nsettle\npropose n1 \"a\"\nsettle\n"
                    "snapshot n1\nsettle\nheal\nheartbeat n1\nsettle\nheartbeat n1\nsettle\n"));
    shrink_copy(&k);
    cr_assert_eq(k.candidate[1].form, FORM_SPARE);
    k.candidate[1].form = FORM_REMOVED;
    cr_assert(shrink_try_copy(&k));
    const char *text = text_of(k.scenario.statements, k.scenario.statement_count);
    cr_expect_null(strstr(text, "n4"), "%s", text);
}

/* The line is repeated while n3 is cut off, with a number that counts. */
static void begin_lagging(const char *before, const char *after, int count, const char *last) {
    static char text[16384];
    struct text t = text_begin(text, sizeof text);
    text_add(&t, HEAD "isolate n3\ntimeout n1\nsettle\n");
    for (int i = 0; i < count; i++) text_add(&t, "%s%d%s", before, i, after);
    text_add(&t, "%sheal\nheartbeat n1\nsettle\nheartbeat n1\nsettle\n", last);
    cr_assert(begin(text));
}

Test(hosted, a_run_of_timers_goes_in_one_replay, .fini = end) {
    begin_lagging("heartbeat n1 # ", "\n", 50, "settle\nsnapshot n1\n");
    k.trials.replays = 0;
    simplify_timer_runs(&k);
    cr_expect_leq(shrink_length(&k.scenario), 10);
    cr_expect_eq(k.trials.replays, 1);
}

Test(hosted, a_snapshot_replaces_the_commands_that_fill_the_log, .fini = end) {
    begin_lagging("propose n1 \"x=", "\"\nsettle\n", (int)node_raft.log_max, "");
    shrink_run(&k);
    const char *text = text_of(k.scenario.statements, k.scenario.statement_count);
    cr_expect(shrink_length(&k.scenario) <= 8 && strstr(text, "\nsnapshot n") != nullptr, "%s",
              text);
}

/* Goal: each replay that still stalls is costly, so one replay removes the end of a long scenario, one
 * its settings, and one the later stages of its liveness phase. */
Test(hosted, a_stall_shrinks_in_large_steps, .fini = end) {
    static char text[16384];
    struct text t = text_begin(text, sizeof text);
    text_add(&t, HEAD "set batch-max 2\nset window 3\nset chunk 5\ncheck progress\n");
    for (int i = 0; i < 200; i++) text_add(&t, "propose n1 \"x=%d\"\n", i);
    text_add(&t, "finally round calm\nliveness steady\n");
    is_deaf = true;
    cr_assert(begin(text));
    k.trials.replays = 0;
    drop_end(&k);
    drop_settings(&k);
    drop_maintenance(&k);
    const char *shrunk = text_of(k.scenario.statements, k.scenario.statement_count);
    cr_expect_eq(shrink_length(&k.scenario), 17, "%s", shrunk);
    cr_expect(strstr(shrunk, "set ") == nullptr && strstr(shrunk, "\nliveness\n") != nullptr, "%s",
              shrunk);
    cr_expect_eq(k.trials.replays, 3);
}

/* ---- whole runs ---- */

static void ignore_progress(void *context, const struct shrink_result *result) {
    (void)context;
    (void)result;
}

static struct shrink_result shrink_seed(const char *node, uint64_t seed, uint64_t budget) {
    struct shrink_input input = {.impl = node_find(node), .enabled = CHECK_ALL, .budget = budget};
    struct profile_request request = {.profile = PROFILE_SWARM,
                                      .nodes_min = 3,
                                      .nodes_max = 5,
                                      .steps = 2000,
                                      .log_max = input.impl->log_max};
    struct choice_probabilities probabilities;
    struct shrink_result result;
    profile_draw(&request, seed, &input.config, &probabilities);
    choices_random(&input.choices, seed, &probabilities, nullptr);
    cr_assert(shrink_driver_run(&input, ignore_progress, nullptr, &result));
    return result;
}

/* Goal: long recordings become readable within the default budget of a library in Go, and a
 * budget that is too small leaves a scenario that says so. */
Test(hosted, long_runs_shrink_within_a_small_budget) {
    constexpr int RUNS = 3;
    constexpr int LONG = 500;
    constexpr int BUDGET = 1200000;
    for (uint64_t seed = 1, runs = 0; runs < RUNS; seed++) {
        cr_assert_lt(seed, 500);
        struct shrink_result r = shrink_seed("hosted:R01", seed, 1);
        bool is_long = r.state->has_failure && r.state->length_first >= LONG;
        if (is_long) cr_expect(r.is_cut_short && strstr(r.text, "used up its budget") != nullptr);
        shrink_result_free(&r);
        if (!is_long) continue;
        runs++;
        r = shrink_seed("hosted:R01", seed, BUDGET);
        cr_expect_leq(r.state->length, 30, "seed %d: %zu", (int)seed, r.state->length);
        shrink_result_free(&r);
    }
}

/* Goal: a short scenario gets no further search once the budget is used up. Method: shrinks a result again. */
Test(hosted, a_spent_budget_allows_no_restructuring) {
    constexpr int BUDGET = 1200000;
    constexpr int REPLAYS_MAX = 20;
    static struct scenario_errors errors;
    struct scenario shrunk;
    struct shrink_result r = shrink_seed("hosted:R01", 1, BUDGET);
    for (uint64_t seed = 2; r.failure == nullptr || r.state->length > 30; seed++) {
        cr_assert_lt(seed, 500);
        shrink_result_free(&r);
        r = shrink_seed("hosted:R01", seed, BUDGET);
    }
    cr_assert(scenario_parse(r.text, r.size, &shrunk, &errors));
    shrink_result_free(&r);
    const struct shrink_input input = {.impl = node_find("hosted:R01"),
                                       .enabled = CHECK_ALL,
                                       .scenario = &shrunk,
                                       .seed = setup_seed(&shrunk),
                                       .budget = 1};
    cr_assert(shrink_driver_run(&input, ignore_progress, nullptr, &r));
    cr_expect(r.failure != nullptr && r.state->length <= 40);
    cr_expect_leq(r.state->replays, REPLAYS_MAX, "%d replays", (int)r.state->replays);
    shrink_result_free(&r);
    scenario_free(&shrunk);
}
