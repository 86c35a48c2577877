/* near_settings.c - scales one setting. */
#include "near_settings.h"

#include <assert.h>
#include <string.h>

/* Both ends of a range are scaled together. */
static const char *const scaled[][2] = {{"batch-max"},
                                        {"window"},
                                        {"chunk"},
                                        {"compact-after"},
                                        {"heartbeat"},
                                        {"election-min", "election-max"},
                                        {"latency-min", "latency-max"},
                                        {"sync-min", "sync-max"}};
/* The factors are in eighths, and the likeliest come first. */
static const uint32_t eighths[] = {4, 16, 6, 10, 3, 2, 1};

constexpr int SCALED_COUNT = sizeof scaled / sizeof scaled[0];
static_assert(NEAR_SETTINGS_COUNT == SCALED_COUNT * (sizeof eighths / sizeof eighths[0]),
              "each setting gets each factor");

static bool scale(const struct campaign *c, size_t index, struct cluster_config *config) {
    const char *const *names = scaled[index % SCALED_COUNT];
    for (size_t i = 0; i < 2 && names[i] != nullptr; i++) {
        const struct config_field *field = config_find(names[i]);
        if (campaign_override_of(c, field) != nullptr) return false;
        config_set(config, field, config_get(config, field) * eighths[index / SCALED_COUNT] / 8);
    }
    return config_problem(config) == nullptr && config_liveness_problem(config) == nullptr;
}

bool near_settings_apply(const struct campaign *c, size_t index, struct cluster_config *config) {
    assert(index < NEAR_SETTINGS_COUNT);
    struct cluster_config near = *config;
    if (!scale(c, index, &near) ||
        memcmp(&near, config, CONFIG_FIELD_COUNT * sizeof(uint32_t)) == 0)
        return false;
    *config = near;
    return true;
}
