/* group.h - a small cluster, for tests that need more than one node. */
#ifndef RAFT_TESTS_GROUP_H
#define RAFT_TESTS_GROUP_H

#include "support.h"

enum { GROUP_NODES_MAX = 7, GROUP_QUEUE_MAX = 1024, GROUP_READS_MAX = 64 };

/* The disk of a node delays writes only if it hangs. One queue carries all messages and loses only
 * those on cut links. The state machine of each node is a hash of the commands that were executed,
 * each once and in order. */
struct group {
    unsigned rejection_count; /* Rejected appends that arrived. */
    unsigned chunk_count;     /* Chunks that arrived. */
    uint32_t head, tail; /* Ends of the queue; they count up and wrap around only as indexes. */
    raft_id node_count;
    raft_set cut;                       /* Nodes whose messages, both ways, are lost. */
    raft_set lost[GROUP_NODES_MAX + 1]; /* By source: nodes that do not receive its messages. */
    raft_set hung;     /* Nodes whose writes, and the messages that wait for them, stay pending. */
    raft_set reported; /* Nodes that a leader has reported as having lost entries. */
    uint64_t now_us;   /* Clock of all nodes. */
    enum raft_refusal refusal; /* Refusal of the last request. */
    uint32_t read_count;       /* Number of reads that have ended. */
    struct raft_read reads[GROUP_READS_MAX];
    struct node nodes[GROUP_NODES_MAX + 1]; /* By id. */
    uint64_t states[GROUP_NODES_MAX + 1];
    raft_index applied[GROUP_NODES_MAX + 1];
    uint64_t staged[GROUP_NODES_MAX + 1]; /* Bytes of the chunks that were kept. */
    struct raft_message queue[GROUP_QUEUE_MAX];
};

/* Starts all nodes as `start` says, but for their ids; nodes beyond the first members know none.
 * voter_count 0: all nodes are first members. */
void group_start(struct group *c, raft_id node_count, struct start start);
void group_replace(struct group *c, raft_id id,
                   struct start start);          /* Starts one node as `start` says. */
void group_restart(struct group *c, raft_id id); /* Starts the node from its disk. */
/* The same, but its last `count` entries cannot be read. */
void group_lose(struct group *c, raft_id id, uint32_t count);
void group_timeout(struct group *c, raft_id id);
void group_propose(struct group *c, raft_id id, uint64_t command);
void group_step(struct group *c, raft_id id, const struct raft_event *event); /* Any other event. */
void group_change(struct group *c, raft_id id, const char *voters, const char *learners);
void group_transfer(struct group *c, raft_id id, raft_id target);
void group_read(struct group *c, raft_id id, uint64_t handle);
void group_compact(struct group *c, raft_id id); /* Compacts all committed entries. */
void group_receive(struct group *c, raft_id id, struct raft_message m);
void group_settle(struct group *c); /* Runs until no message is in flight. */
/* Runs a timeout and all its consequences, `count` times. */
void group_run(struct group *c, raft_id id, unsigned count);
/* Makes the node leader, even if the others stick to another one. */
void group_elect(struct group *c, raft_id id);
void group_link(struct group *c, raft_id a, raft_id b, bool is_up); /* Both ways. */
raft_id group_leader(const struct group *c); /* Leader of the highest term; 0: none. */
/* The read has ended, served or not. */
void group_assert_read(const struct group *c, uint64_t handle, bool is_served);
/* All nodes that are not cut off hold the same entries above their snapshots, have committed all of
 * them, and have the same state; and no leader has reported lost entries. */
void group_assert_converged(const struct group *c);

#endif
