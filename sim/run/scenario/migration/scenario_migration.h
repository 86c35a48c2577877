/* scenario_migration.h - gives the scenarios of earlier releases their meaning in today's terms. Only the parser
 * calls this, and no other code about scenarios knows of a release. */
#ifndef SCENARIO_MIGRATION_H
#define SCENARIO_MIGRATION_H

#include "run/scenario/scenario.h"

/* Returns the pattern with which to read `words` as that form. It is the former one if they begin like it. */
const char *scenario_migrate_pattern(enum form form, const char *words);

/* Completes a scenario whose lines have all been read. A kept test of an earlier release gets its ending and
 * its symptom. Any scenario of today stays as it is. */
void scenario_migrate(struct scenario *s);

#endif
