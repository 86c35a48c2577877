/* node_dialect.h - the hosted core or a mutant in dialects: correct ways to implement Raft that differ
 * from the core (docs/contributing/dialects.md). */
#ifndef NODE_DIALECT_H
#define NODE_DIALECT_H

#include <stdio.h>

#include "node_pair.h"

/* Returns the node "hosted:ID+DIALECT+...", where `core` is that of ID. It stays valid until the
 * program exits. NULL: `problem` has the reason. */
const struct node_impl *node_with_dialects(const struct host_impl *core, const char *name,
                                           struct node_problem *problem);

/* fuzz/dialects defines the other two. */

/* Wraps `core` in the dialects "NAME+NAME+...". The result is never freed. NULL: `problem` has the
 * reason. */
const struct host_impl *dialects_wrap(const struct host_impl *core, const char *names,
                                      struct node_problem *problem);
/* Prints the table of dialects: for each one its name, and then indented lines "KEY: VALUE". */
void dialects_print(FILE *out);

#endif
