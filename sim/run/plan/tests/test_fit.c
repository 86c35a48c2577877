/* test_fit.c - a campaign runs with any setting, and changes no more for it than it must. */
#include "run/plan/fit.h"

#include <criterion/criterion.h>

#include "cluster/engine/engine.h"
#include "node/catalog/nodes.h"
#include "run/plan/profile.h"
#include "run/seed/run.h"

static struct choice_probabilities
    probabilities; /* They belong to the configuration that was drawn last. */

static struct cluster_config draw(enum profile profile, uint64_t seed) {
    const struct profile_request request = {.profile = profile,
                                            .nodes_min = 1,
                                            .nodes_max = 9,
                                            .steps = 1000,
                                            .log_max = node_raft.log_max};
    struct cluster_config config;
    profile_draw(&request, seed, &config, &probabilities);
    return config;
}

static const struct cluster_config *only(const struct config_field *field) {
    static struct cluster_config set;
    set = (struct cluster_config){0};
    config_set(&set, field, 1);
    return &set;
}

/* Goal: a setting changes only what does not go with it. Method: a field is set to what was drawn. */
Test(fit, what_goes_together_stays) {
    for (uint32_t p = 0; p < PROFILE_COUNT; p++)
        for (uint64_t seed = 0; seed < 1000; seed++)
            for (uint32_t i = 0; i < CONFIG_FIELD_COUNT; i++) {
                const struct cluster_config drawn = draw((enum profile)p, seed);
                struct cluster_config config = drawn;
                config_fit(&config, &drawn, only(&config_fields[i]));
                cr_assert_eq(memcmp(&config, &drawn, sizeof config), 0, "%s, seed %u",
                             profile_table[p].name, (unsigned)seed);
            }
}

/* Goal: each field can be set alone. Method: values from the least to a third of the most; the least
 * election timeout leaves no time for others. */
Test(fit, any_field_can_be_set) {
    for (uint64_t seed = 0; seed < 1000; seed++)
        for (uint32_t i = 0; i < CONFIG_FIELD_COUNT; i++) {
            const struct config_field *f = &config_fields[i];
            const struct cluster_config drawn = draw(PROFILE_MIXED, seed);
            uint64_t least = f == config_find("election-max") ? 2 * f->min : f->min;
            uint64_t most = f->max > 1000 ? f->max / 3 : f->max;
            if (f == config_find("spares")) most = CONFIG_NODES_MAX - drawn.nodes;
            for (uint64_t value = least; value <= most; value += value / 2 + 1) {
                struct cluster_config config = drawn;
                config_set(&config, f, (uint32_t)value);
                config_fit(&config, &drawn, only(f));
                cr_assert_null(config_problem(&config), "%s is %u: %s", f->name, (unsigned)value,
                               config_problem(&config));
                cr_assert_eq(config_get(&config, f), value, "%s", f->name);
            }
        }
}

/* Goal: two settings keep their values, and are valid if they were without room for them. Method: any
 * fields and values. */
Test(fit, settings_keep_their_values) {
    uint64_t random = 1;
    uint32_t valid = 0;
    static struct cluster_config configs[1000];
    for (uint32_t seed = 0; seed < 1000; seed++) configs[seed] = draw(PROFILE_MIXED, seed);
    for (uint32_t i = 0; i < 1000000; i++) {
        const struct cluster_config drawn = configs[i % 1000];
        struct cluster_config config = drawn;
        struct cluster_config set = {0};
        for (int k = 0; k < 2; k++) {
            const struct config_field *f =
                &config_fields[random_next(&random) % CONFIG_FIELD_COUNT];
            uint32_t now = config_get(&config, f),
                     value = now / 8 * (uint32_t)(random_next(&random) % 32);
            if (value < f->min || value > f->max) continue;
            config_set(&config, f, value);
            config_set(&set, f, 1);
        }
        struct cluster_config fit = config;
        config_fit(&fit, &drawn, &set);
        for (uint32_t k = 0; k < CONFIG_FIELD_COUNT; k++)
            if (config_get(&set, &config_fields[k]))
                cr_assert_eq(config_get(&fit, &config_fields[k]),
                             config_get(&config, &config_fields[k]), "%s", config_fields[k].name);
        if (config_problem(&config) != nullptr) continue;
        cr_assert_null(config_problem(&fit), "%s", config_problem(&fit));
        valid++;
    }
    cr_assert_gt(valid, 100000);
}

#if RAFT_LOG_MAX >= 64 /* A smaller log is full most of the time, which stalls the leader. */
/* Goal: no setting makes a correct node stall. Method: settings with which some of these seeds did. Where
 * a log cannot be compacted, it may become full: that run is undecided. */
Test(fit, correct_nodes_give_no_false_positive) {
    static const struct {
        const char *name;
        uint32_t value;
        uint64_t first; /* Some seeds from there on. */
    } settings[] = {{"latency-min", 40000, 1}, {"election-max", 3000, 1},
                    {"heartbeat", 100, 1},     {"client", 5000000, 1},
                    {"snapshot", 1000000, 80}, {"compact-after", 512, 1}};
    struct simulator s;
    cr_assert(simulator_new(&s, &node_raft, CHECK_ALL));
    for (size_t i = 0; i < sizeof settings / sizeof settings[0]; i++)
        for (uint64_t seed = settings[i].first; seed < settings[i].first + 60; seed++) {
            const struct config_field *field = config_find(settings[i].name);
            struct cluster_config drawn = draw(PROFILE_MIXED, seed), config = drawn;
            struct choices choices;
            struct run_result result;
            choices_random(&choices, seed, &probabilities, nullptr);
            config_set(&config, field, settings[i].value);
            config_fit(&config, &drawn, only(field));
            run_execute(&s, &config, &choices, &result);
            cr_expect(result.outcome == RUN_PASSED || result.outcome == RUN_UNDECIDED,
                      "%s %u, seed %u: %s", field->name, settings[i].value, (unsigned)seed,
                      result.violation.text);
        }
    simulator_free(&s);
}
#endif

/* Goal: values that contradict each other are left to config_problem(). */
Test(fit, contradictions_stay) {
    const struct cluster_config drawn = draw(PROFILE_CALM, 1);
    struct cluster_config config = drawn;
    config.lease_us = 1000;
    config.check_quorum = 0;
    config_fit(&config, &drawn, &(struct cluster_config){.lease_us = 1, .check_quorum = 1});
    cr_assert_str_eq(config_problem(&config), "lease needs check-quorum on all nodes");
}
