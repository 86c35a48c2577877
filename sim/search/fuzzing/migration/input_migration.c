/* input_migration.c - the settings that the first bytes choose. */
#include "input_migration.h"

#include <assert.h>
#include <string.h>

#include "run/plan/profile.h"

/* Each byte of the head chooses one field of the configuration; what is missing counts as 0. */
constexpr int HEAD_VALUES = 8;
struct head_field {
    size_t offset; /* In struct cluster_config. */
    uint32_t values[HEAD_VALUES];
};
#define FIELD(name) offsetof(struct cluster_config, name)
static const struct head_field head_fields[] = {
    {FIELD(nodes), {3, 5, 4, 3, 2, 1, 6, 7}},
    {FIELD(spares), {0, 1, 2, 3, 0, 1, 2, 3}},
    {FIELD(reserve), {0, 0, 1, 1, 2, 2, 3, 3}},
    {FIELD(slack_us), {0, UINT32_MAX, 20000, 1000, 200000, UINT32_MAX, 0, UINT32_MAX}},
    {FIELD(batch_max), {1, 2, 4, 8, 1, 2, 4, 8}},
    {FIELD(window), {32, 1, 2, 4, 8, 16, 64, 512}},
    {FIELD(compact_after), {32, 1, 2, 4, 8, 16, 32, 32}},
    {FIELD(chunk), {1000, 1, 10, 100, 500, 1000, 1000, 1000}},
    {FIELD(snapshot), {1000, 10, 100, 2000, 3000, 1000, 1000, 1000}},
    {FIELD(clients), {2, 0, 1, 3, 4, 8, 2, 2}},
    {FIELD(operator_us), {0, 20000, 5000, 100000, 20000, 5000, 20000, 100000}},
    {FIELD(client_us), {20000, 1000, 5000, 60000, 20000, 1000, 5000, 60000}},
    {FIELD(fault_us), {20000, 5000, 50000, 100000, 20000, 5000, 50000, 100000}},
    {FIELD(retry_us), {300000, 50000, 100000, 800000, 300000, 50000, 100000, 800000}},
    {FIELD(delay_us_max), {300000, 20000, 2000000, 20000000, 300000, 20000, 2000000, 20000000}},
    {FIELD(latency_us_max), {10000, 1000, 2000, 40000, 10000, 1000, 2000, 40000}},
    {FIELD(hang_us_max), {1000000, 20000, 100000, 4000000, 1000000, 20000, 100000, 4000000}},
    {FIELD(election_us_min), {150000, 150000, 200000, 150000, 150000, 150000, 200000, 150000}},
    {FIELD(election_us_max), {300000, 400000, 600000, 250000, 300000, 400000, 600000, 250000}},
    {FIELD(drift), {0, 100, 10, 50, 0, 100, 10, 50}},
    {FIELD(pre_vote), {255, 0, 85, 240, 255, 0, 255, 0}},
    {FIELD(check_quorum), {255, 0, 85, 240, 255, 255, 255, 0}},
    {FIELD(lease_us), {0, 120000, 60000, 130000, 0, 0, 0, 0}},
};
constexpr int FORMER_HEAD_SIZE = sizeof head_fields / sizeof head_fields[0];

static void apply_head(const uint8_t *bytes, size_t size, struct cluster_config *config) {
    for (size_t i = 0; i < FORMER_HEAD_SIZE; i++) {
        const struct head_field *f = &head_fields[i];
        uint8_t byte = i < size ? bytes[i] : 0;
        memcpy((char *)config + f->offset, &f->values[byte % HEAD_VALUES], sizeof f->values[0]);
    }
    if (config->reserve > config->spares) config->reserve = config->spares;
    if (config->check_quorum != CONFIG_OPTION_ALL) config->lease_us = 0;
}

size_t input_migrate_config(const uint8_t *bytes, size_t size, uint32_t log_max,
                            struct cluster_config *config) {
    struct profile_request request = {
        .profile = PROFILE_CALM,
        .nodes_min = 3,
        .nodes_max = 3,
        .steps = 50 + (uint32_t)(size < 4096 ? size : 4096),
        .log_max = log_max,
    };
    struct choice_probabilities probabilities;
    profile_draw(&request, 0, config, &probabilities);
    uint32_t compact_max = config->compact_after;
    apply_head(bytes, size, config);
    if (config->compact_after > compact_max) config->compact_after = compact_max;
    assert(config_problem(config) == nullptr);
    return size < FORMER_HEAD_SIZE ? size : FORMER_HEAD_SIZE;
}
