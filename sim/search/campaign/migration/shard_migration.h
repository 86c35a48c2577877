/* shard_migration.h - brings a record of an earlier release into today's form. Only the reader of shard results
 * calls this, so a merge knows one form. */
#ifndef SHARD_MIGRATION_H
#define SHARD_MIGRATION_H

struct json_object;

/* No shard writes this member. It is true in a summary whose "cases" are incomplete. */
#define SHARD_LACKS_COUNTS "lacks_counts"

/* Adds the members that the record lacks, and replaces former names. A member that may be missing today stays so.
 * The record may have any shape, and is not validated. */
void shard_migrate(struct json_object *record);

#endif
