/* group.h - chooses the nodes that take part in a move, and cuts the others off. */
#ifndef GROUP_H
#define GROUP_H

#include "cluster/world/cluster.h"

static inline bool adversary_chooses(struct cluster *c, enum choice_label label, node_id subject) {
    return choice_take(c->choices, label, subject, 2) != 0;
}

static inline bool group_is_leader(const struct cluster *c, node_id id) {
    return id <= cluster_count(c) && c->processes[id].is_alive &&
           cluster_view(c, id)->role == NODE_LEADER;
}

/* The nodes that have started, and are not shutting down. */
node_set group_running(const struct cluster *c);
/* The other running members of the node's configuration. */
node_set group_peers(const struct cluster *c, node_id id);
bool group_is_quorum(const struct cluster *c, node_id id, node_set group);
/* True if the voter's log allows it to vote for the candidate (5.4.1). */
bool group_may_vote(const struct cluster *c, node_id voter, node_id candidate);

/* Chooses one of the nodes, often the preferred one; 0: the set is empty. */
node_id group_choose_node(struct cluster *c, node_set among);
/* Adds voters from `among` to `first`, until that is a bare quorum of the node's configuration. */
node_set group_choose_quorum(struct cluster *c, node_id id, node_set first, node_set among);
/* Chooses a group around the node: all nodes, a bare quorum, or one peer. */
node_set group_choose(struct cluster *c, node_id id);
/* The same, or a group that cannot commit. */
node_set group_choose_any(struct cluster *c, node_id id);

/* Only the links between the group and the other nodes are cut afterwards. */
void group_connect(struct cluster *c, node_set group);

#endif
