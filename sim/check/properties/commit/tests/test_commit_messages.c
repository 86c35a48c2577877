/* test_commit_messages.c - the commits that a leader may announce, and the entries that a node must keep. */
#include "check/rules/tests/pairs.h"

/* clang-format off */
static const struct pairs announcements[] = {
    {"A leader announces a commit only after a majority has acknowledged the entry (5.3).",
     LEGAL, "commit-quorum/announces-too-early",
     DECODED "elect n1 by n2; n1 > n2 append 1 entries 1 1; n2: store; "
     "[n2 > n1 accepted 1 index 2|n2 > n1 accepted 1 index 1|n2: tell n1 accepted 1 index 2|n2 > n3 accepted 1 index 2|n2 > n1 accepted 2 index 2|n2 > n1 accepted 1 index 0]; "
     "n1: tell n2 heartbeat 1 commit 2"},
    {"A late acknowledgement takes nothing back.", LEGAL, "commit-quorum/announces-too-early",
     "level 0 decoder; set nodes 5; assume written; elect n1 by n23; n1 > n23 append 1 entries 1 1; n23: store; "
     "n2 > n1 accepted 1 index 2; n2 > n1 accepted 1 index 1; n3 > n1 accepted 1 index [2|1]; n1: tell n2 heartbeat 1 commit 2"},
    {"The variant names the copies that exist.",
     "commit-quorum/announces-too-early@half-of-voters", "commit-quorum/announces-too-early@not-committed",
     "level 0 decoder; set nodes [4|5]; assume written; elect n1 by n23; n1 > n23 append 1 entries 1 1; n23: store; "
     "n2: tell n1 accepted 1 index [2|1]; "
     "[|n3: tell n1 accepted 1 index 2 => commit-quorum/announces-too-early@majority-unseen]; n1: tell n2 heartbeat 1 commit 2"},
    {"Half of an even number of voters meets every majority.", LEGAL, "commit-quorum/announces-too-early",
     "level 0 decoder; set nodes [4|5]; assume written; elect n1 by n23; n1 > n2 append 1 entries 1; n2: store; "
     "[n2 > n1 accepted 1 index 1|]; n1: tell n2 heartbeat 1 commit 1"},
    {"The leader is half of two voters.", LEGAL, "commit-quorum/announces-too-early@not-committed",
     "level 0 decoder; set nodes [2|3]; assume written; elect n1 by n2; n1: tell n2 append 1 entries 1 commit 1"},
    {"The syncs of that half are enough for a write.", LEGAL, "commit-quorum/write-before-syncs",
     "level 0 decoder store; set nodes [4|5]; put v1; elect n1; put v2 pending; [n12|n1]: store; n1: answer"},
    {"Commits are judged only among known voters, and only beyond the entries that other voters may have committed.",
     "commit-quorum/announces-too-early", LEGAL,
     "level 0 decoder; n1: tell n2 [append 1 entries 1|append 1 entries 1 1|heartbeat 1 commit 2]; [assume written|]; "
     "n1: tell n2 append 1 after 1/1 entries 1 commit 2"},
    {"An entry of an earlier term is not committed by counting replicas (5.4.2). One whose term is unknown may be of the present "
     "one, and one from before the first leader may be committed from the start.", "commit-quorum/announces-old-term", LEGAL,
     DECODED "[elect n1 in 2 by n2|]; elect n2 in 3 by n3 last [1/1|2/1|1/0]; n3 > n2 accepted 3 index 1; "
     "n2: tell n3 heartbeat 3 commit 1"},
    {"A leader that repeats its commit is judged once.", LEGAL, "commit-quorum/announces-too-early",
     DECODED_ENTRY "n1: tell n2 heartbeat 1 commit 1; n1: tell n3 append 1 after 1/1 entries 1 commit [1|2]"},
    {"A write succeeds only after a majority has synced since its request (D 10.2.1), unless the nodes never lose power.",
     "commit-quorum/write-before-syncs", LEGAL,
     "level 0 decoder store[| no-power-loss]; put v1; elect n1; put v2 pending; [n2|n12|n23]: store; n1: answer"},
    {"Only a put that succeeds in a cluster of several known voters needs these syncs.", "commit-quorum/write-before-syncs", LEGAL,
     "level 0 decoder[| some-voters] store; set nodes [3|1]; put v1; get v1; [put v2|put v2 refused|get v1]"},
};

static const struct pairs retention[] = {
    {"A leader that has counted its own copy must keep it, unless a majority has the entry without it.",
     "log-retention/asks-with-shorter-log", LEGAL,
     DECODED_ENTRY "[|n1 > n3 append 1 entries 1; n3: store; n3 > n1 accepted 1 index 1]; n1: tell n2 heartbeat 1 commit 1; "
     "n1 restart:; n1: tell n2 vote 2"},
    {"It has counted that copy only if the others are fewer than half.", "log-retention/asks-with-shorter-log", LEGAL,
     "level 0 decoder; set nodes 4; assume written; elect n1 by n23; n1 > n23 append 1 entries 1; n23: store; "
     "n2 > n1 accepted 1 index 1; [|n3 > n1 accepted 1 index 1]; n1: tell n2 heartbeat 1 commit 1; n1 restart:; n1: tell n2 vote 2"},
    {"A pre-vote is bound only by what the node had acknowledged before its last crash.",
     "log-retention/asks-with-shorter-log", LEGAL,
     DECODED_ENTRY "[n2 restart:|]; n2: tell n3 pre-vote 2[| last 1/1]"},
    {"A later leader can make a node delete only the entries that its own log lacks.", "log-retention/asks-with-shorter-log", LEGAL,
     "level 0 decoder some-voters; n1 > n2 append 1 entries 1 1; n2: store; n2 > n1 accepted 1 index 2; "
     "n3 > n2 append 2 after [3/1|2/1 => log-retention/asks-with-shorter-log|1/1] entries 2; n2: tell n1 vote 3 last 1/1"},
    {"The finding cites a crash that has followed the acknowledgement.",
     "log-retention/asks-with-shorter-log + n2 went down", "log-retention/asks-with-shorter-log - n2 went down",
     DECODED_ENTRY "[n2 restart:|]; n2: tell n3 vote 2"},
    {"A later leader keeps a node's entry only if its own log is known to have it.", LEGAL, "log-retention/asks-with-shorter-log",
     "level 0 decoder some-voters; n1 > n2 append 1 entries 1; n2: store; n2 > n1 accepted 1 index 1; "
     "n3: tell n1 vote 3 last [0/2|2/0 => legal|1/1]; n3 > n2 heartbeat 3; n2: tell n1 vote 4"},
    {"A later leader whose log is unknown may have made it delete any entry.", LEGAL, "log-retention/asks-with-shorter-log",
     "level 0 decoder some-voters; n1 > n2 append 1 entries 1; n2: store; n2 > n1 accepted 1 index 1; "
     "[n3 > n2 heartbeat 2|n3: tell n2 heartbeat 2]; n2: tell n1 vote 3"},
    {"A rejection denies no entry that the node has acknowledged.", "log-retention/denies-accepted-entry", LEGAL,
     DECODED_ENTRY "n1 > n2 append 1 after 2/1; n2: tell [n1 rejected 1|n3 rejected 1|n1 rejected 2] index 2 [hint 0|hint 1|]"},
    {"A node that has acknowledged nothing may reject anything.", LEGAL, "log-retention/denies-accepted-entry",
     DECODED "elect n1 by n2; n1 > n2 append 1 entries 1; n2: store, tell n1 accepted 1 index [0|1]; "
     "n1 > n2 append 1 after 2/1; n2: tell n1 rejected 1 index 2 hint 0"},
    {"A rejection of a deposed leader says nothing of what the node has acknowledged to a later one.",
     "log-retention/denies-accepted-entry", LEGAL,
     DECODED_ENTRY "[|elect n3 in 2 by n2 last 1/1; n3 > n2 append 2 after 1/1 entries 2; n2: store; "
     "n2 > n3 accepted 2 index 2]; n1 > n2 append 1 after 2/1; n2: tell n1 rejected 1 index 2 hint 0"},
};
/* clang-format on */

TEST_PAIRS(commit_messages, announcements)
TEST_PAIRS(commit_messages, retention)
