/* test_trial.c - a search has the same result and the same work with any number of workers, whatever
 * happens to them. The candidates are functions that behave as a node might. */
#include "search/shrink/engine/trial.h"

#include <criterion/criterion.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/common/limit.h"
#include "base/os/shared_memory.h"
#include "node/catalog/nodes.h"
#include "run/plan/profile.h"

static struct simulator simulator;
static struct trials trials;
static struct budget budget;
static struct violation passed, failed = {.is_found = true, .check = CHECK_ELECTION_SAFETY};
static struct violation at_limit = {.is_found = true,
                                    .check = CHECK_ELECTION_SAFETY,
                                    .text = "n1 panicked: " LIMIT_WORDS "256 open files"};
static struct signature wanted;
static struct {
    _Atomic uint32_t runs, kills;
} *shared;

/* A candidate is a letter. In upper case it has the wanted failure. */
static const struct violation *run(struct simulator *s, void *data) {
    static bool is_poisoned;
    const char letter = *(const char *)data;
    shared->runs++;
    s->cluster->steps = 100;
    if (letter == 'S') usleep(100 * 1000); /* Later candidates finish first. */
    if (letter == 'a') abort();
    if (letter == 'e') exit(0);
    if (letter == 'h') {
        for (;;) pause();
    }
    if (letter == 'K' && shared->kills++ == 0) raise(SIGKILL);
    if (letter == 'p') is_poisoned = true;
    if (letter == 'V' && is_poisoned) abort();
    if (letter == 'L') return &at_limit;
    return letter < 'a' ? &failed : &passed;
}

static uint64_t prepare(void *letters, size_t index, struct trial *trial) {
    const char letter = ((const char *)letters)[index];
    *(char *)trial->data = letter;
    return letter == '-' ? 0 : (uint64_t)letter;
}

static bool accept(void *context, const struct trial *trial) {
    (void)context;
    return *(const char *)trial->data != 'R';
}

static void begin(uint32_t workers) {
    if (simulator.cluster == nullptr) cr_assert(simulator_new(&simulator, &node_raft, CHECK_ALL));
    if (shared == nullptr) shared = shared_memory_new(sizeof *shared);
    memset(shared, 0, sizeof *shared);
    memset(&trials, 0, sizeof trials);
    budget = (struct budget){0};
    trials.simulator = &simulator;
    trials.worker_count = workers;
    wanted = signature_of(&simulator, &failed, 0, nullptr);
}

static size_t search(const char *letters) {
    char copy[32];
    snprintf(copy, sizeof copy, "%s", letters);
    const struct trial_series series = {.wanted = &wanted,
                                        .budget = &budget,
                                        .data_size = 1,
                                        .context = copy,
                                        .prepare = prepare,
                                        .run = run,
                                        .accept = accept};
    size_t index = trials_search(&trials, &series, 0, strlen(letters));
    trials_close(&trials);
    return index;
}

Test(trial, the_first_success_in_order_counts) {
    for (uint32_t workers = 0; workers <= 4; workers++) {
        begin(workers);
        cr_expect_eq(search("b-cbRSTUx"), 5, "%u workers", workers);
        cr_expect_eq(trials.replays, 4, "%u workers", workers); /* b, c, R and S. */
        cr_expect_eq(budget.spent, 4 * 140, "%u workers", workers);
        if (workers < 2) cr_expect_eq(shared->runs, 4);
        else cr_expect_gt(shared->runs, 4, "%u workers run nothing ahead", workers);
    }
}

Test(trial, the_budget_ends_at_the_same_candidate) {
    for (uint32_t workers = 0; workers <= 4; workers++) {
        begin(workers);
        budget.limit = 300;
        cr_expect_eq(search("bcdT"), 4);
        cr_expect(trials_are_over(&trials, budget) && trials.replays == 3, "%u workers", workers);
    }
}

/* Goal: a crash or an exit only rejects its candidate. A kill from outside, and a crash that an earlier
 * candidate has caused, reject none. */
Test(trial, the_death_of_a_worker_loses_nothing) {
    for (uint32_t workers = 1; workers <= 3; workers++) {
        begin(workers);
        cr_expect_eq(search("abeK"), 3, "%u workers", workers);
        cr_expect_eq(trials.replays, 4);
        begin(workers);
        cr_expect_eq(search("pV"), 1, "%u workers", workers);
    }
}

Test(trial, a_limit_of_the_files_replaces_no_other_failure) {
    begin(0);
    cr_expect_eq(search("LT"), 1);
    begin(0);
    wanted = signature_of(&simulator, &at_limit, 0, nullptr);
    cr_expect_eq(search("LT"), 0);
}

Test(trial, a_worker_that_hangs_is_replaced) {
    begin(1);
    cr_expect_eq(search("hbT"), 2);
}

/* ---- runs that are too long ---- */

static const struct violation *run_long(struct simulator *s, void *data) {
    struct profile_request request = {
        .nodes_min = 3, .nodes_max = 3, .steps = 100000, .log_max = node_raft.log_max};
    struct cluster_config config;
    struct choice_probabilities probabilities;
    struct choices choices;
    struct run_result result;
    (void)data;
    profile_draw(&request, 1, &config, &probabilities);
    choices_random(&choices, 1, &probabilities, nullptr);
    run_execute(s, &config, &choices, &result);
    return &passed;
}

Test(trial, a_run_much_longer_than_the_best_is_abandoned) {
    char letters[] = "b";
    const struct trial_series series = {.wanted = &wanted,
                                        .budget = &budget,
                                        .data_size = 1,
                                        .events = 500,
                                        .context = letters,
                                        .prepare = prepare,
                                        .run = run_long};
    begin(0);
    trials_search(&trials, &series, 0, 1);
    cr_expect_eq(simulator.cluster->events, 2000);
    trials_close(&trials);
}
