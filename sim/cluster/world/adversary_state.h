/* adversary_state.h - the state of the adversary (cluster/adversary/adversary.h). It is not in
 * checkpoints. */
#ifndef ADVERSARY_STATE_H
#define ADVERSARY_STATE_H

#include "base/common/node_set.h"
#include "base/common/wire/wire_log.h"
#include "raftsim/node.h"

/* The rows of move_table. */
enum move_kind {
    MOVE_WAIT,
    MOVE_ELECT,
    MOVE_STAND,
    MOVE_WRITE,
    MOVE_FORWARD,
    MOVE_HEARTBEAT,
    MOVE_READ,
    MOVE_SESSIONS,
    MOVE_CHANGE,
    MOVE_TRANSFER,
    MOVE_COMPACT,
    MOVE_RESTART,
    MOVE_LEAVE_BEHIND,
    MOVE_DRAWN_COUNT, /* The others only continue an earlier move. */
    MOVE_OUTLAST = MOVE_DRAWN_COUNT,
    MOVE_RELEASE,
    MOVE_CATCH_UP,
    MOVE_KIND_COUNT
};

/* The packets of a move that outlive it. */
enum outliving { OUTLIVING_NONE, OUTLIVING_REPLIES, OUTLIVING_REQUESTS, OUTLIVING_COUNT };

struct move {
    enum move_kind kind;
    node_id actor;
    node_id leader;  /* The one that serves the actor's request; 0: none. */
    node_id target;  /* Of a leadership transfer, or the voter that decides for MOVE_STAND. */
    node_set group;  /* The nodes that exchange packets, with the actor; 0: no packet arrives. */
    node_set slow;   /* These complete no sync. */
    node_set ageing; /* Voters that are cut off while their leader stickiness expires. */
    node_set deaf;   /* These get no packet, although their own packets arrive. */
    uint64_t before; /* The term, index or count that the move is meant to raise. */

    uint32_t requests; /* Those that the actor has yet to get. No packet arrives meanwhile. */
    uint32_t events;   /* Those that it may still take; 0: it is over. */
    uint64_t end_us;   /* The end of a timed move (move_timed.h); 0: it is of another kind. */
    uint32_t writes;   /* The acknowledged writes that end it earlier. */
    uint32_t retries;
    bool is_hurried; /* Its clients do not pause between their requests. */
    bool stands_twice;
    bool has_begun;      /* The actor has got a request, or a timer has fired. */
    bool has_sent;       /* The actor has sent a packet since the last retry. */
    bool has_ended_read; /* It has served or refused a read. */
    bool has_effect;
    bool lingers; /* After that, the timers of its group fire for one more heartbeat interval. */
    bool
        is_disturbed; /* A fault may prevent its effect, or the level hides it. It is not retried. */
    bool releases; /* The outliving packets of an earlier move follow the actor's first packet. */
    enum outliving outliving;
    bool is_given_up; /* It is a transfer whose packets arrive only after its deadline. */

    /* The copy of a reply that arrives later in this move (repeated_reply.h). */
    struct repeated_reply {
        node_id source;   /* 0: there is none. */
        uint32_t replies; /* Those of that node that arrive first. */
    } repeated;

    /* By node: how much time its timers may still measure, whenever the group is quiet. */
    uint64_t timers_us[NODE_MAX + 1];
};

constexpr int ROUND_REQUESTS_MAX = 16;

/* The present round (leader_round.h). */
struct leader_round {
    node_set away;       /* These are cut off from the others. */
    node_id old_leader;  /* The node that led when the round began. */
    node_id last_writer; /* The connected node that has used its disk last. */
    node_id asked;       /* The one that has got the last write. */
    node_id needed;      /* The victim of the pair that has ended the last round; 0: none. */
    uint32_t writes;     /* The acknowledgements that end the round; 0: it is over. */
    uint32_t fuse;       /* The steps of an election or a repair that end it earlier; 0: none do. */
    bool has_work;       /* Such work has begun. */
    bool must_pause;     /* The old leader is paused after its next timer. */
    uint64_t quiet_us;   /* Until then, work and acknowledgements belong to the round before. */
    uint64_t acknowledged, write_us, end_us;
    enum { COMEBACK_NONE, COMEBACK_WRITE, COMEBACK_DEPOSE, COMEBACK_ELECT } comeback;
    node_id successor; /* Its rivals restart at `write_us`; 0: none do. */
    uint32_t request_count;
    struct round_request {
        node_id node;
        bool is_write;
    } requests[ROUND_REQUESTS_MAX]; /* The last one is sent first. */
};

/* The roles during rounds (presumed_role.h). */
struct presumed_roles {
    node_id leader; /* The node whose leadership has begun last. */
    uint32_t start_counts[NODE_MAX + 1];
    struct presumed_role {
        enum node_role role;             /* It is never NODE_PRECANDIDATE. */
        uint64_t since_step;             /* The step that has shown this role. */
        bool has_timed_out, has_written; /* The signs of an election so far, in this order. */
    } nodes[NODE_MAX + 1];
};

/* The present pair of crashes, or the last one (crash_pair.h). */
struct crash_pair {
    enum { PAIR_NONE, PAIR_DUE, PAIR_OPEN } stage; /* It is open between its crashes. */
    node_id victim;
    bool is_kill;         /* The first crash has kept all writes. */
    bool has_lost_writes; /* The second crash has lost some. */
};

/* The newest election of the rounds (contested_vote.h). */
struct contested_vote {
    wire_id seen; /* The last message that has been observed. */
    uint64_t term;
    node_id first, rival; /* Its candidates. */
    node_id held;         /* The packets of this node wait until `until_us`. */
    uint64_t until_us;
    struct cast_vote {
        node_id voter, candidate;
    } due; /* The next round crashes this voter. */
};

/* The replies that rounds hold (late_replies.h). */
struct late_replies {
    struct late_arrival {
        uint64_t order; /* That of the packet; 0: there is none. */
        enum node_role role;
    } arrivals[NODE_MAX + 1]; /* The last reply that each node has got, until it handles that. */
    uint32_t served_roles;    /* A bit for each role that has got one. */
    uint64_t blocked_us;      /* When the present ordered link was blocked. */
};

struct adversary {
    bool is_active;  /* Otherwise the other fields are unused. */
    bool has_ended;  /* It has chosen to end the fault phase early. */
    bool has_rounds; /* It makes these instead of moves. */
    struct leader_round round;
    struct presumed_roles roles;
    struct late_replies late;
    struct crash_pair pair;
    struct contested_vote contest;
    struct move move;
    /* Most bugs need several rare events on one node, so moves and groups often choose this one. */
    node_id preferred;
    node_id interrupted; /* A change of this node has ended the last move that had a group. */
    node_set restarted;  /* These have not changed since their restart, so another is pointless. */
    node_set sticky;     /* These have ignored a candidate while they knew a leader. */

    /* The move whose packets outlive it, until it is repeated (held_packets.h). */
    struct abandoned_move {
        enum move_kind kind;
        node_id actor;     /* 0: there is none. */
        node_id successor; /* The target of a transfer that is to be given up; else 0. */
        uint32_t age;      /* In moves. */
    } abandoned;

    /* The crash between the writes of one event (split_crash.h). */
    struct split_crash {
        node_id node;         /* 0: none is planned. */
        uint32_t start_count; /* That of the incarnation that is to crash. */
        uint32_t syncs;       /* Those that it completes first. */
        node_id survivor;  /* It has restarted after such a crash, and has yet to meet a rival. */
        node_id candidate; /* It has crashed between two writes, and is to be elected instead. */
        bool is_standing;  /* The present move is that election. */
        bool is_of_change; /* It did not know that the newest configuration was committed. */
        /* The node of the present event, before that event. */
        uint32_t unsynced; /* Its writes that are still unsynced afterwards. */
        bool was_blocked;  /* It has waited for a sync in the midst of an event. */
    } split;
};

#endif
