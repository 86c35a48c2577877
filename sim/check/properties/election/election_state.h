/* election_state.h - what the rules for elections remember. shadow.h holds these records. */
#ifndef ELECTION_STATE_H
#define ELECTION_STATE_H

#include "check/log_tree/log_shadow.h"

/* The last election that a view has shown the node starting. */
struct candidacy {
    uint64_t term;
    struct log_key first; /* Its log then. */
    struct log_key best;  /* Of a node that reports: its most up-to-date log since. */
    bool is_weaker;       /* Pre-votes may have been granted for a better log than `first`. */
};

/* The pre-votes that a node has asked for (D 9.6). A voter's step writes `granted`, and a leader's step
 * writes `requested_term`. */
struct prevote_shadow {
    uint64_t term;       /* The highest term in which it may have asked. */
    struct log_key best; /* The most up-to-date log with which it may have asked in `term`. */
    node_set granted;    /* The voters that rightly granted it a pre-vote in `term`. */
    node_set received;   /* The voters whose grants it has received in this incarnation. */
    uint64_t first_step; /* Of a node that reports: it has not asked in `term` before this step. */
    uint64_t requested_term; /* A leader may have asked it to start an election up to this term. */
};

/* The pre-vote that a node has granted last, if nothing has changed since (check_grant.c). */
struct grant {
    node_id asker; /* 0: there is none. */
    uint64_t term; /* The asker's term. */
};

/* What check_vote.c knows of the votes of a node that reports. */
struct vote_history {
    uint64_t stood_term;         /* Of its last election. It only serves to count cases. */
    uint64_t cast_term;          /* The last term in which a view showed it casting a vote. */
    uint64_t voteless_term;      /* Its disk has held this term without a vote. */
    uint64_t durable_term;       /* A probe has shown a vote of this term, or a later term. */
    struct log_key crashed_log;  /* Its log in the last view before its last crash. */
    uint64_t recovered_term;     /* The last term whose vote a start was the first to show, */
    struct log_key compared_log; /* and `crashed_log` at that start. */
    bool
        may_have_cast; /* For evidence: the candidate of that vote may have asked before that start. */
};

#endif
