/* wire_state.h - all that wire_checker.h remembers of a run. */
#ifndef WIRE_STATE_H
#define WIRE_STATE_H

#include "base/common/wire/key_map.h"
#include "check/rules/findings.h"
#include "wire_terms.h"

/* The log of a node must end in this entry or in a more up-to-date one. */
struct held_entry {
    struct shown_entry shown;
    uint64_t
        term; /* The term of that message. Only a leader of a later term can make the node delete the entry. */
};

struct wire_node {
    uint32_t disk; /* The number of disks that it has lost. With each, it becomes a new member. */
    /* Its syncs are numbered from 1. A crash abandons those that have not ended. */
    uint64_t syncs_begun, syncs_over, last_synced;
    uint64_t synced_step; /* The last step in which a sync has ended. */
    /* How many of them have saved the contents of a file, and the number and the step of the last. */
    uint64_t data_syncs, last_data_sync, data_sync_step;
    /* The appends of the newest term that have reached it, and the last moment at which it had answered them all. */
    struct {
        uint64_t term, unanswered, syncs_begun;
    } appends;
    struct {
        uint64_t term, syncs_begun; /* The syncs are those before the arrival of the last append. */
    } answered;
    uint64_t crash_step;
    wire_id before_crash; /* The last message of the run before that crash. */
    /* The last message of the run before the last crash that may have destroyed durable data. */
    wire_id before_loss;
    uint64_t failed_read_step; /* The last one in which it could not read its disk. */
    wire_id term_promise;      /* Its first promise in the newest term in which it has made one. */
    uint64_t term_seen;        /* The newest term of any message that has arrived there. */
    node_id last_choice;       /* The node that got its last vote. */
    uint64_t commit_proven; /* The highest index that acknowledgements have allowed it to commit. */
    struct {
        wire_id term_promise;
        uint64_t term_seen;
        node_id last_choice;
        struct held_entry held;
    } at_crash;
};

struct wire_checker {
    struct findings *found;
    const struct wire_log *log;
    bool judges_syncs, has_leader;
    uint64_t first_hash; /* Of the data of the first entry that was sent. */
    bool has_varied_data;
    bool has_commit_without_majority; /* A commit or a write has rested on fewer copies. */
    wire_id last;                     /* The last message that has been sent. */
    /* The highest term and index that a candidate or a leader has sent. */
    uint64_t last_term, last_index;
    uint64_t commit_heard; /* The highest commit index that has arrived at any node. */

    /* The voters are at least `least_voters` of the nodes from 1 to `voter_count`; 0: they are unknown. Other voters may
     * have decided the terms, indexes and steps up to the next three. */
    uint32_t voter_count, least_voters;
    uint64_t unjudged_term, unjudged_index, unjudged_step;
    node_set
        asked; /* The nodes that have sent or been sent a request for a vote or a pre-vote, since the last wipe. */
    struct wire_terms terms;
    struct key_map entries, arrivals, ballots;
    struct sparse_array snapshots;
    struct wire_node nodes[NODE_MAX + 1];
};

#endif
