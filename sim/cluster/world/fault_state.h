/* fault_state.h - the faults that last for several ticks. They end with the fault phase. */
#ifndef FAULT_STATE_H
#define FAULT_STATE_H

#include "base/common/node_set.h"

/* The long isolation of one node (isolation.c). */
struct isolation {
    node_id node; /* 0: there is none, and the other fields are unused. */
    uint64_t until_us;
    bool pauses_clients;
    bool compacts;  /* The leader of the other nodes compacts its whole log. */
    bool may_shift; /* It passes to another outgoing voter in a joint configuration. */
};

/* An outage of minutes (long_outage.c). */
struct long_outage {
    node_id node; /* 0: there is none. */
    bool has_suspended;
    uint64_t due_us; /* Of its next part. */
};

/* The faults around the replacement of a member (member_fault.c). */
struct member_fault {
    node_id away;    /* The node that misses a part of it; 0: none, or it has returned. */
    node_id deposed; /* The leader that is stopped in favour of the new member; 0: none. */
    bool is_away, misses_leave, is_over;
    bool has_stale_rival; /* A rival of the new member is cut off, so that it cannot win. */
    bool extends_faults;  /* The fault phase lasts until all of this has happened. */
    uint32_t elections;   /* The leaders that may yet be stopped in favour of the new member. */
    uint64_t due_us;      /* The end of the present wait. */
};

/* The episode that ends the fault phase (episode.c). No checkpoint is taken during one. */
struct episode {
    const struct episode_step *step; /* The one that waits; nullptr: there is no episode. */
    uint64_t step_us;                /* The time of the one before. */
    node_id leader, follower;        /* The two that it is about, as of `term`. */
    node_id second;                  /* A follower that is kept apart; 0: none. */
    uint64_t term, index;            /* `index` is what the step waits for. */
    bool has_answer;                 /* Another node than `leader` has acknowledged a command. */
    bool compacts;                   /* The successor of `leader` compacts before the two meet. */
    bool pauses_clients;
    node_id proposer;   /* The node that gets a burst of commands, one with each tick. */
    uint32_t proposals; /* Those that it has yet to get. */
    uint64_t held_us;   /* Packets from `second` to `leader` arrive no earlier (transport.c). */
};

/* What wipes have left behind (wipe.h). It outlasts the fault phase. */
struct wipe {
    node_id node;    /* Of the last safe wipe. 0: there was none, and the next two are unused. */
    uint64_t term;   /* That of its leader. */
    uint64_t index;  /* It has acknowledged no later entry before the wipe. */
    node_set behind; /* The nodes that have not caught up since a wipe, whether safe or not. */
    bool is_noticed; /* One of them has reported is_recovering. */
};

#endif
