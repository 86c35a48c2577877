/* node_history.h - the recent events of a node, which a violation cites as evidence
 * (history_cite.h).
 *
 * No rule decides anything by this history. It holds step numbers, so it is not in checkpoints: equal
 * states must have equal bytes, however they were reached. */
#ifndef NODE_HISTORY_H
#define NODE_HISTORY_H

#include "base/common/cause.h"

enum history_type {
    HISTORY_CHANGE,    /* Its view shows another term, vote or role. */
    HISTORY_VOTE_SENT, /* A vote has left in a packet. Repetitions are not recorded. */
    HISTORY_CRASH,
    HISTORY_WIPE,
    HISTORY_START /* The first view of an incarnation. */
};

struct history_event {
    enum history_type type;
    enum node_role role;
    node_id vote;
    /* HISTORY_CHANGE. A node that only records its leader as its vote has not cast one. */
    bool is_new_term, is_new_role, has_cast_vote;
    bool is_exit; /* HISTORY_CRASH: the node has ended its process itself. */
    uint64_t step, term;
    uint64_t cause_step; /* HISTORY_CHANGE: the step that delivered its input; 0: unknown. */
    uint64_t lost_count; /* HISTORY_CRASH: the writes that it has lost. */
    /* HISTORY_CHANGE: the node's last file operation before that event; UINT64_MAX: unknown. */
    uint64_t written_before;
    struct node_members members; /* HISTORY_CHANGE: the configuration in force. */
};

/* A packet that the node has received. */
struct history_packet {
    uint64_t step, at_us;
    uint64_t sent_step, echo_step; /* As in struct packet. */
};

/* A pre-vote that a voter has granted to the node. */
struct history_prevote {
    uint64_t term, step;
    /* The voter, when it granted the pre-vote. */
    uint64_t voter_term, voter_last, voter_last_term;
    node_id voter_vote;
};

/* An election takes a few events of each node, and the evidence rarely spans more than two. */
constexpr int HISTORY_EVENTS_MAX = 32;
constexpr int HISTORY_WAITS_MAX = 32;

struct node_history {
    uint64_t event_count; /* Of the run. The last ones are in `events`, as a ring. */
    /* Of a node that reports: the last event that it has worked on, apart from the ends of syncs. What
     * such an event changes may show only when the sync that it has begun is complete. */
    struct cause input;
    uint64_t transfer_step; /* The last request for a leadership transfer; 0: none. */
    /* The first steps after that request in which the node has handled a timer, has appended a proposed
     * command, and has stopped reporting the transfer; 0: there is none. */
    struct history_transfer {
        uint64_t timer_step, command_step, end_step;
    } transfer;
    /* The last term in which it asked for pre-votes and received one of an earlier term. */
    uint64_t late_prevote_term;
    uint64_t waiting_count;    /* Of the views that were taken while a task waited (half_done.h). */
    node_set heard, prevoters; /* The valid elements of `packets` and of `prevotes`. */
    struct history_packet packets[NODE_MAX + 1];   /* The last one from each peer. */
    struct history_prevote prevotes[NODE_MAX + 1]; /* The last one of each voter. */
    struct history_event events[HISTORY_EVENTS_MAX];
    uint64_t waiting_steps[HISTORY_WAITS_MAX]; /* The last of those views, as a ring. */
};

#endif
