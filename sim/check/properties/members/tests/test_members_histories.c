/* test_members_histories.c - the membership changes that nodes of host.h may show. */
#include "check/rules/tests/pairs.h"

/* clang-format off */
#define MEMBERS "level 2 membership; "
/* n1 has committed its own removal, and still leads. */
#define REMOVED SETTLED "n1 change voters n23:; n123: append 1 voters n23, store; n1: commit 2; "

static const struct pairs changes[] = {
    {"A joint change may follow the uncommitted end of a committed one.", LEGAL, "configuration/concurrent-change",
     MEMBERS SETTLED "n123: append 1 voters [n12 outgoing n123|n123], store; n1: commit 2; "
     "n1: append 1 voters n12, append 1 voters n1 [outgoing n12|]"},
    {"What lies between the two must be exactly the end of the first.", LEGAL, "configuration/concurrent-change",
     MEMBERS SETTLED "n123: append 1 voters n12 outgoing n123, store; n1: commit 2; "
     "n1: append 1 [voters n12, append 1 voters n1 outgoing n12|voters n12 outgoing n12, append 1 voters n1 outgoing n12|voters n123, append 1 voters n1 outgoing n123]"},
    {"A cluster may be created with several configurations.", LEGAL, "configuration/concurrent-change",
     MEMBERS "[created:|n1:] term 1, append 1 voters n12, append 1 voters n123"},
    {"Its first configuration may be any, if it is committed.", LEGAL, "configuration/disjoint-quorums",
     MEMBERS "created: term 1, append 1 voters n1[, commit 1|]"},
    {"A follower that copies two changes at once may rely on a commit that a deferred status hides.",
     LEGAL, "configuration/concurrent-change",
     "level 2 membership tasks deferred-status; " SETTLED "n12: append 1 voters n12, [store|flush]; n1: defer; "
     "n2: append 1 voters n1"},
    {"A leader that appends a change shows what it has committed, even while another node defers its status.",
     "configuration/concurrent-change", LEGAL,
     "level 2 membership tasks deferred-status; " SETTLED "n123: append 1 voters n12, store; n1: defer; "
     "n1: append 1 voters n1[|, commit 2]"},
    {"A declared commit quorum counts for the overlap only if it is a majority.", "configuration/disjoint-quorums", LEGAL,
     "level 2 membership quorums 4 4 [3|1]; set nodes 4; elect n1; n1234: append 1, store; n1: commit 1, append 1 voters n1"},
    {"A leader may end a joint change before it has committed an entry of its term.",
     LEGAL, "configuration/change-before-first-commit",
     MEMBERS SETTLED "n123: append 1 voters n12 [outgoing n123|], store; n1: commit 2; elect n2 in 2; n2: append 2 voters n123"},
    {"Without a commit index, an entry of its term before the change must be safe.",
     LEGAL, "configuration/change-before-first-commit",
     "level 2 membership unknown-commit; elect n1; [n12: append 1, store|n1: append 1, store|]; n1: append 1 voters n12"},
};

static const struct pairs ignored_warnings[] = {
    {"With the checks of the paper alone, the rules lose track of a node whose configuration they cannot follow.",
     "configuration/differs-from-log", "lost track: an ignored warning",
     "[|ignore all-but-paper|ignore configuration/differs-from-log|ignore configuration/differs-from-log; "
     "without configuration => legal]; " MEMBERS SETTLED "n2: uses voters n12, append 1"},
    {"Other warnings outside the paper do not disturb them, and a violation of the interface is never ignored.", LEGAL, "contract",
     "ignore all-but-paper; " MEMBERS SETTLED "n1: commit 0; n1: [|send n1]"},
    {"The rules that remain after that still find a wrong outcome, but no leader without a quorum.",
     "lost track: an ignored warning", "state-machine-safety/applied-different-command",
     "ignore configuration/differs-from-log; " MEMBERS SETTLED "n1 propose c1:; n1 propose c2:; n2: uses voters n12, append 1; "
     "n1: apply 2 c1; n2: apply 2 [c1|c2]"},
};

static const struct pairs removed_leaders[] = {
    {"A leader that has committed its removal steps down within two election timeouts (6).",
     "configuration/leader-not-voter", LEGAL,
     MEMBERS REMOVED "[|n1: follower|n1: append 1 voters n123, store]; [x7|x6] n1 after 100ms:"},
    {"The time begins again in a later term.", "configuration/leader-not-voter", LEGAL,
     MEMBERS REMOVED "[|n23: term 2, vote n1, store; n1: term 2, vote n1, leader, store]; x7 n1 after 100ms:"},
    {"It counts only once the leader has committed all that it had at that time.", "configuration/leader-not-voter", LEGAL,
     MEMBERS SETTLED "n123: append 1 voters n23, store; n1: [|append 1, store,] commit 2; x7 n1 after 100ms:"},
    {"It does not begin again with a further view.", "configuration/leader-not-voter", LEGAL,
     MEMBERS REMOVED "x4 n1 after 100ms:; n1: append 1, store; [x3|x2] n1 after 100ms:"},
    {"It does not count while the voters fail to reply, unless the faults have ended.", LEGAL, "configuration/leader-not-voter",
     MEMBERS REMOVED "[|assume live n23|crash n3; heal for the handover]; x7 n1 after 100ms: send n2[| & n1 hears n2:]"},
    {"A leader that is blocked may have stepped down.", "configuration/leader-not-voter", LEGAL,
     MEMBERS REMOVED "x6 n1 after 100ms:; n1 after 100ms: [send n2|block]"},
    {"A node without a configuration never leads.", "configuration/leader-not-voter", LEGAL,
     "without election-safety; " MEMBERS "set spares 1; n123: term 1; [n4|n1]: term 1, leader"},
    {"It begins again after a restart.", "configuration/leader-not-voter", LEGAL,
     MEMBERS REMOVED "x4 n1 after 100ms:; [|n1 restart: leader, commit 2]; x3 n1 after 100ms:"},
};

static const struct pairs applied_configurations[] = {
    {"A node that acts on applied configurations uses a committed one, and need not use the last.",
     LEGAL, "configuration/differs-from-applied",
     "level 2 membership members-on-apply; " SETTLED "n123: append 1 voters n12, store; n1: commit 2; "
     "n123: append 1 voters n1, store; n12: commit 3; n2: uses voters [n12|n123 => legal|n23]"},
    {"After a restart, it uses no configuration that its log has lost.", LEGAL, "configuration/differs-from-applied",
     "level 2 membership members-on-apply; " SETTLED "n123: append 1 voters n12, store; n12: commit 2; n2 restart: truncate 1; "
     "n2: uses voters [n123|n12]"},
    {"Without a commit index, that configuration must be safe.", LEGAL, "configuration/differs-from-applied",
     "level 2 membership members-on-apply unknown-commit; elect n1; n1: append 1 voters n12, store; "
     "[n2: append 1 voters n12, store|]; n1: uses voters n12"},
};
/* clang-format on */

TEST_PAIRS(members_histories, changes)
TEST_PAIRS(members_histories, ignored_warnings)
TEST_PAIRS(members_histories, removed_leaders)
TEST_PAIRS(members_histories, applied_configurations)
