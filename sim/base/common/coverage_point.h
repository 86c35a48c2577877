/* coverage_point.h - coverage points: events that should happen in some runs of a campaign. A campaign
 * in which they never happen proves nothing. cluster_cover() counts them. */
#ifndef COVERAGE_POINT_H
#define COVERAGE_POINT_H

/* ROW(point, name). The names are keys of the JSON summary and of stored shard results. */
/* clang-format off */
#define COVERAGE_POINT_ROWS(ROW) \
    ROW(ELECTION, "election won") \
    ROW(SPLIT_VOTE, "split vote") /* A candidate times out and tries again. */ \
    ROW(DEPOSED, "leader deposed") \
    ROW(TWO_LEADERS, "two leaders at once") /* An older leader still leads. */ \
    ROW(COMMIT, "commit advanced") \
    ROW(OLD_TERM, "old-term entry committed") \
    ROW(TRUNCATED, "conflict truncated") /* A follower drops entries. */ \
    ROW(SNAPSHOT_TAKEN, "snapshot taken") \
    ROW(SNAPSHOT_LATE, "snapshot of an earlier state") /* More was applied meanwhile. */ \
    ROW(SNAPSHOT_INSTALLED, "snapshot installed") \
    ROW(ACKNOWLEDGED, "command acknowledged") \
    ROW(REFUSED, "command refused") \
    ROW(UNHEARD, "command unheard") /* The node is down or paused. */ \
    ROW(CRASH, "crash") \
    ROW(CRASH_BEFORE_SAVE, "crash before save") \
    ROW(CRASH_BEFORE_SEND, "crash between save and send") \
    ROW(CRASH_MIDST_SEND, "crash between two sends") \
    ROW(CRASH_BEFORE_APPLY, "crash before apply") \
    ROW(CRASH_BEFORE_ANSWER, "crash before answer") \
    ROW(CRASH_AFTER_STEP, "crash after a step") \
    ROW(WRITE_LOST, "write lost in a crash") \
    ROW(WRITE_KEPT, "write kept in a crash") \
    ROW(SYNC_PART, "sync of a part") /* Later writes are still pending. */ \
    ROW(HELD_LOST, "held packet lost in a crash") \
    ROW(PAUSE, "pause") \
    ROW(CLIENTS_PAUSE, "clients pause") \
    ROW(LOSS, "packet lost") \
    ROW(DUPLICATE, "packet duplicated") \
    ROW(DELAY, "packet delayed") \
    ROW(DROP_CUT, "packet dropped at a cut link") \
    ROW(DROP_DEAD, "packet dropped at a dead node") \
    /* The shapes of partitions, in the order of enum partition_shape. */ \
    ROW(HALVES, "partition: halves") \
    ROW(MINORITY, "partition: minority") \
    ROW(ISOLATE, "partition: isolate") \
    ROW(BRIDGE, "partition: bridge") \
    ROW(RING, "partition: ring") \
    ROW(LINK, "partition: link") \
    ROW(MUTE, "partition: mute") \
    ROW(ONE_WAY, "partition: one-way") \
    ROW(HEAL, "partition healed") \
    ROW(PREVOTE, "pre-vote begun") \
    ROW(QUORUM_LOST, "quorum lost") /* A leader that hears no quorum steps down. */ \
    ROW(OUTSIDER_CANDIDATE, "candidate outside its configuration") \
    ROW(TRANSFER, "transfer begun") \
    ROW(TRANSFER_DONE, "transfer done") /* The target wins its election. */ \
    ROW(TRANSFER_GIVEN_UP, "transfer given up") \
    ROW(CHANGE, "configuration appended") \
    ROW(CHANGE_JOINT, "joint configuration appended") \
    ROW(JOINT_LEFT, "joint configuration left") \
    ROW(CHANGE_ROLLED_BACK, "configuration rolled back") /* Its entry is truncated. */ \
    ROW(CHANGE_REFUSED, "change refused") \
    ROW(LEARNER, "configuration with learners") \
    ROW(LEADER_REMOVED, "leader removed itself") \
    ROW(RETIRED, "removed node retired") /* It is shut down in the liveness phase. */ \
    ROW(CHUNK, "later chunk received") \
    ROW(SNAPSHOT_RESUMED, "snapshot resumed by another leader") \
    ROW(SESSION_OPENED, "session opened") \
    ROW(SESSION_EXPIRED, "command of an expired session") \
    ROW(DUPLICATE_COMMAND, "duplicate command") \
    ROW(RETRY, "operation retried") /* The client got no answer. */ \
    ROW(READ_SERVED, "read served") \
    ROW(READ_LEASE, "read served by a lease") \
    ROW(READ_FOLLOWER, "read served by a follower") \
    ROW(READ_REFUSED, "read refused") \
    ROW(READ_REPEATED, "read repeated") /* The read keeps its number. */ \
    ROW(HANG, "disk hangs") \
    ROW(WRITE_FAILED, "write fails") \
    ROW(DISK_FULL, "disk full") \
    ROW(WRITE_TORN, "torn write in a crash") /* A write is lost; a later one survives. */ \
    ROW(STORE, "store above the snapshot")   /* A state machine is durable by itself. */ \
    ROW(STORE_AHEAD, "store ahead of its log") \
    ROW(CORRUPTED, "durable entries damaged") \
    ROW(SNAPSHOT_LOST, "snapshot damaged")  /* All entries are lost with it. */ \
    ROW(RECOVERED, "recovered from damage") /* The node votes again. */ \
    ROW(UNRECOVERABLE, "term and vote damaged") \
    ROW(STOPPED, "node stopped for good") \
    ROW(RETURNED, "stopped node started again") \
    ROW(RENEWED, "removed machine under a new id") \
    ROW(REPLACED, "replacement of a node that is gone") \
    /* Faults at critical moments, in the order of enum moment. */ \
    ROW(MOMENT_OFFICE, "fault as a leader takes office") \
    ROW(MOMENT_TRANSFER, "fault as a transfer begins") \
    ROW(MOMENT_CHANGE, "fault as a configuration is appended") \
    ROW(MOMENT_INSTALL, "fault as a snapshot is received") \
    ROW(MOMENT_MINORITY, "fault as an entry is appended") \
    ROW(MOMENT_SYNCED, "fault as a follower has synced") \
    ROW(SUCCESSION, "leader is cut off as its successor starts") \
    ROW(RESTART_VOTERS, "voters restart during an election") \
    ROW(ECHO, "old packet duplicated during a read") \
    ROW(EXPEDITED, "late packet at a new leader") \
    ROW(REDIRECT, "clients rush to a new leader") \
    ROW(REELECT, "deposed leader times out first") \
    ROW(LONG_ISOLATION, "long isolation") \
    ROW(ISOLATION_SHIFTED, "isolation of another outgoing voter") \
    ROW(EARLY_SNAPSHOT, "snapshot offered early") \
    ROW(REPLIES_HELD, "replies held back") \
    ROW(IDLE, "liveness phase without clients") \
    ROW(PARTIAL_LIVE_QUORUM, "calm with nodes outside the core") \
    ROW(OUTSIDE_LINKED, "calm with a node on one link") \
    ROW(OUTSIDE_HUNG, "calm with a disk that hangs") \
    ROW(STAY, "leader stays when all is calm")       /* The end of GOAL_STAY. */ \
    ROW(FINAL_TRANSFER, "handover when all is calm") /* The end of GOAL_TRANSFER. */ \
    ROW(FINAL_RESTART, "follower restarted under a stable leader") \
    ROW(FINAL_REMOVAL, "voter removed in the liveness phase") \
    ROW(FINAL_SLOW_DISK, "slow disk under a stable leader") \
    ROW(FINAL_ROUND, "leader disturbed in the liveness phase") \
    ROW(FINAL_RETURN, "member returned in the liveness phase") \
    ROW(ADVERSARY, "run of the adversary") \
    /* Moves of the adversary that no fault has disturbed, and those with their intended effect. */ \
    ROW(MOVE_ELECT, "move elect") \
    ROW(MOVE_ELECT_DONE, "move elect: elected") \
    ROW(MOVE_STAND, "move stand") \
    ROW(MOVE_STAND_DONE, "move stand: asked for votes") \
    ROW(MOVE_WRITE, "move write") \
    ROW(MOVE_WRITE_DONE, "move write: replicated") \
    ROW(MOVE_HEARTBEAT, "move heartbeat") \
    ROW(MOVE_HEARTBEAT_DONE, "move heartbeat: replicated") \
    ROW(MOVE_READ, "move read") \
    ROW(MOVE_READ_DONE, "move read: answered") \
    ROW(MOVE_CHANGE, "move change") \
    ROW(MOVE_CHANGE_DONE, "move change: appended") \
    ROW(MOVE_TRANSFER, "move transfer") \
    ROW(MOVE_TRANSFER_DONE, "move transfer: elected") \
    ROW(MOVE_COMPACT, "move compact") \
    ROW(MOVE_COMPACT_DONE, "move compact: compacted") \
    ROW(MOVE_RESTART, "move restart") \
    ROW(MOVE_RESTART_DONE, "move restart: started") \
    ROW(SPLIT_CRASH, "crash between the writes for a packet") \
    ROW(WARM_UP_AWAY, "follower down during a warm-up") \
    ROW(WARM_UP, "warm-up completed") \
    /* States at the limits. */ \
    ROW(LOG_NEARLY_FULL, "log more than 3/4 full") \
    ROW(FALLEN_LEADERS, "8 leaders in a row without a commit") \
    ROW(HIGH_ID, "leader with an id above 31") \
    ROW(CORRUPTED_AGAIN, "several corruptions of one disk") \
    ROW(CORRUPTED_UNWRITTEN, \
        "corruption before a first write") /* After a restart from corruption. */ \
    /* Attempts to use a capability that a correct node should honor (capability.h). */ \
    ROW(TRY_CHANGE, "idle leader asked for a change") \
    ROW(TRY_TRANSFER, "leader asked to transfer") \
    ROW(TRY_READ, "leader asked for a read") \
    ROW(TRY_SESSION, "leader asked for a session") \
    ROW(TRY_PRE_VOTE, "election timeout with pre-vote") \
    ROW(TRY_CHECK_QUORUM, "leader cut off with check-quorum") \
    ROW(TRY_SNAPSHOT, "node asked for a snapshot") \
    ROW(TRY_RECOVERY, "recovering node hears a leader") \
    /* Only some nodes have these points, so a campaign is complete without them. */ \
    ROW(FULL_STORE_READ, "full store read after its restart") /* The store was first asked to compact. */ \
    ROW(HOT_KEY, "key written 256 times") \
    ROW(SILENCE, "connection silenced") \
    ROW(LONG_OUTAGE, "outage of minutes") \
    ROW(LATE_VOTE, "late reply in a later candidacy") \
    ROW(LATE_ACKNOWLEDGEMENT, "late reply in a later leadership") \
    ROW(PAIR, "pair of crashes") /* The second crash has lost a write. */ \
    ROW(PAIR_QUORUM, "quorum needs a pair's victim") /* The victim had acknowledged a write. */ \
    ROW(RECOVERY_INTERRUPTED, "recovery interrupted") \
    ROW(SPLIT_ELECTED, "elected after a split write") \
    ROW(SPLIT_CHANGE_ELECTED, "elected after a split change") \
    ROW(SNAPSHOT_SENT, "snapshot sent") \
    ROW(RIVAL, "two candidates of one term") \
    ROW(VOTER_CRASH, "crash just after a vote") \
    ROW(MEMBER_REPLACED, "member replaced") \
    ROW(NEW_MEMBER_LEADS, "new member leads a node that was away") \
    /* A correct node has none of these, so they are only counted. */ \
    ROW(SHUTDOWN_KILLED, "shutdown had to be killed")
/* clang-format on */

#define COVERAGE_POINT_ID(point, name) COVERAGE_##point,
enum coverage_point { COVERAGE_POINT_ROWS(COVERAGE_POINT_ID) COVERAGE_POINT_COUNT };
enum { COVERAGE_WANTED_COUNT = COVERAGE_FULL_STORE_READ };

const char *coverage_point_name(enum coverage_point event);
/* Returns the text for users, which differs from the name where that has an outdated term. */
const char *coverage_point_label(enum coverage_point event);

#endif
