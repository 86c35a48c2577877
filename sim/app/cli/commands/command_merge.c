/* command_merge.c - raftsim merge: lets the option table read the options that the shards have
 * recorded. */
#include "app/cli/option_table.h"
#include "app/session/merge_session.h"
#include "commands.h"

enum exit_code command_merge(const struct options *o) {
    return merge_session_run(&o->common, o->files, o->file_count, option_read_repro);
}
