/* test_apply_histories.c - what the state machines of nodes of host.h may apply and restore. */
#include "check/rules/tests/pairs.h"

/* clang-format off */
#define PROPOSED "n1 propose c1:; n1 propose c2:; "

static const struct pairs commands[] = {
    {"A node applies a command before any view shows its commit only if a hidden view may have that commit.",
     LEGAL, "state-machine-safety/applied-uncommitted-command",
     "level 2; " PROPOSED "elect n1; n123: append 1 c1, store; n1: [commit 1, block|block|]; n2: apply 1 c1"},
    {"A command that one node executes is void on no other.", "state-machine-safety/apply-result-differs", LEGAL,
     "level 0; " PROPOSED "n1: apply 1 c1[| void]; n2: apply 1 c1 void"},
    {"An acknowledged command is not void.", "acknowledged/acknowledged-unexecuted", LEGAL,
     "level 2; " PROPOSED "elect n1; n123: append 1 c1, store; n1: commit 1[, reply c1|]; n1: apply 1 c1 void"},
    {"The checks follow only indexes that are near those of other nodes, in either direction.",
     LEGAL, "undecided: an applied index that is too far",
     "level 0; " PROPOSED "n1: apply [30000|40000] c1[|; n1: apply 60000 c2; n2: apply 1 c1|; n1: snapshot; n2: restore 70000]"},
    {"A snapshot at index 0 is the empty state.", "state-machine-safety/restored-wrong-state", LEGAL,
     "level 0; " PROPOSED "n1: [apply 1 c1,|] snapshot; n2: restore 0"},
};

static const struct pairs rollbacks[] = {
    {"A node that restores an older snapshot applies the later commands again within an election timeout of the first restore.",
     "state-machine-safety/snapshot-rollback", LEGAL,
     "level 0; " PROPOSED "n1: apply 1 c1, snapshot, apply 2 c2; n1: restore 1; "
     "n1 after 100ms: apply 2 c2, restore 1[|, apply 2 c2]; n1 after [50ms|49ms]:"},
    {"Without that exemption, the restore itself is the violation.", "state-machine-safety/snapshot-rollback", LEGAL,
     "[without exemption brief-rollback|]; level 0; " PROPOSED "n1: apply 1 c1, snapshot, apply 2 c2; n1: restore 1"},
    {"The time of a stalled task does not count.", "state-machine-safety/snapshot-rollback", LEGAL,
     "level 0 tasks; " PROPOSED "n1: apply 1 c1, snapshot, apply 2 c2; [|stall n1]; n1: restore 1; n1 after 150ms:"},
    {"Nor does that of a deferred status.", "state-machine-safety/snapshot-rollback", LEGAL,
     "level 1 tasks deferred-status; " PROPOSED "n1: apply 1 c1, snapshot, apply 2 c2; n1: restore 1[|, defer]; wait 150ms; n1:"},
    {"A second rollback does not restart the time of the first.", "state-machine-safety/snapshot-rollback", LEGAL,
     "level 0; " PROPOSED "n1 propose c3: apply 1 c1, snapshot, apply 2 c2, apply 3 c3; n1: restore 1; "
     "n1 after 100ms: apply 2 c2, restore 1; n1 after [50ms|49ms]:"},
};
/* clang-format on */

TEST_PAIRS(apply_histories, commands)
TEST_PAIRS(apply_histories, rollbacks)
