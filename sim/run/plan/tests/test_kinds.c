/* test_kinds.c - each seed has one kind of run, which suits its request and keeps what it has drawn. */
#include <criterion/criterion.h>

#include "node/catalog/node_facts.h"
#include "node/catalog/nodes.h"
#include "run/plan/draw.h"
#include "run/plan/profile.h"

constexpr int SEEDS = 20000;

static const struct host_impl with_snapshots = {.capabilities = HOST_SNAPSHOTS | HOST_FILE_ERRORS};

static struct node_facts facts_of(enum runtime_id runtime) {
    struct node_impl impl = {.host = &with_snapshots};
    node_facts_fill(&impl, (struct node_facts){.runtime = runtime});
    return *impl.facts;
}

/* Every kind suits this request at the levels 0 and 1. */
static struct profile_request request_at(enum level level) {
    static struct node_facts facts;
    static struct node_impl impl;
    facts = facts_of(RUNTIME_EXECUTABLE);
    facts.kv_types = HOST_KV_PUT | HOST_KV_GET;
    facts.has_tcp = true;
    facts.replaces_members = true;
    impl = node_raft;
    impl.facts = &facts;
    struct profile_request r = PROFILE_REQUEST_DEFAULT;
    r.impl = &impl;
    r.log_max = 256;
    r.has_tcp_faults = true;
    r.hides_logs = level < LEVEL_LOG;
    r.hides_roles = level < LEVEL_ROLE;
    return r;
}

static uint32_t total_share(enum level level) {
    uint32_t total = 0;
    for (int i = 0; i < PROFILE_COUNT; i++) total += profile_table[i].share[level];
    return total;
}

Test(kinds, each_kind_has_its_share_of_the_seeds_and_of_a_shard) {
    for (enum level level = LEVEL_CALLS; level <= LEVEL_LOG; level++)
        for (uint64_t shards = 1; shards <= 16; shards++) {
            const struct profile_request r = request_at(level);
            uint32_t counts[PROFILE_COUNT] = {0};
            for (uint64_t i = 0; i < SEEDS; i++) counts[profile_of(&r, 1 + i * shards)]++;
            for (int k = 0; k < PROFILE_COUNT; k++)
                cr_assert_float_eq(
                    counts[k], (double)SEEDS * profile_table[k].share[level] / total_share(level),
                    SEEDS / 500.0, "%s: %u", profile_table[k].name, counts[k]);
        }
}

/* An executable runs only a few dozen seeds in a minute. */
Test(kinds, any_40_consecutive_seeds_have_each_kind_with_a_twentieth) {
    const struct profile_request r = request_at(LEVEL_CALLS);
    for (uint64_t first = 1000; first < 3000; first++) {
        bool occurs[PROFILE_COUNT] = {false};
        for (uint64_t seed = first; seed < first + 40; seed++) occurs[profile_of(&r, seed)] = true;
        for (int k = 0; k < PROFILE_COUNT; k++)
            cr_assert(occurs[k] || profile_table[k].share[LEVEL_CALLS] < total_share(0) / 20);
    }
}

/* Thirty consecutive multiples of the golden ratio leave no gap of more than 5.6 % of the circle. That holds for all
 * later seeds too, but among the first thousand some have a fixed kind. */
Test(kinds, any_30_consecutive_seeds_of_an_executable_have_the_series_of_disk_errors) {
    const struct profile_request r = request_at(LEVEL_CALLS);
    cr_assert_gt(profile_table[PROFILE_DISK_ERRORS].share[LEVEL_CALLS], 0.056 * total_share(0));
    for (uint64_t seed = 1, last = 0; seed <= SEEDS; seed++) {
        struct cluster_config config;
        struct choice_probabilities rates;
        profile_draw(&r, seed, &config, &rates);
        if (rates.by_label[CHOICE_ERROR_SERIES] == choice_percent(100)) last = seed;
        cr_assert_lt(seed - last, 30);
    }
}

Test(kinds, a_rare_kind_has_an_early_seed) {
    const struct profile_request r = request_at(LEVEL_CALLS);
    for (int k = 0; k < PROFILE_COUNT; k++) {
        const struct profile_row *row = &profile_table[k];
        if (row->share[LEVEL_CALLS] == 0 || row->share[LEVEL_CALLS] > 100) continue;
        cr_assert(row->first_seed >= 1 && row->first_seed <= 1000, "%s", row->name);
        cr_assert_eq(profile_of(&r, row->first_seed), (enum profile)k, "%s", row->name);
    }
}

Test(kinds, a_seed_has_only_a_kind_that_suits_the_request) {
    const struct profile_request all = request_at(LEVEL_CALLS);
    struct profile_request requests[] = {all, all, all, all, all, all};
    struct node_impl no_store = *all.impl, no_snapshots = *all.impl;
    struct node_facts plain = facts_of(RUNTIME_BUILT_IN), without_snapshots = *all.impl->facts;
    without_snapshots.capabilities = 0;
    no_store.facts = &plain;
    no_snapshots.facts = &without_snapshots;
    requests[0].impl = &no_store;
    requests[1].has_tcp_faults = false;
    requests[2].impl = &no_snapshots;
    requests[3].lacks_warm_ups = true;
    requests[4].steps_min = 0;
    requests[5].nodes_max = 2;
    for (size_t i = 0; i < sizeof requests / sizeof requests[0]; i++) {
        uint32_t replaced = 0;
        for (uint64_t seed = 1; seed <= SEEDS; seed++) {
            struct profile_request usual = requests[i], chosen = requests[i];
            usual.profile = profile_of(&all, seed);
            chosen.profile = profile_of(&requests[i], seed);
            cr_assert_null(profile_unmet_need(&chosen, chosen.profile).text);
            cr_assert_eq(chosen.profile == usual.profile,
                         profile_unmet_need(&usual, usual.profile).text == nullptr);
            /* A stored plan may name a kind that does not suit another node. */
            cr_assert_eq(profile_of(&usual, seed), chosen.profile);
            replaced += chosen.profile != usual.profile;
        }
        cr_assert_gt(replaced, 0, "request %zu", i);
    }
}

Test(kinds, only_a_cluster_below_three_nodes_lacks_a_kind) {
    struct profile_request r = request_at(LEVEL_CALLS);
    for (r.nodes_min = 1; r.nodes_min <= CONFIG_NODES_MAX; r.nodes_min++)
        for (enum profile k = 0; k < PROFILE_COUNT; k++) {
            const bool needs_spare = k == PROFILE_ABSENCE || k == PROFILE_FILL ||
                                     k == PROFILE_LARGE_SNAPSHOT || k == PROFILE_REPLACEMENT;
            r.nodes_max = r.nodes_min;
            cr_assert_eq(profile_unmet_need(&r, k).text != nullptr, needs_spare && r.nodes_max < 3,
                         "%s with %u nodes", profile_table[k].name, r.nodes_max);
        }
}

static void expect_need(const struct profile_request *r, enum profile kind, const char *text,
                        bool is_of_options) {
    const struct unmet_need need = profile_unmet_need(r, kind);
    cr_assert_str_eq(need.text, text);
    cr_assert_eq(need.is_of_options, is_of_options, "%s", text);
}

Test(kinds, an_option_is_blamed_only_if_the_node_could_have_the_kind) {
    struct profile_request r = request_at(LEVEL_CALLS);
    struct node_impl impl = *r.impl;
    struct node_facts facts = *impl.facts;
    impl.facts = &facts;
    r.impl = &impl;
    r.has_tcp_faults = false;
    r.lacks_warm_ups = true;
    expect_need(&r, PROFILE_SILENCE, "a tcp-model other than simple", true);
    expect_need(&r, PROFILE_FILL, "a warm-up other than 0", true);
    r.steps_min = 0;
    expect_need(&r, PROFILE_FILL, "the default steps", true);
    r.nodes_max = 2;
    facts.nodes_max = 3;
    expect_need(&r, PROFILE_FILL, "3 or more nodes", true);
    facts.nodes_max = 2;
    expect_need(&r, PROFILE_FILL, "a description that allows 3 or more nodes", false);
    facts = facts_of(RUNTIME_BUILT_IN);
    expect_need(&r, PROFILE_FILL, "a key-value store", false);
    expect_need(&r, PROFILE_SILENCE, "a node with TCP", false);
}

Test(kinds, a_seed_of_mixed_is_the_same_run_in_each_profile_that_has_its_kind) {
    for (uint64_t seed = 1; seed <= 2000; seed++) {
        struct profile_request r = request_at((enum level)(seed % 3));
        struct cluster_config mixed, alone;
        struct choice_probabilities mixed_rates, rates;
        const enum profile kind = profile_of(&r, seed);
        profile_draw(&r, seed, &mixed, &mixed_rates);
        r.profile = PROFILE_ADVERSARY;
        cr_assert(profile_table[profile_of(&r, seed)].is_adversary);
        cr_assert_eq(profile_of(&r, seed) == kind, profile_table[kind].is_adversary);
        r.profile = kind;
        profile_draw(&r, seed, &alone, &rates);
        cr_assert_arr_eq(&mixed, &alone, sizeof mixed);
        cr_assert_arr_eq(&mixed_rates, &rates, sizeof rates);
    }
}

/* No later step of the draw may reset the rates of a kind. */
Test(kinds, every_seed_that_fills_a_server_has_its_absence) {
    struct profile_request r = request_at(LEVEL_CALLS);
    r.profile = PROFILE_FILL;
    for (uint64_t seed = 1; seed <= 2000; seed++) {
        struct cluster_config config;
        struct choice_probabilities rates;
        profile_draw(&r, seed, &config, &rates);
        cr_assert(config.warm_up > 2048 && config.nodes == 3);
        cr_assert_eq(rates.by_label[CHOICE_LATE_WARM_UP], choice_percent(100));
        cr_assert_eq(rates.by_label[CHOICE_WARM_UP_AWAY], choice_percent(100));
    }
}

Test(kinds, the_clients_of_a_hot_key_call_no_own_operations) {
    struct profile_request r = request_at(LEVEL_CALLS);
    r.profile = PROFILE_HOT_KEY;
    for (uint32_t seed = 1; seed <= 100; seed++) {
        struct cluster_config config;
        struct choice_probabilities rates;
        profile_draw(&r, seed, &config, &rates);
        cr_assert_eq(rates.by_label[CHOICE_KV_CALL], CHOICE_NEVER);
    }
}

Test(kinds, every_kind_is_valid_for_any_range_of_nodes_and_any_log) {
    static const uint32_t log_max[] = {8, 16, 256, 1024};
    for (uint32_t seed = 0; seed < 4000; seed++)
        for (int k = 0; k < PROFILE_COUNT; k++) {
            struct profile_request r = request_at((enum level)(seed % 3));
            struct cluster_config config;
            struct choice_probabilities rates;
            r.profile = (enum profile)k;
            r.log_max = log_max[seed % 4];
            r.nodes_min = 1 + seed % 11;
            r.nodes_max = r.nodes_min + seed / 11 % (CONFIG_NODES_MAX + 1 - r.nodes_min);
            profile_draw(&r, seed, &config, &rates);
            cr_assert(config_problem(&config) == nullptr && config.nodes >= r.nodes_min &&
                          config.nodes <= r.nodes_max && config.compact_after < r.log_max,
                      "%s, seed %u", profile_table[k].name, seed);
        }
}
