/* capability.c - the evidence of an attempt and of a success, for each capability. */
#include "capability.h"

#include "node/catalog/node_facts.h"

#define KEY(flag) #flag
#define ONLY(counter) {counter, counter}

const struct capability capability_table[CAPABILITY_COUNT] = {
    {HOST_SESSIONS, "client sessions", KEY(NODE_HAS_SESSIONS), COVERAGE_TRY_SESSION,
     ONLY(COVERAGE_SESSION_OPENED)},
    {HOST_READS, "reads", KEY(NODE_HAS_READS), COVERAGE_TRY_READ, ONLY(COVERAGE_READ_SERVED)},
    {HOST_TRANSFERS,
     "leadership transfer",
     KEY(NODE_HAS_TRANSFERS),
     COVERAGE_TRY_TRANSFER,
     {COVERAGE_TRANSFER, COVERAGE_FINAL_TRANSFER}},
    {HOST_MEMBERSHIP, "membership changes", KEY(NODE_HAS_CHANGES), COVERAGE_TRY_CHANGE,
     ONLY(COVERAGE_CHANGE)},
    {HOST_PRE_VOTE, "pre-vote", KEY(NODE_HAS_PRE_VOTE), COVERAGE_TRY_PRE_VOTE,
     ONLY(COVERAGE_PREVOTE)},
    {HOST_CHECK_QUORUM, "check-quorum", KEY(NODE_HAS_CHECK_QUORUM), COVERAGE_TRY_CHECK_QUORUM,
     ONLY(COVERAGE_QUORUM_LOST)},
    {HOST_RECOVERY, "recovery from corruption", KEY(NODE_HAS_RECOVERY), COVERAGE_TRY_RECOVERY,
     ONLY(COVERAGE_RECOVERED)},
    {HOST_SNAPSHOTS, "snapshots", KEY(HOST_SNAPSHOTS), COVERAGE_TRY_SNAPSHOT,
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
    const uint32_t declared = (uint32_t)node_facts(impl)->capabilities;
    /* A store takes its snapshots without the host, which therefore cannot count them. */
    return node_takes_commands(impl) ? declared : declared & ~(uint32_t)HOST_SNAPSHOTS;
}

bool capability_has_worked(const struct capability *c,
                           const uint64_t counts[COVERAGE_POINT_COUNT]) {
    return counts[c->successes[0]] > 0 || counts[c->successes[1]] > 0;
}
