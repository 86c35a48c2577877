/* goal_state.h - what the cluster must do next in the liveness phase. sim/liveness/goal.c writes it,
 * and clients, drivers and checks read it. */
#ifndef GOAL_STATE_H
#define GOAL_STATE_H

#include "raftsim/node.h"

/* The goals of the liveness phase, which are reached one after the other. */
enum goal_stage {
    GOAL_SETTLE,   /* The live quorum settles: liveness_has_converged(). */
    GOAL_STAY,     /* The leader stays, and nobody campaigns, until `due_us`. */
    GOAL_TRANSFER, /* The leader transfers leadership to `target` by `due_us`, once it was asked. */
    GOAL_REACHED
};

struct goal {
    enum goal_stage stage;
    bool has_stay, has_transfer; /* These stages come after settling; chosen once for a run. */
    bool is_idle;    /* Clients propose only to a leader without an entry of its term. */
    uint64_t due_us; /* The deadline of the stage; for GOAL_STAY, its end. */
    node_id leader, target;

    /* GOAL_SETTLE */
    bool has_settled;  /* The live quorum has converged, and a quiet time runs. */
    uint64_t quiet_us; /* When that time ends. */
    /* A client keeps writing until every member in the live quorum has committed this index, which no
     * node had committed when the faults ended; 0: there is no such load, or no longer. */
    uint64_t load_index;
    node_set unread; /* The members that have yet to be asked for a read. */
    uint64_t read;   /* The pending read after a transfer, or during a removal; 0: none. */
    /* The commands of client 0 that were applied since it had a reply. They only describe a stall, and
     * are not in checkpoints. */
    struct unanswered {
        uint64_t
            number; /* That of the last one; before it, of the last command of the fault phase. */
        uint64_t count;
        /* The indexes of those that took the count to its last two powers of 2. */
        uint64_t older_index, newer_index;
    } unanswered;

    /* GOAL_STAY and GOAL_TRANSFER */
    uint64_t term;             /* That of the leader with which the live quorum has converged. */
    bool is_asked, is_refused; /* The leader was asked for the transfer; it has refused. */
    uint32_t proposals_left;   /* The commands that the old leader has yet to get. */

    /* Maintenance */
    node_id to_restart; /* The follower that was chosen for a restart in GOAL_STAY; 0: none. */
    node_id restarted;  /* The one that GOAL_STAY restarts. */
    uint32_t removals, removals_left; /* The number of voters to remove, after the other stages. */
    bool is_removal_due;              /* The operator asks for the next one at its next tick. */
    node_id removed;     /* The last voter that `leader` was asked to remove in `term`. */
    uint32_t reads_left; /* The reads that it may still get during that removal. */
};

#endif
