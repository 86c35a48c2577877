/* test_option_draw.c - how seeds and stored inputs choose the options of a node. */
#include <criterion/criterion.h>

#include "node/catalog/nodes.h"
#include "search/fuzzing/input.h"

constexpr int SEEDS = 4000;

static const struct host_impl host = {
    .capabilities = HOST_OPTIONS,
    .options = {{"a", 2, {1, 0}}, {"b", 4, {9, 0, 1, 2}}, {"c", 2, {0, 1}}, {"d", 2, {0, 1}}}};
static struct node_impl node = {.name = "options", .log_max = 256, .host = &host};

static void load_node(void) { node_facts_fill(&node, (struct node_facts){0}); }
TestSuite(option_draw, .init = load_node);

static struct option_values options_of(const struct campaign *c, const struct plan *plan) {
    struct cluster_config config;
    struct choices choices;
    campaign_expand(c, plan, nullptr, &config, &choices);
    return config.options;
}

/* Goal: the defaults, single changes, all changes together and each value are all frequent. */
Test(option_draw, seeds_cover_the_values) {
    struct campaign c;
    uint32_t by_count[5] = {0}, by_value[10] = {0};
    cr_assert(input_request_parse("3..5", &node, &c));
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct plan plan;
        profile_plan(&c.request, seed, &plan);
        const struct option_values options = options_of(&c, &plan);
        by_count[options.count]++;
        by_value[declared_option_value(&host.options[1], &options)]++;
    }
    cr_expect(by_count[0] > SEEDS / 4 && by_count[0] < SEEDS / 2, "%u", by_count[0]);
    for (int count = 1; count <= 4; count++) cr_expect_gt(by_count[count], SEEDS / 14);
    for (int value = 0; value <= 2; value++) cr_expect_gt(by_value[value], SEEDS / 10);
}

/* Goal: the knobs of one plan reach each value of an option, but leave one that is set. */
Test(option_draw, knobs_change_what_is_not_set) {
    struct campaign c;
    struct plan plan;
    uint64_t random = 1;
    uint32_t seen = 0;
    cr_assert(input_request_parse("3..5 a=0", &node, &c));
    profile_plan(&c.request, 1, &plan);
    for (int i = 0; i < 500; i++) {
        plan.settings[PLAN_OPTIONS_FIRST + i % 4] = (uint8_t)random_next(&random);
        const struct option_values options = options_of(&c, &plan);
        cr_assert_eq(declared_option_value(&host.options[0], &options), 0);
        seen |= 1u << declared_option_value(&host.options[1], &options);
    }
    cr_expect_eq(seen, 1u << 9 | 7u);
}

Test(option_draw, a_request_holds_declared_values) {
    struct campaign c;
    char text[INPUT_REQUEST_SIZE];
    cr_assert(input_request_parse("3..5 b=2 window=4 a=1", &node, &c));
    input_request_format(&c, text);
    cr_expect_str_eq(text, "3..5 window=4 a=1 b=2");
    cr_expect_not(input_request_parse("3..5 b=3", &node, &c));
    cr_expect_not(input_request_parse("3..5 b=2", &node_raft, &c));
}
