/* test_election_messages.c - what decoded messages may show of terms, votes and leaders. */
#include "check/rules/tests/pairs.h"

/* clang-format off */
static const struct pairs leaders[] = {
    {"One node sends as the leader of a term (5.2). TCP may repeat what the decoder has already seen.",
     "election-safety/two-send-as-leader", LEGAL,
     DECODED "elect n1 by n2; [n3|n1]: tell n2 heartbeat 1[| resent]"},
    {"A follower may pass on a message that has reached it, but only unchanged.", LEGAL, "election-safety/two-send-as-leader",
     "level 0 decoder[| some-voters => legal]; assume written; elect n1 by n2; [n1 > n2|n1 > n3|n1: tell n2] append 1 entries 1; "
     "n2: tell n3 append 1 [entries 1|entries 1'|entries 1 1|entries 1 commit 1|after 1/1 entries 1]"},
    {"What it passes on may be of a term that it has left.", LEGAL, "election-safety/two-send-as-leader",
     DECODED "elect n1 by n2; n1 > n2 heartbeat 1; elect n3 in 2 by n2; n2 restart:; n2: tell n3 heartbeat 1[| commit 1]"},
    {"A node that has won the term is its second leader, even if it sends the same as the first.",
     "election-safety/two-send-as-leader", LEGAL,
     "ignore vote-once/votes-twice; " DECODED "elect n1 by n2; n3 > n2 vote 1; n23: store; n2 > n3 [granted|refused] 1; n1 > n3 heartbeat 1; "
     "n3: tell n2 heartbeat 1"},
    {"The entries and commits of a second leader of a term are not judged.", "election-safety/two-send-as-leader", LEGAL,
     DECODED_ENTRY "[n3: tell n2 append 1 entries 1' commit 1|]"},
    {"A leader needs the votes of a majority, if the voters are known.", "election-safety/leads-without-votes", LEGAL,
     "level 0 decoder[| some-voters]; [assume written|assume written, changed]; n1 > n2 vote 1; n12: store; "
     "[n2: tell n1 granted 1|n2 > n1 granted 1]; n1: tell n2 heartbeat 1"},
    {"Only a granted vote counts, and no pre-vote.", LEGAL, "election-safety/leads-without-votes",
     DECODED "n1 > n2 pre-vote 1; n1 > n2 vote 1; n12: store; n2 > n1 [granted|refused|pre-granted] 1; n1: tell n2 heartbeat 1"},
    {"Its own vote counts only after a sync, unless it never loses power.",
     "election-safety/leads-without-votes + for itself does not count", LEGAL,
     "level 0 decoder[| no-power-loss]; assume written; n1 > n2 vote 1; [n2|n12]: store; n2 > n1 granted 1; "
     "n1: tell n2 heartbeat 1"},
    {"That sync must follow the last append of an earlier term, once it has answered them all.",
     "election-safety/leads-without-votes", LEGAL,
     DECODED "elect n3 by n1; n3 > n1 append 1; [|n3 > n1 append 1]; "
     "n1 > n3 [accepted|rejected => election-safety/leads-without-votes] 1; [|n1: store]; n1 > n2 vote 2; n2: store; "
     "n2 > n1 granted 2; n1: tell n2 heartbeat 2"},
    {"The voters are unknown during the setup phase, and until a new member has served a request.",
     "election-safety/leads-without-votes", LEGAL,
     "level 0 decoder[| setup-phase]; assume written[|, hidden-members|, hidden-members, joined]; n1: tell n2 heartbeat 1"},
    {"They are also unknown if a spare node may join.", "election-safety/leads-without-votes", LEGAL,
     "level 2 membership decoder; set spares [0|1]; assume written; n1: tell n2 heartbeat 1"},
    {"A leader's first message may leave after it has answered the leader of a later term.",
     LEGAL, "election-safety/leads-without-votes",
     DECODED "n1 > n2 vote 1; n12: store; n2 > n1 granted 1; elect n3 in 3 by n2; n3 > n1 append 3; n1 > n3 rejected 3; "
     "[n1: tell n2 heartbeat 1|n1 > n2 vote 4; n2: store; n2 > n1 granted 4; n1: tell n2 heartbeat 4]"},
    {"After a replacement, the new member may still be no voter.", "election-safety/leads-without-votes", LEGAL,
     "level 0 decoder; set nodes 4; assume written; n1 > n2 pre-vote 1; [|assume hidden-members, serving]; elect n1 by n2"},
    {"The voters are also known once an election has involved every node.", "election-safety/leads-without-votes", LEGAL,
     "level 0 decoder; n1: tell n2 vote 1[, tell n3 vote 1|]; n1: tell n2 heartbeat 2"},
    {"The finding cites the last reply that was sent to the leader.",
     "election-safety/leads-without-votes + n2 sent n1: vote-reply", "election-safety/leads-without-votes - n2 sent n1: vote-reply",
     DECODED "n13 > n2 vote 1; n2: tell n1 refused 1[| resent]; n2: tell n3 refused 1; n1: tell n2 heartbeat 1"},
    {"A leader has every entry whose commit was announced in an earlier term (figure 3).",
     "leader-completeness/leads-without-entry", LEGAL,
     "level 0 decoder some-voters; n1 > n2 append 1 entries 1 1 commit [2|1]; n3: tell n2 vote 2 last [1/1|2/1]; "
     "n3: tell n2 heartbeat 2"},
    {"A longer log lacks the committed entry if it has another term there, or ends in an earlier term.",
     "leader-completeness/leads-without-entry", LEGAL,
     "level 0 decoder some-voters; n1: tell n2 append 1 entries 1 1; n2: tell n1 append 2 after 1/1 entries 2 commit 2; "
     "n3: tell n2 vote 5 last [2/1|2/2|3/4|3/0]; n3: tell n2 heartbeat 5"},
    {"A log whose term at that index is unknown lacks the entry only if it ends in an earlier term.",
     "leader-completeness/leads-without-entry", LEGAL,
     "level 0 decoder some-voters; n2: tell n1 append 3 entries 3 commit 1; n3: tell n2 vote 5 last [4/2|4/4]; "
     "n3: tell n2 heartbeat 5"},
    {"The commit of any earlier term counts, and not only that of the last.",
     "leader-completeness/leads-without-entry + entry 2", LEGAL,
     "level 0 decoder some-voters; n1: tell n2 append 1 entries 1 1 commit 2; n2: tell n1 append 2 entries 1 commit 1; "
     "n3: tell n2 vote 3 last [1/1|2/1]; n3: tell n2 heartbeat 3"},
    {"Of the requests of one election, the one with the best log counts.", "leader-completeness/leads-without-entry", LEGAL,
     "level 0 decoder some-voters; n1: tell n2 append 1 entries 1 1 commit 2; n3: tell n2 vote 2 last [1/1|2/1]; "
     "n3: tell n1 vote 2 last [1/1|2/1]; n3: tell n2 heartbeat 2"},
};

static const struct pairs votes[] = {
    {"A vote answers a request of its term that has arrived.", LEGAL, "election-safety/unrequested-vote",
     DECODED "[n1 > n2 vote 1|n1: tell n2 vote 1|n1 > n2 pre-vote 1|n3 > n2 vote 1|n1 > n2 vote 2]; n2: store; "
     "n2: tell n1 granted 1"},
    {"The finding cites a request that the candidate has sent to this voter in another term.",
     "election-safety/unrequested-vote + n1 sent n2: vote term 1", "election-safety/unrequested-vote - : vote term",
     DECODED "[n1 > n2 vote 1|n3 > n2 vote 1|n1 > n3 vote 1|n1 > n2 pre-vote 1|n1: tell n2 vote 2]; n2: tell n1 granted 2"},
    {"A vote for the node that already leads the term elects nobody.", LEGAL, "election-safety/unrequested-vote",
     DECODED "elect n1 by n2; n3: tell [n1|n2] granted 1"},
    {"A node votes for one candidate in a term, but may repeat that vote (5.2).", "vote-once/votes-twice@without-restart", LEGAL,
     DECODED "n13 > n2 vote 1; n2: store; n2: tell n1 granted 1[|; n2 restart: => vote-once/votes-twice@after-restart]; "
     "n2: tell [n3|n1] granted 1"},
    {"A leader has voted for itself.", "vote-once/votes-twice", LEGAL,
     "level 0 decoder some-voters; n3 > n1 vote 1; n1: store; n1: tell n3 [granted|refused] 1; n1: tell n2 heartbeat 1"},
    {"A node that has lost its disk is a new voter.", "vote-once/votes-twice", LEGAL,
     DECODED "n1 > n2 vote 1; n2: store; n2: tell n1 granted 1; crash n2; [|wipe n2]; n2 start:; n3 > n2 vote 1; n2: store; "
     "n2: tell n3 granted 1"},
    {"A voter supports only a log that is as up-to-date as what it has acknowledged (5.4.1).",
     "leader-completeness/grants-stale-log", LEGAL,
     DECODED_ENTRY "[|n3 > n2 vote 2 last 1/1]; n3 > n2 vote 2; [|n3 > n2 vote 2 last 1/1]; n2: store; "
     "n2: tell n3 [granted|refused] 2"},
    {"A restart does not release a voter, unless its files may be corrupt.",
     "leader-completeness/grants-stale-log + n2 went down", LEGAL,
     "[|set file-corruption on]; " DECODED_ENTRY "n2 restart:; n3 > n2 vote 2; n2: store; n2: tell n3 granted 2"},
    {"The same holds for a pre-vote (D 9.6), if the reply has the term of a request.", "pre-vote/grants-stale-log", LEGAL,
     DECODED_ENTRY "n3 > n2 pre-vote 2[| last 1/1]; n2: tell n3 [pre-granted 2|pre-refused 2|pre-granted 1]"},
    {"A pre-vote may have been granted when its request arrived.", "pre-vote/grants-stale-log", LEGAL,
     DECODED "elect n1 by n2; [|n3 > n2 pre-vote 2]; n1 > n2 append 1 entries 1; n2: store; n2 > n1 accepted 1 index 1; "
     "n3 > n2 pre-vote 2; n2: tell n3 pre-granted 2"},
};

static const struct pairs terms[] = {
    {"A node does not vote in a term that it had left when the request arrived (5.1).",
     "monotonic/acts-in-old-term@without-restart", LEGAL,
     DECODED "[|n1 > n2 vote 1]; n3 > n2 vote 2; n2: store; n2: tell n3 granted 2; n1 > n2 vote 1; n2: store; "
     "n2: tell n1 granted 1"},
    {"What a node sends after a restart, it has decided after that restart.", "monotonic/acts-in-old-term@after-restart", LEGAL,
     DECODED "n3 > n2 vote 2; n2: store; n2: tell n3 granted 2; [n2 restart:|]; n2: tell n1 [vote 1|vote 3|pre-vote 1]"},
    {"A leader promises its term with each message.", "monotonic/acts-in-old-term@after-restart", LEGAL,
     DECODED "elect n1 by n2; elect n1 in 2 by n2; [n1 restart:|]; n1: tell n2 heartbeat [1|2]"},
};
/* clang-format on */

TEST_PAIRS(election_messages, leaders)
TEST_PAIRS(election_messages, votes)
TEST_PAIRS(election_messages, terms)
