/* node.h - the interface between the simulator and a Raft implementation.
 *
 *     start(disk) ------------------------> effects      the node starts from its durable state
 *     step(event) ------------------------> effects      one event per step: a packet, a timeout,
 *        ^                                     |         a proposal, a completed write ...
 *        +------ the simulator executes <------+         write, send, set the timer, apply, reply
 *
 * An adapter connects the implementation to this interface. It is compiled to a shared library that
 * defines `raftsim_node` (at the end of this file), and needs only this header and disk.h. Numbers
 * such as 5.4.2 are sections of the Raft paper; "D 9.6" refers to Ongaro's dissertation.
 *
 * WRITING AN ADAPTER
 *
 * Determinism. The simulator calls the node; the node never calls the simulator. A node uses no
 * threads, sockets, files or real clocks, and the same calls must produce the same results. It
 * derives its random numbers from node_config.seed. All nodes of a cluster share one process, which
 * executes many runs, so no state outside the node's own memory may influence its behaviour.
 *
 * Steps. A step handles one event, and its effects must result from one decision: a node that steps
 * down and is re-elected within a step would hide a leadership from the checks. A node with an
 * input queue handles one item per step and sets `has_more` to request NODE_CONTINUE. A step may
 * handle several packets, like a server that reads all its sockets and then saves once, but it must
 * end when the node gains or loses leadership.
 *
 * Effects. If the library writes, sends and applies through callbacks, the adapter records these
 * calls in the effects, which are executed in field order; blocking.h does most of this. The
 * effects are uninitialised on entry, so begin each call with node_effects_begin(). A field that is
 * guarded by a flag or a count needs a value only if that flag or count is set.
 *
 * Time. A node has one timer. The node states whether it is an election or a heartbeat timer, and
 * the simulator chooses the duration, unless the node sets `timer_us`. If the library counts ticks,
 * the adapter ticks it until the timeout fires.
 *
 * Writes. A write is issued in one step and becomes durable later, which NODE_SAVED reports.
 * Several writes may be pending. Whatever a packet promises must be durable before the packet is
 * sent: `after` names the write that it waits for. Likewise, a leader counts its own copy of an
 * entry, and a candidate its own vote, only once that is durable. If the library persists several
 * items in sequence within a step, such as the term and then the vote, the adapter reports the
 * earlier ones as `parts`, so that the simulator can inject a crash between them.
 *
 * Crashes. The simulator may crash a node between any two effects. The node loses its memory, the
 * packets that wait for a write, and all but a prefix of its pending writes. If term and vote, log
 * and snapshots are in separate files, a later write can survive without an earlier one; a node
 * that declares NODE_SURVIVES_TEARS is tested for this. Its log then ends at the first gap, and the
 * disk may hold the snapshot or the term and vote of a later write, or entries of a term that was
 * not stored. start() receives the disk as the crash left it. The commit index restarts at the
 * snapshot, and the entries above it are applied again. Packets sent before the crash may still
 * arrive. If the library would exit, because it was removed or cannot continue, the adapter sets
 * `shut_down`.
 *
 * Write failures. A write may fail, for example because the disk is full. By default the node then
 * stops, as if the library had called abort(), and restarts later. A node that declares
 * NODE_HEARS_FAILURES receives NODE_FAILED instead, and must stop itself with `shut_down`. The
 * failed write and all other pending writes may or may not be on the disk at the next start. If the
 * node continues, all of them are later reported as durable although none is, just as an operating
 * system may report success when a failed fsync is retried. Entries written after such a gap are
 * unreadable.
 *
 * Snapshots. The simulator owns the state machine, and represents a snapshot of it by a number,
 * `state`. NODE_COMPACT offers a snapshot; the node may ignore the offer, which is repeated later.
 * Writing a snapshot takes time, so the node may already have applied entries that it does not
 * include. A follower installs its leader's snapshot with these effects:
 *   - `save_chunk` for each received chunk, in order, starting at offset 0;
 *   - with the last chunk, `save_snapshot`, `apply_snapshot` and, because the old log is discarded,
 *     `save_from` = snapshot.index + 1. The view shows the new snapshot, commit and last.
 *
 * Durable state machines. A state machine may have storage of its own, as a database does. If the
 * node declares NODE_HAS_STORE, its state machine may restart after a crash at any index that it
 * had reached before: disk.applied, if that is above the snapshot. Entries up to that index are not
 * applied again. The index may exceed the end of the surviving log, and the last entries of that
 * log may differ from those that were applied, so the commit index still restarts at the snapshot.
 * A leader's snapshot replaces the state machine even if the state machine is ahead of it; the
 * entries after the snapshot are then applied again.
 *
 * Reads. A node that declares NODE_HAS_READS ends each NODE_READ by serving or refusing it, in that
 * step or a later one. The checks named in parentheses enforce these rules (D 6.4):
 *   - Without a lease, a quorum must have replied to packets that a leader sent after the read began.
 *     Another node serves the read only after it has heard from that leader (read-quorum).
 *   - A leader serves a read with `is_lease` only if lease_us is set, a quorum has replied to packets
 *     that it sent within the last election_us_min, and no node has started an election at its
 *     request in this term (leader-lease).
 *   - If the implementation uses leases, a node that has replied to its leader grants no other node a
 *     vote or a pre-vote for lease_us, even if it restarts in between. A leadership transfer or the
 *     node's own election timeout ends this promise (lease-promise).
 *   - A read may be lost to a fault or a change of leader. Otherwise it ends within four times
 *     election_us_max, also at a follower or a learner (read-completion).
 *
 * Spare nodes. A node with an empty disk belongs to no configuration: image.members has no voters.
 * It sets its timer and responds to a leader that adds it, but starts no election.
 *
 * Promises. Packets are opaque to the simulator. For each packet that is sent, promise() returns
 * the statement that the receiver will rely on: a granted vote, a vote request (the candidate votes
 * for itself), or an acknowledgement of entries. The checks compare that promise with the disk.
 *
 * Memory. The simulator reserves `size` bytes for each node, and never reads or copies them. It
 * borrows the bytes of outgoing packets until its next call to the same node; `scratch` in the
 * effects has room for them. The node borrows config, disk, event and effects for the duration of a
 * call.
 *
 * THE CONTRACT
 *
 * A node may return only the values that the fields below allow. The simulator validates each
 * result before it uses it. An invalid result is a bug in the adapter or the library, and ends the
 * run with a violation of the check `contract`, such as "n1 returned packet.after = 9, but node.h
 * requires 0 or the number of an issued write". Each rule is documented at the field that the
 * message names:
 *
 *     view.FIELD                struct node_view        entry.FIELD     struct node_entry
 *     packet.FIELD              struct node_packet      image.members   struct node_image
 *     promise.FIELD             struct promise          verdict         enum node_verdict
 *     write, save_from, timer and all others            struct node_effects */
#ifndef NODE_H
#define NODE_H

#include <stdalign.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct disk;
struct host_impl;
struct node_format;
struct bytes_writer;
struct bytes_reader;

#ifdef __cplusplus
extern "C" {
#endif

enum {
    NODE_VERSION = 3,       /* Interface version. */
    NODE_MAX = 63,          /* Ids are 1..63. */
    NODE_LOG_MIN = 8,       /* Lower bound of node_impl.log_max. */
    NODE_LOG_MAX = 1024,    /* Entries above the snapshot, in memory and on disk. */
    NODE_WRITE_MAX = 64,    /* Entries in one write. */
    NODE_PARTS_MAX = 8,     /* Parts of a write. */
    NODE_PACKET_MAX = 4096, /* Bytes; a packet's size is a multiple of 8. */
    NODE_PACKETS_MAX = 160, /* Packets in one step. */
    NODE_READS_MAX = 32,    /* Reads completed in one step. */
    NODE_EXTRA_MAX = 32,    /* Words that a node stores with a snapshot. */
    NODE_WORDS_MAX = 4,     /* Words that a node stores with any write. */
    /* Size of node_effects.scratch, which is enough for all packets of a step. */
    NODE_SCRATCH_MAX = NODE_PACKETS_MAX * NODE_PACKET_MAX,
    NODE_TIMER_US_MIN = 100, /* Bounds of node_effects.timer_us. */
    NODE_TIMER_US_MAX = 60 * 1000 * 1000
};

typedef uint8_t node_id;   /* 0: none. */
typedef uint64_t node_set; /* Bit i: the node with id i. */

static inline node_set node_bit(node_id id) { return (node_set)1 << id; }

/* A configuration (6). */
struct node_members { /* Bit 0 of each set is 0. */
    node_set voters;
    node_set outgoing; /* The old voters of a joint configuration; it needs both majorities. */
    node_set learners; /* Non-voting members, unless they are in `outgoing`. */
};

static inline node_set node_members_all(const struct node_members *m) {
    return m->voters | m->outgoing | m->learners;
}
static inline bool node_is_majority(node_set voters, node_set set) {
    return __builtin_popcountll(voters & set) * 2 > __builtin_popcountll(voters);
}
/* Returns true if `set` is a quorum for elections and commitment. */
static inline bool node_is_quorum(const struct node_members *m, node_set set) {
    return node_is_majority(m->voters, set) &&
           (m->outgoing == 0 || node_is_majority(m->outgoing, set));
}

enum node_entry_type {
    NODE_NOOP,    /* Not proposed by a client. */
    NODE_COMMAND, /* For the state machine. */
    NODE_SESSION, /* Opens a client session; its id is the index of the entry. */
    NODE_MEMBERS  /* A new cluster configuration. */
};

/* Fields that the type does not use are 0. */
struct node_entry {
    uint64_t term, type;
    union {
        __extension__ struct {        /* C++ has no anonymous structs. */
            uint64_t command;         /* Unique to each client operation. */
            uint64_t session, serial; /* 0: the client has no session. */
        };
        struct node_members members;
    };
};

/* The result of applying an entry. */
enum node_verdict { NODE_EXECUTED, NODE_DUPLICATE, NODE_EXPIRED };

struct node_snapshot {
    uint64_t index, term, state; /* `state`: a handle of the state machine at `index`. */
};

/* The metadata stored with a snapshot. */
struct node_image {
    uint64_t size; /* Bytes of the state machine. */
    struct node_members members;
    uint64_t extra[NODE_EXTRA_MAX]; /* For the node's own use; restored at a start. */
};

struct node_config {
    node_id self;
    /* The voters of the initial configuration. Their disks also hold it, in a snapshot at index 0.
     * A node that joins later starts with an empty disk. */
    node_set voters;
    uint32_t batch_max; /* Entries in a message; at most NODE_WRITE_MAX / 2. */
    uint32_t window;    /* Maximum entries in flight to a peer. */
    uint32_t chunk_max; /* Bytes of a snapshot in a message. */
    uint32_t patience;  /* Heartbeats in the shortest election timeout. */
    bool pre_vote, check_quorum;
    uint64_t lease_us; /* 0: no lease reads. */
    /* The range of election timeouts and the heartbeat interval, for a node that sets timer_us or
     * otherwise needs these durations. */
    uint32_t election_us_min, election_us_max, heartbeat_us;
    uint32_t start_count; /* The number of this incarnation, from 1. */
    uint64_t seed;        /* Random seed; differs in each run and incarnation. */
    uint32_t build; /* 1 while the node runs the new build (`raftsim run --upgrade`), otherwise 0.
                     * One library may contain both builds. */
};

enum node_event_type {
    NODE_RECEIVE,
    NODE_TIMEOUT,
    NODE_PROPOSE,
    NODE_READ,
    NODE_CHANGE,
    NODE_TRANSFER,
    NODE_SAVED,
    NODE_COMPACT,
    NODE_CONTINUE, /* Requested by `has_more`. Other events may be delivered first. */
    NODE_FAILED    /* A write failed. Delivered only with NODE_HEARS_FAILURES. */
};

struct node_event {
    enum node_event_type type;
    uint64_t now_us; /* The node's own clock. */
    union {
        struct {
            node_id source;
            uint16_t size;
            const void *bytes; /* Aligned to 8. Borrowed for the call. */
        } packet;
        struct {
            enum node_entry_type type; /* NODE_COMMAND, NODE_SESSION */
            uint64_t command, session, serial;
        } propose;
        uint64_t read; /* Unique to each read, except with NODE_REPEATS_READS. */
        struct {
            node_set voters, learners; /* The members of the new configuration. */
            bool is_joint; /* Use a joint configuration, even if a direct change is allowed. */
        } change;
        node_id target;  /* The target of a leadership transfer. */
        uint64_t saved;  /* This write and all writes before it are durable. */
        uint64_t failed; /* The failed write, which was the oldest pending one. */
        struct {
            uint64_t index, state, size; /* `state` restores the state machine at `index`. */
        } compact;
    } u;
};

/* A statement in a packet on which the receiver will rely. */
enum promise_type {
    PROMISE_VOTE,   /* The sender votes for `candidate` in `term`. */
    PROMISE_APPEND, /* The sender, in `term`, holds the leader's log up to `index`, an entry of
                     * `index_term`. If the sender has compacted that entry's term away, the packet
                     * makes no promise. */
    PROMISE_PREVOTE /* The sender would vote for `candidate`, which asked in `term`, in the next
                     * term. Nothing needs to be durable for this promise (D 9.6). */
};
struct promise {
    enum promise_type type;
    node_id candidate;
    uint64_t term, index, index_term;
};

struct node_packet {
    const void *bytes; /* Borrowed until the next call for this node. */
    uint16_t size;     /* From 8 to NODE_PACKET_MAX, a multiple of 8. */
    node_id target;    /* Another node. */
    uint64_t after;    /* The packet is held back until this write is durable; 0: send immediately.
                        * It must be a write of this step or of an earlier step of this
                        * incarnation. */
};

enum node_timer { NODE_TIMER_KEEP, NODE_TIMER_ELECTION, NODE_TIMER_HEARTBEAT };

/* A part of a write that completes before the rest. After a crash, the disk may hold only a prefix
 * of the parts. Fields whose guard is not set may stay undefined. */
struct node_part {
    bool save_vote;
    node_id vote; /* The vote and term at the time of this part. */
    uint64_t term;
    /* Entries save_from..save_to of the node's log replace the log on disk from save_from on. If
     * save_to = save_from - 1, the log is only truncated; if save_from is 0, it is unchanged. The
     * entries are read from the log after the step, and the whole write includes them too. */
    uint64_t save_from, save_to;
};

/* A completed read. If it is served, the client sees the state machine as of the end of this
 * step. */
struct node_read {
    uint64_t handle;
    bool is_served, is_lease; /* Served under a lease. */
};

/* The effects of a step. The simulator executes them in field order, and may crash the node between
 * any two. The struct is uninitialised on entry. Each call of start or step must set every flag,
 * number and count, and the fields that these guard; other fields may stay undefined. */
struct node_effects {
    /* 1. Write. A snapshot chunk is written first, and is used once the whole snapshot has arrived.
     * The rest is one atomic write, whose term, vote, snapshot, image and entries are read from the
     * node. */
    bool save_chunk;
    struct {
        uint64_t state, size;    /* The whole snapshot. */
        uint64_t offset, length; /* The chunk lies within the snapshot. A chunk at offset 0
                                  * discards the chunks before it. */
    } chunk;
    uint64_t write; /* Sequence number; starts at 1 in each incarnation and increases by 1. 0:
                     * nothing is written, and the next four fields and save_words are 0. */
    /* The number of `parts`, which are in order; at most NODE_PARTS_MAX. They take the sequence
     * numbers before `write`, which includes all their contents. */
    uint32_t part_count;
    bool save_vote, save_snapshot;
    /* The log from this index to its end replaces what the disk holds there; 0: the log is
     * unchanged. The index is above the snapshot and at most 1 above the last index of the log,
     * both after and before the step. At most NODE_WRITE_MAX entries. */
    uint64_t save_from;
    /* 2. Send. */
    uint32_t packet_count; /* At most NODE_PACKETS_MAX. */
    struct node_packet packets[NODE_PACKETS_MAX];
    /* 3. Restart the timer. A step on NODE_TIMEOUT always restarts it. */
    enum node_timer timer;
    uint64_t timer_us; /* Duration on the node's own clock, from NODE_TIMER_US_MIN to
                        * NODE_TIMER_US_MAX; 0: the simulator chooses it. */
    /* 4. Apply. */
    bool apply_snapshot;           /* The snapshot replaces the state machine. */
    uint64_t apply_from, apply_to; /* snapshot.index < apply_from <= apply_to <= commit, last. If
                                    * apply_to is 0, nothing is applied. */
    /* 5. Reply to clients. */
    uint64_t answer_from; /* The clients of the applied entries from this index on wait on this
                           * node: apply_from <= answer_from <= apply_to; 0: no client waits. */
    uint32_t read_count;  /* At most NODE_READS_MAX. */
    struct node_read reads[NODE_READS_MAX];
    bool refused;   /* The result of NODE_PROPOSE, NODE_CHANGE and NODE_TRANSFER; undefined for
                     * other events. */
    node_id leader; /* If refused: the leader to ask; 0: unknown. */
    /* 6. Report to the operator. The simulator does not act on it. */
    node_id lost_peer; /* Leader only: a peer that has lost entries that it had acknowledged; 0:
                        * none. */
    /* 7. Continue or stop. */
    bool has_more;  /* The node has more work, and requests NODE_CONTINUE soon. */
    bool shut_down; /* The node stops as if it crashed after this step, and restarts later. */

    struct node_part parts[NODE_PARTS_MAX];
    alignas(16) unsigned char scratch[NODE_SCRATCH_MAX]; /* Memory for the bytes of packets. */

    /* `write` also stores `words`, which are for the node's own use, such as a persistent commit
     * index. At a start, disk.words holds the last durable values. */
    bool save_words;
    uint64_t words[NODE_WORDS_MAX];
    /* The library takes a snapshot now. The next NODE_COMPACT offers the state after this step,
     * even if more entries were applied since. The simulator clears this field before each call. */
    bool wants_snapshot;
};

/* Initialises the effects to those of a step that does nothing. */
static inline void node_effects_begin(struct node_effects *out) {
    out->save_chunk = out->save_vote = out->save_snapshot = out->apply_snapshot = false;
    out->write = out->save_from = out->apply_from = out->apply_to = out->answer_from = 0;
    out->part_count = out->packet_count = out->read_count = 0;
    out->timer = NODE_TIMER_KEEP;
    out->timer_us = 0;
    out->refused = out->has_more = out->shut_down = out->save_words = false;
    out->leader = out->lost_peer = 0;
}

enum node_role { NODE_FOLLOWER, NODE_PRECANDIDATE, NODE_CANDIDATE, NODE_LEADER };

/* The node state that the checks observe. Each id is 0 or that of an existing node. */
struct node_view {
    enum node_role role;
    node_id vote, leader; /* A vote stays until the term changes. */
    node_id transfer;     /* The target of a leadership transfer; 0: no transfer, or not the
                           * leader. */
    uint64_t term;        /* At most 1 above the highest term that any node has had. */
    uint64_t commit;
    uint64_t last, last_term; /* snapshot.index <= last <= snapshot.index + log_max. */
    struct node_snapshot snapshot;
    bool is_recovering; /* The node has lost entries, and takes no part in elections yet. */
};

/* The replication state of a peer at its leader: the entries up to `match` are durable on the peer,
 * and `next` is the index that the leader sends next. */
struct node_progress {
    uint64_t match, next;
};

/* Capabilities beyond basic Raft. The simulator exercises and requires only those that the
 * implementation declares. */
enum node_support {
    NODE_HAS_CHANGES = 1,
    NODE_HAS_TRANSFERS = 2,
    NODE_HAS_READS = 4,
    NODE_HAS_SESSIONS = 8,
    NODE_HAS_PRE_VOTE = 16,     /* The option node_config.pre_vote has an effect. */
    NODE_HAS_CHECK_QUORUM = 32, /* The option node_config.check_quorum has an effect. */
    NODE_HAS_NEXT = 64,  /* Its `next` is always above its `match`; Raft does not require that. */
    NODE_HAS_NOOP = 128, /* A new leader appends an entry of its term, and need not wait for a
                          * client to commit the entries before it (5.4.2). */
    NODE_HAS_PENDING_WRITES = 256, /* The node keeps working while writes are pending. With
                                    * check_quorum, a leader whose disk hangs steps down. */
    NODE_HAS_ALL = 511,
    /* Properties of an implementation. They are not capabilities, so NODE_HAS_ALL excludes them. */
    NODE_IS_PROMPT = 512, /* Each packet is handled in the step that delivers it, and is never
                           * queued. The check `pre-vote` then knows which packet a step responds
                           * to. */
    NODE_APPLIES_MEMBERS = 1024, /* A configuration takes effect when its entry is applied rather
                                  * than appended, and only one membership change is in progress at
                                  * a time. After a start, the snapshot's configuration is in
                                  * effect. */
    /* Capabilities that NODE_HAS_ALL excludes. */
    NODE_HEARS_FAILURES = 2048, /* Receives NODE_FAILED. Otherwise a failed write stops it. */
    NODE_SURVIVES_TEARS = 4096, /* Any subset of the pending writes may survive a crash. */
    NODE_HAS_STORE = 8192,      /* The state machine is durable independently of the log. At a
                                 * start, disk.applied is the index that it has reached. */
    /* A client may retry a pending read with the same handle, also at another node. Every reply is
     * checked. */
    NODE_REPEATS_READS = 16384,
    /* The node recovers from log corruption (disk.is_damaged). It starts with the entries before
     * the corruption, or with none if the snapshot is lost, and reports is_recovering and does not
     * vote until it has caught up. Without this flag, such a node is not restarted. */
    NODE_HAS_RECOVERY = 32768,
    /* Deviations from the paper. */
    /* A leader may be confirmed without a direct round trip to each voter of the quorum, for example
     * by heartbeats that followers relay. The checks then require no such round trips for reads and
     * leases. */
    NODE_RELAYS_HEARTBEATS = 1 << 19,
    NODE_LOGS_FIRST_MEMBERS = 1 << 20, /* The initial configuration is also entry 1, of term 1. Its
                                        * members' disks hold that entry and that term. */
    NODE_LOGS_WITHOUT_LIMIT = 1 << 21, /* The log is unbounded. Clients wait while their leader has
                                        * more than a quarter of `log_max` to commit. If a log still
                                        * exceeds `log_max`, the run is undecided. */
    NODE_STORES_MEMBERS = 1 << 22,     /* A follower acts on a configuration when its entry is
                                        * durable. */
    /* Conditions that Raft allows but the library does not support. */
    NODE_NEEDS_TCP = 1 << 23,           /* Reordered or duplicated packets. */
    NODE_NEEDS_NEW_IDS = 1 << 24,       /* A removed node that rejoins with the same id. */
    NODE_NEEDS_TWO_VOTERS = 1 << 25,    /* A cluster of one voter. */
    NODE_NEEDS_EQUAL_OPTIONS = 1 << 26, /* check_quorum on only some of the nodes. */
    NODE_RULES_ALL = (1 << 27) - 1 - NODE_HAS_ALL,
    /* Reserved for built-in nodes. */
    NODE_HAS_FORMAT = 1 << 28,    /* `format` is set: its disk may consist of sectors. */
    NODE_NEEDS_SECTORS = 1 << 29, /* Its disk always does. */
    NODE_IS_MUTANT = 1 << 30      /* Its injected bug may violate any rule of this file. */
};

/* A named rule of the implementation, such as "append-conflict-truncates", that a scenario can
 * refer to. */
struct node_mark {
    char name[40];       /* The name in scenario files. */
    const char *section; /* The section of the paper or, after a D, of the dissertation. */
    const char *meaning; /* One sentence. */
    uint64_t count;      /* How often the rule took effect in this process. Writable. */
    bool is_broken;      /* Writable. If set, all nodes behave as if the rule did not exist. */
};

struct node_impl {
    uint32_t version; /* NODE_VERSION */
    const char *name;
    size_t size;       /* Bytes that the cluster reserves for a node, aligned to 16. */
    uint32_t log_max;  /* Maximum log entries above the snapshot; from NODE_LOG_MIN to
                        * NODE_LOG_MAX. */
    uint32_t supports; /* enum node_support */
    /* Starts the node from the durable state on its disk. The effects must restart the timer and
     * contain nothing else. */
    void (*start)(void *node, const struct node_config *, const struct disk *,
                  struct node_effects *out);
    void (*step)(void *node, const struct node_event *, struct node_effects *out);
    /* Frees the memory that the node allocated. Also called after a crash, before the next start.
     * May be NULL in a library that allocates nothing. */
    void (*stop)(void *node);
    void (*view)(const void *node, struct node_view *out);
    /* REQUIRES: snapshot.index < index <= last. */
    struct node_entry (*entry)(const void *node, uint64_t index);
    /* REQUIRES: snapshot.index < index <= commit. In a library it may be NULL: without sessions,
     * every command is executed. */
    enum node_verdict (*verdict)(const void *node, uint64_t index);
    /* The configuration that the node acts on: the last one of its log or, with
     * NODE_APPLIES_MEMBERS, the last one that it has applied. All sets are empty while it has none.
     */
    void (*members)(const void *node, struct node_members *out);
    /* The image of its snapshot. */
    void (*image)(const void *node, struct node_image *out);
    /* REQUIRES: the node leads, and the peer is one of its members. */
    struct node_progress (*progress)(const void *node, node_id peer);
    /* Returns the promise that a packet makes, or false if it makes none. Called when the packet is
     * sent. Fields that the type does not use are undefined. */
    bool (*promise)(const void *bytes, size_t size, struct promise *out);
    /* Describes a packet in one line that starts with the message type as one word. Entries are
     * written as term/index. NULL: packets are shown by their size. */
    void (*describe)(const void *bytes, size_t size, char *text, size_t text_size);
    /* Serialises all node state that can still affect its behaviour (bytes.h); equal states must
     * give equal bytes. Called between steps. Writes are renumbered relative to the last one
     * reported as durable, and those up to it become 0, so a loaded node has had no write reported
     * and its oldest pending write is number 1. NULL: the node does not support checkpoints. */
    void (*save)(const void *node, struct bytes_writer *w);
    /* Deserialises a node, instead of starting it with that config. A result of false or a failed
     * reader means that the bytes are invalid. NULL: as for save. */
    bool (*load)(void *node, const struct node_config *, struct bytes_reader *r);
    /* Returns the rules that can be counted and disabled: always the same array, terminated by an
     * element without a name. NULL: this build has none. */
    struct node_mark *(*marks)(void);
    /* Set by the simulator for a node from a library. The effects are then poisoned before each
     * call, to detect fields that the node does not set. */
    bool is_strict;
    /* The sector format of a built-in node's disk; NULL in a library. */
    const struct node_format *format;
    /* Set by the simulator for a node of host.h. */
    const struct host_impl *host;
    /* Set by the simulator when it loads the node. */
    const struct node_facts *facts;
};

/* The symbol that `raftsim run --node ./libmine.so` loads. The library's path becomes the node's
 * name. */
extern
#ifdef __GNUC__
    __attribute__((visibility("default")))
#endif
    const struct node_impl raftsim_node;

#ifdef __cplusplus
}
#endif

#endif
