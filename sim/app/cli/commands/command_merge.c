/* command_merge.c - raftsim merge: lets the option table read the options that the shards have
 * recorded. */
#include "app/cli/option_table.h"
#include "commands.h"
#include "search/judge/shard_merge.h"

enum exit_code command_merge(const struct options *o) {
    return shard_merge_run(&o->common, o->files, o->file_count, option_read_repro);
}
