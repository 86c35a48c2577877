/* goal_state.h - what the cluster must do next in the liveness phase. sim/liveness writes it, and
 * clients, drivers and checks read it. goal.h shows the order of the stages. */
#ifndef GOAL_STATE_H
#define GOAL_STATE_H

#include "raftsim/node.h"

/* Each stage has a goal, and some have an invariant that holds until the goal is reached. */
enum goal_stage {
    /* Goal: the live quorum converges (liveness.h). This is also the value in the fault phase. */
    GOAL_SETTLE,
    /* Goal: every member commits `load_index`. Invariant: client 0 keeps writing. */
    GOAL_LOAD,
    /* Goal: the live quorum is still converged at `quiet_us`, and no removed node runs. */
    GOAL_QUIET,
    /* Invariant: `leader` leads `term`, and nobody starts an election. It ends at `due_us`. */
    GOAL_STAY,
    /* Goal: `leader` knows that the target has all its entries. Invariant: as in GOAL_STAY. */
    GOAL_MATCH,
    /* Goal: the target leads. Invariant: only it starts an election, and only in the next term. */
    GOAL_TRANSFER,
    /* Goal: after a restart of `leader`, some node of the live quorum leads. */
    GOAL_FAILOVER,
    /* Goal: the new `leader` ends its first read, and the live quorum converges. */
    GOAL_NEW_LEADER,
    /* Goal: the leader removes a voter and ends its reads, and the live quorum converges. */
    GOAL_REMOVAL,
    GOAL_REACHED
};

/* What a run has chosen to do once the live quorum has converged. It does not change. */
struct goal_plan {
    bool has_stay;
    node_id follower;  /* It restarts in GOAL_STAY, if the leader can spare it; 0: none does. */
    node_id target;    /* It gets the leadership, if it can win; 0: there is no transfer. */
    uint32_t removals; /* The number of voters to remove. */
};

/* The commands of client 0 that were applied since its last reply. They only describe a stall, and are
 * not in checkpoints. */
struct unanswered {
    uint64_t number; /* Commands up to this number are counted, or belong to the fault phase. */
    uint64_t count;
    /* Whenever the count doubles, the index of that command becomes `newer_index`, and the one before
     * becomes `older_index`. At least a quarter of the commands thus lie up to `older_index`, and at
     * least half after it. */
    uint64_t older_index, newer_index;
};

/* What the operator does at its next tick in GOAL_REMOVAL. */
enum removal_step { REMOVAL_FIRST_READ, REMOVAL_REQUEST, REMOVAL_WAIT };

struct goal {
    enum goal_stage stage;
    uint64_t due_us; /* The deadline of the stage. */
    bool is_idle;    /* Clients propose only to a leader without an entry of its term. */

    struct goal_plan plan;
    bool has_stay, has_transfer, has_failover; /* These parts of the plan have yet to begin. */
    uint32_t removals_left;

    /* The leader with which the live quorum has converged last, or the new one, and its term. */
    node_id leader;
    uint64_t term;

    /* The reads of the operator (stage_read.c). */
    node_set unread;      /* The members that have yet to be asked. */
    uint64_t read;        /* The pending read that the stage waits for; 0: none. */
    uint64_t read_due_us; /* The end of that wait. */

    struct unanswered unanswered;

    /* GOAL_LOAD: an index that no node had committed when the faults ended; 0 in other stages. */
    uint64_t load_index;
    /* GOAL_QUIET: the end of the quiet time. */
    uint64_t quiet_us;
    struct {
        node_id restarted; /* The follower that restarts; 0: none. */
        bool has_crashed;
    } stay;
    struct {
        node_id target; /* It is set from GOAL_MATCH on. */
        bool is_refused;
        uint32_t proposals_left; /* The commands that the old leader has yet to get. */
    } transfer;
    struct removal {
        enum removal_step step;
        node_id voter;       /* The one that a leader was asked to remove; 0: none. */
        uint32_t requests;   /* Those that `leader` has got for it in `term`. */
        bool is_refused;     /* It has refused the last one at once. */
        uint64_t retry_us;   /* From then on, the request may be repeated. */
        uint32_t reads_left; /* The reads that the leader may still get meanwhile. */
    } removal;
};

static inline bool goal_is_transferring(const struct goal *g) {
    return g->stage == GOAL_MATCH || g->stage == GOAL_TRANSFER;
}
/* True if the stage waits for the live quorum, in which any node may start elections meanwhile. */
static inline bool goal_is_settling(const struct goal *g) {
    return g->stage != GOAL_STAY && !goal_is_transferring(g) && g->stage != GOAL_REACHED;
}
/* True if the live quorum has yet to recover from faults, or from the restart of a node. */
static inline bool goal_is_recovering(const struct goal *g) {
    return g->stage == GOAL_LOAD || g->stage == GOAL_SETTLE || g->stage == GOAL_FAILOVER;
}

#endif
