/* host_flags.c - the table of the flags of host.h. */
#include "host_flags.h"

#define ROW(flag_kind, flag, ...)                                                                  \
    {.kind = flag_kind, .bit = HOST_##flag, .name = "HOST_" #flag, __VA_ARGS__}
#define CAPABILITY(flag, ...) ROW(FLAG_CAPABILITY, flag, .json = __VA_ARGS__)
#define REQUIREMENT(flag, ...) ROW(FLAG_REQUIREMENT, flag, .json = __VA_ARGS__)
#define VARIATION(flag, ...) ROW(FLAG_VARIATION, flag, .json = __VA_ARGS__)
#define LEVEL(least, subject)                                                                      \
    .level = (least), .below_level = "it declares " subject " level " #least
#define OPTIONAL .mixing = MIXING_OPTIONAL

const struct host_flag host_flags[] = {
    CAPABILITY(SNAPSHOTS, "snapshots",
               .meaning = "The node compacts its log, by itself or in compact(), and calls "
                          "snapshot() and restore()."),
    CAPABILITY(MEMBERSHIP, "membership", LEVEL(2, "membership changes, which need"),
               .meaning = "An operator adds and removes nodes with change(). status() and entry() "
                          "report the members. Needs level 2."),
    CAPABILITY(READS, "reads",
               .meaning = "Clients call read(). The node that reads its state machine replies, "
                          "even if another node got the request."),
    CAPABILITY(TRANSFERS, "transfers",
               .meaning = "An operator transfers leadership with transfer()."),
    CAPABILITY(SESSIONS, "sessions",
               .meaning = "Clients call open_session() and retry commands, which must be executed "
                          "once. apply() reports duplicates."),
    CAPABILITY(PRE_VOTE, "pre_vote", .meaning = "The node obeys config.pre_vote."),
    CAPABILITY(CHECK_QUORUM, "check_quorum", .meaning = "The node obeys config.check_quorum."),
    CAPABILITY(REPEATED_READS, "repeated_reads",
               .meaning = "A client may retry a pending read, at any node."),
    CAPABILITY(PROMPT_REPLICATION, "prompt_replication", OPTIONAL,
               .meaning =
                   "A leader answers a rejection or an acknowledgement with the next entries that "
                   "the follower lacks, at once and not at its next heartbeat."),
    CAPABILITY(STRICT_NAMES, "strict_names", OPTIONAL, .is_fault = true,
               .meaning = "The node syncs a directory to make a name in it durable. Campaigns then "
                          "lose unsynced names."),
    CAPABILITY(GARBAGE, "garbage", OPTIONAL, .is_fault = true,
               .meaning = "The node survives arbitrary bytes in unsynced writes. Campaigns then "
                          "leave them after a power loss."),
    CAPABILITY(FILE_ERRORS, "file_errors", OPTIONAL, .is_fault = true,
               .meaning = "The node handles failed file calls and a full disk, if only by a panic "
                          "that names the error. Campaigns then inject them."),
    CAPABILITY(FILE_CORRUPTION, "file_corruption", OPTIONAL, .is_fault = true,
               .meaning = "The node repairs corrupt sectors, or refuses to start. Campaigns then "
                          "change synced sectors while it is down."),
    CAPABILITY(NEXT_INDEXES, "next_indexes", OPTIONAL, LEVEL(3, "next indexes, which need"),
               .meaning = "A leader's next index for a peer is always above its match index, and "
                          "status() reports it. Needs level 3."),
    /* Below level 2 it has no effect, but a user may lower the level of a template. */
    CAPABILITY(
        TIMER_RESETS, "timer_resets", OPTIONAL,
        .meaning =
            "The node handles each packet in the event that delivers it. Any reply to the leader "
            "in that event, even a rejection, means that it has reset its election timer, and "
            "counts for the leader's check-quorum. With tasks, that is required only while none is "
            "stalled or waits for a sync. From level 2, this enables the check `contact`."),
    CAPABILITY(
        RECOVERY, "recovery", OPTIONAL, LEVEL(2, "recovery, which needs"),
        .meaning =
            "After corruption, the node may start without some entries. It reports is_recovering, "
            "and takes no part in elections, until it has them again. Needs level 2."),
    CAPABILITY(HUNG_DISKS, "hung_disks", OPTIONAL,
               .meaning = "With check-quorum, a leader whose syncs do not complete steps down or "
                          "blocks. A disk may then hang throughout the liveness phase."),
    CAPABILITY(OPTIONS, nullptr, .mixing = MIXING_OWN,
               .meaning = "The node declares options of its own, which campaigns vary. Outside C, "
                          "declaring an option implies this flag."),
    CAPABILITY(EXTENDED_FILES, nullptr, .mixing = MIXING_OWN,
               .meaning = "The node calls stat(), fstat(), link() or sync_directory_async(). "
                          "These calls also work without the flag."),
    CAPABILITY(ENDS_COMMANDS, "ends_commands", OPTIONAL,
               .meaning = "A node that stays up replies to every command in bounded time, in any "
                          "role, if only with a refusal or an unknown outcome."),
    CAPABILITY(ENDS_READS, "ends_reads", OPTIONAL,
               .meaning = "A node that stays up replies to every read in bounded time, in any "
                          "role, if only with a refusal or an unknown outcome."),
    CAPABILITY(ENDS_TRANSFERS, "ends_transfers", OPTIONAL,
               .meaning = "A node that stays up replies to every request for a leadership transfer "
                          "in bounded time, even if it accepts the request."),
    CAPABILITY(ENDS_CHANGES, "ends_changes", OPTIONAL,
               .meaning = "A node that stays up replies to every request for a membership change "
                          "in bounded time, even if it accepts the request."),
    CAPABILITY(WIPES, "wipes", OPTIONAL, LEVEL(2, "wiped disks, which need"),
               .meaning = "A leader repairs a follower that returns with an empty disk. Campaigns "
                          "then wipe one follower at a time, when that is safe. Its vote is "
                          "tested only if it reports is_recovering until it has caught up, which "
                          "needs HOST_RECOVERY. Needs level 2."),
    CAPABILITY(
        DISCONNECTS, "disconnects", OPTIONAL,
        .meaning =
            "The node gets disconnected() when a connection was reset, or a send has failed."),
    CAPABILITY(SHUTDOWNS, "shutdowns", OPTIONAL,
               .meaning =
                   "The node gets shutdown() when it should stop cleanly, and then calls exit(). "
                   "Campaigns do that in place of some crashes."),
    CAPABILITY(LASTING_ERRORS, "lasting_errors", OPTIONAL,
               .meaning = "The cluster makes progress although the reads of a file fail until its "
                          "node restarts. Needs HOST_FILE_ERRORS."),
    CAPABILITY(SLOW_READS, "slow_reads", OPTIONAL,
               .meaning = "The cluster makes progress although pread() and snapshot() block a node "
                          "for a time that grows with their size."),
    CAPABILITY(READ_INDEXES, "read_indexes", OPTIONAL,
               .meaning =
                   "The reply to a served read has its read index as its value, or 0 if that "
                   "is not known. An index that is too old is then found before it makes a "
                   "read stale."),
    CAPABILITY(AT_MOST_ONCE, "at_most_once", OPTIONAL, .variation = HOST_FORWARDS,
               .meaning = "The node executes each command at most once, even without a session. "
                          "This matters only with HOST_FORWARDS, where a duplicated packet may "
                          "otherwise cause a second execution."),

    REQUIREMENT(ORDERED_LINKS, "ordered_links",
                .meaning = "Packets are neither reordered nor duplicated, as with TCP. But there "
                           "are no connections: a reply to a request from before a restart reaches "
                           "the restarted node, so drop it if your transport would."),
    REQUIREMENT(FRESH_IDS, "fresh_ids", .meaning = "A removed node never rejoins under its id."),
    REQUIREMENT(TWO_VOTERS, "two_voters", .meaning = "The cluster never has a single voter."),
    REQUIREMENT(EQUAL_OPTIONS, "equal_options", .meaning = "Check-quorum is on at every node."),
    REQUIREMENT(NO_POWER_LOSS, "no_power_loss",
                .meaning = "Only processes crash, so unsynced writes survive."),
    REQUIREMENT(NO_CRASHES, "no_crashes",
                .meaning = "Nodes never crash or restart, so they need not store anything. It "
                           "excludes HOST_MEMBERSHIP."),
    REQUIREMENT(
        EQUAL_PRE_VOTE, "equal_pre_vote",
        .meaning =
            "Pre-vote is on at all nodes or at none, throughout a run. It implies HOST_PRE_VOTE."),
    REQUIREMENT(ALWAYS_PRE_VOTE, "always_pre_vote",
                .meaning = "Pre-vote is on at every node, even if a scenario or --set turns it "
                           "off. It implies HOST_PRE_VOTE."),
    REQUIREMENT(NO_CREATION_CRASH, "no_creation_crash",
                .meaning = "No crash interrupts the file calls of a start on an empty disk."),
    REQUIREMENT(SETUP_PHASE, "setup_phase",
                .meaning = "Faults and the operator wait until a command is acknowledged, and "
                           "every voter has applied one."),

    VARIATION(MEMBERS_ON_APPLY, "members_on_apply",
              .meaning =
                  "A configuration takes effect when it is applied, not when it is appended."),
    VARIATION(FORWARDS, "forwards",
              .meaning = "Proposals travel between nodes, and may be reordered or duplicated."),
    VARIATION(RELAYS, "relays", .meaning = "Heartbeats travel through followers."),
    VARIATION(TASKS, "tasks",
              .meaning = "The node runs concurrent tasks, such as threads or goroutines, in the "
                         "order that host.schedule selects."),
    VARIATION(
        DEFERRED_STATUS, "deferred_status",
        .meaning =
            "While a task is in the middle of a change, status() may set is_deferred. Needs "
            "HOST_TASKS. The goroutine and threaded modes do so by themselves if status() meets a "
            "held lock. Rust has DEFERS_STATUS instead, Python's raftsim.aio has defers_status(), "
            "and a Java node with threads returns a null status."),
    VARIATION(STALL_POINTS, nullptr,
              .meaning = "An event takes more than 32 locks, so delays should reach the first "
                         "stall_points of them, at most 4,096. Needs HOST_TASKS. In Go, Rust and "
                         "the pipe protocol, that number implies this flag."),
    VARIATION(FIRST_INDEX, nullptr,
              .meaning =
                  "The log of a new cluster starts at first_index, so that large indexes are "
                  "tested. Outside C and C++, that number implies this flag."),
    VARIATION(UNKNOWN_COMMIT, "unknown_commit", LEVEL(2, "an unknown commit index, which needs"),
              .meaning = "The library does not reveal its commit index. status() gives 0 or any "
                         "lower bound, and raftsim infers the rest from what the node applies."),
    {0}};

struct host_impl host_copy;
const struct host_impl *host_copy_source;

const struct host_flag *host_flag_find(enum host_flag_kind kind, uint32_t bit) {
    const struct host_flag *flag = host_flags;
    while (flag->kind != kind || flag->bit != bit) flag++;
    return flag;
}

struct host_flag_set host_flags_of(const struct host_impl *impl) {
    return (struct host_flag_set){{[FLAG_CAPABILITY] = impl->capabilities,
                                   [FLAG_REQUIREMENT] = impl->requirements,
                                   [FLAG_VARIATION] = impl->variations}};
}

bool host_flag_is_in(const struct host_flag *flag, struct host_flag_set set) {
    return (set.bits[flag->kind] & flag->bit) != 0;
}

bool host_flag_fits(const struct host_flag *flag, uint32_t variations) {
    return (variations & flag->variation) == flag->variation;
}

uint32_t host_flags_all(enum host_flag_kind kind) {
    uint32_t set = 0;
    for (const struct host_flag *flag = host_flags; flag->bit != 0; flag++)
        if (flag->kind == kind) set |= flag->bit;
    return set;
}

uint32_t host_flags_mixing(enum host_flag_mixing mixing) {
    uint32_t set = 0;
    for (const struct host_flag *flag = host_flags; flag->bit != 0; flag++)
        if (flag->kind == FLAG_CAPABILITY && flag->mixing == mixing) set |= flag->bit;
    return set;
}
