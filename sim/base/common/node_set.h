/* node_set.h - operations on a set of nodes, in which bit i stands for the node with id i. */
#ifndef NODE_SET_H
#define NODE_SET_H

#include "raftsim/node.h"

static inline bool node_set_has(node_set set, node_id id) { return (set >> id & 1) != 0; }
/* Sets are small, and without the instruction, which x86-64 need not have, the builtin is a call. */
static inline uint32_t node_set_count(node_set set) {
    uint32_t count = 0;
    for (; set != 0; set &= set - 1) count++;
    return count;
}
/* Returns the lowest id. REQUIRES: the set is not empty. */
static inline node_id node_set_first(node_set set) { return (node_id)__builtin_ctzll(set); }
/* Returns the ids from 1 to `count`. */
static inline node_set node_set_up_to(uint32_t count) {
    return (~(node_set)0 >> (NODE_MAX - count)) & ~(node_set)1;
}

/* Declares `id`, and runs the next statement for each node in ascending order. The set is evaluated
 * once. The outer loop runs once, and only gives the remaining set a scope. */
#define FOR_EACH_NODE(id, set)                                                                     \
    for (node_set id##_rest = (set), id##_once = 1; id##_once; id##_once = 0)                      \
        for (node_id id; id##_rest != 0 && ((id) = node_set_first(id##_rest), true);               \
             id##_rest &= id##_rest - 1)

#endif
