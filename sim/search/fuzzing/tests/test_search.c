/* test_search.c - the choice between fresh and reused plans, for a node without counters. */
#include "search/fuzzing/search.h"

#include <criterion/criterion.h>

#include "node/catalog/nodes.h"
#include "search/fuzzing/input.h"

static struct search search;

static void observe(const struct cluster *c) { change_sequences_observe(&search.sequences, c); }

static uint32_t count_sequences(void) {
    uint32_t count = 0;
    for (size_t i = 0; i < CHANGE_SEQUENCE_COUNT; i++) count += search.sequences.is_reached[i];
    return count;
}

Test(search, reused_plans_get_half_of_the_steps_and_have_more_sequences) {
    constexpr int RUNS = 600;
    static uint64_t ancestors[RUNS];
    struct campaign campaign;
    struct simulator s;
    uint32_t fresh_sequences = 0, reused_sequences = 0, distinct = 0;
    cr_assert(input_request_parse(INPUT_REQUEST_DEFAULT, &node_raft, &campaign));
    cr_assert(simulator_new(&s, &node_raft, CHECK_ALL));
    search_begin(&search, s.cluster);
    s.after_event = observe;
    for (uint64_t i = 0; i < RUNS; i++) {
        struct cluster_config config;
        struct choices choices;
        struct run_result result;
        const struct plan *plan = search_next(&search, &campaign.request, i);
        campaign_expand(&campaign, plan, nullptr, &config, &choices);
        search.sequences = (struct change_sequences){0};
        run_execute(&s, &config, &choices, &result);
        *(search.parent != nullptr ? &reused_sequences : &fresh_sequences) += count_sequences();
        if (search.parent != nullptr) {
            cr_assert_geq(i, SEARCH_FRESH_FIRST);
            uint32_t k = 0;
            while (k < distinct && ancestors[k] != plan->seed) k++;
            if (k == distinct) ancestors[distinct++] = plan->seed;
        }
        search_end_run(&search, config.warm_up == 0 ? plan : nullptr, result.steps);
    }
    cr_expect_float_eq((double)search.reused_steps / (double)search.fresh_steps, 1, 0.2);
    cr_expect_gt(reused_sequences, fresh_sequences * 3 / 2, "%u, %u", reused_sequences,
                 fresh_sequences);
    cr_expect_gt(distinct, SEARCH_PLANS_MAX, "better plans replace the kept ones");
    search_free(&search);
    simulator_free(&s);
}
