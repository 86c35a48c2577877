/* known_migration.h - lets the known findings of earlier releases accept what they accepted then. A file has no
 * version, so each entry is migrated. Only the reader of such files applies that. */
#ifndef KNOWN_MIGRATION_H
#define KNOWN_MIGRATION_H

#include "base/common/json_writer.h"

struct json_object;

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

/* A merge loads no node, so the record of a finding has those of its former signatures that follow from the node's symbols. */
void known_migration_put(struct json_writer *w, const char *signature);
void known_migration_read(struct json_object *record, const char *signature);

#endif
