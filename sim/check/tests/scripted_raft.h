/* scripted_raft.h - elections, replication and membership changes on the cluster of scripted.h. */
#ifndef SCRIPTED_RAFT_H
#define SCRIPTED_RAFT_H

#include <criterion/criterion.h>

#include "scripted.h"

#define EXPECT(signature) cr_assert_str_eq(finding(), signature)

/* Starts three nodes of that level. */
void begin_at(uint32_t level);

/* These two change only the node's memory. The entry is of term 1, and a no-op for command 0. */
void vote(node_id id, uint64_t term, node_id candidate);
void append(node_id id, uint64_t command);

void lead(node_id id);
/* n1 wins term 1 with the votes of the nodes up to `voters`. */
void elect(node_id voters);
/* The nodes up to `nodes` append the entry and sync it. */
void replicate(node_id nodes, uint64_t command);
/* n1 commits up to that index. */
void commit(uint64_t index);
/* n1 leads, and the first `copies` nodes hold that configuration as entry 2. */
void begin_change(uint32_t variations, uint64_t voters, node_id copies);

#endif
