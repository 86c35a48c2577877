/* nodes.h - the implementations, by name. */
#ifndef NODES_H
#define NODES_H

#include <stddef.h>

#include "node_pair.h"

enum { MUTANTS_MAX = 256 };

/* An injected bug: the core with one patch of fuzz/mutants/. The build generates the table. Its row
 * mutant_count is the correct core. */
struct mutant {
    const char *id, *title;
    const char *checks;           /* The checks that may fire first, separated by blanks. */
    const struct node_impl *impl; /* "mutant:ID", on node.h; NULL: the bug needs host.h. */
    const struct host_impl *host; /* "hosted:ID"; NULL: the bug needs node.h. */
    const char *build;            /* build_id, followed by a hash of the patch. */
};
extern const struct mutant mutant_table[];
extern const size_t mutant_count;

extern const struct node_impl node_raft;  /* The Raft of raft/. */
extern const struct node_impl node_naive; /* node_naive.c */

/* Returns the row of mutant_table as a node of host.h, or NULL if its bug needs node.h. */
const struct node_impl *mutant_hosted(const struct mutant *mutant);
/* Returns "mutant:ID", or "hosted:ID" if the bug needs host.h. */
const char *mutant_name(const struct mutant *mutant);
/* Returns the mutant that is called "mutant:ID" or "hosted:ID", in any dialects, or NULL. */
const struct mutant *mutant_find(const char *name);

/* "raft", "naive", "mutant:ID", "hosted:raft" or "hosted:ID", of which the last two may be followed by
 * "+DIALECT"s; NULL: none of these. */
const struct node_impl *node_find(const char *name);

/* Opens one of these, the shared library at that path (see shared_is_meant), or a combination as
 * node_name.h describes it. An existing file takes precedence. NULL: `problem` has the reason. */
const struct node_impl *node_open(const char *name, struct node_problem *problem);
/* The same for a name on the command line, which alone may start a program (programs.h). */
const struct node_impl *node_open_argument(const char *name, struct node_problem *problem);

/* The id of the build for runs of that node: two builds with the same id give the same digests. */
const char *node_build_id(const struct node_impl *impl);

#endif
