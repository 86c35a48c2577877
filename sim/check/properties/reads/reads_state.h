/* reads_state.h - what the rules for reads and leases remember. shadow.h holds these records. */
#ifndef READS_STATE_H
#define READS_STATE_H

#include "raftsim/node.h"

/* What the rules on reads and leases know of a node. It is not in checkpoints. */
struct read_shadow {
    uint64_t confirmed;       /* As leader, it is confirmed since this stamp; 0: it never was. */
    uint64_t confirmed_stamp; /* It may serve the reads that began up to this stamp. */
    uint64_t led_stamp;       /* The last step in which it may have led. */
    node_set ahead;           /* The peers whose echo is above `confirmed`. */
    node_set no_quorum;       /* This set is no quorum of its configuration; it only saves time. */
    /* Its last reply to a leader, by its own clock. Term 0: it has promised nothing. */
    uint64_t replied_term, replied_us;
    enum lease_reply {
        LEASE_REPLY_LATE,      /* It may have left after the event of the leader's packet. */
        LEASE_REPLY_AMBIGUOUS, /* It may have been a request, which promises nothing. */
        LEASE_REPLY_TO_WINNER, /* It may have answered a late request for votes. */
        LEASE_REPLY_PROMPT,
    } reply;
    uint64_t requested_term; /* The last term in which it started an election on request. */
    uint64_t transfer_term;  /* The last term in which it led and began a transfer. */
    uint64_t succeeded_term; /* The last one in which `successor` started an election for that. */
    node_id successor;
    uint64_t awaited, awaited_us; /* Its pending read of the liveness phase; 0: none. */
    uint64_t replied_step, succeeded_step, awaited_step; /* These are only evidence. */
    uint64_t echo[NODE_MAX + 1]; /* The newest of its stamps that each peer has echoed. */
};

/* A read, and the stamp of its first request. */
struct read_record {
    uint64_t handle, stamp;
    uint64_t step; /* That request was delivered to the node `asked` in this step. */
    node_id asked;
    /* The configuration of the asked node if it was a leader then, and otherwise the committed one. */
    struct node_members members;
    node_id leader; /* The asked node, if it was a leader then; else 0. */
};
/* A read is not checked once its client is this far ahead. That outlasts a few elections. */
constexpr int CHECK_READS_MAX = 256;

#endif
