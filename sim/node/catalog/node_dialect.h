/* node_dialect.h - the hosted core or a mutant in dialects: correct ways to implement Raft that differ
 * from the core (docs/contributing/dialects.md). */
#ifndef NODE_DIALECT_H
#define NODE_DIALECT_H

#include <stdio.h>

#include "node_pair.h"
#include "raftsim/host.h"

/* Returns the node "hosted:ID+DIALECT+...", where `core` is that of ID. It stays valid until the
 * program exits. nullptr: `problem` has the reason. */
const struct node_impl *node_with_dialects(const struct host_impl *core, const char *name,
                                           struct node_problem *problem);

/* Leads from config.impl to the declaration that `wrap` has returned; see host_container(). */
typedef void *dialects_container(const struct host_config *config);

/* The library of fuzz/dialects exports this. */
struct dialect_library {
    /* Wraps `core` in the dialects "NAME+NAME+...". The result is never freed. nullptr: `problem` has the
     * reason. */
    const struct host_impl *(*wrap)(const struct host_impl *core, const char *names,
                                    dialects_container *container, struct node_problem *problem);
    /* Prints the table of dialects: for each one its name, and then indented lines "KEY: VALUE". */
    void (*print)(FILE *out);
};
extern __attribute__((visibility("default"))) const struct dialect_library raftsim_dialects;

/* nullptr: `problem` has the reason. */
const struct dialect_library *dialects_load(struct node_problem *problem);

#endif
