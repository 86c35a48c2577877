/* test_short_runs.c - the search for shorter runs. */
#include "search/shrink/record/short_runs.h"

#include <criterion/criterion.h>
#include <string.h>

#include "node/catalog/nodes.h"
#include "run/plan/profile.h"

static struct simulator simulator;
static struct trials trials;

static void end(void) {
    trials_close(&trials);
    simulator_free(&simulator);
}

static struct cluster_config config;
static struct choices choices;
static struct signature failure;

static struct signature execute(const struct cluster_config *c, struct choices consumed) {
    struct run_result result;
    run_execute(&simulator, c, &consumed, &result);
    return signature_of(&simulator, &result.violation, 0, nullptr);
}

/* Takes the first seed that fails. */
static struct short_runs begin_runs(uint64_t work_max) {
    const struct node_impl *impl = node_find("hosted:R01");
    const struct profile_request request = {.profile = PROFILE_SWARM,
                                            .nodes_min = 3,
                                            .nodes_max = 3,
                                            .steps = 2000,
                                            .log_max = impl->log_max};
    cr_assert(simulator_new(&simulator, impl, CHECK_ALL));
    for (uint64_t seed = 1; !failure.is_found; seed++) {
        struct choice_probabilities probabilities;
        cr_assert_lt(seed, 500);
        profile_draw(&request, seed, &config, &probabilities);
        choices_random(&choices, seed, &probabilities, nullptr);
        failure = execute(&config, choices);
    }
    trials = (struct trials){.simulator = &simulator};
    return (struct short_runs){.impl = impl,
                               .config = &config,
                               .choices = &choices,
                               .failure = &failure,
                               .events = simulator.cluster->events,
                               .budget.limit = work_max};
}

Test(short_runs, each_is_another_run_with_the_failure, .fini = end) {
    struct short_runs runs = begin_runs(1000000);
    uint64_t last_seed = 0;
    for (int i = 0; i < 3; i++) {
        struct cluster_config shorter;
        struct choices other;
        const struct short_run run = short_runs_next(&runs, &trials);
        cr_assert(run.steps > 0 && run.steps < config.steps && run.seed > last_seed);
        short_runs_draw(&runs, run, &shorter, &other);
        const struct signature found = execute(&shorter, other);
        cr_expect(signature_matches(&found, &failure));
        last_seed = run.seed;
    }
}

Test(short_runs, the_search_has_a_budget_of_its_own, .fini = end) {
    constexpr int WORK = 20000;
    constexpr int RUN_WORK_MAX = 5000;
    struct short_runs runs = begin_runs(WORK);
    strcpy(failure.name, "none/of-these");
    cr_expect_eq(short_runs_next(&runs, &trials).steps, 0);
    cr_expect(runs.budget.spent >= WORK && runs.budget.spent < WORK + RUN_WORK_MAX);
}
