/* test_input_migration.c - the inputs of formats 1 and 2. */
#include <criterion/criterion.h>
#include <string.h>

#include "base/common/choice.h"
#include "search/fuzzing/migration/input_migration.h"

/* Goal: every input of the fuzzer gives a valid configuration, and inputs reach values of every
 * field. Method: random bytes, inputs of all lengths. */
Test(input_migration, any_bytes_give_a_valid_configuration) {
    uint64_t random = 1;
    uint32_t changes[CONFIG_FIELD_COUNT] = {0};
    struct cluster_config first, config;
    input_migrate_config(nullptr, 0, 256, &first);
    for (unsigned i = 0; i < 20000; i++) {
        uint64_t bytes[8];
        for (unsigned k = 0; k < 8; k++) bytes[k] = random_next(&random);
        size_t size = i % (sizeof bytes + 1);
        size_t head = input_migrate_config((uint8_t *)bytes, size, i % 2 ? 256 : 16, &config);
        cr_assert(head <= size);
        cr_assert_null(config_problem(&config));
        for (uint32_t k = 0; k < CONFIG_FIELD_COUNT; k++)
            changes[k] +=
                config_get(&config, &config_fields[k]) != config_get(&first, &config_fields[k]);
    }
    static const char *const fixed[] = {"latency-min",
                                        "sync-min",
                                        "sync-max",
                                        "heartbeat",
                                        "down-max",
                                        "pause-max",
                                        "wipe-same-id",
                                        "node-seed",
                                        "links",
                                        "excess-corruption",
                                        "ids",
                                        "voters-min",
                                        "disk",
                                        "liveness-load",
                                        "observe",
                                        "command-size",
                                        "wall-jump",
                                        "strict-names",
                                        "garbage",
                                        "file-errors",
                                        "file-corruption",
                                        "compact-late",
                                        "install-time",
                                        "schedules",
                                        "warm-up",
                                        "byte-time",
                                        "large-sectors",
                                        "stall-limit",
                                        "creation-crash",
                                        "range-syncs",
                                        "directory-order",
                                        "split-writes",
                                        "final-requests",
                                        "tcp-model",
                                        "rare-stalls",
                                        "socket-buffer",
                                        "tcp-timers",
                                        "pause-model",
                                        "stall-calls",
                                        "dial-model",
                                        "kernel-model",
                                        "space-model",
                                        "fast-links"};
    for (uint32_t k = 0; k < CONFIG_FIELD_COUNT; k++) {
        bool is_fixed = false;
        for (size_t n = 0; n < sizeof fixed / sizeof fixed[0]; n++)
            is_fixed |= strcmp(fixed[n], config_fields[k].name) == 0;
        cr_expect(is_fixed || changes[k] > 100, "%s: %u", config_fields[k].name, changes[k]);
    }
}
