/* active_members.h - the configurations that still matter to a cluster: the last one that any node
 * knows to be committed, and all that follow it in any log, in memory or on disk. Earlier
 * configurations do not matter, because a log that ends with one of them wins no election, unless
 * nodes act on a configuration only when they have applied it. */
#ifndef ACTIVE_MEMBERS_H
#define ACTIVE_MEMBERS_H

#include "cluster.h"

struct active_members {
    node_set set;       /* The nodes that are tested. */
    bool is_quorum;     /* `set` holds a quorum of each of these configurations. */
    bool is_any_quorum; /* `set` holds a quorum of at least one of them, or of one that a joint
                           configuration leads to. */
    node_set logged;    /* The nodes that are in one that a log or a view has shown. */
    node_set named;     /* The nodes that are in any of them. */
};

struct active_members active_members_find(const struct cluster *c, node_set set);
/* The last configuration in the node's log, whether or not the node acts on it yet. */
struct node_members active_members_latest(const struct cluster *c, node_id id);
/* The last configuration that the node knows to be committed. */
struct node_members active_members_committed(const struct cluster *c, node_id id);

#endif
