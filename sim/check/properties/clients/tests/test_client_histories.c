/* test_client_histories.c - the executions and acknowledgements that clients of nodes of host.h may see. */
#include "check/rules/tests/pairs.h"

/* clang-format off */
static const struct pairs executions[] = {
    {"A forwarded command may be executed twice, unless a declaration or a session rules that out.",
     LEGAL, "exactly-once/executed-twice",
     "level 1 forwards[| at-most-once| ordered-links]; elect n1; n2 propose c1[| session 1]:; n1: apply 1 c1, apply 2 c1"},
    {"A command that a leader has got, and executes in that term, was never forwarded.", "exactly-once/executed-twice", LEGAL,
     "level 1 forwards; elect n1; n1 propose c1:; [|elect n1 in 2|n1: follower]; n1: apply 1 c1, apply 2 c1"},
    {"At level 0, not even a session distinguishes the two, unless the node declares sessions.",
     LEGAL, "exactly-once/executed-twice",
     "level 0 forwards[| sessions]; n2 propose c1 session 1:; n1: apply 1 c1, apply 2 c1"},
    {"A command before the window of its client may have been executed, so it may be a duplicate.",
     LEGAL, "exactly-once/false-duplicate",
     "level 0; n1 propose c1:; n1 propose c100:; n1 propose c2:; n1: apply 1 [c100|c2]; n1: apply 2 c1 duplicate"},
    {"A command of a scenario is executed once for each request.", "exactly-once/executed-twice", LEGAL,
     "level 0; n1 propose c1 quoted:; [|n1 propose c1 quoted:]; n1: apply 1 c1, apply 2 c1[| void]"},
    {"Where commands may be reordered, one before the window of its client is late, but not repeated.",
     LEGAL, "exactly-once/executed-twice",
     "level 0 tasks; n1 propose c1:[| apply 1 c1]; n1 propose c100: apply 2 c100; n1: apply 3 c1"},
};

static const struct pairs acknowledgements[] = {
    {"An acknowledged command is executed before any that was sent after the acknowledgement.",
     "acknowledged/acknowledged-unexecuted", LEGAL,
     "level 0 tasks; n1 propose c1:[| apply 1 c1]; n1: reply c1; n1 propose c2: apply 2 c2"},
    {"A scenario that ends before an acknowledged command is applied has shown nothing, unless it expects that finding.",
     "undecided: the scenario ends before an acknowledged command", LEGAL,
     "[|without acknowledged|await acknowledged => acknowledged/acknowledged-unexecuted]; level 0; "
     "n1 propose c1: reply c1[|, apply 1 c1]; end scenario"},
    {"With logs, it passes if that command is committed, or still safe.", LEGAL, "acknowledged/acknowledged-unexecuted",
     "level 2 unknown-commit; elect n1; n1 propose c1:; n12: append 1 c1, store; n1: reply c1; [|n2: truncate 0, store]; "
     "end scenario"},
    {"A command whose commit is known needs no further proof at the end.", LEGAL, "acknowledged/acknowledged-unexecuted",
     "level 2; elect n1; n1 propose c1:; n12: append 1 c1, store; n1: [commit 1, reply c1; end scenario|reply c1]"},
    {"A copy in one visible log does not make a command safe, even if its leader hides its own.",
     "acknowledged/acknowledged-unexecuted", LEGAL,
     "level 2 tasks deferred-status; set nodes 5; elect n1; n12345: append 1, store; n12345: commit 1; "
     "n1 propose c1: append 1 c1, store, defer; [n2|n23]: append 1 c1, store; n1: reply c1, defer"},
    {"A leader that halts may acknowledge a command that a quorum stores.", LEGAL, "acknowledged/acknowledged-unexecuted",
     "level 2 file-errors; " SETTLED "n1 propose c1: append 1 c1, store; [n2: append 1 c1, store|n2:]; n1: write; fail n1; "
     "n1: commit 2, reply c1, halt"},
    {"A leader that is blocked may acknowledge a command only if no node can be elected without it.",
     LEGAL, "acknowledged/acknowledged-unexecuted",
     "level 2; " SETTLED "n1 propose c1:; n1 propose c2:; n2: append 1 c1, append 1 c2, flush, block; sync n2; "
     "n3: append 1 c1[, append 1 c2|], flush, block; sync n3; n1: append 1 c1, append 1 c2, commit 3, reply c2, block"},
};
/* clang-format on */

TEST_PAIRS(client_histories, executions)
TEST_PAIRS(client_histories, acknowledgements)
