/* test_storage_messages.c - the syncs that must precede a decoded vote or acknowledgement. */
#include "check/rules/tests/pairs.h"

/* clang-format off */
static const struct pairs votes[] = {
    {"A sync begins and ends between a request and its vote, unless the node never loses power.",
     "promise-durable/vote-before-sync", LEGAL,
     "level 0 decoder[| no-power-loss| no-crashes]; n2: store; n1 > n2 vote 1; [n2: flush|n2: flush; sync n2]; "
     "n2: tell n1 granted 1"},
    {"A node that has met the term before a crash may have recovered that vote. A pre-vote begins no term.",
     LEGAL, "promise-durable/vote-before-sync",
     DECODED "n3 > n2 [vote|pre-vote] 2; [n2 restart:|]; n1 > n2 vote 2; n2: tell n1 granted 2"},
};

static const struct pairs entries[] = {
    {"A sync begins and ends between an entry and its acknowledgement.",
     "promise-durable/acceptance-before-sync@without-restart", LEGAL,
     "level 0 decoder[| no-power-loss]; elect n1 by n2; n1 > n2 append 1 entries 1; [n2: write|n2: store]; "
     "n2: tell n1 accepted 1 index [1|0]"},
    {"What survives a power loss is durable, but not what survives a kill.",
     "promise-durable/acceptance-before-sync@after-restart", LEGAL,
     DECODED "elect n1 by n2; n1 > n2 append 1 entries 1; n2: write; [kill|crash] n2; n2 start:; n2: tell n1 accepted 1 index 1"},
    {"One sync covers all entries that have arrived, and an acknowledgement may be repeated.",
     LEGAL, "promise-durable/acceptance-before-sync",
     DECODED "elect n1 by n2; n1 > n2 append 1 entries 1 1; [n2: store|]; "
     "n2: tell n1 accepted 1 index 2, tell n1 accepted 1 index 1"},
    {"Of an append and a snapshot with the entry, the first to arrive counts.", "promise-durable/acceptance-before-sync", LEGAL,
     DECODED_ENTRY "n1: tell n3 heartbeat 1 commit 1; [|n1 > n3 snapshot 1 last 1/1|n1 > n3 append 1 entries 1]; n3: store; "
     "n1 > n23 snapshot 1 last 1/1; n1 > n3 append 1 entries 1; n3: tell n1 accepted 1 index 1"},
    {"A node acknowledges only entries that have arrived there.", LEGAL, "promise-durable/accepts-unsent-entry",
     DECODED_ENTRY "[n1 > n3 snapshot 1 last 1/1|n1 > n2 snapshot 1 last 1/1|n1: tell n3 append 1 entries 1]; n3: store; "
     "n3: tell n1 accepted 1 index 1"},
    {"It acknowledges nothing beyond the leader's log, if the leader's request has shown that log.",
     "promise-durable/accepts-unsent-entry", LEGAL,
     "level 0 decoder some-voters; [n1: tell n2 vote 1|]; n1 > n2 heartbeat 1; n2: tell [n1|n3] accepted 1 index 1"},
    {"An acknowledgement with a later term only deposes its target.", "promise-durable/accepts-unsent-entry", LEGAL,
     DECODED_ENTRY "n2: tell n1 accepted [1|2] index 2"},
};
/* clang-format on */

TEST_PAIRS(storage_messages, votes)
TEST_PAIRS(storage_messages, entries)
