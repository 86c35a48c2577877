/* test_detect.c - the benchmark of bug detection: what a trial detects, and the statistics of many. */
#include "search/bench/detect.h"

#include <criterion/criterion.h>
#include <stdlib.h>

#include "node/catalog/nodes.h"

static void see_progress(void *context, uint32_t done, uint32_t trials) {
    uint32_t *most = context;
    cr_assert(done >= *most && done <= trials);
    *most = done;
}

static void step_abort(void *node, const struct node_event *event, struct node_effects *out) {
    node_raft.step(node, event, out);
    if (event->type == NODE_PROPOSE) abort();
}

static struct detect_experiment experiment_of(const struct node_impl *impl, uint32_t method) {
    const struct mutant *mutant = &mutant_table[impl == &node_raft ? mutant_count : 0];
    return (struct detect_experiment){.mutant = mutant,
                                      .method = method,
                                      .campaign = {.impl = impl,
                                                   .request = {.profile = PROFILE_SWARM,
                                                               .nodes_min = 3,
                                                               .nodes_max = 5,
                                                               .steps = 300,
                                                               .log_max = impl->log_max},
                                                   .enabled = CHECK_ALL,
                                                   .seconds = 1,
                                                   .hang_seconds = 30}};
}

/* Goal: campaigns and searches see the death of a node, clients do not; the correct node is silent;
 * a search has one trial. Method: two trials of a node that dies at its first command, and of the
 * core. */
Test(detect, clients_do_not_see_a_death) {
    constexpr int ROWS = 4;
    constexpr int TRIALS = 2;
    struct node_impl impl = node_raft;
    impl.step = step_abort;
    const struct detect_experiment rows[ROWS] = {
        experiment_of(&impl, PROFILE_SWARM), experiment_of(&node_raft, PROFILE_SWARM),
        experiment_of(&impl, METHOD_EXPLORE), experiment_of(&node_raft, METHOD_EXPLORE)};
    uint32_t done = 0;
    struct detect_sample samples[ROWS * TRIALS * ORACLE_COUNT] = {{0}};
    struct detection d = {.rows = rows,
                          .row_count = ROWS,
                          .trials = TRIALS,
                          .workers = 2,
                          .has_client = true,
                          .samples = samples,
                          .progress = see_progress,
                          .context = &done};
    struct detect_summary any[ROWS], client;
    cr_assert_null(detect_run(&d));
    cr_expect_eq(done, 2 * TRIALS + 2);
    for (uint32_t i = 0; i < ROWS; i++) detect_summarize(&d, i, ORACLE_ANY, &any[i]);
    detect_summarize(&d, 0, ORACLE_CLIENT, &client);
    cr_expect(any[0].trials == TRIALS && any[0].detected == TRIALS &&
              any[0].by_check[CHECK_COUNT] == TRIALS);
    cr_expect(client.trials == TRIALS && client.detected == 0);
    cr_expect(any[1].trials == TRIALS && any[1].detected == 0);
    cr_expect(any[2].trials == 1 && any[2].by_check[CHECK_COUNT] == 1);
    cr_expect(any[3].trials == 1 && any[3].detected == 0);
    cr_expect_neq(detect_sample_at(&d, 0, 0, ORACLE_ANY)->seed,
                  detect_sample_at(&d, 0, 1, ORACLE_ANY)->seed);
}

/* Goal: a trial in which nothing was seen counts as longer than all others, and one that did not end
 * does not count. Method: of ten trials, so many have seen the bug, after 1, 2, 3 ... steps. */
Test(detect, misses_count_as_long) {
    constexpr int TRIALS = 11;
    constexpr int DONE = 10;
    struct detect_experiment row = {0};
    for (uint32_t detected = 0; detected <= DONE; detected++) {
        struct detect_sample samples[TRIALS * ORACLE_COUNT] = {{0}};
        struct detection d = {.rows = &row, .row_count = 1, .trials = TRIALS, .samples = samples};
        for (uint32_t i = 0; i < DONE; i++)
            *detect_sample_at(&d, 0, i, ORACLE_ANY) = (struct detect_sample){
                .is_done = true, .is_detected = i < detected, .steps = DONE - i};
        struct detect_summary s;
        detect_summarize(&d, 0, ORACLE_ANY, &s);
        double least = DONE - detected + 1; /* The fewest steps of a trial that has seen the bug. */
        cr_expect(s.trials == DONE && s.detected == detected);
        cr_expect_eq(s.steps.median, detected >= 5 ? least + 4 : -1, "%u seen", detected);
        cr_expect_eq(s.steps.p90, detected >= 9 ? least + 8 : -1, "%u seen", detected);
        cr_expect_eq(s.statements, -1);
    }
}
