/* test_plan.c - knobs are independent and always valid, and phases keep the start of a run. */
#include "run/plan/plan.h"

#include <criterion/criterion.h>
#include <string.h>

#include "node/catalog/nodes.h"
#include "run/plan/profile.h"
#include "run/seed/run.h"

static struct profile_request request(enum profile profile) {
    return (struct profile_request){.profile = profile,
                                    .nodes_min = 3,
                                    .nodes_max = 7,
                                    .steps = 600,
                                    .log_max = node_raft.log_max};
}

/* Goal: the fuzzer may write any bytes into a plan. Method: random knobs, of which a random share is
 * 0, on top of every profile, for all cluster sizes and for short and long logs. */
Test(plan, any_bytes_give_a_valid_configuration) {
    static const uint32_t log_max[] = {8, 16, 64, 256, 1024};
    uint64_t random = 1;
    for (uint32_t i = 0; i < 50000; i++) {
        struct profile_request r = request(PROFILE_MIXED);
        r.nodes_max = 1 + i % CONFIG_NODES_MAX;
        r.nodes_min = 1 + (uint32_t)(random_next(&random) % r.nodes_max);
        r.log_max = log_max[i % 5];
        struct plan plan = {.seed = i, .profile = i / 5 % PROFILE_COUNT, .phase_count = 1};
        uint64_t one_in = 1 + random_next(&random) % 8;
        for (uint32_t k = 0; k < PLAN_SETTINGS_MAX; k++)
            if (random_next(&random) % one_in == 0)
                plan.settings[k] = (uint8_t)random_next(&random);
        for (uint32_t k = 0; k < PLAN_RATES_MAX; k++) plan.rates[k] = (uint8_t)random_next(&random);
        plan.phases[0].changes[0] = (struct plan_change){(uint8_t)i, (uint8_t)(i >> 8)};
        struct cluster_config config;
        struct choice_probabilities probabilities;
        profile_expand(&r, &plan, &config, &probabilities);
        cr_assert_null(config_problem(&config), "plan %u", i);
        cr_assert(config.nodes >= r.nodes_min && config.nodes <= r.nodes_max, "plan %u", i);
        r.profile = (enum profile)plan.profile;
        if (profile_of(&r, i) !=
            PROFILE_LOAD) /* Its snapshots may be too large for a slow network. */
            cr_assert_null(config_liveness_problem(&config), "plan %u", i);
        cr_assert(probabilities.phases[0].changes[0].label < CHOICE_LABEL_COUNT);
    }
}

/* Goal: every fault meets every feature. Method: each pair occurs among the seeds of `independent`. */
Test(plan, every_fault_meets_every_feature) {
    constexpr int FEATURES = 8;
    static uint32_t pairs[CHOICE_LABEL_COUNT][FEATURES];
    struct profile_request r = request(PROFILE_INDEPENDENT);
    for (uint32_t seed = 0; seed < 10000; seed++) {
        struct cluster_config c;
        struct choice_probabilities probabilities;
        profile_draw(&r, seed, &c, &probabilities);
        const bool features[FEATURES] = {c.lease_us > 0,
                                         c.links == LINKS_TCP,
                                         c.disk == DISK_FILES,
                                         c.snapshot > c.chunk,
                                         c.compact_after > r.log_max / 4,
                                         c.liveness_load != 0,
                                         c.check_quorum % CONFIG_OPTION_ALL != 0,
                                         c.nodes + c.spares == CONFIG_NODES_MAX};
        for (uint32_t label = 0; label < CHOICE_LABEL_COUNT; label++)
            for (uint32_t f = 0; f < FEATURES; f++)
                pairs[label][f] += features[f] && probabilities.by_label[label] != CHOICE_NEVER;
    }
    for (uint32_t label = 0; label < CHOICE_LABEL_COUNT; label++)
        for (uint32_t f = 0; f < FEATURES && choice_table[label].kind == CHOICE_KIND_FAULT; f++)
            if (label != CHOICE_SILENCE) /* It has a kind of run of its own. */
                cr_assert_geq(pairs[label][f], 20, "%s, feature %u", choice_table[label].name, f);
}

/* Goal: a node without membership changes is not started 63 times for nothing. */
Test(plan, fixed_members_get_few_spares) {
    struct profile_request r = request(PROFILE_INDEPENDENT);
    r.has_fixed_members = true;
    for (uint32_t seed = 0; seed < 2000; seed++) {
        struct cluster_config config;
        struct choice_probabilities probabilities;
        profile_draw(&r, seed, &config, &probabilities);
        cr_assert_leq(config.spares, 3);
    }
}

/* Goal: the focused profiles keep their fault rates, and the others often change them in a run. */
Test(plan, phases_go_to_swarm_and_independent) {
    for (uint32_t p = 0; p < PROFILE_MIXED; p++) {
        struct profile_request r = request((enum profile)p);
        uint32_t count = 0;
        for (uint32_t seed = 0; seed < 1000; seed++) {
            struct plan plan;
            profile_plan(&r, seed, &plan);
            count += plan.phase_count > 0;
            for (uint32_t i = 0; i < plan.phase_count; i++) {
                cr_assert_lt(plan.phases[i].step, plan.steps);
                if (i > 0) cr_assert_lt(plan.phases[i - 1].step, plan.phases[i].step);
            }
        }
        uint32_t expected = p == PROFILE_INDEPENDENT ? 750 : p == PROFILE_SWARM ? 250 : 0;
        cr_expect(count * 5 >= expected * 4 && count * 5 <= expected * 6, "%s: %u",
                  profile_table[p].name, count);
    }
}

constexpr int RECORD_MAX = 1 << 18;

static struct run_result record(struct simulator *s, const struct plan *plan,
                                struct cluster_config *config, struct choice_list *list) {
    struct profile_request r = request(PROFILE_MIXED);
    struct choice_probabilities probabilities;
    struct choices choices;
    struct run_result result;
    profile_expand(&r, plan, config, &probabilities);
    choices_random(&choices, plan->seed, &probabilities, list);
    run_execute(s, config, &choices, &result);
    return result;
}

/* Goal: a phase changes only what follows it, and needs no plan to be replayed. Method: a run with a
 * phase at step 300 has the choices of the run that ends there, but not the digest of the run without
 * the phase; its recorded choices give the same digest, and so does the run without a record. */
Test(plan, a_phase_keeps_the_start_and_replays) {
    static struct choice items[2][RECORD_MAX];
    struct simulator s;
    cr_assert(simulator_new(&s, &node_raft, CHECK_ALL));
    struct profile_request r = request(PROFILE_INDEPENDENT);
    for (uint64_t seed = 1; seed <= 50; seed++) {
        struct choice_list start = {items[0], 0, RECORD_MAX}, whole = {items[1], 0, RECORD_MAX};
        struct cluster_config config;
        struct plan plan;
        uint64_t random = seed;
        profile_plan(&r, seed, &plan);
        plan.phase_count = 0;
        uint64_t without = record(&s, &plan, &config, nullptr).digest;
        plan.steps = 300;
        record(&s, &plan, &config, &start);
        plan.steps = r.steps;
        plan_add_phase(&plan, 300, CHOICE_PHASE_CHANGES_MAX, &random);
        uint64_t with = record(&s, &plan, &config, &whole).digest;
        cr_assert_neq(with, without);
        cr_assert_eq(record(&s, &plan, &config, nullptr).digest, with);

        size_t count = 0; /* After the random faults comes an episode, or the liveness phase. */
        while (count < start.count && items[0][count].label != CHOICE_EPISODE &&
               items[0][count].label != CHOICE_STAY)
            count++;
        cr_assert_gt(count, 300);
        cr_assert_arr_eq(items[0], items[1], count * sizeof items[0][0]);

        struct choices replay;
        struct run_result result;
        choices_replay(&replay, whole.items, whole.count);
        run_execute(&s, &config, &replay, &result);
        cr_assert_eq(result.digest, with);
    }
    simulator_free(&s);
}

Test(plan, clusters_of_one_and_two_nodes_get_a_twentieth_each) {
    uint32_t counts[6] = {0};
    for (uint32_t fraction = 0; fraction <= PLAN_FRACTION_MAX; fraction++)
        counts[plan_cluster_size(fraction, 1, 5)]++;
    for (uint32_t size = 1; size <= 5; size++)
        cr_assert_eq((counts[size] * 100 + PLAN_FRACTION_MAX / 2) / PLAN_FRACTION_MAX,
                     size <= 2 ? 5 : 30, "%u nodes: %u", size, counts[size]);
    cr_assert_eq(plan_cluster_size(PLAN_FRACTION_MAX / 2, 1, 2), 1);
    cr_assert_eq(plan_cluster_size(PLAN_FRACTION_MAX / 2 + 1, 1, 2), 2);
}
