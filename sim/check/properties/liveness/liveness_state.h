/* liveness_state.h - what the rules for availability remember. shadow.h holds these records. */
#ifndef LIVENESS_STATE_H
#define LIVENESS_STATE_H

#include "check/rules/idle_time.h"

/* What check_contact.c knows of a node. It is not in checkpoints. */
struct last_contact {
    node_id leader;    /* Follower: it has replied to this one, and not reset its timer. */
    node_set answered; /* Leader: the peers that have replied since its last timer. */
    node_set certain;  /* Leader: the same, without the packets that may be no reply. */
    uint64_t at_us;    /* Its own clock at that reply, or at the first of these. */
    uint64_t step;     /* Follower: the step that delivered the packet to which it replied. */
    bool is_request;   /* Follower: that packet may have been a request for its vote. */
    bool is_delayed;   /* A task has been delayed since then. */
};

/* What check_step_down.c knows of a leader. It is not in checkpoints. */
struct quorum_contact {
    uint64_t term; /* 0: the other fields are unused. */
    struct node_members members;
    struct idle_time idle;           /* Since the node has led this term with these members. */
    uint64_t heard_us[NODE_MAX + 1]; /* The idle time at the last packet of each peer. */
};

/* What check_catch_up.c knows of a leader in the liveness phase. */
struct catch_up {
    uint64_t term;    /* 0: the other fields are unused. */
    node_set replied; /* The peers that it has heard from. The arrays are valid only for these. */
    /* The peer at its first packet in this term, after which only this leader can change its log. */
    struct first_reply {
        uint64_t term, last_term, last, at_us;
    } first[NODE_MAX + 1];
    uint64_t contact_us[NODE_MAX + 1]; /* The last heartbeat to the peer, or packet from it. */
    uint64_t due[NODE_MAX + 1];        /* The end of its log at the last heartbeat. */
    uint32_t late_heartbeats[NODE_MAX + 1];
    uint64_t late_step[NODE_MAX + 1]; /* The step of the first of these. */
};

/* What check_growth.c knows of a leader: its log and the requests that cannot be waiting when it was first seen to
 * lead the term, and the timers that have fired since. */
struct log_growth {
    uint64_t term, last, request_count, timer_count;
    uint64_t batched; /* The entries that timers have appended beyond their usual share. */
};

#endif
