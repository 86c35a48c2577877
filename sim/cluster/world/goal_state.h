/* goal_state.h - what the cluster must do next in the liveness phase. sim/cluster/liveness writes it, and
 * clients, drivers and checks read it. goal.h shows the order of the stages. */
#ifndef GOAL_STATE_H
#define GOAL_STATE_H

#include "raftsim/node.h"

/* Each stage has a goal, and some have an invariant that holds until the goal is reached. */
enum goal_stage {
    /* Goal: the live quorum converges (liveness.h). This is also the value in the fault phase. */
    GOAL_SETTLE,
    /* Goal: every member has `caught_up`. Invariant: client 0 keeps writing. */
    GOAL_LOAD,
    /* Goal: the live quorum is still converged at `quiet_us`, and no removed node runs. */
    GOAL_QUIET,
    /* Invariant: `leader` leads `term`, and nobody starts an election. It ends at `due_us`. */
    GOAL_STAY,
    /* Goal: `leader` knows that the target has all its entries. Invariant: as in GOAL_STAY. */
    GOAL_MATCH,
    /* Goal: the target leads. Invariant: only it starts an election, and only in the next term. */
    GOAL_TRANSFER,
    /* Goal: the new `leader` ends its first read, and the live quorum converges. */
    GOAL_NEW_LEADER,
    /* Goal: the leader removes a voter and ends its reads, and the live quorum converges. */
    GOAL_REMOVAL,
    /* Goal: the `absent` members have their links again, and belong to the live quorum. */
    GOAL_RETURN,
    /* Goal: after a disturbance of `leader`, some node of the live quorum leads. */
    GOAL_ROUND,
    /* Goal: no node owes a reply. It ends at `due_us`. */
    GOAL_REPLIES,
    GOAL_REACHED
};

/* What happens to the leader in a round. These are the answers to CHOICE_FINAL_ROUND. */
enum round_kind {
    ROUND_ISOLATION, /* It is cut off until it has a successor, or for three election timeouts. */
    ROUND_CUT,       /* It is cut off for half a heartbeat interval. */
    ROUND_RESTART,
    ROUND_TRANSFER, /* It is asked for a transfer, which need not succeed. */
    ROUND_CALM,     /* It only gets its requests. */
    ROUND_KIND_COUNT
};
enum { GOAL_ROUNDS_MAX = 4, GOAL_BURST_REQUESTS = 13 /* For a leader. */ };

/* The commands of GOAL_LOAD in the longest election timeout, at most. */
constexpr int GOAL_LOAD_RATE = 32;

/* This many needless elections in a row are a storm. */
constexpr int GOAL_STORM_ELECTIONS = 16;

/* What a run has chosen to do once the live quorum has converged. It does not change. */
struct goal_agenda {
    bool has_stay;
    node_id follower;    /* It restarts in GOAL_STAY, if it is dispensable; 0: none does. */
    node_id target;      /* It gets the leadership, if it can win; 0: there is no transfer. */
    node_id slow;        /* Its disk is slow in GOAL_STAY, in place of that restart; 0: none is. */
    uint32_t removals;   /* The number of voters to remove. */
    bool removes_leader; /* After these, the leader is asked to remove itself. */
    uint32_t round_count;
    enum round_kind rounds[GOAL_ROUNDS_MAX];
    node_id away;     /* It misses the rounds, if it is dispensable; 0: no member does. */
    bool has_bursts;  /* In the rounds, all nodes get requests of all kinds. */
    node_set outside; /* The nodes outside the live quorum when the faults ended. */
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

/* The disturbance of a round has yet to begin, lasts until `end_us`, or is over. */
enum round_step { ROUND_PLANNED, ROUND_DISTURBED, ROUND_OVER };

struct goal {
    enum goal_stage stage;
    uint64_t due_us; /* The deadline of the stage. */
    bool is_idle;    /* Clients propose only to a leader without an entry of its term. */

    struct goal_agenda agenda;
    bool has_stay, has_transfer,
        has_leader_removal; /* These parts of the agenda have yet to begin. */
    uint32_t removals_left, rounds_left, rounds_begun;
    bool has_recalled; /* The members outside the live quorum have had their chance to return. */
    node_set absent;   /* The members that will return to the live quorum. */

    /* The leader with which the live quorum has converged last, or the new one, and its term. */
    node_id leader;
    uint64_t term;
    /* The budget of elections of a transfer or a removal is used up. Invariant: until this time, or the
     * end of the next quiet time, no node of the live quorum enters a term after `term`. */
    uint64_t no_election_us;
    /* The leaders of this stage that the whole live quorum has followed, and the last of them. */
    struct established {
        uint32_t count;
        node_id leader;
        uint64_t term;
    } established;
    /* The last term that a node of the live quorum has won, and how often it has won it again. */
    struct reelections {
        uint32_t count;
        uint64_t term;
    } reelections;

    /* The requests that the operator has yet to send (stage_burst.c). */
    struct burst {
        node_set targets;
        node_id node; /* The target that gets the next `left` requests. */
        uint32_t left;
    } burst;
    bool has_missed_replies; /* GOAL_REPLIES has ended at its deadline. */

    /* The reads of the operator (stage_read.c). */
    node_set unread;      /* The members that have yet to be asked. */
    uint64_t read;        /* The pending read that the stage waits for; 0: none. */
    uint64_t read_due_us; /* The end of that wait. */

    struct unanswered unanswered;

    /* While the leader has that term, the members must also commit its no-ops up to that index; 0: none. */
    uint64_t noop_index, noop_term;
    /* Until then, a node may wait for a silent connection. Only hosted nodes have one. */
    uint64_t silence_end_us;
    /* The final requests (client.h). */
    struct final_requests {
        uint64_t first; /* The number of the first one; 0: they have not begun. */
        uint64_t begun_us, written_us;
    } final;

    /* GOAL_LOAD: an index that no node had committed when the faults ended; 0 in other stages. */
    uint64_t load_index;
    node_set caught_up; /* They have reached that index, and no longer depend on snapshots. */
    /* GOAL_QUIET: the end of the quiet time. */
    uint64_t quiet_us;
    struct {
        node_id restarted; /* The follower that restarts; 0: none. */
        node_id slowed;    /* The node whose disk is slow; 0: none. */
        bool is_silent;    /* That disk takes several election timeouts. */
        bool must_disturb; /* The restart or the delay has yet to begin. */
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
        bool is_of_leader;   /* `voter` was the leader. */
        bool keeps_voter;    /* The operator does not shut it down. */
        /* A removed leader that stays in office gets commands until then; 0: there is none. A node of
         * node.h must step down at once, so checkpoints lack these fields. */
        uint64_t load_us;
        uint64_t loaded_last; /* The end of its log before the last of these commands. */
        bool has_loaded;
    } removal;
    struct round {
        enum round_kind kind;
        enum round_step step;
        uint64_t end_us;
        node_id successor; /* The first leader of a later term; 0: there is none yet. */
        bool has_candidate, must_slow_disks;
    } round;
};

/* The follower that does not hear its leader for a part of GOAL_STAY; 0: there is none. */
static inline node_id goal_silent_node(const struct goal *g) {
    return g->stay.is_silent ? g->stay.slowed : g->stay.restarted;
}

static inline bool goal_has_final_requests(const struct goal *g) { return g->final.first != 0; }

static inline bool goal_is_transferring(const struct goal *g) {
    return g->stage == GOAL_MATCH || g->stage == GOAL_TRANSFER;
}
/* True if the stage waits for the live quorum, in which any node may start elections meanwhile. */
static inline bool goal_is_settling(const struct goal *g) {
    return g->stage != GOAL_STAY && !goal_is_transferring(g) && g->stage < GOAL_REPLIES;
}
/* True if the live quorum has yet to recover from faults, or from the restart of a node. */
static inline bool goal_is_recovering(const struct goal *g) {
    return g->stage == GOAL_LOAD || g->stage == GOAL_SETTLE || g->stage == GOAL_ROUND;
}

#endif
