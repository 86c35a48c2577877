/* near_settings.c - scales one setting, or gives one option another of its values. */
#include "near_settings.h"

#include <string.h>

#include "node/catalog/node_traits.h"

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

enum {
    SCALED_COUNT = sizeof scaled / sizeof scaled[0],
    SCALINGS = SCALED_COUNT * (sizeof eighths / sizeof eighths[0])
};

static bool scale(const struct campaign *c, size_t index, struct cluster_config *config) {
    const char *const *names = scaled[index % SCALED_COUNT];
    for (size_t i = 0; i < 2 && names[i] != NULL; i++) {
        const struct config_field *field = config_find(names[i]);
        if (campaign_override_of(c, field) != NULL) return false;
        config_set(config, field, config_get(config, field) * eighths[index / SCALED_COUNT] / 8);
    }
    return config_problem(config) == NULL && config_liveness_problem(config) == NULL;
}

static bool change_option(const struct campaign *c, size_t index, struct option_values *values) {
    const struct host_option *option = node_declarations(c->impl)->options;
    for (; index >= option->count; option++) index -= option->count;
    uint32_t fixed;
    return !option_values_get(&c->option_overrides, option->name, &fixed) &&
           declared_option_value(option, values) != option->values[index] &&
           option_values_set(values, option->name, option->values[index]) == NULL;
}

size_t near_settings_count(const struct campaign *c, bool has_options) {
    const struct host_impl *host = node_declarations(c->impl);
    size_t count = SCALINGS;
    for (uint32_t i = 0; has_options && i < declared_options_count(host); i++)
        count += host->options[i].count;
    return count;
}

bool near_settings_apply(const struct campaign *c, size_t index, struct cluster_config *config) {
    if (index >= SCALINGS) return change_option(c, index - SCALINGS, &config->options);
    struct cluster_config near = *config;
    if (!scale(c, index, &near) ||
        memcmp(&near, config, CONFIG_FIELD_COUNT * sizeof(uint32_t)) == 0)
        return false;
    *config = near;
    return true;
}
