/* coverage_point.h - coverage points: events that should happen in some runs of a campaign. A campaign
 * in which they never happen proves nothing. cluster_cover() counts them. */
#ifndef COVERAGE_POINT_H
#define COVERAGE_POINT_H

/* What a campaign must have to reach a point, and to see it. */
enum point_need {
    POINT_LEADERS = 1 << 0, /* Level 1, or a decoder. */
    POINT_ROLES = 1 << 1,
    POINT_LOGS = 1 << 2,
    POINT_EFFECTS =
        1 << 3, /* The simulator carries out its writes and sends, and knows what they hold. */
    POINT_COMMANDS = 1 << 4, /* The node is no store. */
    POINT_CHANGES = 1 << 5,
    POINT_TRANSFERS = 1 << 6,
    POINT_READS = 1 << 7,
    POINT_SESSIONS = 1 << 8,
    POINT_SNAPSHOTS = 1 << 9,
    POINT_RECOVERY = 1 << 10, /* The node recovers from corruption. */
    POINT_CRASHES = 1 << 11,
    POINT_PEER = 1 << 12,       /* A single node sends no packet. */
    POINT_SPARE_VOTER = 1 << 13 /* Two nodes commit nothing while one is away. */
};

/* ROW(point, name, needs). The names are keys of the JSON summary and of stored shard results. */
/* clang-format off */
#define COVERAGE_POINT_ROWS(ROW) \
    ROW(ELECTION, "election won", POINT_LEADERS) \
    ROW(SPLIT_VOTE, "split vote", POINT_ROLES) /* A candidate times out and tries again. */ \
    ROW(DEPOSED, "leader deposed", POINT_ROLES | POINT_PEER) \
    ROW(TWO_LEADERS, "two leaders at once", POINT_ROLES) /* An older leader still leads. */ \
    ROW(COMMIT, "commit advanced", POINT_LOGS) \
    ROW(OLD_TERM, "old-term entry committed", POINT_LOGS) \
    ROW(TRUNCATED, "conflict truncated", POINT_LOGS | POINT_PEER) /* A follower drops entries. */ \
    ROW(SNAPSHOT_TAKEN, "snapshot taken", POINT_COMMANDS | POINT_SNAPSHOTS) \
    ROW(SNAPSHOT_LATE, "snapshot of an earlier state", POINT_EFFECTS) /* More was applied meanwhile. */ \
    ROW(SNAPSHOT_INSTALLED, "snapshot installed", POINT_SNAPSHOTS | POINT_SPARE_VOTER) \
    ROW(ACKNOWLEDGED, "command acknowledged", 0) \
    ROW(REFUSED, "command refused", 0) \
    ROW(UNHEARD, "command unheard", 0) /* The node is down or paused. */ \
    ROW(CRASH, "crash", POINT_CRASHES) \
    ROW(CRASH_BEFORE_SAVE, "crash before save", POINT_CRASHES) \
    ROW(CRASH_BEFORE_SEND, "crash between save and send", POINT_CRASHES) \
    ROW(CRASH_MIDST_SEND, "crash between two sends", POINT_EFFECTS | POINT_CRASHES) \
    ROW(CRASH_BEFORE_APPLY, "crash before apply", POINT_COMMANDS | POINT_CRASHES) \
    ROW(CRASH_BEFORE_ANSWER, "crash before answer", POINT_CRASHES) \
    ROW(CRASH_AFTER_STEP, "crash after a step", POINT_CRASHES) \
    ROW(WRITE_LOST, "write lost in a crash", POINT_CRASHES) \
    ROW(WRITE_KEPT, "write kept in a crash", POINT_CRASHES) \
    ROW(SYNC_PART, "sync of a part", 0) /* Later writes are still pending. */ \
    ROW(HELD_LOST, "held packet lost in a crash", POINT_EFFECTS | POINT_CRASHES) \
    ROW(PAUSE, "pause", 0) \
    ROW(CLIENTS_PAUSE, "clients pause", 0) \
    ROW(LOSS, "packet lost", POINT_PEER) \
    ROW(DUPLICATE, "packet duplicated", 0) \
    ROW(DELAY, "packet delayed", POINT_PEER) \
    ROW(DROP_CUT, "packet dropped at a cut link", POINT_PEER) \
    ROW(DROP_DEAD, "packet dropped at a dead node", 0) \
    /* The shapes of partitions, in the order of enum partition_shape. */ \
    ROW(HALVES, "partition: halves", 0) \
    ROW(MINORITY, "partition: minority", 0) \
    ROW(ISOLATE, "partition: isolate", 0) \
    ROW(BRIDGE, "partition: bridge", 0) \
    ROW(RING, "partition: ring", 0) \
    ROW(LINK, "partition: link", 0) \
    ROW(MUTE, "partition: mute", 0) \
    ROW(ONE_WAY, "partition: one-way", 0) \
    ROW(HEAL, "partition healed", POINT_PEER) \
    ROW(PREVOTE, "pre-vote begun", POINT_ROLES) \
    ROW(QUORUM_LOST, "quorum lost", POINT_ROLES) /* A leader that hears no quorum steps down. */ \
    ROW(OUTSIDER_CANDIDATE, "candidate outside its configuration", POINT_ROLES | POINT_CHANGES) \
    ROW(TRANSFER, "transfer begun", POINT_ROLES | POINT_TRANSFERS) \
    ROW(TRANSFER_DONE, "transfer done", POINT_ROLES | POINT_TRANSFERS) /* The target wins its election. */ \
    ROW(TRANSFER_GIVEN_UP, "transfer given up", POINT_ROLES | POINT_TRANSFERS) \
    ROW(CHANGE, "configuration appended", POINT_LOGS | POINT_CHANGES) \
    ROW(CHANGE_JOINT, "joint configuration appended", POINT_LOGS | POINT_CHANGES) \
    ROW(JOINT_LEFT, "joint configuration left", POINT_LOGS | POINT_CHANGES) \
    ROW(CHANGE_ROLLED_BACK, "configuration rolled back", POINT_LOGS | POINT_CHANGES) /* Its entry is truncated. */ \
    ROW(CHANGE_REFUSED, "change refused", POINT_ROLES | POINT_CHANGES) \
    ROW(LEARNER, "configuration with learners", POINT_LOGS | POINT_CHANGES) \
    ROW(LEADER_REMOVED, "leader removed itself", POINT_LOGS | POINT_CHANGES) \
    ROW(RETIRED, "removed node retired", POINT_ROLES | POINT_CHANGES) /* It is shut down in the liveness phase. */ \
    ROW(CHUNK, "later chunk received", POINT_EFFECTS) \
    ROW(SNAPSHOT_RESUMED, "snapshot resumed by another leader", POINT_EFFECTS) \
    ROW(SESSION_OPENED, "session opened", POINT_SESSIONS) \
    ROW(SESSION_EXPIRED, "command of an expired session", POINT_SESSIONS) \
    ROW(DUPLICATE_COMMAND, "duplicate command", POINT_SESSIONS) \
    ROW(RETRY, "operation retried", POINT_SESSIONS) /* The client got no answer. */ \
    ROW(READ_SERVED, "read served", POINT_READS) \
    ROW(READ_LEASE, "read served by a lease", POINT_READS | POINT_COMMANDS) \
    ROW(READ_FOLLOWER, "read served by a follower", POINT_READS | POINT_COMMANDS) \
    ROW(READ_REFUSED, "read refused", POINT_READS | POINT_COMMANDS) \
    ROW(READ_REPEATED, "read repeated", POINT_READS | POINT_COMMANDS) /* The read keeps its number. */ \
    ROW(HANG, "disk hangs", 0) \
    ROW(WRITE_FAILED, "write fails", 0) \
    ROW(DISK_FULL, "disk full", 0) \
    ROW(WRITE_TORN, "torn write in a crash", POINT_CRASHES) /* A write is lost; a later one survives. */ \
    ROW(STORE, "store above the snapshot", POINT_EFFECTS) /* A state machine is durable by itself. */ \
    ROW(STORE_AHEAD, "store ahead of its log", POINT_EFFECTS) \
    ROW(CORRUPTED, "durable entries damaged", POINT_RECOVERY) \
    ROW(SNAPSHOT_LOST, "snapshot damaged", POINT_EFFECTS | POINT_RECOVERY) /* All entries are lost with it. */ \
    ROW(RECOVERED, "recovered from damage", POINT_ROLES | POINT_RECOVERY) /* The node votes again. */ \
    ROW(UNRECOVERABLE, "term and vote damaged", POINT_RECOVERY) \
    ROW(STOPPED, "node stopped for good", 0) \
    ROW(RETURNED, "stopped node started again", 0) \
    ROW(RENEWED, "removed machine under a new id", POINT_ROLES | POINT_CHANGES) \
    ROW(REPLACED, "replacement of a node that is gone", POINT_ROLES | POINT_CHANGES) \
    /* Faults at critical moments, in the order of enum moment. */ \
    ROW(MOMENT_OFFICE, "fault as a leader takes office", POINT_ROLES) \
    ROW(MOMENT_TRANSFER, "fault as a transfer begins", POINT_ROLES | POINT_TRANSFERS) \
    ROW(MOMENT_CHANGE, "fault as a configuration is appended", POINT_LOGS | POINT_CHANGES) \
    ROW(MOMENT_INSTALL, "fault as a snapshot is received", POINT_LOGS | POINT_SNAPSHOTS) \
    ROW(MOMENT_MINORITY, "fault as an entry is appended", 0) \
    ROW(MOMENT_SYNCED, "fault as a follower has synced", 0) \
    ROW(SUCCESSION, "leader is cut off as its successor starts", POINT_LOGS) \
    ROW(RESTART_VOTERS, "voters restart during an election", POINT_ROLES) \
    ROW(ECHO, "old packet duplicated during a read", POINT_ROLES | POINT_READS) \
    ROW(EXPEDITED, "late packet at a new leader", POINT_ROLES) \
    ROW(REDIRECT, "clients rush to a new leader", POINT_ROLES) \
    ROW(REELECT, "deposed leader times out first", POINT_LOGS) \
    ROW(LONG_ISOLATION, "long isolation", 0) \
    ROW(ISOLATION_SHIFTED, "isolation of another outgoing voter", POINT_LOGS | POINT_CHANGES) \
    ROW(EARLY_SNAPSHOT, "snapshot offered early", POINT_COMMANDS | POINT_SNAPSHOTS) \
    ROW(REPLIES_HELD, "replies held back", POINT_ROLES) \
    ROW(IDLE, "liveness phase without clients", POINT_ROLES) \
    ROW(PARTIAL_LIVE_QUORUM, "calm with nodes outside the core", 0) \
    ROW(OUTSIDE_LINKED, "calm with a node on one link", 0) \
    ROW(OUTSIDE_HUNG, "calm with a disk that hangs", 0) \
    ROW(STAY, "leader stays when all is calm", POINT_ROLES) /* The end of GOAL_STAY. */ \
    ROW(FINAL_TRANSFER, "handover when all is calm", POINT_ROLES | POINT_TRANSFERS) /* The end of GOAL_TRANSFER. */ \
    ROW(FINAL_RESTART, "follower restarted under a stable leader", POINT_ROLES) \
    ROW(FINAL_REMOVAL, "voter removed in the liveness phase", POINT_LOGS | POINT_CHANGES) \
    ROW(FINAL_SLOW_DISK, "slow disk under a stable leader", POINT_ROLES) \
    ROW(FINAL_ROUND, "leader disturbed in the liveness phase", POINT_ROLES) \
    ROW(FINAL_RETURN, "member returned in the liveness phase", POINT_ROLES) \
    ROW(ADVERSARY, "run of the adversary", 0) \
    /* Moves of the adversary that no fault has disturbed, and those with their intended effect. */ \
    ROW(MOVE_ELECT, "move elect", POINT_ROLES) \
    ROW(MOVE_ELECT_DONE, "move elect: elected", POINT_ROLES) \
    ROW(MOVE_STAND, "move stand", POINT_ROLES) \
    ROW(MOVE_STAND_DONE, "move stand: asked for votes", POINT_ROLES) \
    ROW(MOVE_WRITE, "move write", POINT_LOGS) \
    ROW(MOVE_WRITE_DONE, "move write: replicated", POINT_LOGS) \
    ROW(MOVE_HEARTBEAT, "move heartbeat", POINT_ROLES) \
    ROW(MOVE_HEARTBEAT_DONE, "move heartbeat: replicated", POINT_ROLES) \
    ROW(MOVE_READ, "move read", POINT_ROLES | POINT_READS) \
    ROW(MOVE_READ_DONE, "move read: answered", POINT_ROLES | POINT_READS) \
    ROW(MOVE_CHANGE, "move change", POINT_LOGS | POINT_CHANGES) \
    ROW(MOVE_CHANGE_DONE, "move change: appended", POINT_LOGS | POINT_CHANGES) \
    ROW(MOVE_TRANSFER, "move transfer", POINT_ROLES | POINT_TRANSFERS) \
    ROW(MOVE_TRANSFER_DONE, "move transfer: elected", POINT_ROLES | POINT_TRANSFERS) \
    ROW(MOVE_COMPACT, "move compact", POINT_LOGS | POINT_SNAPSHOTS) \
    ROW(MOVE_COMPACT_DONE, "move compact: compacted", POINT_LOGS | POINT_SNAPSHOTS) \
    ROW(MOVE_RESTART, "move restart", 0) \
    ROW(MOVE_RESTART_DONE, "move restart: started", 0) \
    ROW(SPLIT_CRASH, "crash between the writes for a packet", POINT_ROLES | POINT_CRASHES) \
    ROW(WARM_UP_AWAY, "follower down during a warm-up", 0) \
    ROW(WARM_UP, "warm-up completed", 0) \
    /* States at the limits. */ \
    ROW(LOG_NEARLY_FULL, "log more than 3/4 full", POINT_EFFECTS) \
    ROW(FALLEN_LEADERS, "8 leaders in a row without a commit", POINT_LOGS) \
    ROW(HIGH_ID, "leader with an id above 31", POINT_ROLES | POINT_CHANGES) \
    ROW(CORRUPTED_AGAIN, "several corruptions of one disk", POINT_RECOVERY) \
    ROW(CORRUPTED_UNWRITTEN, "corruption before a first write", POINT_EFFECTS | POINT_RECOVERY) /* After a restart from corruption. */ \
    /* Attempts to use a capability that a correct node should honor (capability.h). */ \
    ROW(TRY_CHANGE, "idle leader asked for a change", POINT_ROLES | POINT_CHANGES) \
    ROW(TRY_TRANSFER, "leader asked to transfer", POINT_ROLES | POINT_TRANSFERS) \
    ROW(TRY_READ, "leader asked for a read", POINT_ROLES | POINT_READS) \
    ROW(TRY_SESSION, "leader asked for a session", POINT_ROLES | POINT_SESSIONS) \
    ROW(TRY_PRE_VOTE, "election timeout with pre-vote", POINT_ROLES) \
    ROW(TRY_CHECK_QUORUM, "leader cut off with check-quorum", POINT_ROLES) \
    ROW(TRY_SNAPSHOT, "node asked for a snapshot", POINT_COMMANDS | POINT_SNAPSHOTS) \
    ROW(TRY_RECOVERY, "recovering node hears a leader", POINT_ROLES | POINT_RECOVERY) \
    /* Only some nodes have these points, so a campaign is complete without them. */ \
    ROW(FULL_STORE_READ, "full store read after its restart", POINT_CRASHES) /* The store was first asked to compact. */ \
    ROW(HOT_KEY, "key written 256 times", 0) \
    ROW(SILENCE, "connection silenced", POINT_PEER) \
    ROW(LONG_OUTAGE, "outage of minutes", POINT_PEER) \
    ROW(LATE_VOTE, "late reply in a later candidacy", POINT_PEER) \
    ROW(LATE_ACKNOWLEDGEMENT, "late reply in a later leadership", POINT_PEER) \
    ROW(PAIR, "pair of crashes", 0) /* The second crash has lost a write. */ \
    ROW(PAIR_QUORUM, "quorum needs a pair's victim", 0) /* The victim had acknowledged a write. */ \
    ROW(RECOVERY_INTERRUPTED, "recovery interrupted", 0) \
    ROW(SPLIT_ELECTED, "elected after a split write", 0) \
    ROW(SPLIT_CHANGE_ELECTED, "elected after a split change", 0) \
    ROW(SNAPSHOT_SENT, "snapshot sent", 0) \
    ROW(RIVAL, "two candidates of one term", 0) \
    ROW(VOTER_CRASH, "crash just after a vote", 0) \
    ROW(MEMBER_REPLACED, "member replaced", 0) \
    ROW(NEW_MEMBER_LEADS, "new member leads a node that was away", 0) \
    ROW(NEW_MEMBER_ELECTED, "new member elected", 0) \
    ROW(FILE_ERROR, "node gets a file error", 0) \
    /* A correct node has none of these, so they are only counted. */ \
    ROW(SHUTDOWN_KILLED, "shutdown had to be killed", 0)
/* clang-format on */

#define COVERAGE_POINT_ID(point, name, needs) COVERAGE_##point,
enum coverage_point { COVERAGE_POINT_ROWS(COVERAGE_POINT_ID) COVERAGE_POINT_COUNT };
constexpr int COVERAGE_WANTED_COUNT = COVERAGE_FULL_STORE_READ;

const char *coverage_point_name(enum coverage_point event);
/* Returns the text for users, which differs from the name where that has an outdated term. */
const char *coverage_point_label(enum coverage_point event);
/* Returns a set of enum point_need. */
unsigned coverage_point_needs(enum coverage_point event);

#endif
