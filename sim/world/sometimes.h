/* sometimes.h - coverage counters: events that should happen in some runs of a campaign. A campaign
 * in which they never happen proves nothing. */
#ifndef SOMETIMES_H
#define SOMETIMES_H

enum sometimes {
    SOMETIMES_ELECTION,    /* A node becomes leader. */
    SOMETIMES_SPLIT_VOTE,  /* A candidate times out and tries again. */
    SOMETIMES_DEPOSED,     /* A leader steps down. */
    SOMETIMES_TWO_LEADERS, /* A node becomes leader while an older one still leads. */
    SOMETIMES_COMMIT,      /* A leader advances its commit index. */
    SOMETIMES_OLD_TERM,    /* A leader commits entries of an earlier term. */
    SOMETIMES_TRUNCATED,   /* A follower drops entries that conflict. */
    SOMETIMES_SNAPSHOT_TAKEN,
    SOMETIMES_SNAPSHOT_LATE, /* More was applied while the snapshot was written. */
    SOMETIMES_SNAPSHOT_INSTALLED,
    SOMETIMES_ACKNOWLEDGED,
    SOMETIMES_REFUSED,
    SOMETIMES_UNHEARD, /* A client asks a node that is down or paused. */
    SOMETIMES_CRASH,
    SOMETIMES_CRASH_BEFORE_SAVE,
    SOMETIMES_CRASH_BEFORE_SEND, /* After the save, before the first packet. */
    SOMETIMES_CRASH_MIDST_SEND,  /* Between two packets. */
    SOMETIMES_CRASH_BEFORE_APPLY,
    SOMETIMES_CRASH_BEFORE_ANSWER,
    SOMETIMES_CRASH_AFTER_STEP,
    SOMETIMES_WRITE_LOST, /* A crash loses a pending write. */
    SOMETIMES_WRITE_KEPT, /* A pending write survives a crash. */
    SOMETIMES_SYNC_PART,  /* A sync ends while later writes are still pending. */
    SOMETIMES_HELD_LOST,  /* A crash loses a packet that was held back. */
    SOMETIMES_PAUSE,
    SOMETIMES_CLIENTS_PAUSE,
    SOMETIMES_LOSS,
    SOMETIMES_DUPLICATE,
    SOMETIMES_DELAY,
    SOMETIMES_DROP_CUT,
    SOMETIMES_DROP_DEAD,
    SOMETIMES_HALVES, /* The shapes of partitions, in the order of enum partition_shape. */
    SOMETIMES_MINORITY,
    SOMETIMES_ISOLATE,
    SOMETIMES_BRIDGE,
    SOMETIMES_RING,
    SOMETIMES_LINK,
    SOMETIMES_MUTE,
    SOMETIMES_ONE_WAY,
    SOMETIMES_HEAL,
    SOMETIMES_PREVOTE,     /* A node begins a pre-vote. */
    SOMETIMES_QUORUM_LOST, /* A leader that hears of no quorum steps down. */
    SOMETIMES_OUTSIDER_CANDIDATE,
    SOMETIMES_TRANSFER,
    SOMETIMES_TRANSFER_DONE, /* The target wins the election that the hand-over began. */
    SOMETIMES_TRANSFER_GIVEN_UP,
    SOMETIMES_CHANGE, /* A leader appends a configuration. */
    SOMETIMES_CHANGE_JOINT,
    SOMETIMES_JOINT_LEFT,
    SOMETIMES_CHANGE_ROLLED_BACK, /* A configuration is truncated with its entry. */
    SOMETIMES_CHANGE_REFUSED,
    SOMETIMES_LEARNER,
    SOMETIMES_LEADER_REMOVED,
    SOMETIMES_RETIRED, /* A removed node is shut down in the calm phase. */
    SOMETIMES_CHUNK,   /* A later chunk of a snapshot arrives. */
    SOMETIMES_SNAPSHOT_RESUMED,
    SOMETIMES_SESSION_OPENED,
    SOMETIMES_SESSION_EXPIRED,
    SOMETIMES_DUPLICATE_COMMAND,
    SOMETIMES_RETRY, /* A client retries after it got no answer. */
    SOMETIMES_READ_SERVED,
    SOMETIMES_READ_LEASE,
    SOMETIMES_READ_FOLLOWER,
    SOMETIMES_READ_REFUSED,
    SOMETIMES_READ_REPEATED, /* A client asks for its read again under the same number. */
    SOMETIMES_HANG,          /* A disk hangs. */
    SOMETIMES_WRITE_FAILED,  /* A write fails. */
    SOMETIMES_DISK_FULL,     /* A disk is full for a while. */
    SOMETIMES_WRITE_TORN,    /* A crash loses a write, and a later one survives. */
    SOMETIMES_STORE,         /* A state machine is durable above the snapshot. */
    SOMETIMES_STORE_AHEAD,   /* It is ahead of the log that has survived. */
    SOMETIMES_DAMAGED,       /* The disk of a node loses entries that were durable. */
    SOMETIMES_SNAPSHOT_LOST, /* ... or its snapshot, and so all entries. */
    SOMETIMES_RECOVERED,     /* The node votes again. */
    SOMETIMES_RUINED,        /* The disk of a node loses term and vote. */
    SOMETIMES_STOPPED,       /* A node stops for good. */
    SOMETIMES_RETURNED,      /* A node that had stopped for good starts after all. */
    SOMETIMES_RENEWED,       /* A removed machine comes back under a new id. */
    SOMETIMES_REPLACED,      /* The operator asks to replace a node that is gone. */
    SOMETIMES_MOMENT_OFFICE, /* Faults at critical moments, in the order of enum moment. */
    SOMETIMES_MOMENT_TRANSFER,
    SOMETIMES_MOMENT_CHANGE,
    SOMETIMES_MOMENT_INSTALL,
    SOMETIMES_MOMENT_MINORITY,
    SOMETIMES_MOMENT_SYNCED,
    SOMETIMES_SUCCESSION,     /* A leader is cut off as its successor starts. */
    SOMETIMES_HASTENED,       /* A late packet reaches a new leader. */
    SOMETIMES_CORE_PART,      /* The calm phase leaves nodes outside the core. */
    SOMETIMES_OUTSIDE_LINKED, /* A node outside keeps a link to the core. */
    SOMETIMES_OUTSIDE_HUNG,   /* A node outside keeps all links, but its disk hangs. */
    SOMETIMES_STAY,           /* The leader stays until the end of GOAL_STAY. */
    SOMETIMES_HANDOVER,       /* The leader hands over in GOAL_HANDOVER. */
    /* Attempts to use a capability that a correct node can be expected to honor (capability.h). */
    SOMETIMES_TRY_CHANGE,
    SOMETIMES_TRY_TRANSFER,
    SOMETIMES_TRY_READ,
    SOMETIMES_TRY_SESSION,
    SOMETIMES_TRY_PRE_VOTE,
    SOMETIMES_TRY_CHECK_QUORUM,
    SOMETIMES_TRY_RECOVERY,
    SOMETIMES_COUNT
};

const char *sometimes_name(enum sometimes event);

#endif
