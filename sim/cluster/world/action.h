/* action.h - what the cluster does next, by name: a packet is delivered, a timer fires, a node
 * crashes, a link is cut.
 *
 *     queue, clients, operator, faults --> action --> action_perform() --> step record
 *       (decide, by choices)                            |
 *                                                       +--> observers
 *
 * A choice records a decision; an action names what happened because of it. Actions name packets by
 * link and age, never by a slot or a place in the queue: the recorded actions of a run, performed
 * in a fresh cluster that has no queue and takes no choices, lead every node to the same state
 * after every action. */
#ifndef ACTION_H
#define ACTION_H

#include "key_value/history/kv_operation.h"
#include "node/files/files.h"
#include "node/machine/directory.h"
#include "raftsim/host.h"
#include "raftsim/node.h"

struct cluster;
struct fact;
struct packet;

/* ROW(type, text, operand, other fields of struct action_row). The numbers of the types go into
 * digests, so a new row comes last. */
#define ACTION_ROWS(ROW)                                                                           \
    /* A packet in flight arrives; it is dropped if `node` is down or the link is cut. */          \
    ROW(DELIVER, "deliver SOURCE -> NODE", PACKET)                                                 \
    /* The election timer or the heartbeat timer fires. */                                         \
    ROW(TIMEOUT, "timeout NODE", NONE, .needs_up = true)                                           \
    ROW(HEARTBEAT, "heartbeat NODE", NONE, .needs_up = true)                                       \
    /* The oldest `count` pending writes become durable. */                                        \
    ROW(SYNC, "sync NODE", COUNT, .needs_up = true)                                                \
    /* The state machine becomes a snapshot; the node may compact its log. */                      \
    ROW(SNAPSHOT, "snapshot NODE", NONE, .needs_up = true, .fault = FAULT_SNAPSHOT)                \
    /* A client proposes a command, asks for a session, or asks for a read. */                     \
    ROW(PROPOSE, "propose NODE", REQUEST, .needs_up = true)                                        \
    ROW(OPEN, "open NODE", REQUEST, .needs_up = true)                                              \
    ROW(READ, "read NODE", REQUEST, .needs_up = true)                                              \
    /* The operator asks `node` for a configuration, or `source` for a leadership transfer. */     \
    ROW(RECONFIGURE, "reconfigure", MEMBERS, .needs_up = true, .fault = FAULT_MEMBERSHIP)          \
    ROW(TRANSFER, "transfer SOURCE -> NODE", NONE, .fault = FAULT_TRANSFER)                        \
    /* The node starts from what its disk holds. */                                                \
    ROW(RESTART, "restart NODE", NONE, .needs_down = true)                                         \
    /* The node crashes now, or before an effect in the first step that has the effect. */         \
    ROW(CRASH, "crash NODE", KEPT, .needs_up = true)                                               \
    ROW(CRASH_BEFORE, "crash NODE before", POINT, .needs_up = true)                                \
    /* The node crashes, if it is alive, and does not restart by itself. */                        \
    ROW(STOP, "stop NODE", KEPT)                                                                   \
    /* The disk loses all that it held. */                                                         \
    ROW(WIPE, "wipe NODE", NONE, .needs_down = true, .fault = FAULT_WIPE, .opt_in = HOST_WIPES)    \
    /* The node handles no event. */                                                               \
    ROW(PAUSE, "pause NODE", UNTIL, .needs_up = true, .fault = FAULT_PAUSE)                        \
    /* The disk completes no write. */                                                             \
    ROW(HANG, "sync NODE hang", UNTIL, .needs_up = true, .fault = FAULT_HANG)                      \
    /* A paused node resumes. */                                                                   \
    ROW(RESUME, "resume NODE", NONE, .needs_up = true)                                             \
    /* The clock changes its rate, or jumps ahead. */                                              \
    ROW(CLOCK, "clock NODE", RATE, .fault = FAULT_CLOCK)                                           \
    ROW(JUMP, "clock NODE jump", JUMP, .fault = FAULT_CLOCK)                                       \
    /* A packet in flight is lost, all are lost, or one travels twice. */                          \
    ROW(DROP, "drop SOURCE -> NODE", PACKET, .fault = FAULT_LOSS)                                  \
    ROW(DROP_ALL, "drop all", NONE, .fault = FAULT_LOSS)                                           \
    ROW(DUPLICATE, "duplicate SOURCE -> NODE", PACKET, .fault = FAULT_DUPLICATE)                   \
    /* All links between `side` and `other` are cut: both ways, or only from `side`. */            \
    ROW(PARTITION, "partition SIDE OTHER", LINKS)                                                  \
    ROW(CUT, "cut SIDE -> OTHER", LINKS)                                                           \
    /* All links work again, or one link does, both ways. */                                       \
    ROW(HEAL, "heal", NONE)                                                                        \
    ROW(JOIN, "heal SOURCE -- NODE", NONE)                                                         \
    /* The liveness phase begins: links and disks work, pauses and planned crashes end. */         \
    ROW(END_FAULTS, "end faults", NONE)                                                            \
    /* The node takes the step that it has asked for. */                                           \
    ROW(CONTINUE, "continue NODE", NONE, .needs_up = true)                                         \
    /* The next ACTION_SNAPSHOT offers the present state of the state machine. */                  \
    ROW(SNAPSHOT_BEGIN, "begin snapshot NODE", NONE, .needs_up = true, .fault = FAULT_SNAPSHOT)    \
    /* The oldest pending write fails. The node is notified, or its process exits. */              \
    ROW(FAIL, "disk NODE fail", NONE, .needs_up = true, .fault = FAULT_WRITE)                      \
    /* The disk is full: its writes fail. With file errors, `nth` bytes are free. */               \
    ROW(FULL, "disk NODE full", UNTIL, .fault = FAULT_WRITE)                                       \
    /* A crash loses the nth oldest pending write, even if later ones survive. */                  \
    ROW(TEAR, "tear NODE", NTH, .needs_up = true, .fault = FAULT_TEAR)                             \
    /* The state machine durably holds all that it had applied. */                                 \
    ROW(STORE, "store NODE", NONE, .needs_down = true)                                             \
    /* A record or a sector of the disk is corrupted. */                                           \
    ROW(CORRUPT, "corrupt NODE", CORRUPTION, .needs_down = true, .fault = FAULT_CORRUPTION,        \
        .opt_in = HOST_FILE_CORRUPTION)                                                            \
    /* The node starts next as its other build; `option` changes, too. */                          \
    ROW(UPGRADE, "upgrade NODE", OPTION, .needs_down = true, .fault = FAULT_UPGRADE)               \
    /* The node is killed or loses power after the nth write of a start, or of its last save. */   \
    ROW(INTERRUPT, "interrupt NODE write", INTERRUPT)                                              \
    /* The next timer of a hosted node fires. */                                                   \
    ROW(TIMER, "timer NODE", NONE, .needs_up = true)                                               \
    /* These two set host.schedule for the next event that the node handles. */                    \
    ROW(SHUFFLE, "shuffle NODE", COUNT, .needs_up = true, .fault = FAULT_SCHEDULE)                 \
    ROW(STALL, "stall NODE", STALL, .needs_up = true, .fault = FAULT_SCHEDULE)                     \
    /* The wall clock jumps forward or back. */                                                    \
    ROW(WALL, "clock NODE wall", WALL, .fault = FAULT_CLOCK)                                       \
    /* The next crash loses the nth unsynced write to a file or a part of it; see files_tear(). */ \
    ROW(TEAR_FILE, "tear NODE write", TEAR, .fault = FAULT_TEAR)                                   \
    /* The next write or sync of a file returns an error. */                                       \
    ROW(FAIL_WRITE, "disk NODE fail write", NONE, .fault = FAULT_WRITE, .fails = FILES_WRITE,      \
        .opt_in = HOST_FILE_ERRORS)                                                                \
    ROW(FAIL_SYNC, "disk NODE fail sync", NONE, .fault = FAULT_WRITE, .fails = FILES_SYNC,         \
        .opt_in = HOST_FILE_ERRORS)                                                                \
    /* The last crash hit the files of the state machine in this way. */                           \
    ROW(STORE_CRASH, "interrupt NODE store", STORE, .needs_down = true)                            \
    /* The nth read of a file from now on returns an error. */                                     \
    ROW(FAIL_READ, "disk NODE fail read", NTH, .fault = FAULT_WRITE, .fails = FILES_READ,          \
        .opt_in = HOST_FILE_ERRORS)                                                                \
    /* So do that read and all later ones of its file, until the node restarts. */                 \
    ROW(FAIL_FILE, "disk NODE fail file", NTH, .needs_up = true, .fault = FAULT_WRITE,             \
        .fails = FILES_LASTING_READ, .opt_in = HOST_LASTING_ERRORS)                                \
    /* The node learns that its connection to `source` was reset. No packet is dropped. */         \
    ROW(DISCONNECT, "disconnect NODE from SOURCE", NONE, .needs_up = true, .fault = FAULT_RESET,   \
        .opt_in = HOST_DISCONNECTS)                                                                \
    /* The operator asks the node to exit. */                                                      \
    ROW(SHUTDOWN, "shutdown NODE", NONE, .needs_up = true, .fault = FAULT_SHUTDOWN,                \
        .opt_in = HOST_SHUTDOWNS)                                                                  \
    /* A client sends a request to a key-value store. */                                           \
    ROW(KV, "", KV, .needs_up = true)                                                              \
    /* One connection of the node with `source` loses all its segments (HOST_TCP_SILENCE). */      \
    ROW(SILENCE, "silence NODE from SOURCE", SILENCE, .needs_up = true, .fault = FAULT_SILENCE)    \
    /* All machines stand still for that time, which only their own clocks show. */                \
    ROW(SUSPEND, "suspend", JUMP, .fault = FAULT_PAUSE)

#define ACTION_ID(type, ...) ACTION_##type,
enum action_type { ACTION_ROWS(ACTION_ID) ACTION_TYPE_COUNT };

/* ROW(kind, name): the kinds of faults that the summary of a shrunk scenario distinguishes. */
#define FAULT_KINDS(ROW)                                                                           \
    ROW(REORDER, "reordering")                                                                     \
    ROW(DELAY, "delays")                                                                           \
    ROW(PAUSE, "pauses")                                                                           \
    ROW(CRASH, "crashes")                                                                          \
    ROW(PARTITION, "partitions")                                                                   \
    ROW(LOSS, "packet loss")                                                                       \
    ROW(DUPLICATE, "duplication")                                                                  \
    ROW(HANG, "disk hangs")                                                                        \
    ROW(TEAR, "torn writes")                                                                       \
    ROW(WRITE, "disk errors")                                                                      \
    ROW(CORRUPTION, "corruption")                                                                  \
    ROW(WIPE, "wiped disks")                                                                       \
    ROW(CLOCK, "clock faults")                                                                     \
    ROW(MEMBERSHIP, "membership changes")                                                          \
    ROW(TRANSFER, "leadership transfers")                                                          \
    ROW(SNAPSHOT, "snapshots")                                                                     \
    ROW(UPGRADE, "upgrades")                                                                       \
    ROW(SCHEDULE, "task scheduling")                                                               \
    ROW(RESET, "connection resets")                                                                \
    ROW(SHUTDOWN, "clean shutdowns")                                                               \
    ROW(RANGE_SYNC, "mappings synced only in the given range")                                     \
    ROW(DIRECTORY_ORDER, "unsorted directories")                                                   \
    ROW(SPLIT, "split writes to connections")                                                      \
    ROW(SILENCE, "silent connections")

#define FAULT_KIND_ID(kind, name) FAULT_##kind,
enum fault_kind { FAULT_NONE, FAULT_KINDS(FAULT_KIND_ID) FAULT_KIND_COUNT };

/* The fields of struct action that a type uses besides its nodes. The operand determines how they
 * are printed (action_text.c) and how a statement sets them (player_action.c). */
enum action_operand {
    OPERAND_NONE,
    OPERAND_PACKET,     /* `nth` or `slot` */
    OPERAND_NTH,        /* `nth` */
    OPERAND_COUNT,      /* `u.count` */
    OPERAND_UNTIL,      /* `u.until_us` */
    OPERAND_REQUEST,    /* `u.request` */
    OPERAND_KV,         /* `u.kv` */
    OPERAND_MEMBERS,    /* `u.wanted` */
    OPERAND_KEPT,       /* `u.crash.kept` */
    OPERAND_POINT,      /* `u.crash` and `nth` */
    OPERAND_RATE,       /* `u.slow` */
    OPERAND_JUMP,       /* `u.jump_us` */
    OPERAND_STALL,      /* `u.stall_us`, and `nth` or `u.place` */
    OPERAND_SILENCE,    /* `nth` and `u.silence_us` */
    OPERAND_WALL,       /* `u.wall_us` */
    OPERAND_STORE,      /* `u.store` */
    OPERAND_LINKS,      /* `u.links` */
    OPERAND_CORRUPTION, /* `nth` and `u.sector`, or `u.index`; index 0 is the term and vote. */
    OPERAND_TEAR,       /* `nth` and `u.tear` */
    OPERAND_OPTION,     /* `u.option` */
    OPERAND_INTERRUPT   /* `nth` and `u.is_power_loss` */
};

struct action_row {
    /* The statement (grammar.h) up to the operand. NODE, SOURCE, SIDE and OTHER stand for the
     * fields of those names. */
    const char *text;
    enum action_operand operand;
    enum fault_kind
        fault; /* Some kinds are recognized by their effects instead (fault_summary.c). */
    bool needs_up, needs_down; /* The action is possible only while `node` is alive, or down. */
    enum files_call fails; /* It makes a file call of a hosted node fail: the `nth`, or the next. */
    uint32_t opt_in;       /* The capability of host.h by which a node asks for this fault. */
};
extern const struct action_row action_table[ACTION_TYPE_COUNT];

/* The options of a node that may have another value after an upgrade. */
enum node_option {
    OPTION_NONE,
    OPTION_PRE_VOTE,
    OPTION_CHECK_QUORUM,
    OPTION_LEASE, /* 1 us, by which no read is served: raft/README.md says when that is needed. */
    OPTION_BATCH, /* One entry in a message. */
    OPTION_COUNT
};

constexpr int ACTION_FASTEST = -500; /* The clock runs at twice the rate. */

/* The effect before which a node crashes, in the order in which effects are carried out. */
enum crash_point { CRASH_NONE, CRASH_SAVE, CRASH_SEND, CRASH_APPLY, CRASH_ANSWER, CRASH_END };

struct action {
    enum action_type type;
    node_id node;   /* 0: the action is about no node. */
    node_id source; /* DELIVER, DROP, DUPLICATE: the sender. JOIN: the other end of the link.
                     * TRANSFER: the leader that is asked. DISCONNECT: the peer. */
    uint32_t nth;   /* DELIVER, DROP, DUPLICATE: the packet is the nth oldest in flight on its link,
                     * from 1. CRASH_BEFORE: the nth packet of the step, from 1. CORRUPT: in files, the
                     * sector, from 1; otherwise 0. */
    uint32_t slot; /* The slot of the packet, if it is known; 0: the packet is found by its name. */
    uint64_t at_us; /* When the action is performed, on the clock of the cluster. */
    union {
        uint32_t count;
        uint64_t index;
        int32_t slow; /* At least ACTION_FASTEST; negative: the clock is fast. */
        uint64_t jump_us;
        uint64_t silence_us; /* 0: for ever. */
        struct {
            uint64_t stall_us;
            const char *place; /* Borrowed (stall_place.h); nullptr: `nth` selects the point. */
        };
        int64_t wall_us; /* Negative: back. */
        struct {
            uint64_t until_us;  /* UINT64_MAX: for ever. */
            bool stops_machine; /* PAUSE: it does so even with pause-model=process. */
        };
        enum node_option option;
        struct directory_crash store;
        bool is_power_loss; /* INTERRUPT */
        struct {
            uint32_t kept; /* The number of pending writes, the oldest ones, that survive. */
            enum crash_point point;
        } crash;
        struct {
            uint32_t sector; /* Of the write, from 1; 0: all of it. */
            enum files_tear_kind kind;
        } tear;
        struct {
            uint64_t command, session, serial;
        } request;
        struct kv_request kv;
        struct {
            node_set voters, learners;
            bool is_joint;
        } wanted;
        struct {
            node_set side, other;
        } links;
        struct {
            uint32_t from;   /* The sector holds what belongs into that one; 0: no. */
            uint32_t bit;    /* This bit of it is flipped, from 1; 0: none. */
            bool is_foreign; /* It holds a record of another Raft group. */
        } sector;            /* CORRUPT. If all are 0, the sector cannot be read. */
    } u;
};

/* An action that was performed, for observers; all of it is borrowed for the call. */
struct performed {
    const struct action *action;
    const struct packet *packet; /* DELIVER, DROP, DUPLICATE: the packet; else nullptr. */
    const struct fact *facts;    /* The facts that the action added to the step record. */
    uint32_t fact_count;
    bool is_early; /* A tear or a stall within a step: that step is reported later. */
};

/* An observer gets each action after it was performed, and must not change the cluster. The cluster
 * is then as the action left it, with two exceptions: a crash within a step, its tears and a stall
 * at a rare place are reported before the action that they interrupt, and the loss or duplication of a packet after the
 * action that sent it. Both show the cluster as the whole step left it. */
struct observer {
    void (*observe)(struct observer *self, const struct cluster *c, const struct performed *p);
    struct observer *next; /* The next observer; nullptr: none. */
};

#endif
