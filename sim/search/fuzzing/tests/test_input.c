/* test_input.c - the inputs of fuzz_cluster, and their mutations. */
#include <criterion/criterion.h>
#include <string.h>

#include "node/catalog/nodes.h"
#include "search/fuzzing/input.h"

static struct campaign campaign_of(const char *request) {
    struct campaign c;
    cr_assert(input_request_parse(request, &node_raft, &c), "%s", request);
    return c;
}

Test(input, a_request_has_one_text) {
    char text[INPUT_REQUEST_SIZE];
    struct campaign c = campaign_of("2..63 lease=0 batch-max=3");
    input_request_format(&c, text);
    cr_expect_str_eq(text, "2..63 batch-max=3 lease=0");
    static const char *const wrong[] = {"",
                                        "3",
                                        "0..3",
                                        "5..3",
                                        "3..64",
                                        "3..5 ",
                                        "3..5x",
                                        "3..5 lease",
                                        "3..5 lease=",
                                        "3..5 x=1",
                                        "3..5 batch-max=0",
                                        "3..5 latency=1"};
    for (size_t i = 0; i < sizeof wrong / sizeof wrong[0]; i++)
        cr_expect_not(input_request_parse(wrong[i], &node_raft, &c), "%s", wrong[i]);
}

/* Goal: every input is a valid run that obeys its request. Method: random bytes of every length. */
Test(input, any_bytes_are_a_plan) {
    static const char request[] = "2..4 batch-max=3\n";
    uint8_t bytes[INPUT_PLAN_SIZE_MAX];
    uint64_t random = 1;
    for (size_t size = strlen(request); size <= sizeof bytes; size++) {
        for (size_t i = 0; i < size; i++)
            bytes[i] = (uint8_t)(i < strlen(request) ? (uint8_t)request[i] : random_next(&random));
        struct input input;
        struct cluster_config config;
        struct choices choices;
        cr_assert(input_split(SAVED_RUN_BYTES_VERSION, bytes, size, &input));
        cr_assert_null(input_draw(&input, &node_raft, nullptr, &config, &choices));
        cr_assert(config.nodes >= 2 && config.nodes <= 4 && config.batch_max == 3);
        cr_assert(config.steps <= INPUT_STEPS_MAX);
    }
}

/* Goal: mutated plans survive the format. Method: a long series of mutations for each of some seeds. */
Test(input, a_plan_reads_back) {
    struct campaign c = campaign_of(INPUT_REQUEST_DEFAULT);
    uint64_t random = 1;
    for (uint64_t seed = 1; seed <= 50; seed++) {
        struct plan plan, read;
        uint8_t bytes[INPUT_PLAN_SIZE_MAX];
        profile_plan(&c.request, seed, &plan);
        for (uint32_t i = 0; i < 100; i++) {
            input_plan_read(bytes, input_plan_write(&plan, bytes), &read);
            cr_assert_arr_eq(&read, &plan, offsetof(struct plan, phases));
            cr_assert(memcmp(read.phases, plan.phases, plan.phase_count * sizeof plan.phases[0]) ==
                      0);
            if (plan.phase_count < CHOICE_PHASES_MAX)
                plan_add_phase(&plan, plan.steps + i, CHOICE_PHASE_CHANGES_MAX, &random);
            else plan_reseed(&plan, &random);
        }
    }
}

/* Also for a node below level 2, which has other kinds of run. */
Test(input, a_reseeded_plan_keeps_its_settings_but_not_its_run) {
    struct simulator s;
    uint64_t random = 1;
    cr_assert(simulator_new(&s, &node_raft, CHECK_ALL));
    for (uint64_t seed = 1; seed <= 30; seed++) {
        struct campaign c = campaign_of(seed % 2 == 0 ? INPUT_REQUEST_DEFAULT : "3..5 observe=1");
        struct plan plan;
        struct cluster_config configs[3];
        struct run_result results[3];
        const struct profile_request request = campaign_request(&c);
        profile_plan(&request, seed, &plan);
        for (int i = 0; i < 3; i++) {
            struct choices choices;
            campaign_expand(&c, &plan, nullptr, &configs[i], &choices);
            run_execute(&s, &configs[i], &choices, &results[i]);
            plan_reseed(&plan, &random);
        }
        cr_assert(results[0].digest != results[1].digest && results[1].digest != results[2].digest);
        for (const struct config_field *f = config_fields; f < config_fields + CONFIG_FIELD_COUNT;
             f++)
            cr_assert_eq(config_get(&configs[0], f), config_get(&configs[2], f), "%s", f->name);
    }
    simulator_free(&s);
}
