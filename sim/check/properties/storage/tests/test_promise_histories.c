/* test_promise_histories.c - what must be durable when a packet of a node of host.h leaves. */
#include "check/rules/tests/pairs.h"

/* clang-format off */
static const struct pairs votes[] = {
    {"A candidate may ask for votes while its own is being written.", LEGAL, "promise-durable/vote-not-durable",
     "level 3; n1: term 1, [vote n1, flush|vote n1, write|vote n3, flush], grant n2 for n1"},
    {"It may be writing if it has not finished its event, or has tasks.", "promise-durable/vote-not-durable", LEGAL,
     "level 3[| tasks]; n1: term 1, vote n1, grant n2 for n1[|, block]"},
    {"A vote for another node is durable before it leaves.", LEGAL, "promise-durable/vote-not-durable",
     "level 3; n2: term 1, vote n1, [store|flush], grant n1"},
    {"A node that is no voter need not cast a vote for itself (D 4.2.2).", LEGAL, "promise-durable/vote-not-durable",
     "level 3 membership; set spares 1; [n4: term 1, grant n1 for n4|n3: term 1, grant n1 for n3]"},
    {"A request for votes may leave after its sender has withdrawn, and has stored another vote.",
     LEGAL, "promise-durable/vote-not-durable",
     "level 3; n1: term 1, store; n1: [vote n2, store|vote n1, write], grant n3 for n1"},
    {"A vote for the winner of the term needs only a durable term.", LEGAL, "promise-durable/vote-not-durable",
     "level 3; elect n1 by n12; n3: term 1, [store|write], grant [n1|n2]"},
    {"That also holds if the winner is blocked, and has won without this vote.", LEGAL, "promise-durable/vote-not-durable",
     "level 3; n1: term 1, vote n1, store; n2: term 1, [vote n1|vote n2], store; n1: [leader, block|]; "
     "n3: term 1, store, grant n1"},
    {"After a membership change, any votes may have elected a blocked node.", LEGAL, "promise-durable/vote-not-durable",
     "level 3; n1: term 1, vote n1, store; [assume changed|]; n1: block; n3: term 1, store, grant n1"},
    {"A late vote may leave after the node has stored the winner as its vote.", LEGAL, "promise-durable/vote-not-durable",
     "level 3; elect n1 by n12; n3: term 1, [vote n1|vote n0], store; n3: grant n2"},
};

static const struct pairs entries[] = {
    {"An acknowledged entry of an earlier term is one of the leader's log.", "promise-durable/entry-not-from-leader", LEGAL,
     "level 3; elect n1; n1: append 1, store; elect n2 in 2 by n23; n23: append 2, store; elect n2 in 3 by n23; "
     "n1: term 3, [store, acknowledge n2 1/1|truncate 0, append 2, store, acknowledge n2 1/2]"},
    {"An entry in a durable snapshot is durable.", LEGAL, "promise-durable/entry-not-durable",
     "level 3; elect n1; n12: append 1, store; n1: commit 1; n3: compact 1/1, [store, flush|flush], acknowledge n1 1/1"},
    {"A leader's term is durable before a follower gets its entries, even if the leader is still blocked.",
     "promise-durable/leader-term-not-durable", LEGAL,
     "level 2; n1: term 1, vote n1[|, store]; n23: term 1, vote n1, store; "
     "n1: leader, append 1[|, block => promise-durable/leader-term-not-durable]; n2: append 1"},
    {"Only a crash with corrupt files can have taken that term since.", LEGAL, "promise-durable/leader-term-not-durable",
     "level 2; set file-corruption [on|off]; n1: term 1, vote n1; n23: term 1, vote n1, store; n1: leader, append 1; "
     "[crash n1|n1 restart: => legal|]; n2: append 1"},
};
/* clang-format on */

TEST_PAIRS(promise_histories, votes)
TEST_PAIRS(promise_histories, entries)
