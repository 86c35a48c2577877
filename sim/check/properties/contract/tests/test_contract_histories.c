/* test_contract_histories.c - the calls, exits and failures of nodes of host.h. */
#include "check/rules/tests/pairs.h"

/* clang-format off */
#define CHANGED "level 2 membership; " SETTLED "n1 change voters n12:; n23: follows n1; "
#define STEADY "level 0; x64 n1 propose c#: apply # c#; "

#define PRE_VOTING "level 3 transfers; "
#define STANDS "n3: pre-candidate; n3: term 2, vote n3"
#define TOO_FEW "pre-vote/too-few-pre-votes"

static const struct pairs unset_fields[] = {
    {"An election after a request for a transfer that no status has shown names the field.",
     "contract/host-transfer-unset + status.transfer", TOO_FEW,
     PRE_VOTING "elect n1; [n1 transfer n3:|n1 transfer n3: transfer n3 => legal|n1:|n1 transfer n2:|n2 transfer n3:|"
     "n1 transfer n3: refuse|n1 transfer n2: transfer n2; n1: transfer n0; n1 transfer n3:]; " STANDS},
    {"That request explains only an election for the next term.", "contract/host-transfer-unset", TOO_FEW,
     PRE_VOTING "elect n1; n1 transfer n3:; n3: [pre-candidate; n3: term 2|term 2; n3: pre-candidate; n3: term 3], vote n3"},
    {"The field is needed only by a rule that is in force.", "contract/host-transfer-unset", LEGAL,
     PRE_VOTING "[|without pre-vote|ignore " TOO_FEW "|without contract => " TOO_FEW "]; elect n1; n1 transfer n3:; " STANDS},
    {"A deferred status may have had the field.", "contract/host-transfer-unset", TOO_FEW,
     "level 3 tasks deferred-status transfers; without exemption unseen-transfer; elect n1; n1 transfer n3:[| defer]; n1:; " STANDS},
    {"A transfer also ends the leader's lease.", "contract/host-transfer-unset + vote-within-lease", "lease-promise/vote-within-lease",
     "level 3 reads transfers; set check-quorum on; set lease 100ms; " SETTLED "n1 read: send n2; n2 from n1: acknowledge n1 1/1; "
     "n1 from n2: serve by-lease; [n1 transfer n3:|n1:]; n3: term 2, vote n3, store; n2 hears n3: term 2, vote n3, store, grant n3"},
    {"A leader that has never shown a match index names that field.", "contract/host-match-unset + status.match",
     "progress/match-not-updated",
     "level [3|2] transfers; [|without contract]; " SETTLED "[|n1: match n2 1]; assume live n123, stage match, leader n1, term 1, target n3; time out"},
};

static const struct pairs calls[] = {
    {"A role is one of those of host.h.", LEGAL, "contract/host-invalid-enum",
     "level 1; n1: role [2|4]"},
    {"A configuration has only nodes that exist.", LEGAL, "contract/host-invalid-members",
     "level 2 membership; n1: append 1 voters n123 learners [n0|n4]"},
    {"An index is not below the first one that the node has declared.", LEGAL, "contract/host-invalid-index",
     "level 0 first-index; n1 propose c1: apply [100|98] c1"},
    {"An index has one command. A repeated command is no batch, and neither is one after a snapshot was restored.",
     "contract/host-commands-share-index", LEGAL,
     "level 0; n1 propose c1: snapshot; n1 propose c2: apply 1 c1, [reply c1, apply 1 c2|apply 2 c2|apply 1 c1 => state-machine-safety/apply-out-of-order|"
     "restore 0, apply 1 c2 => state-machine-safety/applied-different-command]"},
    {"A batch is recognised whichever command its entry shows.", "contract/host-commands-share-index", "contract/host-commands-share-index",
     "level 2; " SETTLED "n1 propose c1:; n1 propose c2:; n123: append 1 [c1|c2], store; n1: commit 2, apply 2 c1, apply 2 c2"},
    {"A node has a bounded number of timers.", LEGAL, "contract/host-too-many-timers",
     "level 0; n1: timers [4096|4097]"},
    {"A watch reports a change with its revision.", LEGAL, "contract/host-no-revision",
     "level 0 store watches; put v1 pending; watch; n1: report k1 v1[ @5|]"},
    {"The driver of a server reports its own findings as panics of certain kinds.",
     "panic/panicked", "state-machine-safety/stored-value-changed",
     "level 0; "
     "n1: panic server: [another failure|the stored values have changed|a value is corrupt => state-machine-safety/stored-value-corrupt|two values have one position => state-machine-safety/two-values-at-position]"},
    {"So are the findings of its clients.", "panic/panicked", "linearizable-reads/shown-value-missing",
     "level 0 store; "
     "n1: panic server: [another failure|a linearizable read lacks a value|an assertion of the client fails => key-value/client-assertion]"},
};

static const struct pairs exits[] = {
    {"A member that knows its leader has no reason to exit.", "panic/needless-exit", LEGAL,
     "level 1 shutdowns; elect n1; n2: follows [n1|n0][|, pre-candidate]; n2[| shutdown]: exit"},
    {"Nor has a leader, but a node that is no member has.", "panic/needless-exit", LEGAL,
     "level 2 membership; set spares 1; elect n1; n4: term 1, follows n1; [n1|n4]: exit"},
    {"A node that was wiped may exit.", "panic/needless-exit", LEGAL,
     "level 2; elect n1; crash n2; [|wipe n2]; n2 start: term 1, follows n1; n2: exit"},
    {"After a change, only the end of the leader's log shows that a node is a member.", "panic/needless-exit", LEGAL,
     CHANGED
     "n1: [append 1 voters n123|append 1 voters n12|append 1 voters n12 learners n3 => panic/needless-exit|block|follower]; "
     "n3: exit"},
    {"A node that may have heard of its removal may exit, even if that was undone.", "panic/needless-exit", LEGAL,
     CHANGED "n1: append 1 voters n12, store, send n3; [|n3 from n1:]; n2: append 1 voters n12, store; "
     "n1: commit 2, append 1 voters n123; n3: exit"},
    {"Below level 2, the members are unknown after a change.", "panic/needless-exit", LEGAL,
     "level 1; elect n1; n2: follows n1; [|assume changed]; n2: exit"},
};

static const struct pairs leaks[] = {
    {"A node that reaches a limit of its runtime after steady work has a leak.", "panic/leak", "undecided: a heap that is larger",
     "level 0; [x64|x63] n1 propose c#: apply # c#; n1: panic heap limit"},
    {"A peer that is out of reach may explain the growth.", "panic/leak", "undecided: a heap that is larger",
     STEADY "[|crash n2|pause n2|isolate n2]; n1: panic heap limit"},
    {"Other failures are no leaks.", "panic/leak", "panic/panicked",
     STEADY "n1: panic [too many threads|assertion|not simulated: fork => undecided: fork]"},
};
/* clang-format on */

TEST_PAIRS(contract_histories, unset_fields)
TEST_PAIRS(contract_histories, calls)
TEST_PAIRS(contract_histories, exits)
TEST_PAIRS(contract_histories, leaks)
