/* observable.h - what the checks can see of a node. Rules ask for these facts, and never for the kind
 * or the level of the node. observables_of() in sim/check/rules decides which ones a node offers. */
#ifndef OBSERVABLE_H
#define OBSERVABLE_H

#include <stdint.h>

enum observable {
    SEES_ROLE = 1 << 0,        /* Its role, term and vote. */
    SEES_LOG = 1 << 1,         /* Its log, commit index and configuration. */
    SEES_REPLICATION = 1 << 2, /* Its match indexes and transfers, and the promises of packets. */
    SEES_NEXT = 1 << 3,        /* Its next indexes, which it keeps above the match indexes. */
    /* A step on a packet handles that packet, and no other. */
    SEES_PROMPT_STEPS = 1 << 4,
    /* It handles a packet in one event (cause.h), and a reply to its leader resets its election timer. */
    SEES_TIMER = 1 << 5,
    /* A leader sends what a follower lacks without waiting for a heartbeat. */
    SEES_PROMPT_REPLICATION = 1 << 6,
    SEES_DIRECT_REPLIES = 1 << 7, /* Followers reply to their leader, and not through a relay. */
    SEES_CHECK_QUORUM = 1 << 8,   /* It has check-quorum. */
    /* A pre-vote shows in the step that grants it, and implies that the node could still vote. */
    SEES_PREVOTE_GROUNDS = 1 << 9,
    SEES_EFFECTS = 1 << 10, /* Its effects and its storage code are checked against node.h. */
    /* A packet of its leader that it acknowledges at once has reset its election timer. */
    SEES_CONTACT = 1 << 11,
    SEES_CLIENT_ORDER = 1 << 12, /* It appends commands in the order in which it gets them. */

    /* A stepped node offers the next three facts (stepped_observe.c). */
    SEES_DISK = 1 << 13, /* The content of each write, and when it is durable. */
    /* A view after each decision. Otherwise a view may cover several decisions, or be behind. */
    SEES_EVERY_STEP = 1 << 14,
    /* Each entry that it applies or acknowledges. Otherwise only commands show. */
    SEES_APPLIED_ENTRIES = 1 << 15,
    /* Any other node offers its status between events, and probes of its files (hosted_observe.c). Some
     * rules infer from these what the three facts above show directly. */
    SEES_REPORTS = 1 << 16,

    /* Its commit index is exact. Otherwise it is a lower bound (inferred_commit.h). */
    SEES_COMMIT = 1 << 17,
    SEES_WHOLE_EVENTS =
        1 << 18, /* It has no tasks, which could finish their work in a later event. */
    SEES_LOCAL_PROPOSALS = 1 << 19, /* It forwards no proposals. */
    /* A command that is executed twice can be distinguished from one that was forwarded twice. */
    SEES_REPETITIONS = 1 << 20,
    SEES_PREVOTE_OPTION = 1 << 21,   /* It obeys the setting `pre-vote`. */
    SEES_VOLATILE_MACHINE = 1 << 22, /* Its state machine is never ahead of its commit index. */
    SEES_PROMPT_MEMBERS = 1 << 23, /* As follower, it uses a configuration before it is durable. */
    SEES_READ_INDEXES = 1 << 24,   /* The index at which it serves a read. */
    /* It ends every request of that kind. */
    SEES_COMMANDS_END = 1 << 25,
    SEES_READS_END = 1 << 26,
    SEES_TRANSFERS_END = 1 << 27,
    SEES_CHANGES_END = 1 << 28,
    SEES_RECONNECTS = 1 << 29, /* As leader, it never waits for a follower that has restarted. */
    /* It executes a command at most once even without a session, whether or not it forwards it. */
    SEES_SINGLE_EXECUTION = 1 << 30
};

typedef uint32_t observable_set;

#endif
