/* test_log_histories.c - the logs and match indexes that nodes of host.h may show. */
#include "check/rules/tests/pairs.h"

/* clang-format off */
#define WIPES "level 3 wipes disconnects; " SETTLED
/* All nodes have compacted so many entries that the checks forget the first ones. */
#define AGED "without progress; level 3; " SETTLED \
    "x34 n123: append 1 x1000, store & n123: commit all & n123: compact all, store; "

static const struct pairs match_indexes[] = {
    {"A leader may lower a match index after a wipe, a rejection or a reset.", "monotonic/match-decreased", LEGAL,
     WIPES "n1: match n2 1; [|crash n2; wipe n2|n1 disconnect n3:|n1 hears n2:]; n1: match n2 0"},
    {"It may count what a peer has acknowledged before its wipe, but no more.", LEGAL, "match-truth/match-not-durable",
     WIPES "crash n2; wipe n2; n1: append 1, store, match n2 [1|2]"},
    {"It learns late that a peer has lost its disk for good.", LEGAL, "match-truth/match-not-durable",
     "level 3; elect n1; n1: append 1, store; crash n2; [lose n2|]; n1: match n2 1"},
};

static const struct pairs lost_entries[] = {
    {"A sole voter may lead a lost term again with other entries, unless another node may have got the first ones.",
     LEGAL, "log-matching/logs-differ",
     "without exemption replaced-lost-entry; level 2 membership; set nodes 1; set spares 1; "
     "n1: term 1, vote n1, leader, append 1 c1, send n2[|, store]; [|n2: term 1|n2: block]; n1 restart:; "
     "n1: term 1, vote n1, leader, truncate 0, append 1 c2"},
    {"Two configurations of one index and term are printed.",
     "log-matching/logs-differ + n2 has the configuration {voters n1 n2, learners n3} of term 1 there, and n1 had the configuration {voters n1 n2}", "log-matching/logs-differ - learners n3} of term 1 there, and n1 had the",
     "level 2 membership; " SETTLED "n1 change voters n12: append 1[ voters n12|], store; n2 hears n1: append 1[ voters n12 learners n3| c1]"},
    {"A leader may rewrite nothing that it had, even if it compacts in the same event.",
     LEGAL, "leader-append-only/entry-overwritten",
     "level 2; " SETTLED "n1: append 1 c1, store; n1: compact 1/1, truncate 1, append 1 [c1|c2]"},
};

static const struct pairs forgotten_entries[] = {
    {"The checks forget entries that all nodes have compacted long ago, and lose track of a node that returns to one.",
     LEGAL, "lost track: a snapshot that is older than the entry tree",
     AGED "n1: match n2 1; n2: acknowledge n1 1/1; n1: [match n2 34001|match n2 34001; crash n3; wipe n3; "
     "n3 start: term 1, compact 1/1]"},
    {"They keep what a node has yet to compact, but wait for no empty log.",
     LEGAL, "lost track: a snapshot that is older than the entry tree",
     "without progress; level 2; elect n1; n12: append 1, store; n12: commit 1; [n3: append 1, store|]; "
     "x34 n12: append 1 x1000, store & n12: commit all & n12: compact all, store; n3: compact 1001/1"},
    {"A log holds only so many entries, and the finding says so if they are no-ops.",
     "undecided: a log that is longer than the simulator can hold + no-ops", "undecided: a log that is longer than the simulator can hold - no-ops",
     "without progress; level 2; elect n1; n1: [append 1 x1000|append 1 x1000, append 1 c1]; n1: append 1 x30"},
};
/* clang-format on */

TEST_PAIRS(log_histories, match_indexes)
TEST_PAIRS(log_histories, lost_entries)
TEST_PAIRS(log_histories, forgotten_entries)
