/* test_election_histories.c - the terms, votes and victories that nodes of host.h may show. */
#include "check/rules/tests/pairs.h"

/* clang-format off */
#define CANDIDATE "level 3; n1: term 1, vote n1, store, grant n2 for n1; "
/* n1 leads term 1, and has the entry 1/1. A packet from that time is on its way to n3. */
#define OLD_PACKET "level 2; elect n1; n1: append 1, store, send n3; "
#define PRE_VOTING "level 3 pre-vote; set pre-vote on; "

static const struct pairs leaders[] = {
    {"Two nodes never name different leaders of one term (5.2).", "election-safety/two-leaders", LEGAL,
     "level 0[ names-leader|]; n3: term 5, follows n3; n1: term 1, follows n1; n2: term [1|2|0], follows [n2|n1|n0]"},
    {"A single node has no rival.", LEGAL, "election-safety/two-leaders",
     "level 0 names-leader; [set nodes 1; n1: term 1, follows n1|n1: term 1, follows n1; n1: follows n2]"},
    {"A leader of term 0 needs no votes, but must be the only one.", LEGAL, "election-safety/two-leaders",
     "level 1; n1: leader; [n1|n2]: leader"},
    {"A leader that changes its vote to itself has not won again.", LEGAL, "election-safety/too-few-votes",
     "level 1; n23: term 1, vote n1, store; n1: term 1, leader; n1: [|term 2,] vote n1, leader"},
    {"A leader that has stored an entry of its term cannot lead that term again with another log, which the variant says.",
     "promise-durable/elected-by-volatile-votes@winner-has-entry", "promise-durable/elected-by-volatile-votes - @winner-has-entry",
     "level [2|1]; n1: [term 1, append 1|term 1|append 1], store, send n2; n2 from n1: term 1, vote n1, store, send n1; "
     "n1 from n2: term 1, vote n1, leader, write"},
    {"A node that may be a sole voter, and loses its term in a crash, leaves no trace of it, unless it has sent a packet.",
     LEGAL, "election-safety/two-leaders",
     "level 1; assume changed; n1: term 1, vote n1, leader[|, send n2|, store]; crash n1; n2: term 1, vote n2, leader"},
    {"The vote of a node that has lost its disk since still counts.", LEGAL, "promise-durable/elected-by-volatile-votes",
     "level 2; n1: term 1, vote n1, store; crash n2; [lose n2|]; n1: leader"},
    {"A leader that resumes its term needs no new votes.", LEGAL, "election-safety/too-few-votes",
     "level 3; elect n1 by n12; n1 restart: [|term 2, vote n1, store,] leader"},
    {"A node that starts as the leader may have won by a configuration that it has yet to apply again.",
     LEGAL, "election-safety/too-few-votes",
     "level 2 membership members-on-apply; set nodes 4; " SETTLED "n123: append 1 voters n123, store; "
     "n1: [commit 2, uses log|uses voters n1234]; n12: term 2, vote n1, store; n1 restart: uses voters n1234, commit 0, leader"},
    {"The variant says so if the votes of non-voters would complete each half of the configuration.",
     "election-safety/too-few-votes@non-voters", "election-safety/too-few-votes@votes-missing",
     "level 2 membership; set spares 2; " SETTLED
     "n123: append 1 voters [n123|n123 outgoing n123 => election-safety/too-few-votes@non-voters], store; "
     "n1: term 2, vote n1, store; [n4|n0]: term 2, vote n1, store; n1: leader"},
    {"A winner may leave its joint configuration in the step of its victory. It needed the outgoing voters, and one of the new.",
     LEGAL, "election-safety/too-few-votes",
     "level 2 membership; set spares 1; " SETTLED "n1234: truncate 0, append 1, append 1 voters n14 outgoing n123, store; "
     "n1: commit 2; n1: term 2, vote n1, store; [n2: term 2, vote n1, store|]; n1: leader, append 2 voters n14"},
};

static const struct pairs one_vote[] = {
    {"A candidate that withdraws may give its vote to another.", LEGAL, "vote-once/second-vote-sent",
     CANDIDATE "n1: [vote n2, store|follower|candidate], grant n2"},
    {"Its status may show that only later, or be in the next term already.", "vote-once/second-vote-sent", LEGAL,
     CANDIDATE "[n1: grant n2|n1: term 2, store, grant n2 in 1|n1: vote n2, store, grant n2, flush, store]"},
    {"Its own request may leave after that vote, but no vote for a third node.", LEGAL, "vote-once/second-vote-sent",
     CANDIDATE "n1: vote n2, store, grant n2; n1: grant n3 for [n1|n3]"},
    {"A node that has won cannot withdraw.", "vote-once/second-vote-sent", LEGAL,
     CANDIDATE "n2: term 1, vote n1, store, grant n1; [n1: leader|]; n1: term 2, store, grant n3 in 1"},
    {"A second vote is harmless only if it is for the winner.", LEGAL, "vote-once/second-vote-sent",
     "level 3; set nodes 5; elect n1 by n123; n5: term 1, vote n4, store, grant n4; n5: grant [n1|n3]"},
    {"Only a candidate that gives up may change the vote in its status.", LEGAL, "vote-once/vote-changed",
     "level 1; n1: term 1, vote [n1|n3]; n1: vote n2[|, candidate]"},
};

static const struct pairs up_to_date[] = {
    {"A voter may have compared the logs in an earlier event, if another node has won meanwhile.",
     LEGAL, "leader-completeness/vote-for-stale-log",
     "level 2; set nodes 5; n5: term 1, vote n5, store; [n4 hears n5: term 1|n4: term 1]; elect n1 by n123; "
     "n14: append 1, store; n4: vote n5, store"},
    {"Without such a winner, the request of an earlier event excuses nothing.", "leader-completeness/vote-for-stale-log", LEGAL,
     "level 2; elect n1; n12: append 1, store; [|n3: append 1, store]; n3: term 2, vote n3, store; n2 hears n3: term 2; "
     "n2: vote n3, store"},
    {"A candidate whose log has grown since may have asked with that log, before the voter's grew further.",
     LEGAL, "leader-completeness/vote-for-stale-log",
     "level 2; set nodes 5; n5: term 1, vote n5, store; elect n1 by n123; n1: append 1 x2, store; n4: term 1, append 1, store; "
     "[n5: follower, append 1|]; n4: vote n5, append 1, store"},
    {"A recovered vote of an earlier term is no grant to a candidate with a stale log, unless that candidate's log is hidden.",
     "vote-once/vote-never-cast", LEGAL,
     "level 3; elect n1; n12: append 1, store; n3: term 2, vote n3, store; [|n3: block]; n2 restart: term 2, vote n3, store; "
     "n2: grant n3"},
    {"If the candidate has stood before the restart, the crash may have hidden a vote that was cast.",
     "vote-once/vote-never-cast + may have cast that vote", "vote-once/vote-never-cast - may have cast that vote",
     "level 3; elect n1; n12: append 1, store; [n3: term 2, vote n3, store; n2 restart: term 2, vote n3, store|"
     "n2 restart: term 2, vote n3, store; n3: term 2, vote n3, store]; n2: grant n3"},
    {"That holds only in the candidate's present election, and until the voter has an entry of the term.",
     "vote-once/vote-never-cast", LEGAL,
     "level 3; elect n1; n12: append 1, store; n3: term 2, vote n3, store; [|n3: term 3, vote n3, store]; "
     "n2 restart: term 2, vote n3, [|append 2,] store; n2: grant n3"},
    {"If it has elected that candidate, the victory shows it, unless a lost disk may have held another vote.",
     "vote-once/vote-never-cast", LEGAL,
     "level 2; elect n1; n12: append 1, store; n3: term 2, vote n3, store; n2 restart: term 2, vote n3, store; [|crash n1; "
     "lose n1]; n3: leader"},
};

static const struct pairs deposed_leaders[] = {
    {"A follower takes no entry from a leader of an earlier term (5.1), unless it enters the later term in that event.",
     "monotonic/obeys-deposed-leader", LEGAL,
     OLD_PACKET "[n3: term 2|]; n3 from n1: term 2, append 1"},
    {"The packet may be of the present term if its sender has won that, or may have.", "monotonic/obeys-deposed-leader", LEGAL,
     OLD_PACKET "[n3: term 2|elect n1 in 2|n3: term 2; n1: block]; n3 from n1: append 1"},
    {"An entry that the present leader has may have waited in a queue.", "monotonic/obeys-deposed-leader", LEGAL,
     OLD_PACKET "[|n2: append 1, store]; elect n2 in 2 by n23; n2: append 2, store; n3 from n1: append [1|2]"},
    {"A committed entry is right whoever sends it.", LEGAL, "monotonic/obeys-deposed-leader",
     OLD_PACKET "[n2: append 1, store; n1: commit 1; n3: term 2|elect n2 in 2 by n23; n1: term 2, truncate 0; "
     "n12: append 2, store; n2: commit 1]; n3 from n1: append 1"},
};

static const struct pairs pre_votes[] = {
    {"Only a leader that halts after some output may have transferred leadership unseen (D 3.10).",
     LEGAL, "pre-vote/too-few-pre-votes",
     "level 3 file-errors; elect n1; n1 propose c1:; n12: write; fail n12; "
     "[n1: send n3|n2: send n3|n1: follows n1|n1: reply c1 refused], halt; n3: pre-candidate; n3: term 2, vote n3"},
    {"A leader that has deferred its status may have begun and aborted a transfer, if some node was asked for one, or to shut down.",
     LEGAL, "pre-vote/too-few-pre-votes",
     "level 3 tasks deferred-status transfers shutdowns; elect n1; [n1 transfer n3|n1 shutdown => legal|n1]: defer; n1:; "
     "n3: pre-candidate; n3: term 2, vote n3"},
    {"So may a node that has voted for itself, and given up, while it deferred its status.", LEGAL, "pre-vote/too-few-pre-votes",
     "level 3 tasks deferred-status; n1: defer; n1: term 1, vote [n1|n2], follower; n3: term 1, pre-candidate; "
     "n3: term 2, vote n3"},
    {"A candidate without a vote has begun an election if it has created its term.", "pre-vote/too-few-pre-votes", LEGAL,
     PRE_VOTING "[|n2: term 1]; n1: term 1, [|vote n2,] candidate"},
    {"So has one that sends a packet which is no reply.", "pre-vote/too-few-pre-votes", LEGAL,
     PRE_VOTING "set nodes 5; n2: term 1; "
     "n1 [hears n2: send n3|hears n2: send n2|after 1ms: send n2 => pre-vote/too-few-pre-votes|after 1ms:|: send n2], term 1, candidate"},
    {"A node may start as the candidate of term 1.", LEGAL, "pre-vote/too-few-pre-votes",
     PRE_VOTING "n1[ restart|]: term 1, vote n1"},
    {"A pre-vote counts only for the node and the term that it names.", LEGAL, "pre-vote/too-few-pre-votes",
     "level 3; n123: term 1; n1: pre-candidate, send n2; n2 from n1: pre-vote n1 [|for n3|in 0|in 2]; "
     "n1 from n2: term 2, vote n1"},
    {"A voter that is in the next term already may still grant a pre-vote, whatever its vote is.",
     LEGAL, "pre-vote/too-few-pre-votes",
     "level 3; n2: term [1|2], vote n3; n1: pre-candidate, send n2; n2 from n1: pre-vote n1 in 0; n1 from n2: term 1, vote n1"},
    {"A pre-vote for a stale log may rest on a state that a deferred status hides.", "pre-vote/too-few-pre-votes", LEGAL,
     "level 3 tasks deferred-status; elect n1; n12: append 1, store; n3: pre-candidate, send n2; [|n3: defer|n2: defer]; "
     "n2 from n3: pre-vote n3; n3 from n2: term 2, vote n3"},
    {"A pre-candidate whose log has grown may have asked with the longer log.", "pre-vote/too-few-pre-votes", LEGAL,
     "level 3; elect n1 by n12; n12: append 1, store; n3: term 1, pre-candidate; n3: [|append 1, store,] send n2; "
     "n2 from n3: pre-vote n3; n3 from n2: term 2, vote n3"},
    {"A blocked node may have asked in a term that its view does not show.", LEGAL, "pre-vote/too-few-pre-votes",
     "level 3; n1: [term 1, pre-candidate, send n2, block; n2 from n1: pre-vote n1 in 1; sync n1|send n2; "
     "n2 from n1: pre-vote n1 in 1; n1: term 1, pre-candidate]; n1 from n2: term 2, vote n1"},
};
/* clang-format on */

TEST_PAIRS(election_histories, leaders)
TEST_PAIRS(election_histories, one_vote)
TEST_PAIRS(election_histories, up_to_date)
TEST_PAIRS(election_histories, deposed_leaders)
TEST_PAIRS(election_histories, pre_votes)
