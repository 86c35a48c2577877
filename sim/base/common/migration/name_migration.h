/* name_migration.h - the settings and choices that stored files may call by a former name. Only the readers of
 * such files use this. The command line and all writers know one name for each. */
#ifndef NAME_MIGRATION_H
#define NAME_MIGRATION_H

struct text;

/* Both return the present name, which is `name` itself unless it was renamed. */
const char *name_migrate_setting(const char *name);
const char *name_migrate_choice(const char *name);

/* Adds stored options, such as "--nodes 3 --set NAME=1", with the present name of each setting. */
void name_migrate_options(const char *options, struct text *out);

#endif
