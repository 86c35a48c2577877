/* capability.c - the evidence of an attempt and of a success, for each capability. */
#include "capability.h"

#include "node/catalog/node_facts.h"

#define FLAG(flag, name) flag, name, #flag
#define ONLY(counter) {counter, counter}

const struct capability capability_table[CAPABILITY_COUNT] = {
    {FLAG(NODE_HAS_SESSIONS, "client sessions"), COVERAGE_TRY_SESSION,
     ONLY(COVERAGE_SESSION_OPENED)},
    {FLAG(NODE_HAS_READS, "reads"), COVERAGE_TRY_READ, ONLY(COVERAGE_READ_SERVED)},
    {FLAG(NODE_HAS_TRANSFERS, "leadership transfer"),
     COVERAGE_TRY_TRANSFER,
     {COVERAGE_TRANSFER, COVERAGE_FINAL_TRANSFER}},
    {FLAG(NODE_HAS_CHANGES, "membership changes"), COVERAGE_TRY_CHANGE, ONLY(COVERAGE_CHANGE)},
    {FLAG(NODE_HAS_PRE_VOTE, "pre-vote"), COVERAGE_TRY_PRE_VOTE, ONLY(COVERAGE_PREVOTE)},
    {FLAG(NODE_HAS_CHECK_QUORUM, "check-quorum"), COVERAGE_TRY_CHECK_QUORUM,
     ONLY(COVERAGE_QUORUM_LOST)},
    {FLAG(NODE_HAS_RECOVERY, "recovery from corruption"), COVERAGE_TRY_RECOVERY,
     ONLY(COVERAGE_RECOVERED)},
    {CAPABILITY_SNAPSHOTS, "snapshots", "HOST_SNAPSHOTS", COVERAGE_TRY_SNAPSHOT,
     ONLY(COVERAGE_SNAPSHOT_TAKEN)},
};

const struct declared_fault declared_faults[] = {{HOST_FILE_ERRORS, "file errors"},
                                                 {HOST_FILE_CORRUPTION, "file corruption"},
                                                 {HOST_HUNG_DISKS, "hung disks"},
                                                 {HOST_WIPES, "wipes"},
                                                 {HOST_DISCONNECTS, "disconnects"},
                                                 {HOST_SHUTDOWNS, "shutdowns"},
                                                 {HOST_LASTING_ERRORS, "lasting errors"},
                                                 {HOST_SLOW_READS, "slow reads"},
                                                 {0}};

uint32_t capability_declared(const struct node_impl *impl) {
    uint32_t declared = node_declarations(impl)->capabilities;
    /* A store takes its snapshots without the host, which therefore cannot count them. */
    const bool shows_snapshots = (declared & HOST_SNAPSHOTS) && node_takes_commands(impl);
    return impl->supports | (shows_snapshots ? CAPABILITY_SNAPSHOTS : 0) |
           (declared & HOST_RECOVERY ? NODE_HAS_RECOVERY : 0);
}

bool capability_has_worked(const struct capability *c,
                           const uint64_t counts[COVERAGE_POINT_COUNT]) {
    return counts[c->successes[0]] > 0 || counts[c->successes[1]] > 0;
}
