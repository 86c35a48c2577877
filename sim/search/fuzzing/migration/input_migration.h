/* input_migration.h - reads the inputs of formats 1 and 2, which earlier releases wrote. They have no request and
 * no plan: each of the first bytes chooses a setting, and the others answer the choices of the run one by one. */
#ifndef INPUT_MIGRATION_H
#define INPUT_MIGRATION_H

#include "base/common/config.h"

/* Draws the configuration of the run, whose length follows from the number of bytes. `log_max` is that of the
 * node. Returns how many bytes at the front were used. */
size_t input_migrate_config(const uint8_t *bytes, size_t size, uint32_t log_max,
                            struct cluster_config *config);

#endif
