/* capability.c - the evidence of an attempt and of a success, for each capability. */
#include "capability.h"

#include "raftsim/host.h"

#define FLAG(flag, name) flag, name, #flag
#define ONLY(counter) {counter, counter}

const struct capability capability_table[CAPABILITY_COUNT] = {
    {FLAG(NODE_HAS_SESSIONS, "client sessions"), SOMETIMES_TRY_SESSION,
     ONLY(SOMETIMES_SESSION_OPENED)},
    {FLAG(NODE_HAS_READS, "reads"), SOMETIMES_TRY_READ, ONLY(SOMETIMES_READ_SERVED)},
    {FLAG(NODE_HAS_TRANSFERS, "leadership transfer"),
     SOMETIMES_TRY_TRANSFER,
     {SOMETIMES_TRANSFER, SOMETIMES_HANDOVER}},
    {FLAG(NODE_HAS_CHANGES, "membership changes"), SOMETIMES_TRY_CHANGE, ONLY(SOMETIMES_CHANGE)},
    {FLAG(NODE_HAS_PRE_VOTE, "pre-vote"), SOMETIMES_TRY_PRE_VOTE, ONLY(SOMETIMES_PREVOTE)},
    {FLAG(NODE_HAS_CHECK_QUORUM, "check-quorum"), SOMETIMES_TRY_CHECK_QUORUM,
     ONLY(SOMETIMES_QUORUM_LOST)},
    {FLAG(NODE_HAS_RECOVERY, "recovery from corruption"), SOMETIMES_TRY_RECOVERY,
     ONLY(SOMETIMES_RECOVERED)},
    {CAPABILITY_SNAPSHOTS, "snapshots", "HOST_SNAPSHOTS", SOMETIMES_TRY_SNAPSHOT,
     ONLY(SOMETIMES_SNAPSHOT_TAKEN)},
};

uint32_t capability_declared(const struct node_impl *impl) {
    bool has_snapshots = impl->host != NULL && (impl->host->capabilities & HOST_SNAPSHOTS) != 0;
    return impl->supports | (has_snapshots ? CAPABILITY_SNAPSHOTS : 0);
}

bool capability_has_worked(const struct capability *c, const uint64_t counts[SOMETIMES_COUNT]) {
    return counts[c->successes[0]] > 0 || counts[c->successes[1]] > 0;
}
