/* capability.c - the evidence of an attempt and of a success, for each capability. */
#include "capability.h"

#define FLAG(flag, name) flag, name, #flag
#define ONLY(counter) {counter, counter}

const struct capability capability_table[CAPABILITY_COUNT] = {
    {FLAG(NODE_HAS_SESSIONS, "client sessions"), ONLY(SOMETIMES_TRY_SESSION),
     ONLY(SOMETIMES_SESSION_OPENED)},
    {FLAG(NODE_HAS_READS, "reads"), ONLY(SOMETIMES_TRY_READ), ONLY(SOMETIMES_READ_SERVED)},
    {FLAG(NODE_HAS_TRANSFERS, "leadership transfer"),
     ONLY(SOMETIMES_TRY_TRANSFER),
     {SOMETIMES_TRANSFER, SOMETIMES_HANDOVER}},
    {FLAG(NODE_HAS_CHANGES, "membership changes"), ONLY(SOMETIMES_TRY_CHANGE),
     ONLY(SOMETIMES_CHANGE)},
    {FLAG(NODE_HAS_PRE_VOTE, "pre-vote"), ONLY(SOMETIMES_TRY_PRE_VOTE), ONLY(SOMETIMES_PREVOTE)},
    {FLAG(NODE_HAS_CHECK_QUORUM, "check-quorum"), ONLY(SOMETIMES_TRY_CHECK_QUORUM),
     ONLY(SOMETIMES_QUORUM_LOST)},
    {FLAG(NODE_HAS_RECOVERY, "recovery from corruption"),
     {SOMETIMES_DAMAGED, SOMETIMES_SNAPSHOT_LOST},
     ONLY(SOMETIMES_RECOVERED)},
};

bool capability_was_attempted(const struct capability *c, const uint64_t counts[SOMETIMES_COUNT]) {
    return counts[c->attempts[0]] > 0 || counts[c->attempts[1]] > 0;
}

bool capability_has_worked(const struct capability *c, const uint64_t counts[SOMETIMES_COUNT]) {
    return counts[c->successes[0]] > 0 || counts[c->successes[1]] > 0;
}
