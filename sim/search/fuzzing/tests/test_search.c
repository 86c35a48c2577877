/* test_search.c - the choice between fresh plans and branches. Method: the coverage points of the built-in
 * core are the features. */
#include "search/fuzzing/search.h"

#include <criterion/criterion.h>

#include "node/catalog/nodes.h"
#include "search/fuzzing/input.h"

static struct search search;

static void poll_features(const struct cluster *c) {
    if (c->config.warm_up == 0) features_poll(&search.features, c);
}

static bool has_arrival(const struct arrival *wanted) {
    for (size_t i = 0; i < search.features.arrival_count; i++) {
        const struct arrival *a = &search.features.arrivals[i];
        if (a->feature == wanted->feature && a->step == wanted->step) return true;
    }
    return false;
}

/* Goal: branches keep to their share, reach the feature that they aim at, and have many ancestors. */
Test(search, branches_return_to_rare_features) {
    enum { RUNS = 600 };
    static uint64_t ancestors[RUNS];
    struct campaign campaign;
    struct simulator s;
    uint32_t branches = 0, returns = 0, distinct = 0;
    cr_assert(input_request_parse(INPUT_REQUEST_DEFAULT, &node_raft, &campaign));
    cr_assert(simulator_new(&s, &node_raft, CHECK_ALL));
    search_begin(&search, s.cluster);
    s.after_event = poll_features;
    for (uint64_t i = 0; i < RUNS; i++) {
        struct cluster_config config;
        struct choices choices;
        struct run_result result;
        const struct plan *plan = search_next(&search, &campaign.request, i);
        campaign_expand(&campaign, plan, NULL, &config, &choices);
        features_begin_run(&search.features);
        run_execute(&s, &config, &choices, &result);
        if (search.parent != NULL) {
            uint32_t k = 0;
            while (k < distinct && ancestors[k] != plan->seed) k++;
            if (k == distinct) ancestors[distinct++] = plan->seed;
            branches++;
            returns += has_arrival(&search.parent->end);
        }
        search_end_run(&search, plan, result.steps, result.violation.is_found);
    }
    const double share =
        (double)search.branch_steps / (double)(search.branch_steps + search.fresh_steps);
    cr_expect_float_eq(share, 1.0 / (double)SEARCH_BRANCH_ONE_IN, 0.03);
    cr_expect_eq(search.features.run_count, RUNS - branches);
    cr_expect_gt(returns, branches * 9 / 10, "%u of %u", returns, branches);
    cr_expect_gt(distinct, branches / 8, "%u of %u", distinct, branches);
    search_free(&search);
    simulator_free(&s);
}
