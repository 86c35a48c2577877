/* observable.h - what the checks can see of a node. Rules ask for these facts, and never for the kind
 * or the level of the node. observables_of() in sim/check/rules decides which ones a node offers. */
#ifndef OBSERVABLE_H
#define OBSERVABLE_H

#include <stdint.h>

typedef uint64_t observable_set;
#define OBSERVABLE(bit) ((observable_set)1 << (bit))

#define SEES_ROLE OBSERVABLE(0) /* Its role, term and vote. */
#define SEES_LOG OBSERVABLE(1)  /* Its log, commit index and configuration. */
/* Its match indexes and transfers, and the promises of packets. */
#define SEES_REPLICATION OBSERVABLE(2)
#define SEES_NEXT OBSERVABLE(3) /* Its next indexes, which it keeps above the match indexes. */
/* A step on a packet handles that packet, and no other. */
#define SEES_PROMPT_STEPS OBSERVABLE(4)
/* It handles a packet in one event (cause.h), and a reply to its leader resets its election timer. */
#define SEES_TIMER OBSERVABLE(5)
/* A leader sends what a follower lacks without waiting for a heartbeat. */
#define SEES_PROMPT_REPLICATION OBSERVABLE(6)
/* Followers reply to their leader, and not through a relay. */
#define SEES_DIRECT_REPLIES OBSERVABLE(7)
#define SEES_CHECK_QUORUM OBSERVABLE(8) /* It has check-quorum. */
/* A pre-vote shows in the step that grants it, and implies that the node could still vote. */
#define SEES_PREVOTE_GROUNDS OBSERVABLE(9)
/* Its effects and its storage code are checked against node.h. */
#define SEES_EFFECTS OBSERVABLE(10)
/* A packet of its leader that it acknowledges at once has reset its election timer. */
#define SEES_CONTACT OBSERVABLE(11)
/* It appends commands in the order in which it gets them. */
#define SEES_CLIENT_ORDER OBSERVABLE(12)

/* These follow from the contract of node.h (stepped_observe.c). */
#define SEES_DISK OBSERVABLE(13) /* The content of each write, and when it is durable. */
/* A view after each decision. Otherwise a view may cover several decisions, or be behind. */
#define SEES_EVERY_STEP OBSERVABLE(14)
/* Each entry that it applies or acknowledges. Otherwise only commands show. */
#define SEES_APPLIED_ENTRIES OBSERVABLE(15)
/* It votes when it is asked, and as a candidate for itself. It never withdraws a candidacy, and never
 * records the winner of a term as its vote. */
#define SEES_PLAIN_VOTES OBSERVABLE(16)
/* It asks for pre-votes only as a pre-candidate, and marks each one that it grants. */
#define SEES_EVERY_PREVOTE OBSERVABLE(17)
/* What it sends back for a packet is the reply to that packet. */
#define SEES_PLAIN_REPLIES OBSERVABLE(18)
/* It commits the end of a joint change before the next one. */
#define SEES_SERIAL_CHANGES OBSERVABLE(19)
#define SEES_FIRST_MEMBERS OBSERVABLE(20) /* It knows the first configuration from its start. */

/* From these, rules infer what the facts above show directly (hosted_observe.c). */
#define SEES_CALLS OBSERVABLE(21) /* The calls by which it applies, restores, replies and exits. */
/* Its state between events, which no declared effects explain. */
#define SEES_STATUS OBSERVABLE(22)
#define SEES_PROBES OBSERVABLE(23) /* The state in which it would restart after a power loss. */

/* Its commit index is exact. Otherwise it is a lower bound (inferred_commit.h). */
#define SEES_COMMIT OBSERVABLE(24)
/* It has no tasks, which could finish their work in a later event. */
#define SEES_WHOLE_EVENTS OBSERVABLE(25)
#define SEES_LOCAL_PROPOSALS OBSERVABLE(26) /* It forwards no proposals. */
/* A command that is executed twice can be distinguished from one that was forwarded twice. */
#define SEES_REPETITIONS OBSERVABLE(27)
#define SEES_PREVOTE_OPTION OBSERVABLE(28) /* It obeys the setting `pre-vote`. */
/* Its state machine is never ahead of its commit index. */
#define SEES_VOLATILE_MACHINE OBSERVABLE(29)
/* As follower, it uses a configuration before it is durable. */
#define SEES_PROMPT_MEMBERS OBSERVABLE(30)
#define SEES_READ_INDEXES OBSERVABLE(31) /* The index at which it serves a read. */
/* It ends every request of that kind. */
#define SEES_COMMANDS_END OBSERVABLE(32)
#define SEES_READS_END OBSERVABLE(33)
#define SEES_TRANSFERS_END OBSERVABLE(34)
#define SEES_CHANGES_END OBSERVABLE(35)
/* As leader, it never waits for a follower that has restarted. */
#define SEES_RECONNECTS OBSERVABLE(36)
/* It executes a command at most once even without a session, whether or not it forwards it. */
#define SEES_SINGLE_EXECUTION OBSERVABLE(37)
/* It is a store with watches, so each of its changes has a revision of its own. */
#define SEES_WATCHES OBSERVABLE(39)
/* The leader of a term, by its role or because a node names it. */
#define SEES_LEADERS OBSERVABLE(40)
/* As a store, it executes each write at most once. */
#define SEES_SINGLE_WRITES OBSERVABLE(41)
/* Its Raft messages, which a decoder finds in its packets. */
#define SEES_MESSAGES OBSERVABLE(48)
/* With those, that all nodes vote; and that it must survive a power loss. */
#define SEES_VOTERS OBSERVABLE(49)
#define SEES_SYNCS OBSERVABLE(50)

#endif
