/* node_mixed.h - clusters whose nodes have different implementations, as during an upgrade. They
 * must understand each other's packets, and each other's disks if a node changes its build. */
#ifndef NODE_MIXED_H
#define NODE_MIXED_H

#include "node_pair.h"

/* An implementation under which node i runs as `by_id[i]`, or as `base` if that is nullptr. It
 * supports what all of them support. nullptr: `problem` has the reason. */
const struct node_impl *node_mix(const struct node_impl *base,
                                 const struct node_impl *const by_id[NODE_MAX + 1],
                                 struct node_problem *problem);
/* "OLD->NEW": all nodes start as `old`, and the world lets them change. The state machine of `old`
 * stays. nullptr: `problem` has the reason. */
const struct node_impl *node_with_upgrade(const struct node_impl *old, const struct node_impl *new,
                                          struct node_problem *problem);
/* Build 0 or 1 of such an implementation, without its state machine. Others have one build. */
const struct node_impl *node_build(const struct node_impl *impl, uint32_t build);

/* The implementation of host.h that node `id` runs in that build; nullptr for a node of node.h. */
const struct host_impl *node_host(const struct node_impl *impl, node_id id, uint32_t build);

/* Makes the memory of node `id` ready for its first start. */
void node_prepare(const struct node_impl *impl, node_id id, void *node);
/* The limit of the log of node `id`. That of the mixture itself is the smallest one, for decisions
 * that concern all nodes. */
uint32_t node_log_max(const struct node_impl *impl, node_id id);

#endif
