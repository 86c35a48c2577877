/* nodes.h - the implementations, by name. */
#ifndef NODES_H
#define NODES_H

#include "mutant.h"
#include "node_pair.h"

extern const struct node_impl node_raft;  /* The Raft of raft/. */
extern const struct node_impl node_naive; /* node_naive.c */

/* "raft", "naive", "mutant:ID", "hosted:raft" or "hosted:ID", of which the last two may be followed by
 * "+DIALECT"s; nullptr: none of these, or its library is missing. */
const struct node_impl *node_find(const char *name);

/* Opens one of these, the shared library at that path (see shared_is_meant), or a combination as
 * node_name.h describes it. An existing file takes precedence. nullptr: `problem` has the reason. */
const struct node_impl *node_open(const char *name, struct node_problem *problem);
/* The same for a name on the command line, which alone may start a program (programs.h). */
const struct node_impl *node_open_argument(const char *name, struct node_problem *problem);

/* The id of the build for runs of that node: two builds with the same id give the same digests. */
const char *node_build_id(const struct node_impl *impl);

#endif
