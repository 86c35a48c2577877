/* Editing the choices shortens failing runs, and the record of the result replays the failure. */
#include "shrink_choices.h"

#include <criterion/criterion.h>
#include <stdlib.h>

#include "nodes.h"
#include "profile.h"

static struct simulator simulator;
static struct cluster_config config;
static struct choices choices;
static struct trials trials = {.simulator = &simulator};
static uint64_t replays_max;
static _Atomic bool stops;

static void stop_in_time(void *context) {
    (void)context;
    stops = trials.replays > replays_max;
}

static struct signature run(const struct cluster_config *c, struct choices source) {
    struct run_result result;
    run_execute(&simulator, c, &source, &result);
    cr_assert_neq(result.outcome, RUN_DIVERGED);
    return signature_of(&simulator, &result.violation, 0, NULL);
}

static struct signature run_seed(uint64_t seed) {
    struct profile_request request = {.profile = PROFILE_SWARM,
                                      .nodes_min = 3,
                                      .nodes_max = 5,
                                      .steps = 1000,
                                      .log_max = simulator.cluster->impl->log_max};
    struct choice_probabilities probabilities;
    profile_draw(&request, seed, &config, &probabilities);
    choices_random(&choices, seed, &probabilities, NULL);
    return run(&config, choices);
}

/* Returns the cost after at most that many runs. */
static uint64_t shrink(const struct signature *failure, uint32_t runs) {
    struct shrunk_run shrunk;
    struct choices replay;
    replays_max = trials.replays + runs;
    trials.stops = &stops;
    trials.progress = stop_in_time;
    cr_assert(shrink_choices(&trials, &config, &choices, failure, &shrunk));
    choices_replay(&replay, shrunk.record.items, shrunk.record.count);
    struct signature again = run(&shrunk.config, replay);
    cr_assert(signature_matches(&again, failure), "%s", again.name);
    free(shrunk.record.items);
    return shrunk.cost;
}

/* Five failures together lose a third of their steps. */
static void check_mutant(const char *name, check_set checks) {
    uint64_t before = 0, after = 0;
    cr_assert(simulator_new(&simulator, node_find(name), checks));
    for (uint64_t seed = 1, found = 0; found < 5; seed++) {
        cr_assert_lt(seed, 5000);
        struct signature failure = run_seed(seed);
        if (!failure.is_found) continue;
        found++;
        before += shrink(&failure, 0);
        after += shrink(&failure, 200);
    }
    cr_assert_leq(3 * after, 2 * before, "%lu steps of %lu", after, before);
    simulator_free(&simulator);
}

Test(choices, of_a_violation) { check_mutant("mutant:R01", CHECK_ALL); }
Test(choices, of_a_stall) { check_mutant("mutant:L03", (check_set)1 << CHECK_PROGRESS); }

Test(choices, of_a_run_without_that_failure) {
    struct shrunk_run shrunk;
    struct signature failure = {.is_found = true, .name = "election-safety/two-leaders"};
    cr_assert(simulator_new(&simulator, node_find("raft"), CHECK_ALL));
    cr_assert_not(run_seed(1).is_found);
    cr_assert_not(shrink_choices(&trials, &config, &choices, &failure, &shrunk));
    simulator_free(&simulator);
}
