/* known_migration.h - lets the known findings of earlier releases accept what they accepted then. A file has no
 * version, so each entry is migrated. Only the reader of such files calls this. */
#ifndef KNOWN_MIGRATION_H
#define KNOWN_MIGRATION_H

#include <stdbool.h>
#include <stddef.h>

/* What an entry means beyond its line. */
struct known_migration {
    char **patterns; /* Further patterns; owned. */
    size_t pattern_count;
    bool may_meet_other_bug; /* Its scenario may end in the finding of any entry. */
};

/* REQUIRES: the pattern is valid. */
struct known_migration known_migrate(const char *pattern);
/* True if the entry with that pattern matches a former signature of the same finding. */
bool known_migration_matches(const struct known_migration *m, const char *pattern,
                             const char *signature);
void known_migration_free(struct known_migration *m);

#endif
