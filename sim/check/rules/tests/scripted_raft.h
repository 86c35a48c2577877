/* scripted_raft.h - elections, replication and membership changes on the cluster of scripted.h. */
#ifndef SCRIPTED_RAFT_H
#define SCRIPTED_RAFT_H

#include <criterion/criterion.h>

#include "scripted.h"

#define EXPECT(signature) cr_assert_str_eq(outcome(), signature)

/* The target makes these calls when it handles the oldest packet of the source. */
#define RECEIVE(from, to, ...)                                                                     \
    cr_assert(perform_with(                                                                        \
        (struct action){.type = ACTION_DELIVER, .source = (from), .node = (to), .nth = 1},         \
        OPS(__VA_ARGS__)))

static inline void begin_at(uint32_t level) {
    declare(level);
    begin(3);
}

/* This function and append() change only the node's memory. */
static inline void vote(node_id id, uint64_t term, node_id candidate) {
    node(id)->status.term = term;
    node(id)->status.vote = candidate;
    node(id)->status.role = id == candidate ? HOST_CANDIDATE : HOST_FOLLOWER;
}

static inline void lead(node_id id) {
    node(id)->status.role = HOST_LEADER;
    EVENT(id, NOTHING);
}

/* n1 wins term 1 with the votes of the nodes up to `voters`. */
static inline void elect(node_id voters) {
    for (node_id id = 1; id <= voters; id++) {
        vote(id, 1, 1);
        store(id);
    }
    lead(1);
}

/* The entry is of term 1, and a no-op for command 0. */
static inline void append(node_id id, uint64_t command) {
    struct scripted *n = node(id);
    n->log[++n->status.last] = (struct host_entry){.term = 1, .command = command};
}

static inline void commit(uint64_t index) {
    node(1)->status.commit = index;
    EVENT(1, NOTHING);
}

static inline void replicate(node_id nodes, uint64_t command) {
    for (node_id id = 1; id <= nodes; id++) {
        append(id, command);
        store(id);
    }
}

static inline void refuse_change(void *object, uint64_t request, const struct host_members *m,
                                 bool j) {
    (void)object, (void)request, (void)m, (void)j;
}

/* n1 leads, and the first `copies` nodes hold that configuration as entry 2. */
static inline void begin_change(uint32_t variations, uint64_t voters, node_id copies) {
    struct host_impl *impl = declare(2);
    impl->variations = variations;
    impl->capabilities |= HOST_MEMBERSHIP | HOST_CHECK_QUORUM;
    impl->change = refuse_change;
    begin(3);
    for (node_id id = 1; id <= 3; id++) node(id)->status.members.voters = 0xe;
    elect(2);
    replicate(3, 0);
    commit(1);
    for (node_id id = 1; id <= copies; id++) {
        append(id, 0);
        node(id)->log[2].members.voters = node(id)->status.members.voters = voters;
        store(id);
    }
    EXPECT("");
}

#endif
