/* host.h - connects a Raft implementation to raftsim. The SDKs and the pipe protocol mirror it.
 *
 * A shared library defines `raftsim_host`. The host calls the node with one event at a time, and
 * the node calls the host for all I/O. A node uses no threads, sockets, real files or real clocks,
 * derives random numbers from config.seed, and keeps no state outside its own object, because one
 * process runs many nodes. With threaded.h, it may use threads, globals and the C library's files.
 * Pointers are borrowed for the call, unless a comment says otherwise. A node may crash between any
 * two calls, or within pwrite(). It then gets stop(), and later start() with the files that
 * survived. "D 6.3" is a section of Ongaro's dissertation. */
#ifndef RAFTSIM_HOST_H
#define RAFTSIM_HOST_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

enum { HOST_VERSION = 1, HOST_NODE_MAX = 63, HOST_BYTES_MAX = 1 << 20 /* A packet or command. */ };
enum { HOST_VERSION_RUNTIME = 2 }; /* The version of a node that makes the calls for runtimes. */
enum { HOST_VERSION_SERVER = 3 };  /* It may also use the calls and members for servers. */
enum {
    HOST_VERSION_EXTENDED = 4
}; /* Its host_impl also has the members from more_capabilities on. */

/* A part of the node's own configuration, such as a limit or a mode, that campaigns draw by seed. All
 * nodes of a run get the same value, also after restarts. Every combination must be valid. */
enum { HOST_OPTIONS_MAX = 32, HOST_OPTION_NAME_SIZE = 40, HOST_OPTION_VALUES_MAX = 8 };
struct host_option {
    char name[HOST_OPTION_NAME_SIZE]; /* Of a-z, 0-9 and '-', and not that of a setting. */
    uint32_t count;                   /* Of the values; at least 2. */
    /* Each is below 2^32. The first is the default, and shrinking prefers earlier ones. */
    uint64_t values[HOST_OPTION_VALUES_MAX];
};

/* Sets of nodes: bit i is the node with id i. Ids start at 1, and 0 means none. `outgoing` holds
 * the old voters of a joint configuration. */
struct host_members {
    uint64_t voters, outgoing, learners;
};

struct host_config {
    const struct host_impl *impl;
    uint32_t id, node_count; /* Ids are 1..node_count. */
    uint64_t voters;         /* The first configuration. Other nodes wait until they are added. */
    uint64_t seed;           /* Differs for each run, node and restart. */
    uint64_t election_min_us, election_max_us, heartbeat_us, lease_us; /* lease_us 0: no lease. */
    uint32_t batch_max, window, chunk_max; /* Hints: entries in a packet, in flight; chunk bytes. */
    uint32_t compact_after;                /* A hint for a node that compacts by itself. */
    bool pre_vote, check_quorum;
    bool is_tracing; /* If false, labels and log lines are dropped, and need not be formatted. */
    bool is_probe; /* A throw-away copy on the durable files: it only gets status() and entry(). */
    bool file_corruption; /* Synced sectors may change in this run. Otherwise they never do. */
    /* With HOST_OPTIONS: the value of each of impl->options. */
    uint64_t options[HOST_OPTIONS_MAX];
    /* With HOST_VERSION_SERVER: a store that also has propose() may get that or read() in this run. */
    bool has_commands;
};

/* What becomes of a committed command. Only an executed one changes the state machine. All nodes
 * must execute the same entries. */
enum host_verdict {
    HOST_EXECUTED,
    HOST_DUPLICATE, /* An earlier entry has executed this command (D 6.3). */
    /* The entry is void: its session has expired, or the node discards it for another reason, such
     * as an outdated lease. This needs no sessions, and another entry may execute the command. */
    HOST_EXPIRED
};

enum host_outcome {
    /* A command was applied. A read sees all that this node has applied now, so reply at the node
     * that reads its state machine, even if another node got the request. */
    HOST_OK,
    HOST_REFUSED,  /* The request has not taken effect, and never will. */
    HOST_UNKNOWN,  /* It may still take effect. Never replying means the same. */
    HOST_BY_LEASE, /* HOST_OK for a read that relied on the leader's lease (D 6.4.1). */
    HOST_NO_SESSION
};

/* Level 3: what the receiver of a packet will rely on. A vote request promises a vote for the
 * sender. A pre-vote has the term of its candidate, not the next one. */
enum host_promise_type { HOST_PROMISE_VOTE, HOST_PROMISE_APPEND, HOST_PROMISE_PRE_VOTE };
struct host_promise {
    enum host_promise_type type;
    uint32_t candidate;               /* Of a vote or pre-vote. */
    uint64_t term, index, index_term; /* An append acknowledges the entry (index, index_term). */
};

enum host_open { HOST_CREATE = 1, HOST_EXCLUSIVE = 2, HOST_TRUNCATE = 4, HOST_APPEND = 8 };

struct host_stat {
    /* Above 0, and equal for all names of a file, also after renames and restarts. Like the number of
     * an inode, it may be given to a new file once this one is gone. */
    uint64_t id;
    uint64_t size;  /* 0 for a directory. */
    uint32_t links; /* The number of its names: 0 if it is only open, and 1 for a directory. */
    bool is_directory;
};

/* With HOST_TASKS: how to run the node's tasks, such as goroutines, during one event. A
 * stall_point from 2^30 on is the hash of a place in the code, which the node may ignore. */
struct host_schedule {
    uint32_t seed;        /* Selects among runnable tasks. 0: first in, first out. */
    uint32_t stall_point; /* The nth preemption point (a lock) of the event, from 1; 0: none. */
    uint64_t stall_us;    /* The task that reaches that point first sleeps for this long. */
};

/* A key-value store is judged only by what its clients see. It is empty at first, and keeps its own
 * state, so it never calls apply(), snapshot() or restore(). Each key must be linearizable. */
enum host_kv_type {
    HOST_KV_PUT = 1,
    HOST_KV_GET = 2,
    HOST_KV_DELETE = 4, /* It also succeeds if the key is absent. */
    HOST_KV_COMPARE_AND_SET = 8,
    HOST_KV_LOCAL_GET = 16, /* It reads the node's own copy, which may be stale. */
    /* It reports the changes of all keys with kv_event(), in the order of their revisions. It needs
     * revisions that are unique in the whole store. It lasts until any kv_reply(). */
    HOST_KV_WATCH = 32,
    /* It ends the watch with the same id, if that still runs, and gets no reply. A store that has
     * watches gets this type without declaring it. */
    HOST_KV_CANCEL = 64,
    /* It performs the operation of kv_calls that `key` names. It needs no declaration either. */
    HOST_KV_CALL = 128
};

/* Keys and values consist of a-z and 0-9. Each key starts with 'k', and each written value is unique.
 * A string that the type does not use is empty. Clients ask any node, and never repeat a request. */
enum { HOST_KV_VALUE_MIN = 8, HOST_KV_VALUE_MAX = 1 << 16, HOST_KV_CALLS_MAX = 8 };
struct host_kv_request {
    uint64_t id; /* Below 2^53. */
    enum host_kv_type type;
    const char *key; /* For a watch, this is "k", the prefix of all keys. */
    const char *value;
    const char *expected; /* Of a compare-and-set. If it is empty, the key must be absent. */
    uint64_t revision;    /* The first to watch, which may lie in the future; 0: from now on. */
};

/* Leave the fields at 0 that do not apply, or that the store does not know. */
struct host_kv_result {
    enum host_outcome outcome; /* HOST_OK, HOST_REFUSED or HOST_UNKNOWN. */
    uint32_t leader;           /* Without HOST_OK: the node to ask instead. */
    const char *error;         /* Without HOST_OK: the reason. */
    const char *value;         /* What a get has read; NULL: the key is absent. */
    size_t value_size;
    bool is_mismatch; /* With HOST_OK: a compare-and-set has found another value, and set none. */
    /* The revision of the change that this operation has made, or that wrote the value that it has read.
     * It grows with each change of a key. It is 0 for a mismatch, and for an absent key. */
    uint64_t revision;
    /* If all keys share one sequence of revisions: the newest one when the operation took effect. */
    uint64_t store_revision;
};

struct host_kv_event {
    const char *key;   /* NULL: the watch has reported all changes up to `revision`. */
    const char *value; /* NULL: the key was deleted. */
    size_t value_size;
    uint64_t revision;
};

/* What happens to the connections of a runtime that carries TCP over packets. */
enum host_tcp_fault_type {
    HOST_TCP_RESET, /* All connections with the peer are reset. */
    /* The peer's process has ended, but its kernel answers. It refuses each dial, resets each connection
     * with unread bytes, and closes the others. Later packets to it cause this fault again. */
    HOST_TCP_CLOSE,
    /* Of the present connections with the peer, the nth on which this node writes from now on loses all
     * segments in both directions. None does if that takes longer than the longest election timeout. */
    HOST_TCP_SILENCE
};
struct host_tcp_fault {
    enum host_tcp_fault_type type;
    uint32_t peer, nth;  /* `nth` counts from 1. */
    uint64_t silence_us; /* From now on; 0: for ever. */
};

/* The host of one node, valid from start() until stop(), in which it ignores all calls. */
struct host {
    uint64_t now_us; /* The node's monotonic clock at the start of the event. */
    /* `label` describes the packet in traces, and starts with its type as one word. It and
     * `promise` may be NULL. */
    void (*send)(struct host *, uint32_t to, const void *bytes, size_t size, const char *label,
                 const struct host_promise *promise);
    /* The node chooses the ids of its timers. A timer fires once; setting it again restarts it. */
    void (*set_timer)(struct host *, uint64_t timer, uint64_t delay_us);
    void (*cancel_timer)(struct host *, uint64_t timer);

    /* The host owns the state machine, which is empty after a start. Apply commands in log order,
     * one for each index and also the void ones, and skip other entries. */
    void (*apply)(struct host *, uint64_t index, const void *command, size_t size,
                  enum host_verdict);
    /* Returns the present state of the state machine, borrowed until the next snapshot(). It may have up
     * to 8 MB. A packet may exceed HOST_BYTES_MAX up to five times its size. */
    const void *(*snapshot)(struct host *, size_t *size);
    /* Replaces the state machine by a snapshot, from any node, of the log up to `index`. */
    void (*restore)(struct host *, uint64_t index, const void *bytes, size_t size);
    /* Ends a request, in any later event. `value` is the leader to ask (or 0) for HOST_REFUSED, and
     * the new session (not 0) for HOST_OK of open_session(). */
    void (*reply)(struct host *, uint64_t request, enum host_outcome, uint64_t value);

    void (*log)(struct host *, const char *text); /* Lines for traces and reports. */
    /* Reports an exception or a failed assertion; the node then returns. `kind` identifies it
     * without line numbers, and `text` has the message and, from its second line, the backtrace.
     * With HOST_FILE_ERRORS, a panic whose text has the strerror() of a file error that the node got
     * is no finding: the node stops at once, and is restarted later. */
    void (*panic)(struct host *, const char *kind, const char *text);
    void (*exit)(struct host *); /* The node stops after this event, and is restarted later. */

    /* Files. Paths are relative to the node's own directory. A result below 0 is a negated errno.
     * Unsynced changes may be lost in a crash. pwrite() may write fewer bytes than it was given. */
    int (*open)(struct host *, const char *path, uint32_t flags); /* enum host_open */
    int (*close)(struct host *, int file);
    int64_t (*pread)(struct host *, int file, void *bytes, size_t size, uint64_t offset);
    int64_t (*pwrite)(struct host *, int file, const void *bytes, size_t size, uint64_t offset);
    int64_t (*size)(struct host *, int file);
    int (*truncate)(struct host *, int file, uint64_t size);
    int (*allocate)(struct host *, int file, uint64_t size); /* Extends the file with zeros. */
    /* Blocks: later calls take effect, and events arrive, once the file and its name are durable. */
    int (*sync)(struct host *, int file);
    /* Does not block: synced(token) follows. Syncs complete in the order of the calls. */
    int (*sync_async)(struct host *, int file, uint64_t token);
    int (*sync_directory)(struct host *, const char *path); /* Blocks; "." is the node's own. */
    int (*rename)(struct host *, const char *from, const char *to);
    int (*unlink)(struct host *, const char *path); /* A file, or an empty directory. */
    int (*mkdir)(struct host *, const char *path);
    /* Copies the nth name (from 0, sorted) of a directory. Returns its length, or 0 at the end. */
    int (*list)(struct host *, const char *path, uint32_t nth, char *name, size_t size);
    int (*lock)(struct host *, int file); /* Exclusive, until close() or a crash. */

    struct host_schedule schedule; /* Of this event. */
    /* The node's wall clock at the start of the event, since 1970. It differs between nodes, and
     * jumps both ways. time(), gettimeofday() and clock_gettime() return the node's clocks, too. */
    uint64_t wall_us;
    /* No sync of this node has failed, also before its restarts. Otherwise its files may show bytes
     * that no later sync makes durable, so recovery must write them again. */
    bool all_syncs_succeeded;

    /* link() gives a file a further name, and sync() makes all its names durable.
     * sync_directory_async() ends with synced(token), in one order with sync_async(). */
    int (*stat)(struct host *, const char *path, struct host_stat *out);
    int (*fstat)(struct host *, int file, struct host_stat *out);
    int (*link)(struct host *, const char *from, const char *to);
    int (*sync_directory_async)(struct host *, const char *path, uint64_t token);

    /* The calls for runtimes that simulate an operating system, which declare HOST_VERSION_RUNTIME.
     *
     * A runtime sees which pages of its mappings have changed, but not in which order, so it writes them
     * between these two calls of one event. A kill keeps all or none of those writes, and they get no
     * injected error. To a power loss they are ordinary writes. */
    void (*begin_stores)(struct host *);
    void (*end_stores)(struct host *);
    /* These are sync() and sync_async() for the pages that hold the bytes from `start` to before `end`. */
    int (*msync)(struct host *, int file, uint64_t start, uint64_t end);
    int (*msync_async)(struct host *, int file, uint64_t start, uint64_t end, uint64_t token);
    /* Returns the seed of the hash that orders the names of a directory, or 0 if they stay sorted. */
    uint32_t (*directory_order)(struct host *);
    /* Returns true if a write to a stream may arrive in parts. */
    bool (*splits_writes)(struct host *);

    /* The calls for servers, which declare HOST_VERSION_SERVER.
     *
     * kv_reply() ends a request of kv_request(), in that event or a later one. */
    void (*kv_reply)(struct host *, uint64_t request, const struct host_kv_result *);
    void (*kv_event)(struct host *, uint64_t request, const struct host_kv_event *);
    /* Counts the result of any other operation, such as "defragment"; `error` is NULL for a success. A
     * campaign warns of an operation that never succeeded, and shows its commonest error. */
    void (*count_result)(struct host *, const char *operation, const char *error);
    /* With has_rare_stalls, a runtime reports that a task reaches a preemption point in this place: at
     * most once in an event, and ever more seldom. The task then sleeps for the returned microseconds. */
    uint64_t (*reach_place)(struct host *, const char *place);
    bool has_rare_stalls;
    /* The setting tcp-model is not `simple`, so a node with tcp_fault() does not learn of a power loss. */
    bool has_linux_tcp;
    /* Deadlines of availability now count. With has_rare_stalls, a runtime wakes its stalled tasks. With
     * has_linux_tcp, it lets keep-alive expire within a few election timeouts. */
    bool have_faults_ended;
};

enum host_role { HOST_FOLLOWER, HOST_PRE_CANDIDATE, HOST_CANDIDATE, HOST_LEADER };

/* The node's state in memory. It is all 0 on entry; fill in the fields up to the declared level. */
struct host_status {
    enum host_role role; /* Level 1, up to `term`. */
    uint32_t vote, leader;
    uint64_t term;
    uint64_t commit, base, base_term, last; /* Level 2: the log holds the entries base + 1..last. */
    struct host_members members;            /* In force; needed only with HOST_MEMBERSHIP. */
    uint32_t transfer;                      /* Level 3: the target of a leadership transfer. */
    uint64_t match[HOST_NODE_MAX + 1];      /* Level 3: a leader's match index of each peer. */
    /* Each of these is read only if the node declares its flag. */
    uint64_t next[HOST_NODE_MAX + 1]; /* HOST_NEXT_INDEXES: a leader's next index for each peer. */
    bool is_recovering;               /* HOST_RECOVERY: it has yet to get lost entries back. */
    /* HOST_DEFERRED_STATUS: a task is in the middle of a change. raftsim then ignores the other
     * fields, does not call entry(), and keeps the last status. That of a start cannot be deferred. */
    bool is_deferred;
};

/* An entry with neither a command nor voters is a no-op, or anything else that is not applied. */
struct host_entry {
    uint64_t term;
    uint64_t command; /* The id of the command. */
    /* The configuration that results from a membership change. If your entries hold differences,
     * compute this once, when the entry is appended. */
    struct host_members members;
};

enum host_capability {
    HOST_SNAPSHOTS = 1,
    HOST_MEMBERSHIP = 2, /* Needs level 2. */
    HOST_READS = 4,
    HOST_TRANSFERS = 8,
    HOST_SESSIONS = 16,
    HOST_PRE_VOTE = 32,        /* It obeys config.pre_vote, */
    HOST_CHECK_QUORUM = 64,    /* and config.check_quorum. */
    HOST_REPEATED_READS = 128, /* A pending read may be requested again, also at another node. */
    /* A leader answers a rejection or an acknowledgement by sending the next entries that the
     * follower lacks at once, not at its next heartbeat. */
    HOST_PROMPT_REPLICATION = 256,
    /* The node handles an opt-in fault (docs/reference/fault-model.md), so campaigns inject it. */
    HOST_STRICT_NAMES = 512,     /* Only sync_directory() makes a name durable. */
    HOST_GARBAGE = 1024,         /* A power loss leaves arbitrary bytes in unsynced writes. */
    HOST_FILE_ERRORS = 2048,     /* File calls fail, and the disk fills up. */
    HOST_FILE_CORRUPTION = 4096, /* Synced sectors change while the node is down. */
    /* A leader's next index for a peer is always above its match index, and status() reports it.
     * Needs level 3. */
    HOST_NEXT_INDEXES = 8192,
    /* The node handles each packet in the event that delivers it. A follower that sends to its
     * leader in such an event, even a rejection, has reset its election timer, and the leader
     * counts that packet as contact (5.2, D 6.2). Needs level 2. With HOST_TASKS, this is required
     * only while none of its tasks is stalled or waits for a sync. */
    HOST_TIMER_RESETS = 16384,
    /* After file corruption, the node may start with its term and vote, but without some entries.
     * It then reports is_recovering, also after restarts, and takes no part in elections until it
     * durably holds all entries that were committed with its lost copies. Needs level 2. */
    HOST_RECOVERY = 32768,
    /* With config.check_quorum, a leader whose syncs do not complete steps down or blocks, so the
     * others make progress although its disk hangs for ever. */
    HOST_HUNG_DISKS = 65536,
    HOST_OPTIONS = 131072, /* It has `options`, and obeys config.options. */
    /* It calls stat(), fstat(), link() or sync_directory_async(), which also work without this. */
    HOST_EXTENDED_FILES = 262144,
    /* A node that stays up ends every request of that kind in bounded time, in any role and also if
     * the leader changes: with a reply, which may be HOST_REFUSED or HOST_UNKNOWN. This includes
     * transfers and changes. A node that is cut off from the others may wait until it is back. */
    HOST_ENDS_COMMANDS = 1 << 19,
    HOST_ENDS_READS = 1 << 20,
    HOST_ENDS_TRANSFERS = 1 << 21,
    HOST_ENDS_CHANGES = 1 << 22,
    /* A leader repairs a follower that returns under its id with an empty disk. Campaigns wipe one
     * follower at a time, and only when the others hold all that it has promised. With HOST_RECOVERY,
     * a node that reports is_recovering after a wipe also loses entries that the others lack. A first
     * voter was wiped if it starts with an empty disk and now_us > 0. Needs level 2. */
    HOST_WIPES = 1 << 23,
    HOST_DISCONNECTS = 1 << 24, /* It has disconnected(). */
    HOST_SHUTDOWNS = 1 << 25,   /* It has shutdown(). */
    /* Reads of a file may fail until the node restarts, so a node that needs the file exits or
     * replaces it. Needs HOST_FILE_ERRORS. */
    HOST_LASTING_ERRORS = 1 << 26,
    /* pread() and snapshot() may block the node for a time that grows with their size. A leader stays
     * live if an event reads at most a chunk and a window of entries for each node. */
    HOST_SLOW_READS = 1 << 27,
    /* The reply to a served read has its read index (D 6.4) as `value`, or 0 if that is not known. */
    HOST_READ_INDEXES = 1 << 28,
    /* The node executes each command at most once, even without a session. This matters only with
     * HOST_FORWARDS, where a duplicated packet may otherwise cause a second execution. */
    HOST_AT_MOST_ONCE = 1 << 29
};
enum host_requirement {
    /* Packets are neither reordered nor duplicated, as with TCP. But there are no connections: a
     * reply to a request from before a restart reaches the restarted node, so drop it if your
     * transport would. */
    HOST_ORDERED_LINKS = 1,
    HOST_FRESH_IDS = 2,      /* A removed node never rejoins under its id. */
    HOST_TWO_VOTERS = 4,     /* The cluster never has a single voter. */
    HOST_EQUAL_OPTIONS = 8,  /* check_quorum is on everywhere. */
    HOST_NO_POWER_LOSS = 16, /* Only processes crash, so unsynced writes survive. */
    HOST_NO_CRASHES = 32,    /* Nodes never crash or restart, so they need not store anything. */
    /* Each of these two implies HOST_PRE_VOTE. */
    HOST_EQUAL_PRE_VOTE = 64,   /* config.pre_vote is the same at all nodes, throughout a run. */
    HOST_ALWAYS_PRE_VOTE = 128, /* config.pre_vote is always true: the node cannot disable it. */
    /* No crash interrupts the file calls of a start() on an empty disk. That call must still make what
     * it creates durable, by syncs that block. */
    HOST_NO_CREATION_CRASH = 256,
    /* Faults and the operator wait until a command is acknowledged, and every voter has applied one. */
    HOST_SETUP_PHASE = 512
};
enum host_variation {
    HOST_MEMBERS_ON_APPLY = 1, /* A configuration takes effect when applied, not when appended. */
    HOST_FORWARDS = 2, /* Proposals travel between nodes, and may be reordered or duplicated. */
    HOST_RELAYS = 4,   /* Heartbeats travel through followers. */
    HOST_TASKS = 8,    /* The node runs concurrent tasks, and obeys host.schedule. */
    /* Each of these two needs HOST_TASKS. */
    HOST_DEFERRED_STATUS = 16, /* status() may set is_deferred. */
    HOST_STALL_POINTS = 32,    /* It has `stall_points`. */
    HOST_FIRST_INDEX = 64,     /* It has `first_index`. */
    /* status() does not know the commit index. It leaves `commit` at 0, or gives any lower bound, and
     * raftsim infers the rest from what the node applies. Needs level 2. */
    HOST_UNKNOWN_COMMIT = 128
};

struct host_impl {
    uint32_t version; /* HOST_VERSION */
    uint32_t level;   /* Reported: 0 only the calls above, 1 the role, 2 the log, 3 replication. */
    uint32_t capabilities, requirements, variations;
    uint32_t command_max; /* The size of the largest command to propose; 0: 64 bytes. */
    /* A node with fixed timeouts declares them, and faults are scaled to fit. 0: it uses config. */
    uint64_t election_min_us, election_max_us, heartbeat_us;
    /* Quorum sizes by the number of voters; 0: a majority. */
    uint8_t election_quorum[HOST_NODE_MAX + 1], commit_quorum[HOST_NODE_MAX + 1];

    void *(*start)(struct host *, const struct host_config *); /* Returns the node. */
    void (*stop)(void *node);                                  /* Frees it. */
    void (*receive)(void *node, uint32_t from, const void *bytes, size_t size);
    void (*timer)(void *node, uint64_t timer);
    /* A command starts with three little-endian 64-bit numbers: its id, which is also that of the
     * request and is below 2^53; its session, or 0; and its serial number in that session. A
     * serial number may arrive after a higher one, and is then no duplicate. */
    void (*propose)(void *node, uint64_t request, const void *command, size_t size);

    /* The others may be NULL, unless the level, a capability or sync_async() needs them. */
    void (*status)(void *node, struct host_status *out); /* Level 1; called after every event. */
    void (*entry)(void *node, uint64_t index, struct host_entry *out); /* Level 2. */
    void (*synced)(void *node, uint64_t token); /* This sync and all earlier ones are complete. */
    void (*compact)(void *node); /* HOST_SNAPSHOTS: take a snapshot now, if that is possible. */
    void (*read)(void *node, uint64_t request);
    void (*open_session)(void *node, uint64_t request);
    /* These two need a reply only if they are refused. `wanted` has no outgoing voters. */
    void (*change)(void *node, uint64_t request, const struct host_members *wanted, bool is_joint);
    void (*transfer)(void *node, uint64_t request, uint32_t target);
    /* Returns lines that say where the node's tasks wait, for the report of a liveness failure. It
     * must not call the host. The text is borrowed until the next call. */
    const char *(*stacks)(void *node);

    struct host_option options[HOST_OPTIONS_MAX]; /* HOST_OPTIONS. Unused elements are all 0. */
    /* HOST_STALL_POINTS: how many preemption points of one event can be stalled, from 32 to 4096.
     * Otherwise these are the first 32. */
    uint32_t stall_points;

    /* HOST_DISCONNECTS: the connection to that peer was reset, or a send to it has failed. Packets
     * that the two have sent each other so far may be lost, or still arrive. The next send connects
     * again. A peer's crash or start is always reported, and other losses only sometimes. */
    void (*disconnected)(void *node, uint32_t peer);
    /* HOST_SHUTDOWNS: the operator stops the node cleanly. It calls exit() in this or a later event,
     * and gets events as usual until then. During faults, it is killed after four election timeouts. After them,
     * it must exit, even if it is cut off. Unsynced writes may still be lost. */
    void (*shutdown)(void *node);
    /* HOST_FIRST_INDEX: the index of the first entry of a new cluster, from 1 to 2^52. An empty log
     * then has base = last = commit = first_index - 1, and base_term = 0. State machines get the same
     * indexes. */
    uint64_t first_index;

    /* The members for servers, which need HOST_VERSION_SERVER. A node with kv_types is a key-value store,
     * and has level 0 and no sessions. Clients call only its kv_request(), so propose() may be NULL. */
    uint32_t kv_types;     /* A set of enum host_kv_type, with at least put and get. */
    uint32_t kv_value_max; /* The longest value, within HOST_KV_VALUE_MIN and _MAX; 0: 64 bytes. */
    void (*kv_request)(void *node, const struct host_kv_request *);
    /* Optional, at level 0: returns the leader that the node has last heard of, or 0. It may also set
     * `term` to the term in which that node has won. Unlike a status, the answer may be outdated. It is
     * asked for after every event, and must not call the host. */
    uint32_t (*leader)(void *node, uint64_t *term);
    /* With HOST_DISCONNECTS, a node that has this function gets it instead of disconnected(). */
    void (*tcp_fault)(void *node, const struct host_tcp_fault *);

    /* These need HOST_VERSION_EXTENDED. */
    uint64_t more_capabilities; /* For flags beyond the 32 of `capabilities`. None is defined. */
    /* A store's own operations, such as "compact", with names as for options. Clients call them during faults,
     * but one that has the name of an option only if that is not 0. None may change a key that starts with 'k'.
     * One named "checksum" may return the node's applied index as `revision`, and as `value` a hash of its state at
     * that index, in printable text. Equal indexes must then have equal hashes. */
    char kv_calls[HOST_KV_CALLS_MAX][HOST_OPTION_NAME_SIZE];
};

extern __attribute__((visibility("default"))) const struct host_impl raftsim_host;

#ifdef __cplusplus
}
#endif

#endif
