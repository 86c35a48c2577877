/* node_pair.h - a node together with a state machine: "raft+kv". Such a pair is an implementation
 * like any other, so that campaigns, saved runs and scenarios hold one name for both. */
#ifndef NODE_PAIR_H
#define NODE_PAIR_H

#include "node/machine/machines.h"
#include "node_name.h"
#include "raftsim/node.h"

struct node_problem {
    char text[1600]; /* Does not name the node. It has room for the names of all dialects. */
};
/* The same node with that state machine and model, and with no others. `model` may be "". nullptr:
 * `problem` has the reason. */
const struct node_impl *node_with_machine(const struct node_impl *node, const char *machine,
                                          const char *model, struct node_problem *problem);
/* The state machine of the node: the one that was asked for, or kv. */
const struct machine_impl *node_machine(const struct node_impl *impl);
bool node_has_machine(const struct node_impl *impl);                 /* It was asked for. */
const struct machine_impl *node_model(const struct node_impl *impl); /* nullptr: there is none. */

struct node_pair {
    char name[NODE_NAME_SIZE];
    char build[128]; /* Filled by node_build_id(). */
    struct node_impl impl;
    const struct node_impl *node;
    const struct machine_impl *machine, *model;
};
/* For a process that was forked: the nodes may have other functions (libraries_renew). */
void node_pairs_renew(void);
/* nullptr: the node has no machine of its own. */
struct node_pair *node_pair_find(const struct node_impl *impl);

#endif
