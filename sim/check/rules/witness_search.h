/* witness_search.h - finds a node that could be elected now, with the voters that would elect it.
 *
 * A node can stand and vote with its present log, or with the one that a power loss would leave. The
 * second needs a probe of each node, so a witness is sought only after a cheaper rule has found no proof
 * that a step is safe. A node whose state is unknown, or whose disk is corrupt, takes no part. */
#ifndef WITNESS_SEARCH_H
#define WITNESS_SEARCH_H

#include "shadow.h"

/* Any field but `voters` may be 0. */
struct witness_query {
    node_set voters;   /* The nodes that may stand or vote. */
    node_id candidate; /* Only this node may stand. */
    tree_id entry;     /* The witness must lack this entry, */
    uint64_t command;  /* or this command, which is not in the chain. */
    /* The election must be of this term, and the witness another node than `rival`. */
    uint64_t term;
    node_id rival;
    node_id forgetful; /* It votes although it has voted in that term. */
    node_id careless;  /* It votes without comparing logs. */
};

struct witness {
    node_id node; /* 0: there is none. */
    node_set voters;
    struct log_key log; /* The one with which it would stand. */
};

/* REQUIRES: the logs are known. */
__attribute__((cold)) struct witness witness_find(const struct checks *k,
                                                  struct witness_query query);

#endif
