/* host_flags.c - the table of the flags of host.h. */
#include "host_flags.h"

#include "raftsim/node.h"

#define ROW(flag_kind, flag, ...)                                                                  \
    {.kind = flag_kind, .bit = HOST_##flag, .name = "HOST_" #flag, __VA_ARGS__}
#define CAPABILITY(flag, ...) ROW(FLAG_CAPABILITY, flag, .json = __VA_ARGS__)
#define REQUIREMENT(flag, ...) ROW(FLAG_REQUIREMENT, flag, .json = __VA_ARGS__)
#define VARIATION(flag, ...) ROW(FLAG_VARIATION, flag, .json = __VA_ARGS__)
#define LEVEL(least, subject)                                                                      \
    .level = (least), .below_level = "it declares " subject " level " #least
#define OPTIONAL .mixing = MIXING_OPTIONAL

const struct host_flag host_flags[] = {
    CAPABILITY(SNAPSHOTS, "snapshots"),
    CAPABILITY(MEMBERSHIP, "membership", .supports = NODE_HAS_CHANGES,
               LEVEL(2, "membership changes, which need")),
    CAPABILITY(READS, "reads", .supports = NODE_HAS_READS),
    CAPABILITY(TRANSFERS, "transfers", .supports = NODE_HAS_TRANSFERS),
    CAPABILITY(SESSIONS, "sessions", .supports = NODE_HAS_SESSIONS),
    CAPABILITY(PRE_VOTE, "pre_vote", .supports = NODE_HAS_PRE_VOTE),
    CAPABILITY(CHECK_QUORUM, "check_quorum", .supports = NODE_HAS_CHECK_QUORUM),
    CAPABILITY(REPEATED_READS, "repeated_reads", .supports = NODE_REPEATS_READS),
    CAPABILITY(PROMPT_REPLICATION, "prompt_replication", OPTIONAL),
    CAPABILITY(STRICT_NAMES, "strict_names", OPTIONAL, .is_fault = true),
    CAPABILITY(GARBAGE, "garbage", OPTIONAL, .is_fault = true),
    CAPABILITY(FILE_ERRORS, "file_errors", OPTIONAL, .is_fault = true),
    CAPABILITY(FILE_CORRUPTION, "file_corruption", OPTIONAL, .is_fault = true),
    CAPABILITY(NEXT_INDEXES, "next_indexes", OPTIONAL, .supports = NODE_HAS_NEXT,
               LEVEL(3, "next indexes, which need")),
    /* Below level 2 it has no effect, but released nodes declare it there. */
    CAPABILITY(TIMER_RESETS, "timer_resets", OPTIONAL),
    CAPABILITY(RECOVERY, "recovery", OPTIONAL, LEVEL(2, "recovery, which needs")),
    CAPABILITY(HUNG_DISKS, "hung_disks", OPTIONAL, .supports = NODE_HAS_PENDING_WRITES),
    CAPABILITY(OPTIONS, NULL, .mixing = MIXING_OWN),
    CAPABILITY(EXTENDED_FILES, NULL, .mixing = MIXING_OWN),

    REQUIREMENT(ORDERED_LINKS, "ordered_links", .supports = NODE_NEEDS_TCP),
    REQUIREMENT(FRESH_IDS, "fresh_ids", .supports = NODE_NEEDS_NEW_IDS),
    REQUIREMENT(TWO_VOTERS, "two_voters", .supports = NODE_NEEDS_TWO_VOTERS),
    REQUIREMENT(EQUAL_OPTIONS, "equal_options", .supports = NODE_NEEDS_EQUAL_OPTIONS),
    REQUIREMENT(NO_POWER_LOSS, "no_power_loss"),
    REQUIREMENT(NO_CRASHES, "no_crashes"),
    REQUIREMENT(EQUAL_PRE_VOTE, "equal_pre_vote", .supports = NODE_HAS_PRE_VOTE),
    REQUIREMENT(ALWAYS_PRE_VOTE, "always_pre_vote", .supports = NODE_HAS_PRE_VOTE),

    VARIATION(MEMBERS_ON_APPLY, "members_on_apply", .supports = NODE_APPLIES_MEMBERS),
    VARIATION(FORWARDS, "forwards"),
    VARIATION(RELAYS, "relays", .supports = NODE_RELAYS_HEARTBEATS),
    VARIATION(TASKS, "tasks"),
    VARIATION(DEFERRED_STATUS, "deferred_status"),
    VARIATION(STALL_POINTS, NULL),
    {0}};

bool host_flag_is_declared(const struct host_flag *flag, const struct host_impl *impl) {
    const uint32_t declared[] = {[FLAG_CAPABILITY] = impl->capabilities,
                                 [FLAG_REQUIREMENT] = impl->requirements,
                                 [FLAG_VARIATION] = impl->variations};
    return (declared[flag->kind] & flag->bit) != 0;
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
