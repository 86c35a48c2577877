/* saved_run_migration.h - what the saved runs of earlier releases leave unsaid. Only their reader calls this. */
#ifndef SAVED_RUN_MIGRATION_H
#define SAVED_RUN_MIGRATION_H

#include "base/common/config.h"
#include "base/common/violation.h"

/* Returns the checks for which a line "check NAME" stands, or none if the name is unknown. */
check_set saved_run_migrate_check(const char *name);

/* Gives each setting the value that it has in a run of a build that lacked it. */
void saved_run_migrate_config(struct cluster_config *config);

/* Returns the build of a fuzz input whose format has none in its first line, or else nullptr. */
const char *saved_run_migrate_build(uint32_t bytes_version);

#endif
