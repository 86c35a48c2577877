/* constants.c - prints the constants and sizes of host.h, which the Rust SDK repeats. */
#include <raftsim/host.h>
#include <stdio.h>

int main(void) {
    printf("capabilities %d %d %d %d %d %d %d %d", HOST_SNAPSHOTS, HOST_MEMBERSHIP, HOST_READS,
           HOST_TRANSFERS, HOST_SESSIONS, HOST_PRE_VOTE, HOST_CHECK_QUORUM, HOST_REPEATED_READS);
    printf(" %d %d %d %d %d", HOST_PROMPT_REPLICATION, HOST_STRICT_NAMES, HOST_GARBAGE,
           HOST_FILE_ERRORS, HOST_FILE_CORRUPTION);
    printf(" %d %d %d %d", HOST_NEXT_INDEXES, HOST_TIMER_RESETS, HOST_RECOVERY, HOST_HUNG_DISKS);
    printf(" %d %d %d %d %d", HOST_EXTENDED_FILES, HOST_ENDS_COMMANDS, HOST_ENDS_READS,
           HOST_ENDS_TRANSFERS, HOST_ENDS_CHANGES);
    printf(" %d %d %d %d", HOST_WIPES, HOST_DISCONNECTS, HOST_SHUTDOWNS, HOST_LASTING_ERRORS);
    printf(" %d %d %d", HOST_SLOW_READS, HOST_READ_INDEXES, HOST_AT_MOST_ONCE);
    printf(" requirements %d %d %d %d %d %d", HOST_ORDERED_LINKS, HOST_FRESH_IDS, HOST_TWO_VOTERS,
           HOST_EQUAL_OPTIONS, HOST_NO_POWER_LOSS, HOST_NO_CRASHES);
    printf(" %d %d %d", HOST_EQUAL_PRE_VOTE, HOST_ALWAYS_PRE_VOTE, HOST_NO_CREATION_CRASH);
    printf(" %d", HOST_SETUP_PHASE);
    printf(" variations %d %d %d %d", HOST_MEMBERS_ON_APPLY, HOST_FORWARDS, HOST_RELAYS,
           HOST_TASKS);
    printf(" roles %d %d %d %d", HOST_FOLLOWER, HOST_PRE_CANDIDATE, HOST_CANDIDATE, HOST_LEADER);
    printf(" limits %d %d", HOST_NODE_MAX, HOST_BYTES_MAX);
    printf(" sizes %zu %zu %zu\n", offsetof(struct host_status, next), sizeof(struct host_entry),
           offsetof(struct host_impl, kv_types));
    return 0;
}
