/* raft.h - one Raft node as a plain value: an event goes in, effects come out.
 *
 *     event --> raft_step() --> effects: save | send | timer | apply | answer
 *
 * Zero-initialise every struct that you pass in (`= {0}`, or designated initialisers), then set its
 * fields. Later versions add fields, for which 0 selects the earlier behaviour.
 *
 * The same node and the same event give the same effects everywhere: there is no clock, no
 * randomness, no I/O and no allocation behind this interface. The caller owns all memory. `struct
 * raft` holds no pointers and may be copied with memcpy. README.md explains how to embed it.
 *
 * Sections ("5.4.1") are those of Ongaro and Ousterhout, "In Search of an Understandable Consensus
 * Algorithm" (extended version, 2014); with a D before ("D 4.3"), those of Ongaro's dissertation,
 * "Consensus: Bridging Theory and Practice" (2014). */
#ifndef RAFT_H
#define RAFT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

#ifndef RAFT_LOG_MAX
#define RAFT_LOG_MAX 256 /* Entries kept above the snapshot; meson option raft_log_max. */
#endif
#ifndef RAFT_SESSIONS_MAX
#define RAFT_SESSIONS_MAX 8 /* Client sessions. Peers with a different limit are ignored. */
#endif

enum {
    RAFT_NODES_MAX = 63, /* Ids run from 1 to 63, so that a set of nodes is one 64-bit word. */
    RAFT_BATCH_MAX = 8,  /* Entries in one message. */
    RAFT_READS_MAX = 16, /* Reads that wait at a node. */
    RAFT_MESSAGES_MAX = 2 * RAFT_NODES_MAX + RAFT_READS_MAX + 1, /* Messages of one step. */
    RAFT_TAIL_MAX = RAFT_LOG_MAX / 8 /* A leader refuses commands beyond this many uncommitted
                                      * entries: the rest of the log is kept for the no-ops of later
                                      * leaders, without which nothing could be committed. A longer
                                      * series of leaders that are deposed before they commit fills
                                      * the log permanently; the node then starts no election. */
};

typedef uint8_t raft_id;     /* 0: none. */
typedef uint64_t raft_set;   /* Bit i: the node with id i. Bit 0 is never set. */
typedef uint64_t raft_term;  /* 0: before the first election. */
typedef uint64_t raft_index; /* Index of a log entry, from 1; 0: none. */
typedef uint64_t raft_write; /* Sequence number of a write to stable storage, from 1; 0: none. */

/* A configuration: the members of the cluster and their roles (6, D 4). */
struct raft_members {
    /* Elections and commitment need a majority of `voters` and, in a joint configuration (D 4.3),
     * one of `outgoing`, which is otherwise empty. */
    raft_set voters, outgoing;
    raft_set learners; /* Nodes that receive the log without a vote (D 4.2.1). A learner may be in
                        * `outgoing`, and may lead for a while after it has refused a vote because
                        * its own log was more up-to-date. */
};

enum raft_entry_type {
    RAFT_NOOP,    /* The first entry of a leader (8). */
    RAFT_COMMAND, /* A command for the state machine. */
    RAFT_SESSION, /* Opens a client session, whose id is the index of this entry (D 6.3). */
    RAFT_MEMBERS  /* The configuration from here on, effective as soon as it is in the log (6). */
};

/* An entry has a fixed size and no padding. Fields that its type does not use are 0. */
struct raft_entry {
    raft_term term;
    uint64_t type; /* enum raft_entry_type */
    union {
        __extension__ struct { /* C++ has no anonymous structs. */
            uint64_t command;  /* An opaque handle; the caller stores the command. */
            uint64_t session;  /* Session of the client; 0: none, a retry is then executed twice. */
            uint64_t serial;   /* Starts at 1 and increases with each command of a session. A retry
                                * reuses it. */
        };
        struct raft_members members;
    };
};

/* A client session, a part of the replicated state (D 6.3). */
struct raft_session {
    raft_index id;     /* 0: the slot is free. */
    uint64_t serial;   /* Serial of the last executed command; 0: none yet. */
    raft_index reply;  /* Entry of that command: the caller keeps its reply for a retry. */
    raft_index active; /* The session's last entry. When all slots are in use, a new session evicts
                        * the least recently used one. */
};

/* The state machine after all entries up to `index`, which has the term `term` (7). */
struct raft_snapshot {
    raft_index index;
    raft_term term;
    uint64_t state; /* A handle of its bytes. Equal handles mean equal bytes. */
    uint64_t size;  /* Number of bytes. */
    struct raft_members members;
    struct raft_session sessions[RAFT_SESSIONS_MAX];
};

enum raft_message_type {
    RAFT_PREVOTE, /* Asks whether the receiver would grant a vote (D 9.6). */
    RAFT_PREVOTE_REPLY,
    RAFT_VOTE, /* RequestVote (5.2). */
    RAFT_VOTE_REPLY,
    RAFT_APPEND, /* AppendEntries; without entries a heartbeat (5.2, 5.3). */
    RAFT_APPEND_REPLY,
    RAFT_CHUNK, /* InstallSnapshot: a part of the snapshot (7). */
    RAFT_CHUNK_REPLY,
    RAFT_TIMEOUT_NOW,  /* The leader asks the receiver to start an election at once (D 3.10). */
    RAFT_READ_REQUEST, /* A follower asks the leader for the index of a read (D 6.4). */
    RAFT_READ_REPLY
};

/* A message is flat and has no padding: its first raft_message_size() bytes are the message. A
 * caller may send those bytes or encode the fields itself, and attaches to a chunk the bytes of the
 * snapshot. */
struct raft_message {
    uint8_t type; /* enum raft_message_type */
    raft_id source, target;
    uint8_t accepted;    /* Replies: vote granted, entries or snapshot accepted, read allowed. */
    uint8_t entry_count; /* Append: number of `entries`. */
    union {
        uint8_t transfer;      /* Vote: the leader has asked for this election. */
        uint8_t is_recovering; /* Replies to append and chunk: the sender has lost entries, and does
                                * not vote yet. */
    };
    uint16_t sessions_max; /* RAFT_SESSIONS_MAX of the sender; 0: not known. */
    raft_term term;        /* Term of the sender. */
    raft_index index;      /* Vote, pre-vote: last log entry. Append: the entry before the first of
                           * `entries`. Chunk and its reply: last entry included. Accepted append:
                           * last entry known to match. Rejected append: the `index` of the rejected
                           * message. Read reply: the index up to which the reader must apply. */
    raft_term index_term;  /* Term of the entry at `index`; rejected append: of that at `hint`. */
    union {
        raft_index commit; /* Append: commit index of the leader. */
        uint64_t damages;  /* Replies to append and chunk: how often the sender has lost entries. */
    };
    uint64_t hint; /* Rejected append: the highest entry that may still match. Reply to a chunk that
                    * did not complete the snapshot: the offset of the next chunk. Append: the
                    * `damages` of the receiver, as known to the leader. Accepted append: if the log
                    * had no room for all entries, the lowest index of a snapshot that would make
                    * room; otherwise 0. */
    uint64_t tag;  /* Append, chunk: the leader's round. Pre-vote: the term. Read: its handle. The
                    * reply repeats the tag, except that a round of an older term becomes 0. */
    union {
        struct raft_entry entries[RAFT_BATCH_MAX]; /* Append. */
        struct {
            uint64_t offset, length; /* Range of the snapshot's bytes, which the caller attaches. */
            struct raft_snapshot snapshot;
        } chunk;
    };
};

enum raft_timer { RAFT_TIMER_KEEP, RAFT_TIMER_ELECTION, RAFT_TIMER_HEARTBEAT };

enum raft_event_type {
    RAFT_RECEIVE,  /* A message arrived. A malformed message is ignored; a well-formed one is
                    * trusted, so authenticate peers. The effects indicate whether to keep the bytes
                    * of a chunk. */
    RAFT_TIMEOUT,  /* The most recently set timer has expired. */
    RAFT_PROPOSE,  /* A client asks for a command to be replicated, or for a session. */
    RAFT_READ,     /* A client asks to read the state machine (8, D 6.4). If a follower's request is
                    * lost, or the leader is cut off, the read may last as long as the term. The
                    * caller may abandon the read at any time and retry. */
    RAFT_CHANGE,   /* The operator requests a membership change (6, D 4). */
    RAFT_TRANSFER, /* The operator requests a leadership transfer (D 3.10). */
    RAFT_SAVED,    /* The write with this number, and all before it, are durable. */
    RAFT_COMPACT   /* The caller has made a snapshot of the state machine durable, as of `index`,
                    * which it has applied: the log may drop the entries up to there. The event is
                    * ignored if those entries are not durable here, while the node knows no
                    * members, and while a peer that is catching up through the current snapshot
                    * needs them (README.md). Repeat it after more entries have been applied. */
};

struct raft_event {
    enum raft_event_type type;
    uint64_t now_us; /* Reading of the node's own clock at the event, whose origin does not matter.
                      * Only `election_us` and `lease_us` of the config depend on it. */
    union {
        const struct raft_message *message; /* Borrowed for the call. */
        struct {
            enum raft_entry_type type; /* RAFT_COMMAND or RAFT_SESSION. */
            uint64_t command, session, serial;
        } propose;
        uint64_t read; /* A handle that is unique to the read, even across restarts. */
        struct {
            raft_set voters, learners; /* The new configuration. If more than one voter differs from
                                        * the current one, a joint configuration comes first. */
            bool is_joint;             /* Always use a joint configuration. */
        } change;
        raft_id target; /* Target of a transfer. */
        raft_write saved;
        struct {
            raft_index index;
            uint64_t state, size; /* size >= 1 */
        } compact;
    } u;
};

enum raft_refusal {
    RAFT_ACCEPTED,
    RAFT_NOT_LEADER,
    RAFT_LOG_FULL,     /* Too many entries wait to be committed, or compacted. Retry later. */
    RAFT_TRANSFERRING, /* A leadership transfer has begun. */
    RAFT_NOT_READY,    /* No entry of the leader's own term is committed yet (D 4.1), or the request
                        * needs the votes of nodes that have lost entries. */
    RAFT_BUSY,         /* Another membership change or leadership transfer is in progress. */
    RAFT_NOT_VALID     /* The configuration or target is not valid, or already in effect. */
};

struct raft_outgoing {
    raft_write after; /* The write that must be durable before the message is sent; 0: none. */
    struct raft_message message;
};

/* A completed read. If it is served, the caller may read the state machine once all entries up to
 * `index` are applied, which holds after the effects of this step. Otherwise the client must
 * retry. */
struct raft_read {
    uint64_t handle;
    raft_index index;
    bool is_served, is_lease; /* `is_lease`: a lease has served it. */
};

/* The caller's obligations, in field order. The caller may crash between any two of them. A step
 * sets only the fields that its counts and flags select.
 *
 * If a write or its fsync fails, the caller must stop the node and restart it from the disk.
 * Retrying the write or the fsync is unsafe: the operating system may then report success although
 * the data of the failed write is lost. */
struct raft_effects {
    /* 1. Save. The bytes of the received chunk follow those of the chunk before it or, at offset 0,
     * replace all earlier ones; they must be durable no later than save_snapshot. The rest is one
     * atomic write. Writes become durable in the order of their numbers. */
    bool save_chunk;
    raft_write write;     /* 0: nothing to save. */
    bool save_vote;       /* Term and vote; and, if the server reports `is_damaged` at a start,
                           * `recovering` and `damages`. */
    bool save_snapshot;   /* The snapshot, which replaces all entries up to its index. */
    raft_index save_from; /* The log from here on, which replaces the durable one; 0: unchanged. */
    /* 2. Send each message when its write is durable. */
    uint8_t message_count;
    struct raft_outgoing messages[RAFT_MESSAGES_MAX];
    /* 3. Restart this timer. The caller chooses the duration; election timeouts must be random
     * (5.2). */
    enum raft_timer timer;
    /* 4. Apply: first replace the state machine by the snapshot, then apply the entries of the
     * range. Only commands with the verdict RAFT_EXECUTED change the state machine. A follower with
     * a full log may install a snapshot that is older than its state machine: the range then
     * repeats the entries above the snapshot, and save_snapshot means the received bytes. */
    bool apply_snapshot;
    raft_index apply_from, apply_to; /* 0, 0: nothing. */
    /* 5. Reply: the applied entries from `answer_from` on were proposed to this leader, and their
     * clients wait for replies; 0: none. `refusal` is the result of RAFT_PROPOSE, RAFT_CHANGE and
     * RAFT_TRANSFER; `leader` is the node to ask instead. */
    raft_index answer_from;
    uint8_t read_count;
    struct raft_read reads[RAFT_READS_MAX + 1];
    enum raft_refusal refusal;
    raft_id leader; /* Set for RAFT_READ, too. 0: unknown. */
    /* 6. Report to the operator: the disk of this peer has lost entries; 0: none. The peer has
     * acknowledged an entry, and its reply to a later message shows that it lacks the entry. Each
     * such reply is reported and changes nothing else: the leader still counts the lost copy, and
     * sends only later entries. The operator must remove the peer and add it under another id,
     * since its vote may be lost, too. */
    raft_id lost_peer;
    /* 7. Report to the operator: this peer was compiled with another RAFT_SESSIONS_MAX; 0: none.
     * Its message was ignored: the two nodes would disagree on which sessions have expired. */
    raft_id unfit_peer;
    /* 8. Report to the operator, at each timeout: this node has lost entries and is the only voter,
     * so no other node can restore them. It stays without a leader. The operator restores a backup,
     * or starts the node with `recovering` = 0, to continue with the remaining entries. */
    bool is_beyond_repair;
};

enum raft_role { RAFT_FOLLOWER, RAFT_PRECANDIDATE, RAFT_CANDIDATE, RAFT_LEADER };

/* A leader's replication mode for a peer. */
enum raft_flow {
    RAFT_PROBE,     /* Looks for the last common entry, with one message at a time. */
    RAFT_REPLICATE, /* Sends entries before earlier ones are acknowledged. */
    RAFT_INSTALL    /* Sends the snapshot in chunks, since the log begins above `next`, or since the
                     * peer's log is full. */
};

/* A peer as its leader sees it. Invariant: match < next. Within a term, match never decreases. */
struct raft_progress {
    raft_index next;     /* The next entry to send. */
    raft_index match;    /* All entries up to here are durable on the peer and equal ours. */
    raft_index snapshot; /* Install: index of the snapshot that is being sent. */
    uint64_t round;      /* The leader's round when match last increased. Messages of later rounds
                          * were sent after that acknowledgement. */
    uint64_t offset;     /* Install: offset of the chunk in flight. */
    uint8_t flow;        /* enum raft_flow */
    bool is_paused;      /* Probe, install: a message is in flight. */
    bool is_quiet;       /* Replicate: none of the entries in flight at the last heartbeat has been
                          * acknowledged since. */
    /* The peer is catching up through a snapshot, and delays compaction for this many more
     * heartbeats unless it advances again; 0: it delays nothing. */
    uint8_t grace;
    uint32_t chunks; /* Install: the most chunks that the peer has ever confirmed. */
};

/* The options of a node. With pre_vote and check_quorum on all nodes, a connected quorum makes
 * progress even if some of its members still hear from other nodes. Pre-vote alone implements only
 * half of the rule in D 9.6: a node compares logs before it grants a pre-vote, but does not refuse
 * while it hears from a leader. A node that was partitioned may then still depose the leader, and
 * the cluster may lose liveness while a leader reaches only a minority:
 *
 *   1. Of five nodes, A to E, A is the leader. E is down, and A is connected only to B. B, C and D
 *      are connected to each other and form a quorum.
 *   2. A appends a command, which only B receives. A and B are not a quorum, so it never commits.
 *   3. A keeps sending heartbeats, so B's timer never expires and B never starts an election.
 *   4. C and D request pre-votes. B refuses because its log is more up-to-date, which leaves two
 *      of five. No term increases, so A does not step down. Steps 3 and 4 repeat forever.
 *
 * With check_quorum, A steps down because it hears only from B; B's timer expires, and B wins.
 * Without pre-vote, the terms of C and D would reach A through B and depose A. */
struct raft_config {
    raft_id self;
    uint8_t batch_max;  /* 1..RAFT_BATCH_MAX: entries in a message. */
    uint8_t patience;   /* 1..: number of heartbeats in the shortest election timeout. */
    bool pre_vote;      /* A node asks for pre-votes before it starts an election (D 9.6). */
    bool check_quorum;  /* A leader that does not hear from a quorum for `patience` heartbeats steps
                         * down (D 6.2), and no node votes while a leader is live (D 4.2.3). A
                         * leader whose disk completes no write for `patience` heartbeats, though
                         * one is pending, steps down, too, and starts no election before that write
                         * is durable. Without this option pre_vote may stall (see above). */
    uint16_t window;    /* 1..: entries in flight to a peer. */
    uint32_t chunk_max; /* 1..: bytes in a chunk. */
    /* The time for which a leader serves reads without a new round (D 6.4.1), by its own clock,
     * counted from the start of the last round that a quorum has answered; 0: never. REQUIRES:
     * check_quorum, and a lease on all nodes, since a node that restarts with one refuses votes for
     * an election timeout; and lease_us * (1 + d) < the shortest election timeout, where no clock
     * and no timer is faster than another by more than the fraction d. README.md says which clocks
     * are suitable, and how to enable leases in a running cluster. */
    uint64_t lease_us;
    /* The shortest election timeout, by the node's own clock: with check_quorum, a node refuses
     * votes for this long after it has heard from a leader (D 4.2.3). 0: unknown; it then refuses
     * them until its election timer expires, which delays failover. */
    uint64_t election_us;
};

/* The definition is public so that callers can embed and copy it. Callers may read it; only
 * raft_*() may modify it. */
struct raft {
    struct raft_config config;
    uint64_t now_us; /* Clock of this step. */
    raft_id vote;    /* Vote in `term`; 0: none. */
    raft_id leader;  /* Leader of `term`; 0: unknown. */
    enum raft_role role;
    raft_term term;
    /* The next three fields track the loss of entries that this node had made durable (recovery.c).
     * The first two are durable with `term` and `vote`. */
    raft_term recovering;  /* It lost entries in this term, and does not vote yet; 0: it votes. */
    uint64_t damages;      /* How often it has lost entries. */
    bool is_damaged;       /* Corruption that no durable write records yet. */
    uint32_t dropped;      /* Compacted entries whose snapshot is not durable yet. */
    raft_index commit;     /* Invariant: snapshot.index <= commit <= last. Monotonic. */
    raft_index applied;    /* The last entry in a durable state machine at the start; 0: none. */
    raft_index last;       /* End of the log. Invariant: last - snapshot.index <= RAFT_LOG_MAX. */
    raft_index saved;      /* Entries up to here are durable, and no pending write rewrites them. */
    raft_write written;    /* The newest write issued. */
    raft_write durable;    /* The newest write reported durable. */
    raft_write vote_write; /* The write that holds `term` and `vote`. */
    raft_write snapshot_write; /* The write that holds `snapshot`. */
    raft_write hung;           /* The write whose delay ended this node's leadership; 0: none. While
                                * the write is pending, the node starts no election. */
    struct raft_members members; /* The last configuration in the log, or that of the snapshot. */
    raft_index members_index;    /* Index of its entry, or of the snapshot. */
    bool has_live_leader;    /* A leader was heard from since the election timer last expired. */
    uint64_t loyal_until_us; /* Leader stickiness ends at this time, or when the election timer
                              * expires. */
    bool has_better_log;     /* This node refused a vote because its own log is more up-to-date.
                              * Cleared when the election timer expires or a leader is heard
                              * from. */
    /* Pre-candidate, candidate: nodes that have granted it their votes. A candidate's own vote
     * counts only when it is durable. */
    raft_set granted;
    /* Leader state. A "check" is the quorum check that runs every `patience` heartbeats. */
    bool is_news;           /* This step may let the leader commit more. */
    bool is_lease_lost;     /* No more leases in this term: a transfer overrides stickiness. */
    bool is_transfer_sent;  /* TimeoutNow was sent since the last heartbeat. */
    uint8_t ticks;          /* Heartbeats since the last check. */
    uint8_t transfer_ticks; /* Heartbeats since the transfer began. */
    raft_write awaited;     /* The oldest write that was pending at the last check; 0: none. */
    raft_id transfer;       /* The target of the transfer; 0: none. */
    raft_set heard;         /* Peers that have replied since the last check. */
    raft_set due;           /* Peers that get a message at the end of this step ... */
    raft_set open;          /* ... and those for which there are new entries, or room for more. */
    raft_set answered;      /* Nodes that have answered the round. */
    raft_set recovering_peers; /* Peers whose last reply says that they do not vote yet. */
    /* How often each node has lost entries, as it has reported in this term. The counts of removed
     * nodes stay, since such a node may be added again while an old reply is in flight. */
    uint64_t peer_damages[RAFT_NODES_MAX + 1];
    uint64_t round;      /* Number of the round, which all messages carry. Replies to it prove that
                          * no other leader had been elected when it began. */
    uint64_t round_us;   /* Start of the round. */
    uint64_t round_done; /* The latest round that a quorum has answered; 0: none. */
    uint64_t lease_from_us; /* Start of that round. */
    /* Pending reads. On a leader the first `reads_sent` wait for the current round and are served
     * at `reads_index`; the rest wait for the next round. On other nodes all wait for the leader's
     * reply. */
    uint8_t read_count, reads_sent;
    raft_index reads_index;
    struct {
        uint64_t handle;
        raft_index index; /* Follower: index in the leader's reply; 0: no reply yet. */
        raft_id source;   /* The node that asked: this one, or a follower. */
    } reads[RAFT_READS_MAX];
    /* Follower: the snapshot whose chunks are being received. */
    struct {
        raft_index index; /* 0: none. */
        raft_term term;
        uint64_t state, size, offset; /* `offset`: end of the received bytes. */
    } incoming;
    struct raft_snapshot snapshot;
    struct raft_session sessions[RAFT_SESSIONS_MAX]; /* The sessions after entry `commit`. */
    struct raft_progress peers[RAFT_NODES_MAX + 1];  /* Leader: the other members, by id. */
    struct raft_entry log[RAFT_LOG_MAX]; /* log[i] has the index snapshot.index + 1 + i. */
    raft_write log_write[RAFT_LOG_MAX];  /* The write that holds log[i]. Non-decreasing in i. */
    uint8_t log_verdict[RAFT_LOG_MAX];   /* enum raft_verdict, of committed entries. */
};

/* The durable state of a node. Zero-initialise it before you fill it. It is all zero for a node
 * that joins a running cluster: such a node knows no members and waits until a leader sends it the
 * log. The initial members of a new cluster all start with the same snapshot, of index 0, which
 * holds nothing but `members`. An id belongs to one disk forever: a node that lost its disk, or
 * whose disk was emptied after its removal, must rejoin with an id that was never used. Otherwise
 * the node may vote twice in a term. */
struct raft_durable {
    raft_term term;
    raft_id vote;
    const struct raft_snapshot *snapshot; /* NULL: none. Borrowed for the call. */
    uint32_t entry_count;                 /* 0..RAFT_LOG_MAX */
    const struct raft_entry *entries;     /* From snapshot.index + 1 on. Borrowed for the call. */
    /* Entries after `entries` were reported durable by RAFT_SAVED, but are now corrupt. The node
     * continues without them, as a recovering member that does not vote yet (recovery.c). The
     * corrupt entries must stay on the disk, so that another start detects them, until the first
     * write is durable; that write truncates them. An incomplete write at the end of the log that
     * was never reported is not corruption. If the snapshot is unreadable, start the node with its
     * initial snapshot and no entries. A node whose term and vote are lost, or older than the last
     * ones reported durable, must not restart with the same id. */
    bool is_damaged;
    raft_term recovering; /* Both as they were stored with term and vote. */
    uint64_t damages;
    /* A state machine that is durable by itself, such as a database, holds all entries up to this
     * index, which it stores with its data. They are not applied again. The index may be above the
     * end of the log: an entry committed by other nodes' copies need not be durable here. 0: the
     * state machine starts from the snapshot. */
    raft_index applied;
};

/* Starts a node from its durable state. REQUIRES: `durable` was written by such a node, and the
 * config is valid. The state machine starts from the snapshot, unless `applied` says that it holds
 * more. The effects only set a timer. A broken requirement that the node notices aborts the
 * process, even with NDEBUG. */
void raft_init(struct raft *r, const struct raft_config *config, const struct raft_durable *durable,
               struct raft_effects *out);

/* raft_init() with the caller's sizeof(struct raft), which depends on RAFT_LOG_MAX and
 * RAFT_SESSIONS_MAX. A caller compiled with different limits than the library would reserve the
 * wrong amount of memory, so a mismatch aborts the process. C and C++ get this check through the
 * macro; bindings in other languages should call this function. */
void raft_init_sized(struct raft *r, size_t raft_size, const struct raft_config *config,
                     const struct raft_durable *durable, struct raft_effects *out);
#ifndef raft_init /* A build may have renamed the function. */
#define raft_init(r, ...) raft_init_sized((r), sizeof(struct raft), __VA_ARGS__)
#endif

/* Handles one event. REQUIRES: the effects of earlier events have been carried out, or are being
 * carried out in order; RAFT_SAVED reports issued writes, in order. */
void raft_step(struct raft *r, const struct raft_event *event, struct raft_effects *out);

/* The entry at `index`. REQUIRES: snapshot.index < index <= last. */
const struct raft_entry *raft_entry_at(const struct raft *r, raft_index index);

/* The outcome of a committed entry (D 6.3). */
enum raft_verdict {
    RAFT_EXECUTED, /* A command changes the state machine; an entry of another type takes effect. */
    RAFT_DUPLICATE, /* A retry of the last command that its session has executed: its client gets
                     * the same reply again. */
    RAFT_EXPIRED    /* The session has expired, or has executed a command with a higher serial. The
                     * command is not executed now, and may or may not have been executed before. A
                     * client that wants several commands in flight opens a session for each. */
};
/* REQUIRES: snapshot.index < index <= commit. */
enum raft_verdict raft_verdict_at(const struct raft *r, raft_index index);

/* The number of bytes that a message uses. REQUIRES: entry_count <= RAFT_BATCH_MAX. */
uint32_t raft_message_size(const struct raft_message *m);

#ifdef __cplusplus
}
#endif

#endif
