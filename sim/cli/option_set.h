/* option_set.h - the functions that put the value of an option into `struct options`; each is named
 * in a row of option_table.c. */
#ifndef OPTION_SET_H
#define OPTION_SET_H

#include "options.h"

/* False when the value is wrong. It is NULL when the option takes none. */
typedef bool option_setter(struct options *o, const char *value);

option_setter set_seed, set_seeds, set_continue, set_time, set_until_covered, set_explore_time,
    set_depth, set_max_memory, set_explore_nodes, set_timeouts, set_heartbeats, set_proposals,
    set_reads, set_changes, set_transfers, set_snapshots, set_crashes, set_damages, set_duplicates,
    set_jobs, set_shard, set_nodes, set_steps, set_profile, set_node, set_upgrade, set_machine,
    set_check, set_override, set_expect, set_junit, set_github, set_quiet, set_mutants, set_tries,
    set_client, set_shrunk_tries, set_methods, set_written, set_checked, set_check_determinism,
    set_keep_going, set_out, set_output, set_export, set_explain, set_hang_after, set_no_shrink,
    set_sometimes, set_sequences, set_no_fork, set_trace, set_until, set_last, set_quick,
    set_format, set_report, set_play, set_known_bugs, set_warnings_as_errors, set_help;

#endif
