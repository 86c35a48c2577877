/* saved_run_migration.c - the defaults of earlier releases. */
#include "saved_run_migration.h"

#include <string.h>

/* Up to 0.11.0, "check all" was written for the checks of 0.2.0. It must not include a later one, which could
 * end the run before the failure that it was saved for. */
check_set saved_run_migrate_check(const char *name) {
    enum check_id check;
    if (strcmp(name, "all") == 0) return ((check_set)2 << CHECK_PROGRESS) - 1;
    return check_find(name, &check) ? check_bit(check) : 0;
}

/* The least value of a new setting always means the behaviour from before it. */
void saved_run_migrate_config(struct cluster_config *config) {
    for (size_t i = 0; i < CONFIG_FIELD_COUNT; i++)
        config_set(config, &config_fields[i], config_fields[i].min);
}

const char *saved_run_migrate_build(uint32_t bytes_version) {
    return bytes_version == 1 ? "0.1.0" : nullptr;
}
