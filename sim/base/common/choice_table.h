/* choice_table.h - one row per label of a choice (choice.h): its name, its kind, and its default
 * probabilities. The comment of a row says what an answer means; the meaning of 0, which is always
 * legal and the least eventful answer, is in parentheses.
 *
 * A label stands for one decision, and an answer is never decoded into several. A recorded choice can
 * then be read by itself, and the shrinker can change one decision without shifting the others. */
#ifndef CHOICE_TABLE_H
#define CHOICE_TABLE_H

#include <stdint.h>

enum choice_kind {
    CHOICE_KIND_PARAMETER,   /* It varies how something happens. */
    CHOICE_KIND_DISTURBANCE, /* An answer other than 0 disturbs the cluster. */
    CHOICE_KIND_FAULT        /* A disturbance that the `faults` statement of a scenario can name. */
};

/* A probability that varies with the seed: one seed in `one_in` has one of the levels, and the other
 * seeds have probability 0. Faults that stop a node are off in most seeds, because many bugs show
 * only while the cluster makes progress. */
constexpr int CHOICE_LEVELS = 4;
struct choice_range {
    uint8_t one_in; /* 0: there is no range. */
    uint8_t levels[CHOICE_LEVELS];
};

/* A probability is that of an answer other than 0, in percent. The kinds of run
 * (run/plan/kinds) draw some of them. */
struct choice_row {
    const char *name; /* Saved runs and scenarios contain it. */
    enum choice_kind kind;
    bool is_uniform; /* In all profiles and scenarios, all answers are equally likely. */
    uint8_t percent; /* The probability in all profiles and scenarios. */
    uint8_t lossy, split, crashy; /* The probability in the profile of that name. */
    struct choice_range range;    /* The probability in the profile swarm. */
    bool is_scripted;             /* In a scenario the answer is 0, and statements decide. */
};

/* ROW(label, name, kind, other fields of struct choice_row). The numbers of the labels are in stored
 * data, so a new row comes last, and a retired one, which nothing asks, stays. */
/* clang-format off */
#define CHOICE_ROWS(ROW) \
    /* The event within the slack that happens next (the first due). */ \
    ROW(EVENT, "event", PARAMETER, .is_uniform = true) \
    /* Microseconds above the shortest latency of a packet. */ \
    ROW(LATENCY, "latency", PARAMETER, .is_uniform = true) \
    /* The election timeout, anywhere in its range (an offset unique to the node). */ \
    ROW(TIMEOUT, "timeout", PARAMETER, .is_uniform = true) \
    /* 1: the packet is lost. */ \
    ROW(LOSS, "loss", FAULT, .lossy = 5, .range = {2, {1, 3, 10, 30}}) \
    /* 1: the packet travels twice. */ \
    ROW(DUPLICATE, "duplicate", FAULT, .lossy = 5, .range = {2, {1, 3, 10, 30}}) \
    /* Extra microseconds: the packet arrives long after later ones. */ \
    ROW(DELAY, "delay", FAULT, .lossy = 5, .range = {2, {1, 3, 10, 30}}) \
    /* Microseconds above the shortest time of a sync. */ \
    ROW(SYNC_TIME, "sync-time", PARAMETER, .is_uniform = true) \
    /* The number of pending writes that this sync leaves pending (none). */ \
    ROW(SYNC_LEFT, "sync-left", DISTURBANCE, .crashy = 20, .range = {2, {1, 3, 10, 30}}) \
    /* The node that crashes (none). */ \
    ROW(CRASH, "crash", FAULT, .crashy = 30, .range = {3, {1, 3, 10, 30}}) \
    /* The effect of its next step before which it crashes (at once). */ \
    ROW(CRASH_POINT, "crash-point", PARAMETER, .is_uniform = true) \
    /* The number of pending writes that survive the crash (none). */ \
    ROW(CRASH_KEEP, "crash-keep", PARAMETER, .is_uniform = true) \
    /* Microseconds until it restarts (the shortest). */ \
    ROW(DOWN_TIME, "down-time", PARAMETER, .is_uniform = true) \
    /* The node that pauses (none). */ \
    ROW(PAUSE, "pause", FAULT, .crashy = 10, .range = {3, {1, 3, 10, 30}}) \
    /* Microseconds (1). */ \
    ROW(PAUSE_TIME, "pause-time", PARAMETER, .is_uniform = true) \
    /* The shape of the partition that begins (none). */ \
    ROW(PARTITION, "partition", FAULT, .split = 20, .range = {1, {0, 0, 10, 20}}) \
    /* A node that the partition is about. */ \
    ROW(PARTITION_NODE, "partition-node", PARAMETER, .is_uniform = true) \
    /* 1: all links work again. */ \
    ROW(HEAL, "heal", FAULT, .split = 20) \
    /* Microseconds added to the time until the next command of a client. */ \
    ROW(CLIENT_TIME, "client-time", PARAMETER, .is_uniform = true) \
    /* The node that gets it (the leader that the client knows). */ \
    ROW(CLIENT_TARGET, "client-target", DISTURBANCE, .range = {2, {1, 3, 10, 30}}) \
    /* 1: its next operation is a read. */ \
    ROW(CLIENT_READ, "client-read", PARAMETER, .percent = 50, .range = {1, {0, 40, 80, 95}}) \
    /* 1: it forgets its session and its pending operation. */ \
    ROW(CLIENT_FORGET, "client-forget", DISTURBANCE, .range = {2, {5, 20, 40, 80}}) \
    /* The kind of configuration change that the operator asks for (none). */ \
    ROW(CHANGE, "change", DISTURBANCE, .range = {2, {5, 20, 40, 80}}) \
    /* A node that the change is about. */ \
    ROW(CHANGE_NODE, "change-node", PARAMETER, .is_uniform = true) \
    /* The node that the operator asks (the newest leader). */ \
    ROW(OPERATOR_TARGET, "operator-target", DISTURBANCE, .range = {2, {5, 20, 40, 80}}) \
    /* The target of a leadership transfer that the operator asks for (none). */ \
    ROW(TRANSFER, "transfer", DISTURBANCE, .range = {2, {5, 20, 40, 80}}) \
    /* Per mille that a node's clock is slow (0). */ \
    ROW(DRIFT, "drift", PARAMETER, .is_uniform = true) \
    /* 1: the node stays outside the live quorum of the liveness phase. */ \
    /* A bare quorum has no node that could make up for a stuck one, and settles sooner. */ \
    ROW(LIVE_QUORUM, "core", PARAMETER, .percent = 50, .is_scripted = true) \
    /* The links of a node outside the live quorum (none). */ \
    /* In most seeds it is cut off anyway, because links need options that all nodes have. */ \
    ROW(OUTSIDE, "outside", PARAMETER, .percent = 90, .is_scripted = true) \
    /* The node of the live quorum to which it keeps a link. */ \
    ROW(OUTSIDE_LINK, "outside-link", PARAMETER, .is_uniform = true) \
    /* 1: once the live quorum has settled, the leader must stay. */ \
    /* This is rare because it takes half as many steps as the fault phase. */ \
    ROW(STAY, "stay", PARAMETER, .percent = 12, .is_scripted = true) \
    /* The voter to which the leader must then transfer leadership (none). */ \
    ROW(FINAL_TRANSFER, "handover", PARAMETER, .percent = 12, .is_scripted = true) \
    /* 1: the fault hits the newest leader (the node that was chosen). */ \
    ROW(VICTIM, "victim", PARAMETER, .is_uniform = true) \
    /* The fault at a critical moment (none). */ \
    ROW(MOMENT, "moment", DISTURBANCE, .range = {3, {1, 3, 10, 30}}) \
    /* Retired. */ \
    ROW(LATE, "late", DISTURBANCE) \
    /* The node whose disk hangs (none). */ \
    ROW(HANG, "hang", FAULT, .crashy = 3, .range = {3, {1, 3, 10, 30}}) \
    /* Microseconds (1). */ \
    ROW(HANG_TIME, "hang-time", PARAMETER, .is_uniform = true) \
    /* The node that stops permanently (none). */ \
    ROW(STOP, "stop", FAULT, .crashy = 1, .range = {4, {1, 1, 2, 3}}) \
    /* 1: a removed machine comes back, wiped, under a new id. */ \
    ROW(RENEW, "renew", DISTURBANCE, .range = {2, {5, 20, 40, 80}}) \
    /* 1: the node returns with an empty disk; asked only where that is allowed. */ \
    ROW(WIPE, "wipe", DISTURBANCE, .percent = 20) \
    /* 1: the client asks the same node again. */ \
    ROW(CLIENT_STAY, "client-stay", PARAMETER, .range = {2, {5, 20, 40, 80}}) \
    /* The permanently stopped node that starts again (none); asked only while there is one. */ \
    ROW(RETURN, "return", DISTURBANCE, .percent = 5, .is_scripted = true) \
    /* 1: the client's next command comes before the one that it follows. */ \
    ROW(CLIENT_AHEAD, "client-ahead", PARAMETER) \
    /* 1: no client asks for anything for a while. */ \
    ROW(CLIENT_PAUSE, "client-pause", DISTURBANCE, .range = {1, {0, 0, 1, 3}}) \
    /* Retired. */ \
    ROW(SUCCESSION, "succession", DISTURBANCE) \
    /* 1: the sync fails; 2: so do all while the disk is full (it works). */ \
    ROW(FAIL, "fail", FAULT, .crashy = 1, .range = {4, {1, 1, 3, 10}}) \
    /* The client that asks for its read again (none). */ \
    ROW(REPEAT, "repeat", PARAMETER, .range = {4, {50, 50, 50, 50}}) \
    /* 1: the state machine has stored all that it had applied (nothing). */ \
    ROW(STORE, "store", PARAMETER, .percent = 50, .is_scripted = true) \
    /* With disk=records, the set of pending writes that the next crash tears (none). */ \
    ROW(TEAR, "tear", PARAMETER, .percent = 50, .is_scripted = true) \
    /* Microseconds for which a snapshot is written (none). */ \
    ROW(SNAPSHOT_TIME, "snapshot-time", PARAMETER, .percent = 50, .is_scripted = true) \
    /* The record or sector that a crash corrupts (none); asked only in crashes. */ \
    ROW(CORRUPT, "corrupt", FAULT, .crashy = 10, .range = {2, {10, 20, 40, 80}}) \
    /* The node that exits and starts as its other build (none). */ \
    ROW(UPGRADE, "upgrade", FAULT) \
    /* The option that changes then (none). */ \
    ROW(OPTION, "option", PARAMETER) \
    /* The write or file call in which a start is killed or loses power (none). */ \
    ROW(INTERRUPT, "interrupt", PARAMETER, .percent = 50, .is_scripted = true) \
    /* The fault that hits a node as it writes a snapshot (none). */ \
    ROW(SNAPSHOT_FAULT, "snapshot-fault", DISTURBANCE) \
    /* 1: a node crashes as it becomes leader. */ \
    ROW(CRASH_NEW_LEADER, "topple", DISTURBANCE) \
    /* The next corruption of a corrupt disk, which delays its node's restart (none). */ \
    ROW(CORRUPT_AGAIN, "corrupt-again", DISTURBANCE, .range = {2, {10, 20, 40, 60}}) \
    /* The effect of its first step before which a node with a corrupt disk crashes (none). */ \
    ROW(RELAPSE, "relapse", DISTURBANCE, .range = {2, {20, 40, 60, 80}}) \
    /* 1: the followers of a live leader restart as another node starts an election. */ \
    ROW(RESTART_VOTERS, "restart-voters", DISTURBANCE, .range = {2, {50, 50, 50, 50}}) \
    /* 1: a leader gets a read, and its packets of earlier terms are duplicated. */ \
    ROW(ECHO, "echo", DISTURBANCE, .range = {1, {90, 90, 90, 90}}) \
    /* 1: a leader gets a read, and the packets long in flight to it arrive now. */ \
    ROW(LATE_AT_READ, "late-at-read", DISTURBANCE) \
    /* With HOST_TASKS, the seed that orders the tasks in the next event (first in, first out). */ \
    ROW(SHUFFLE, "shuffle", PARAMETER, .percent = 20, .range = {1, {0, 10, 40, 90}}, \
        .is_scripted = true) \
    /* A task of that event stalls at one of its first 2, 4, 8 ... preemption points (none). */ \
    ROW(STALL, "stall", PARAMETER, .percent = 30, .range = {1, {0, 10, 40, 90}}, \
        .is_scripted = true) \
    /* That point (the first). */ \
    ROW(STALL_POINT, "stall-point", PARAMETER, .is_uniform = true) \
    /* How often the longest time of a stall is halved (never). */ \
    ROW(STALL_TIME, "stall-time", PARAMETER, .is_uniform = true) \
    /* 1: the clients are idle in the liveness phase. */ \
    ROW(IDLE, "idle", PARAMETER, .percent = 20, .is_scripted = true) \
    /* 1: all clients ask a new leader at once. */ \
    ROW(REDIRECT, "rush", PARAMETER, .range = {2, {10, 25, 50, 90}}) \
    /* The sector before which a crash ends a write (it does not). */ \
    ROW(SHORT_WRITE, "short-write", PARAMETER, .percent = 50, .is_scripted = true) \
    /* Retired. */ \
    ROW(REELECT, "re-elect", DISTURBANCE) \
    /* How a crash hits the files of a hosted node (a power loss without tears). */ \
    ROW(CRASH_KIND, "crash-kind", PARAMETER, .percent = 50, .is_scripted = true) \
    /* The number of newest writes that a power loss with tears loses as a whole (none). */ \
    ROW(CRASH_LOSE, "crash-lose", PARAMETER, .is_uniform = true) \
    /* The unsynced write that is torn (the oldest). */ \
    ROW(TEAR_WRITE, "tear-write", PARAMETER, .is_uniform = true) \
    /* Its sector that is torn (all). */ \
    ROW(TEAR_SECTOR, "tear-sector", PARAMETER, .is_uniform = true) \
    /* 1: the torn bytes become garbage (they keep their old values). */ \
    ROW(TEAR_GARBAGE, "tear-garbage", PARAMETER, .is_uniform = true) \
    /* 1: the power loss has one more tear. */ \
    ROW(TEAR_AGAIN, "tear-again", PARAMETER, .percent = 50, .is_scripted = true) \
    /* Microseconds for which the clients pause. */ \
    ROW(CLIENT_PAUSE_TIME, "client-pause-time", PARAMETER, .is_uniform = true) \
    /* 1: the node is a voter after a membership change that chooses all voters anew. */ \
    ROW(CHANGE_SET, "change-set", PARAMETER, .is_uniform = true) \
    /* 1: the node is on the first side of the partition. */ \
    ROW(PARTITION_SIDE, "partition-side", PARAMETER, .is_uniform = true) \
    /* The node that gets the repeated read (the first). */ \
    ROW(REPEAT_NODE, "repeat-node", PARAMETER, .is_uniform = true) \
    /* 1: the fault at a critical moment hits the other node that the moment involves. */ \
    ROW(MOMENT_VICTIM, "moment-victim", PARAMETER, .is_uniform = true) \
    /* With file-errors, the kind of call that fails (a write). */ \
    ROW(FAIL_CALL, "fail-call", PARAMETER, .is_uniform = true) \
    /* Microseconds for which the disk is full (1). */ \
    ROW(FULL_TIME, "full-time", PARAMETER, .is_uniform = true) \
    /* With file-errors, the bytes that still fit on the full disk (none). */ \
    ROW(FREE_BYTES, "free-bytes", PARAMETER, .percent = 50, .is_scripted = true) \
    /* With disk=files, the write of a save in which the next crash comes (after the last). */ \
    ROW(INTERRUPT_SAVE, "interrupt-save", PARAMETER, .percent = 50, .is_scripted = true) \
    /* What interrupts that save or a start (a kill). */ \
    ROW(INTERRUPT_CAUSE, "interrupt-cause", PARAMETER, .is_uniform = true) \
    /* The number of tears in that interruption (1). */ \
    ROW(TEAR_COUNT, "tear-count", PARAMETER, .is_uniform = true) \
    /* What happens to a corrupt sector (it reads as zeros). */ \
    ROW(CORRUPT_KIND, "corrupt-kind", PARAMETER, .is_uniform = true) \
    /* The bit that flips (the first). */ \
    ROW(CORRUPT_BIT, "corrupt-bit", PARAMETER, .is_uniform = true) \
    /* The sector whose content is misdirected to it (the first). */ \
    ROW(CORRUPT_SOURCE, "corrupt-source", PARAMETER, .is_uniform = true) \
    /* 1: the corruption hits the newest sector of the log instead. */ \
    ROW(CORRUPT_NEWEST, "corrupt-newest", PARAMETER, .percent = 75) \
    /* The number of reads that succeed before the one that fails (none). */ \
    ROW(FAIL_READ, "fail-read", PARAMETER, .percent = 50) \
    /* The follower that restarts while the leader must stay (none). */ \
    ROW(FINAL_RESTART, "final-restart", PARAMETER, .percent = 50, .is_scripted = true) \
    /* The number of voters that the operator removes at the end of the liveness phase (none). */ \
    ROW(FINAL_REMOVALS, "final-removals", PARAMETER, .percent = 6, .is_scripted = true) \
    /* The node that is isolated for many election timeouts (none). */ \
    ROW(ISOLATION, "isolation", DISTURBANCE, .range = {4, {3, 10, 20, 40}}) \
    /* How often its length of two election timeouts is doubled (never). */ \
    ROW(ISOLATION_TIME, "isolation-time", PARAMETER, .is_uniform = true) \
    /* The node that compacts its whole log in that time (the leader of the others). */ \
    ROW(ISOLATION_LOGS, "isolation-logs", PARAMETER, .is_uniform = true) \
    /* 1: the clients pause in that time. */ \
    ROW(ISOLATION_PAUSE, "isolation-pause", PARAMETER, .is_uniform = true) \
    /* 1: in a joint configuration, the isolation passes to another outgoing voter. */ \
    ROW(ISOLATION_SHIFT, "isolation-shift", PARAMETER, .is_uniform = true) \
    /* The change of the isolated node's role that the operator asks for (none). */ \
    ROW(ISOLATION_CHANGE, "isolation-change", PARAMETER, .is_uniform = true) \
    /* These four are retired. */ \
    ROW(SLOW_INSTALL, "slow-install", DISTURBANCE) \
    ROW(HOLD, "hold", DISTURBANCE) \
    ROW(HOLD_NODE, "hold-node", PARAMETER, .is_uniform = true) \
    ROW(HOLD_TIME, "hold-time", PARAMETER, .is_uniform = true) \
    /* 1: a leader that was once deposed during a change must remove a voter at the end. */ \
    ROW(FINAL_RETURN, "final-return", PARAMETER, .percent = 90, .is_scripted = true) \
    /* Retired. */ \
    ROW(REDIRECT_BACK, "rush-back", DISTURBANCE) \
    /* The episode that ends the fault phase (none). */ \
    ROW(EPISODE, "episode", DISTURBANCE) \
    /* The follower that it is about. */ \
    ROW(EPISODE_NODE, "episode-node", PARAMETER, .is_uniform = true) \
    /* 1: during a long isolation, a file of the leader of the other nodes becomes unreadable. */ \
    ROW(UNREADABLE, "unreadable", DISTURBANCE, .percent = 10) \
    /* The node whose connection is reset (none). */ \
    ROW(RESET, "reset", FAULT, .lossy = 10, .range = {2, {3, 10, 30, 60}}) \
    /* The node at its other end. */ \
    ROW(RESET_PEER, "reset-peer", PARAMETER, .is_uniform = true) \
    /* 1: the packets between the two are lost (they arrive). */ \
    ROW(RESET_LOSS, "reset-loss", PARAMETER, .percent = 75) \
    /* 1: the peer learns of the reset, too. */ \
    ROW(RESET_BOTH, "reset-both", PARAMETER, .is_uniform = true) \
    /* 1: a send to a node that is down or cut off is reported as failed. */ \
    ROW(FAILED_SEND, "failed-send", PARAMETER, .percent = 25, .is_scripted = true) \
    /* 1: the node is shut down cleanly instead of crashing. */ \
    ROW(SHUTDOWN, "shutdown", PARAMETER, .percent = 40, .is_scripted = true) \
    /* 1: all other nodes follow, one at a time. */ \
    ROW(ROLLING, "rolling", PARAMETER, .percent = 25, .is_scripted = true) \
    /* 1: a follower loses its disk as the faults end, if one may. */ \
    ROW(FINAL_WIPE, "final-wipe", PARAMETER, .percent = 50, .is_scripted = true) \
    /* 1: at the end of the liveness phase, the leader is asked to remove itself. */ \
    ROW(FINAL_LEADER_REMOVAL, "final-leader-removal", PARAMETER, .percent = 4, \
        .is_scripted = true) \
    /* The node whose disk is slow while the leader must stay (none). */ \
    ROW(FINAL_SLOW, "final-slow", PARAMETER, .percent = 30, .is_scripted = true) \
    /* The number of rounds that disturb the leader at the end of the liveness phase (none). */ \
    ROW(FINAL_ROUNDS, "final-rounds", PARAMETER, .percent = 12, .is_scripted = true) \
    /* What happens to the leader in one of them (it is isolated). */ \
    ROW(FINAL_ROUND, "final-round", PARAMETER, .percent = 50, .is_scripted = true) \
    /* The member that misses these rounds, and returns after them (none). */ \
    ROW(FINAL_AWAY, "final-away", PARAMETER, .percent = 75, .is_scripted = true) \
    /* 1: in these rounds, all nodes get requests of all kinds. */ \
    ROW(FINAL_BURSTS, "final-bursts", PARAMETER, .percent = 40, .is_scripted = true) \
    /* The file call before which a node crashes in an event with many writes (none). */ \
    ROW(INTERRUPT_WRITES, "interrupt-writes", DISTURBANCE, .crashy = 30, \
        .range = {3, {20, 40, 60, 80}}, .is_scripted = true) \
    /* 1: the warm-up follows the fault phase. */ \
    ROW(LATE_WARM_UP, "late-warm-up", PARAMETER, .is_scripted = true) \
    /* 1: a follower is down during the warm-up. */ \
    ROW(WARM_UP_AWAY, "warm-up-away", PARAMETER) \
    /* 1: the fault phase consists of moves. The next labels are those of the adversary. */ \
    ROW(ADVERSARY, "adversary", DISTURBANCE) \
    /* The kind of move that is drawn (waiting). */ \
    ROW(MOVE_KIND, "move-kind", PARAMETER, .is_uniform = true) \
    /* 1: a drawn move of this kind is made. */ \
    ROW(MOVE_WAIT, "move-wait", PARAMETER) \
    ROW(MOVE_ELECT, "move-elect", PARAMETER) \
    ROW(MOVE_STAND, "move-stand", PARAMETER) \
    ROW(MOVE_WRITE, "move-write", PARAMETER) \
    ROW(MOVE_FORWARD, "move-forward", PARAMETER) \
    ROW(MOVE_HEARTBEAT, "move-heartbeat", PARAMETER) \
    ROW(MOVE_READ, "move-read", PARAMETER) \
    ROW(MOVE_SESSIONS, "move-sessions", PARAMETER) \
    ROW(MOVE_CHANGE, "move-change", PARAMETER) \
    ROW(MOVE_TRANSFER, "move-transfer", PARAMETER) \
    ROW(MOVE_COMPACT, "move-compact", PARAMETER) \
    ROW(MOVE_RESTART, "move-restart", PARAMETER) \
    ROW(MOVE_LEAVE_BEHIND, "move-leave-behind", PARAMETER) \
    /* How often the number of writes that this node misses is doubled (never). */ \
    ROW(MISSED_WRITES, "missed-writes", PARAMETER, .is_uniform = true) \
    /* 1: no node leads, so the next move is an election. */ \
    ROW(REPLACE_LEADER, "replace-leader", PARAMETER, .percent = 50) \
    /* 1: the next actor is the node whose change has interrupted the last move. */ \
    ROW(FOLLOW_UP, "follow-up", PARAMETER, .percent = 60) \
    /* 1: instead, another node asks for its vote. */ \
    ROW(CHALLENGE, "challenge", PARAMETER) \
    /* 1: the preferred node is chosen, as an actor or for a group. */ \
    ROW(PREFER, "prefer", PARAMETER) \
    /* Otherwise, the node that is chosen (the first suitable one). */ \
    ROW(MOVE_NODE, "move-node", PARAMETER, .is_uniform = true) \
    /* The shape of a group (all nodes). */ \
    ROW(GROUP, "group", PARAMETER, .is_uniform = true) \
    /* 1: only a bare quorum takes part in an election. */ \
    ROW(BARE_ELECTION, "bare-election", PARAMETER, .percent = 85) \
    /* 1: a candidate that is behind in its term stands twice. */ \
    ROW(STAND_TWICE, "stand-twice", PARAMETER, .percent = 75) \
    /* 1: a heartbeat reaches only one follower, whose log differs. */ \
    ROW(REPAIR, "repair", PARAMETER, .percent = 60) \
    /* 1: a write has one more command. */ \
    ROW(BURST, "burst", PARAMETER) \
    /* 1: a membership change may leave fewer than three voters. */ \
    ROW(FEW_VOTERS, "few-voters", PARAMETER) \
    /* 1: after its effect, a move lasts for another heartbeat interval. */ \
    ROW(LINGER, "linger", PARAMETER) \
    /* The events for which a group runs freely (the fewest). */ \
    ROW(WAIT_EVENTS, "wait-events", PARAMETER, .is_uniform = true) \
    /* 1: the node may restart again before its role or log has changed. */ \
    ROW(RESTART_TWICE, "restart-twice", PARAMETER, .percent = 15) \
    /* 1: a rare, or a common, change of a node's role or log interrupts the move. */ \
    ROW(STOP_AT_RARE, "stop-at-rare", PARAMETER) \
    ROW(STOP_AT_COMMON, "stop-at-common", PARAMETER) \
    /* 1: that node becomes the preferred one. */ \
    ROW(NEW_PREFERRED, "new-preferred", PARAMETER) \
    /* 1: a node of the group completes no sync in this move. */ \
    ROW(SLOW_DISK, "slow-disk", PARAMETER) \
    /* 1: nor does it in the next move. */ \
    ROW(STAY_SLOW, "stay-slow", PARAMETER, .percent = 75) \
    /* 1: a packet is held as it is due, or as its move has left it in flight. */ \
    ROW(HOLD_PACKET, "hold-packet", PARAMETER) \
    ROW(HOLD_LEFTOVER, "hold-leftover", PARAMETER) \
    /* 1: the other packets that were left in flight are lost. */ \
    ROW(LOSE_LEFTOVERS, "lose-leftovers", PARAMETER, .percent = 60) \
    /* 1: a node of the group may get packets that are held for it. */ \
    ROW(LATE_PACKETS, "late-packets", PARAMETER, .percent = 40) \
    /* 1: it gets this one, in the role for which it was meant, or in another role. */ \
    ROW(RELEASE, "release", PARAMETER, .percent = 50) \
    ROW(RELEASE_ODD, "release-odd", PARAMETER, .percent = 5) \
    /* The packets that outlive this move: its replies or its requests (none). */ \
    ROW(OUTLIVE, "outlive", PARAMETER) \
    /* How one end then forgets the request (it does not). */ \
    ROW(FORGET, "forget", PARAMETER, .percent = 90) \
    /* 1: all nodes then get a write. */ \
    ROW(OUTDATE, "outdate", PARAMETER, .percent = 70) \
    /* 1: that move is repeated now. */ \
    ROW(REPEAT_MOVE, "repeat-move", PARAMETER, .percent = 50) \
    /* 1: its actor cannot repeat it, and never will. */ \
    ROW(GIVE_UP, "give-up", PARAMETER, .percent = 15) \
    /* 1: the packets of a leadership transfer arrive only after the leader has given it up. */ \
    ROW(LATE_TRANSFER, "late-transfer", PARAMETER) \
    /* 1: a copy of this reply of a lagging follower arrives later in the move. */ \
    ROW(REPEAT_REPLY, "repeat-reply", PARAMETER) \
    /* The replies of that follower that overtake it (one). */ \
    ROW(REPEAT_AFTER, "repeat-after", PARAMETER, .is_uniform = true) \
    /* 1: the faults end after this late or repeated packet. */ \
    ROW(END_AFTER_LATE, "end-after-late", PARAMETER) \
    /* 1: the node crashes between the writes with which it handles this packet. */ \
    ROW(SPLIT, "split", PARAMETER) \
    /* The syncs that it completes first (one). */ \
    ROW(SPLIT_SYNCS, "split-syncs", PARAMETER) \
    /* The effect after them before which it crashes (the first). */ \
    ROW(SPLIT_POINT, "split-point", PARAMETER) \
    /* 1: the packet arrives again after the restart. */ \
    ROW(SPLIT_RETRY, "split-retry", PARAMETER, .percent = 85) \
    /* 1: in the next move, another node asks for its vote. */ \
    ROW(RIVAL, "rival", PARAMETER, .percent = 50) \
    /* Of 100 answers, the highest lose the packet: as many as the statement `loss` says. */ \
    ROW(LINK_LOSS, "link-loss", PARAMETER, .is_uniform = true) \
    /* The node that gets the next request to a key-value store (the leader that clients know). */ \
    ROW(KV_NODE, "kv-node", PARAMETER, .percent = 60) \
    /* Which of the keys or the watchers in use it is about (the first). */ \
    ROW(KV_KEY, "kv-key", PARAMETER, .is_uniform = true) \
    /* Its type, by the weights of that key (a put). */ \
    ROW(KV_TYPE, "kv-type", PARAMETER, .is_uniform = true) \
    /* Where a watch starts (after the last change that was seen). */ \
    ROW(KV_START, "kv-start", PARAMETER, .is_uniform = true) \
    /* 1: another client asks for the same key at once. */ \
    ROW(KV_RIVAL, "kv-rival", PARAMETER, .percent = 35) \
    /* The node of which one connection falls silent (none). */ \
    ROW(SILENCE, "silence", FAULT) \
    /* That connection, in the order of their next writes (the first). */ \
    ROW(SILENCE_NTH, "silence-nth", PARAMETER, .percent = 40) \
    /* Its length, as a number of doublings (for ever). */ \
    ROW(SILENCE_TIME, "silence-time", PARAMETER, .percent = 50) \
    /* The node that is cut off for minutes (none). */ \
    ROW(LONG_OUTAGE, "long-outage", DISTURBANCE) \
    /* The length of a stall at a rare place, as a number of doublings (there is none). */ \
    ROW(RARE_STALL, "rare-stall", PARAMETER, .percent = 100, .is_scripted = true) \
    /* The eighths of that stall after which its node crashes (it does not). */ \
    ROW(STALL_CRASH, "stall-crash", DISTURBANCE) \
    /* Retired. */ \
    ROW(COMEBACK, "comeback", PARAMETER, .percent = 60) \
    /* 1: the adversary makes rounds instead of moves. */ \
    ROW(LEADER_ROUNDS, "leader-rounds", PARAMETER) \
    /* One of the nodes that suit a part in a round (the first). */ \
    ROW(ROUND_NODE, "round-node", PARAMETER, .is_uniform = true) \
    /* 1: the leader stays connected. */ \
    ROW(ROUND_KEEP, "round-keep", PARAMETER) \
    /* 1: no further node is cut off, although a quorum would remain. */ \
    ROW(ROUND_SLACK, "round-slack", PARAMETER, .percent = 25) \
    /* 1: those that are cut off still hear the others. */ \
    ROW(ROUND_MUTE, "round-mute", PARAMETER) \
    /* 1: the nodes that return keep their connections. */ \
    ROW(ROUND_OLD_LINKS, "round-old-links", PARAMETER) \
    /* 1: all nodes crash. */ \
    ROW(ROUND_OUTAGE, "round-outage", PARAMETER) \
    /* 1: one node does. */ \
    ROW(ROUND_CRASH, "round-crash", PARAMETER) \
    /* 1: a crash loses all that is unsynced. */ \
    ROW(ROUND_LOSS, "round-loss", PARAMETER, .percent = 50) \
    /* 1: the round may end before an election can have begun. */ \
    ROW(ROUND_HASTE, "round-haste", PARAMETER) \
    /* 1: it outlasts the requests of the old leader. */ \
    ROW(ROUND_LONG, "round-long", PARAMETER, .percent = 6) \
    /* 1: the old leader is paused. */ \
    ROW(ROUND_PAUSE, "round-pause", PARAMETER) \
    /* 1: it gets a further write. */ \
    ROW(ROUND_TAIL, "round-tail", PARAMETER) \
    /* 1: a leader gets a request as it is cut off, or within its election. */ \
    ROW(ROUND_POKE, "round-poke", PARAMETER) \
    /* 1: the new leader gets the last read of the round, instead of the old one. */ \
    ROW(ROUND_NEW_READ, "round-new-read", PARAMETER, .percent = 40) \
    /* 1: the round ends within an election or a repair. */ \
    ROW(ROUND_EARLY_END, "round-early-end", PARAMETER) \
    /* How often the range of its steps until then is doubled (never). */ \
    ROW(ROUND_FUSE_RANGE, "round-fuse-range", PARAMETER, .is_uniform = true) \
    /* The number of those steps (one). */ \
    ROW(ROUND_FUSE, "round-fuse", PARAMETER, .is_uniform = true) \
    /* The watcher that acts (the first). */ \
    ROW(KV_WATCHER, "kv-watcher", PARAMETER, .is_uniform = true) \
    /* 1: a put of the adversary has a new key. */ \
    ROW(KV_NEW_KEY, "kv-new-key", PARAMETER) \
    /* 1: its read is a local get of the newest key. */ \
    ROW(KV_PEEK, "kv-peek", PARAMETER, .percent = 25) \
    /* 1: a request stays with one key, however often that has been used. */ \
    ROW(KV_HOT, "kv-hot", PARAMETER) \
    /* Which of its own operations a client calls (none). */ \
    ROW(KV_CALL, "kv-call", PARAMETER) \
    /* The node that is shut down as the faults end (none). */ \
    ROW(FINAL_SHUTDOWN, "final-shutdown", PARAMETER, .percent = 30, .is_scripted = true) \
    /* 1: a round holds this reply to a candidate, or this one to a leader. */ \
    ROW(HOLD_VOTE, "hold-vote", PARAMETER) \
    ROW(HOLD_ACKNOWLEDGEMENT, "hold-acknowledgement", PARAMETER) \
    /* 1: the round ends as its successor repairs a deposed leader, which then stands first. */ \
    ROW(ROUND_REELECT, "round-re-elect", PARAMETER) \
    /* 1: a pair of crashes begins before this sync of a follower for a client's write. */ \
    ROW(PAIR, "pair", PARAMETER) \
    /* 1: a pair of crashes begins before this other sync. */ \
    ROW(PAIR_ODD, "pair-odd", PARAMETER) \
    /* 1: its first crash keeps all writes (it has any outcome). */ \
    ROW(PAIR_KILL, "pair-kill", PARAMETER, .percent = 65) \
    /* 1: the restarted node completes this sync before its second crash. */ \
    ROW(PAIR_SKIP, "pair-skip", PARAMETER) \
    /* 1: after a kill, the second crash loses all that is unsynced (it has any outcome). */ \
    ROW(PAIR_LOSS, "pair-loss", PARAMETER, .percent = 80) \
    /* The file call before which the recovery of an executable is interrupted (the first). */ \
    ROW(INTERRUPT_CALL, "interrupt-call", PARAMETER, .is_uniform = true) \
    /* How many of the last writes a power loss takes (there is no power loss). */ \
    ROW(SPLIT_WRITES, "split-writes", PARAMETER) \
    /* The same, while the node does not know that the newest configuration is committed. */ \
    ROW(SPLIT_CHANGE, "split-change", PARAMETER) \
    /* 1: a node that has crashed between two writes starts an election in the next move. */ \
    ROW(ELECT_SURVIVOR, "elect-survivor", PARAMETER) \
    /* 1: the packets of this candidate wait for a rival of its term. */ \
    ROW(ROUND_RIVAL, "round-rival", PARAMETER, .percent = 25) \
    /* 1: this node crashes just after its vote. */ \
    ROW(CRASH_VOTER, "crash-voter", PARAMETER, .percent = 15) \
    /* The same, in a term with two candidates. */ \
    ROW(CRASH_RIVALS_VOTER, "crash-rivals-voter", PARAMETER, .percent = 60) \
    /* The member of a store that leaves, is wiped, and joins again (none). */ \
    ROW(REPLACE, "replace", DISTURBANCE) \
    /* The node that is down meanwhile (none). */ \
    ROW(REPLACE_AWAY, "replace-away", PARAMETER, .percent = 80) \
    /* 1: that node also misses the removal (only the addition). */ \
    ROW(REPLACE_EARLY, "replace-early", PARAMETER, .percent = 40) \
    /* 1: leaders are stopped until the new member leads. */ \
    ROW(REPLACE_ELECT, "replace-elect", PARAMETER, .percent = 70) \
    /* 1: the fault phase lasts until all of that has happened. */ \
    ROW(REPLACE_WHOLE, "replace-whole", PARAMETER, .percent = 90) \
    /* With file-errors, 1: a call fails as an executable starts; 2: its disk is full (neither). */ \
    ROW(FAIL_START, "fail-start", DISTURBANCE) \
    /* If the disk counts blocks, the halves of a block that are still free (none). */ \
    ROW(FREE_BLOCKS, "free-blocks", PARAMETER, .percent = 70, .is_scripted = true) \
    /* 1: faults hit only one follower at a time, and the live quorum has it and its leader. */ \
    ROW(ONE_FOLLOWER, "one-follower", PARAMETER) \
    /* The call with which a series of all errors of an executable's disk begins (there is no series). */ \
    ROW(ERROR_SERIES, "error-series", DISTURBANCE)
/* clang-format on */

#define CHOICE_ID(label, ...) CHOICE_##label,
enum choice_label { CHOICE_ROWS(CHOICE_ID) CHOICE_LABEL_COUNT };

extern const struct choice_row choice_table[CHOICE_LABEL_COUNT];

#endif
