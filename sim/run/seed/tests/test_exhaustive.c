/* test_exhaustive.c - small clusters of the real node under every sequence of answers to the first
 * choices of a run: no check fires, and in the liveness phase the cluster settles.
 *
 * A run answers its first `quiet` choices with 0, the default, then the next `depth` choices in
 * every possible way, then with 0 again. Only the labels that a test names are asked. */
#include <criterion/criterion.h>
#include <stdio.h>

#include "base/common/tests/all_choices.h"
#include "node/catalog/nodes.h"
#include "run/seed/run.h"

struct explorer {
    struct all_choices all; /* The first member: a pointer to it is a pointer to the source. */
    const bool *is_asked;   /* By label. */
    uint32_t quiet, asked;
};

static uint32_t next(struct choices *c, enum choice_label label, uint16_t subject, uint32_t bound) {
    struct explorer *e = (struct explorer *)(void *)c;
    if (!e->is_asked[label] || e->asked++ < e->quiet) return 0;
    return all_choices_answer(c, label, subject, bound);
}

struct exploration {
    const char *name;
    bool is_asked[CHOICE_LABEL_COUNT];
    uint32_t depth;
    uint32_t quiet_max, quiet_step; /* The choices start after 0, step, ... default answers. */
    struct cluster_config config;
};

static struct simulator simulator;
static uint64_t counts[COVERAGE_POINT_COUNT]; /* Sums over all runs. */

static void open_simulator(void) { cr_assert(simulator_new(&simulator, &node_raft, CHECK_ALL)); }
static void close_simulator(void) { simulator_free(&simulator); }
TestSuite(exhaustive, .init = open_simulator, .fini = close_simulator, .timeout = 300);

static void describe(const struct explorer *e, char *text, size_t size) {
    size_t used = 0;
    text[0] = '\0';
    for (uint32_t i = 0; i < e->all.used && used < size; i++)
        used += (size_t)snprintf(text + used, size - used, " %u", e->all.values[i]);
}

static void run_one(const struct exploration *x, struct explorer *e) {
    struct run_result result;
    e->asked = 0;
    run_execute(&simulator, &x->config, &e->all.source, &result);
    for (int i = 0; i < COVERAGE_POINT_COUNT; i++) counts[i] += result.counts[i];
    if (result.outcome == RUN_PASSED) return;
    char answers[200];
    describe(e, answers, sizeof answers);
    cr_assert_fail("%s: outcome %d: %s%s; after %u default answers:%s", x->name, result.outcome,
                   result.violation.text, result.reason, e->quiet, answers);
}

static uint64_t explore_from(const struct exploration *x, uint32_t quiet) {
    struct explorer e = {.is_asked = x->is_asked, .quiet = quiet};
    uint64_t runs = 0;
    all_choices_begin(&e.all, x->depth);
    e.all.source.next = next;
    do {
        run_one(x, &e);
        runs++;
    } while (all_choices_next(&e.all));
    return runs;
}

/* Runs every sequence of answers. The counts show what happened in some of the runs. */
static void explore(const struct exploration *x) {
    uint64_t runs = 0;
    for (uint32_t quiet = 0; quiet <= x->quiet_max; quiet += x->quiet_step)
        runs += explore_from(x, quiet);
    fprintf(stderr, "%s: %llu runs\n", x->name, (unsigned long long)runs);
    cr_assert_gt(runs, 1000);
}

static void expect_some(enum coverage_point event) {
    cr_assert_gt(counts[event], 0, "never: %s", coverage_point_name(event));
}

#define ASK(label) [CHOICE_##label] = true
#define ORDER ASK(EVENT)
#define CRASHES ORDER, ASK(CRASH), ASK(CRASH_POINT), ASK(CRASH_KEEP)
#define DISKS CRASHES, ASK(SYNC_LEFT)
#define LOSSES ORDER, ASK(LOSS), ASK(DUPLICATE)
#define CHANGES ORDER, ASK(CHANGE), ASK(CHANGE_NODE), ASK(CHANGE_SET), ASK(TRANSFER)
#define CLIENTS ORDER, ASK(CLIENT_READ), ASK(CLIENT_FORGET), ASK(LOSS)
#define PARTITIONS ORDER, ASK(PARTITION), ASK(PARTITION_NODE), ASK(PARTITION_SIDE), ASK(HEAL)

/* Any pending event may be the next one. */
static struct cluster_config config_of(uint32_t node_count) {
    return (struct cluster_config){
        .nodes = node_count,
        .steps = 40,
        .batch_max = 2,
        .compact_after = 2,
        .slack_us = UINT32_MAX,
        .latency_us_min = 1000,
        .latency_us_max = 1000,
        .sync_us_min = 1500,
        .sync_us_max = 1500,
        .election_us_min = 20000,
        .election_us_max = 50000,
        .heartbeat_us = 5000,
        .client_us = 4000,
        .fault_us = 8000,
        .down_us_max = 20000,
        .pause_us_max = 1,
        .window = 4,
        .chunk = 1,
        .snapshot = 2,
        .retry_us = 20000,
    };
}

/* Two and three nodes: any order of events from the first one on (5). */
Test(exhaustive, order_from_the_start) {
    explore(&(struct exploration){"order, two nodes", {ORDER}, 6, 0, 1, config_of(2)});
    explore(&(struct exploration){"order, three nodes", {ORDER}, 6, 0, 1, config_of(3)});
    expect_some(COVERAGE_ELECTION);
    expect_some(COVERAGE_SPLIT_VOTE);
    expect_some(COVERAGE_ACKNOWLEDGED);
}

/* Three nodes: any order of some events, in every phase of the first election and commits (5). */
Test(exhaustive, order_on_the_way) {
    explore(&(struct exploration){"order on the way", {ORDER}, 4, 60, 3, config_of(3)});
    expect_some(COVERAGE_DEPOSED);
    expect_some(COVERAGE_TRUNCATED);
    expect_some(COVERAGE_OLD_TERM);
}

/* Crashes before any effect, which keep any part of the pending writes (5.1). */
Test(exhaustive, crashes) {
    explore(&(struct exploration){"crashes, two nodes", {CRASHES}, 5, 40, 10, config_of(2)});
    explore(&(struct exploration){"crashes, three nodes", {CRASHES}, 4, 60, 5, config_of(3)});
    expect_some(COVERAGE_CRASH_BEFORE_SAVE);
    expect_some(COVERAGE_CRASH_BEFORE_SEND);
    expect_some(COVERAGE_CRASH_MIDST_SEND);
    expect_some(COVERAGE_CRASH_BEFORE_APPLY);
    expect_some(COVERAGE_CRASH_BEFORE_ANSWER);
    expect_some(COVERAGE_WRITE_LOST);
    expect_some(COVERAGE_WRITE_KEPT);
    expect_some(COVERAGE_HELD_LOST);
}

/* Crashes, and syncs that leave some writes pending (5.1). */
Test(exhaustive, slow_disks) {
    struct cluster_config config = config_of(3);
    config.sync_us_min = config.sync_us_max = 4000;
    explore(&(struct exploration){"slow disks", {DISKS}, 4, 60, 4, config});
    expect_some(COVERAGE_SYNC_PART);
    expect_some(COVERAGE_WRITE_KEPT);
}

/* Packets are lost and duplicated (5.3). */
Test(exhaustive, losses) {
    explore(&(struct exploration){"losses", {LOSSES}, 5, 60, 6, config_of(3)});
    expect_some(COVERAGE_LOSS);
    expect_some(COVERAGE_DUPLICATE);
}

/* All shapes of partitions, and snapshots for nodes that fall behind (7). */
Test(exhaustive, partitions) {
    explore(&(struct exploration){"partitions", {PARTITIONS}, 4, 60, 5, config_of(3)});
    expect_some(COVERAGE_BRIDGE);
    expect_some(COVERAGE_HEAL);
    expect_some(COVERAGE_SNAPSHOT_INSTALLED);
}

/* Configuration changes of all kinds and transfers, in any order (6, D 3.10, D 4). */
Test(exhaustive, changes) {
    struct cluster_config config = config_of(2);
    config.spares = 1;
    config.operator_us = 5000;
    explore(&(struct exploration){"changes", {CHANGES}, 4, 60, 5, config});
    expect_some(COVERAGE_CHANGE);
    expect_some(COVERAGE_CHANGE_JOINT);
    expect_some(COVERAGE_JOINT_LEFT);
    expect_some(COVERAGE_LEADER_REMOVED);
    expect_some(COVERAGE_TRANSFER);
    expect_some(COVERAGE_RETIRED);
}

/* A client with a session reads or forgets its session while packets are lost (8, D 6). */
Test(exhaustive, clients) {
    struct cluster_config config = config_of(3);
    config.clients = 1;
    config.steps = 90;
    config.retry_us = 100;
    explore(&(struct exploration){"clients", {CLIENTS}, 5, 80, 20, config});
    expect_some(COVERAGE_SESSION_OPENED);
    expect_some(COVERAGE_READ_SERVED);
    expect_some(COVERAGE_RETRY);
    expect_some(COVERAGE_DUPLICATE_COMMAND);
}
