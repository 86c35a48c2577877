/* test_liveness_histories.c - the timers, elections and stalls of nodes of host.h. */
#include "check/rules/tests/pairs.h"

/* clang-format off */
#define TIMED "level 2 timer-resets tasks deferred-status disconnects shutdowns; "
#define QUORUM "level 2 check-quorum shutdowns; set check-quorum on; "
#define CATCHING_UP "level 2 prompt-replication tasks deferred-status; " SETTLED "drop all; assume live n123; " \
    "n1: append 1 x2, store; n1 hears n2:; n2: append 1, store; "

static const struct pairs timers[] = {
    {"A follower that has answered its leader waits for an election timeout (5.2), unless their connection is reset.",
     "contact/election-timer-not-reset", LEGAL,
     TIMED "elect n1; n2 hears n1: send n1; [|n2 disconnect n1:]; n2 after [10ms|150ms]: [term 2, vote n2|candidate]"},
    {"A task that has deferred the status, or whose timer is overdue, may act on an earlier timeout.",
     "contact/election-timer-not-reset", LEGAL,
     TIMED "elect n1; [|n2: defer|n2: alarm 1ms; wait 2ms]; n2 hears n1: send n1; n2 after 10ms: term 2, vote n2"},
    {"A packet that the leader has sent while it deferred its status counts only if it still leads.",
     "contact/election-timer-not-reset", LEGAL,
     TIMED "elect n1; n1: send n2, defer; n1: [|follower|defer]; n2 from n1: send n1; n2 after 10ms: term 2, vote n2"},
    {"One that it has sent afterwards always counts.", "contact/election-timer-not-reset", LEGAL,
     TIMED "elect n1; n1: defer; n1:; n1: send n2[|, defer]; n1: follower; n2 from n1: send n1; n2 after 10ms: term 2, vote n2"},
    {"A packet that leaves with a victory may be a request for votes, unless the winner has marked its requests as promises.",
     LEGAL, "contact/election-timer-not-reset",
     TIMED "n2: term 1, store; n1: term 1, vote n1, store; n1: [|grant n3 for n1|grant n3 => legal]; "
     "n3: term 1, vote n1, store, grant n1; n1: leader, send n2; [|n1: send n2;] n2 from n1: send n1; n2 after 10ms: term 2, vote n2"},
    {"A leader that a quorum has answered does not step down (D 6.2), unless it shuts down or has a stalled task.",
     "contact/step-down-despite-quorum", LEGAL,
     TIMED "elect n1; n2 hears n1: send n1; n1 from n2:; [|n1 shutdown:|stall n1; n1:]; n1 after 10ms: follower"},
    {"A follower's packet may be no reply if it has left before a sync ended, even if the follower has restarted since.",
     "contact/step-down-despite-quorum", LEGAL,
     TIMED "elect n1; n2 hears n1: send n1[|, write, flush|, write, block]; n2 restart:; n1 from n2:; n1 after 10ms: follower"},
};

static const struct pairs check_quorum[] = {
    {"A leader without a quorum steps down within three election timeouts (D 6.2), unless it shuts down or may have done so.",
     "check-quorum/leads-without-quorum", LEGAL,
     QUORUM "elect n1; [|n1 shutdown:]; n1 after [901ms|900ms]: [|block]"},
    {"The limit grows with a heartbeat interval that is longer than the timeout.", "check-quorum/leads-without-quorum", LEGAL,
     QUORUM "set heartbeat [50ms|400ms]; elect n1; n1 after 1s:"},
    {"Either a commit quorum or an election quorum is enough.", LEGAL, "check-quorum/leads-without-quorum",
     "level 2 check-quorum quorums 3 [2|3] 3; set check-quorum on; elect n1; n1 after 500ms:; n1 hears n2:; n1 after 500ms:"},
    {"Below level 2, the voters are unknown after a change.", "check-quorum/leads-without-quorum", LEGAL,
     "level 1 check-quorum; set check-quorum on; elect n1; [|assume changed]; n1 after 1s:"},
    {"A leader may give the voters of a newly applied configuration a full timeout.", "check-quorum/leads-without-quorum", LEGAL,
     "level 2 check-quorum membership members-on-apply; set check-quorum on; " SETTLED "n123: append 1 voters n12, store; "
     "n1: commit 2, uses voters n123; n1 after 500ms: [|uses log]; n1 after 500ms:"},
};

static const struct pairs catching_up[] = {
    {"A prompt leader does not let a follower wait for its heartbeats (5.3).", "progress/catch-up-waits-for-heartbeats", LEGAL,
     CATCHING_UP "[x5|x4] n1 after 50ms: send n2 & n2 from n1:; conclude"},
    {"A follower whose log has not changed since its first reply may be waiting for a resend.",
     "progress/catch-up-waits-for-heartbeats", LEGAL,
     "level 2 prompt-replication; " SETTLED "elect n1 in 2; drop all; assume live n123; n1: append 2 x2, store; n1 hears n2:; "
     "[n2: append 2, store|]; x5 n1 after 50ms: send n2 & n2 from n1:; conclude"},
    {"That needs both to be at rest, and in one term.", "progress/catch-up-waits-for-heartbeats", LEGAL,
     CATCHING_UP "[|n1: flush|n2: flush|stall n2; n2:|n2: term 2|n2: send n1]; n1: send n3; n3: send n1; n2: send n3; "
     "x5 n1 after 50ms: send n2 & n2 from n1:; conclude"},
    {"A follower that is down, paused or defers its status is not at rest.", "progress/catch-up-waits-for-heartbeats", LEGAL,
     CATCHING_UP "x4 n1 after 50ms: send n2 & n2 from n1:; [|crash n2|pause n2|n2: defer]; n1 after 50ms: send n2; conclude"},
};

static const struct pairs stages[] = {
    {"A follower whose disk is silent may ask for pre-votes, but starts no election either.", LEGAL, "stability/leader-disrupted",
     "level 2; elect n1; assume live n123, stage stay, leader n1, term 1, silent n3; n3: [pre-candidate|term 2, vote n3]"},
    {"While the leader stays, a candidate that has begun no election disturbs nobody.", LEGAL, "stability/leader-disrupted",
     "level 2; elect n1; assume live n123, stage stay, leader n1, term 1; n2: [candidate|term 2, vote n2]"},
    {"A follower that has restarted may be a candidate of an earlier term, but starts no election.",
     LEGAL, "stability/election-after-restart",
     "level 2; elect n1 in 2 by n12; n3: term 1; assume live n123, stage stay, leader n1, term 2, restarted n3; "
     "n3: [candidate|term 3, vote n3]"},
    {"After a transfer, no node of the live quorum enters a later term.", "stability/election-after-transfer", LEGAL,
     "level 2; elect n1; assume live [n123|n12], stage new-leader, term [1|2], no-election; n3: term 2"},
    {"During a removal, only the removed voter may.", "stability/election-after-removal", LEGAL,
     "level 2; elect n1; assume live n123, stage removal, term 1, no-election, removing [n2|n3]; n3: term 2"},
    {"Established leaders are not deposed again and again.", "stability/election-storm", LEGAL,
     "level 2; elect n1; assume live [n123|n12], term [1|2], established [16|15]; n3: term 2; conclude"},
    {"Nor does a leader step down again and again in one term.", "stability/election-storm", LEGAL,
     "level [2|1]; elect n1; assume live n123, term [1|2], reelections [16|15]; [n1: follower|n2: candidate]; conclude"},
    {"Below level 3, the target of a transfer is unknown.", "transfer/target-not-voter", LEGAL,
     "level [3|2] membership; set spares 1; " SETTLED "n1: transfer n4"},
    {"A transfer goes to a voter, or to one that the same event removes.", LEGAL, "transfer/target-not-voter",
     "level 3 membership; " SETTLED "n1: append 1 voters n12[,|; n1:] transfer n3"},
    {"That event may also have compacted the earlier configuration.", "transfer/target-not-voter", LEGAL,
     "level 3 membership; " SETTLED "n23: append 1 voters n12, store; "
     "n1: append 1 voters n12, compact 2/1, store, transfer [n3|n2]"},
};

static const struct pairs stalls[] = {
    {"A stall is a violation, unless the timing makes it inevitable.", "progress/no-leader", "undecided: heartbeat is too long",
     "level 1; set heartbeat [50ms|400ms]; assume live n123; time out[| in a storm => progress/message-storm]"},
    {"A log that is full of uncommitted no-ops is a limit of the simulator.",
     "undecided: a log is full of no-ops", "undecided: a log is full, and no node has ever compacted",
     "level 2; set nodes 2; elect n1; n12: append 1 x500, store; n12 after 1ms: append 1 x523, append 1[| c1], store; "
     "[|n12: commit all]; assume live n12; time out"},
    {"Without roles, a stall shows only that commands are not applied.", "progress/not-applied", "progress/no-leader",
     "level [0|1]; assume live n123; time out"},
    {"A stall while a voter is being removed names that removal.", "progress/voter-not-removed", "progress/not-converged",
     "level 2; " SETTLED "drop all; n23: follows n1; assume live n123, leader n1, term 1[, stage removal, removing n3|]; "
     "time out"},
    {"A node that declares so ends every request, unless it has crashed since.", "request-completion/command", LEGAL,
     "level 0[ ends-commands|]; n1 propose c1: [|reply c1 refused]; [|n1 restart:]; assume live n123, missed-replies; conclude"},
    {"That may also hold for reads, transfers and changes.", LEGAL, "request-completion/read",
     "level 2 reads transfers membership ends-reads ends-transfers ends-changes; " SETTLED
     "n1[| read| transfer n2 => request-completion/transfer| change voters n12 => request-completion/change]:; "
     "assume live n123, missed-replies; conclude"},
    {"A client that waits for a reply which another node has given has met a breach of the contract.",
     "contract/host-reply-from-other-node", "progress/not-applied",
     "level 0; assume live n123; n1 propose c1: apply 1 c1; [n2|n1]: reply c1; time out"},
    {"A minor violation is the result only if the run has no other, and is not undecided.",
     "stability/election-storm", "request-completion/command",
     "level 2 ends-commands; elect n1; n1 propose c1:; assume live n123, term 1, established 16[|, missed-replies]; n3: term 2; "
     "conclude"},
    {"A stall replaces a limit that the run has reached, unless that stall is ignored.",
     "progress/not-converged", "undecided: a log that is longer",
     "[|ignore progress/not-converged]; level 2; elect n1; assume live n123; n2: append 1 x1030; time out"},
    {"After an ignored stall, the final requests must still succeed.", LEGAL, "progress/no-leader",
     "ignore progress/no-leader; level 1; assume live n123; time out[|; time out]"},
    {"A leader's entries have causes, but one timer may cause many.", "progress/endless-entries", LEGAL,
     "level 2; elect n1; n1[| after 1ms]: append 1 x600"},
    {"That also holds if they exceed the size of its log.", "progress/endless-entries", "undecided: a log that is longer",
     "level 2; elect n1; [n1|n2]: append 1 x1030"},
};
/* clang-format on */

TEST_PAIRS(liveness_histories, timers)
TEST_PAIRS(liveness_histories, check_quorum)
TEST_PAIRS(liveness_histories, catching_up)
TEST_PAIRS(liveness_histories, stages)
TEST_PAIRS(liveness_histories, stalls)
