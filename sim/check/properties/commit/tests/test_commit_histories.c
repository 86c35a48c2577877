/* test_commit_histories.c - the commits that nodes of host.h may show, and the entries that they must keep. */
#include "check/rules/tests/pairs.h"

/* clang-format off */
/* n1 leads term 2, and is the only node with the entry 1/1. */
#define INHERITED "elect n1; n1: append 1, store; elect n1 in 2; "
/* n2 stores the command c1 as entry 2, and the sync of the leader is pending. */
#define UNSYNCED SETTLED "n1 propose c1: append 1 c1, flush; n2: append 1 c1, store; "
#define DEFERRING "level 2 tasks deferred-status; "

static const struct pairs old_terms[] = {
    {"A commit that a follower shows first is judged again at its leader (figure 8).", "commit-quorum/old-term-entry", LEGAL,
     DEFERRING INHERITED "n2: append 1, store; [|n12: append 2, store]; n13: defer; n2: commit 1; n3:; n1: commit 1"},
    {"A follower may be the first to show the commit of an old entry only if a majority may have accepted it in its own term.",
     "commit-quorum/old-term-entry", LEGAL,
     DEFERRING INHERITED "n2: append 1, store; n1: defer; [|n3: defer|n3: append 1, store]; n2: commit 1"},
    {"Once an entry of its own term is safe, a leader may approach it in steps (5.4.2).", LEGAL, "commit-quorum/old-term-entry",
     "level 3; " INHERITED "n2: append 1, store; [n12: append 2, store; n1: match n2 2|n12: append 2, store; "
     "n1: match n2 1|n1: match n2 1]; n1: commit 1"},
    {"That entry must be durable on a quorum, and may follow several older ones.", LEGAL, "commit-quorum/old-term-entry",
     "level 2; elect n1; n1: append 1 x2, store; elect n1 in 2; n2: append 1 x2, store; n1: append 2, store; "
     "n2: append 2, [store|write]; n1: commit 1"},
    {"An old entry is safe if every voter stores it, even if the leader steps down at once.", LEGAL, "commit-quorum/old-term-entry",
     "level 3; " INHERITED "n2: append 1, store; n3: append 1, [store|write]; n1: commit 1, follower"},
    {"A leader that restores a snapshot in the event of its commit has still decided that commit.",
     "commit-quorum/too-few-copies", LEGAL,
     "level 2; elect n1; n1: append 1, store; [|n2: append 1, store]; "
     "n1: snapshot, restore 0, commit 1[|, follower => commit-quorum/too-few-copies]"},
    {"A node that has deferred its status may have committed an old entry before it has won its present term.",
     LEGAL, "commit-quorum/old-term-entry",
     DEFERRING "elect n1; n12: append 1, store; n1: term 2, vote n1, store[, defer|]; n23: term 2, vote n1, store; "
     "n1: leader, commit 1"},
    {"A leader may adopt a commit that its blocked predecessor has made.", LEGAL, "commit-quorum/old-term-entry",
     "level 2; elect n1; n12: append 1, store; n1: [commit 1|], block; elect n2 in 2 by n23; n2: commit 1"},
    {"That predecessor must have had a quorum.", LEGAL, "commit-quorum/old-term-entry",
     "level 2; set nodes 5; elect n1; n12: append 1, store; [n3: append 1, store; n1: commit 1, block; "
     "elect n2 in 2 by n234|n1: commit 1, block; elect n2 in 2 by n234; n3: append 1, store]; n2: commit 1"},
};

/* n1 leads term 1, and four nodes know that the entry 1/1 is committed. */
#define FOUR "set nodes 4; elect n1; n1234: append 1, store; n1234: commit 1; "
/* n1 leads term 1, and five nodes know that the joint configuration of n123 and n345 is committed. */
#define JOINT "level 2 membership; set nodes 5; elect n1; assume changed; n12345: append 1 voters n1234 outgoing n12345, store; " \
    "n12345: commit 1; n12345: append 1 voters n123, store; n12345: commit 2; " \
    "n12345: append 1 voters n345 outgoing n123, store; n12345: commit 3; "

static const struct pairs few_copies[] = {
    {"Half of an even number of voters meets every majority.", LEGAL, "commit-quorum/too-few-copies",
     "level 2; set nodes [4|5|2 => legal]; elect n1; n1: append 1, store; [n2: append 1, store|n2: append 1, flush|]; n1: commit 1"},
    {"A copy that is not durable neither protects the entry nor endangers it.", LEGAL, "commit-quorum/too-few-copies",
     "level 2; " FOUR "n1: append 1, store; n2: append 1, [store|flush]; n3: append 1, flush; n1: commit 2"},
    {"Half is enough for an entry that a follower compacts at once.", LEGAL, "state-machine-safety/snapshot-wrong-state",
     "level 2; " FOUR "n1: append 1, store; n2: append 1, [store|flush]; n3: term 2, compact 2/1"},
    {"Half may commit a configuration that takes effect when it is applied.", LEGAL, "commit-quorum/too-few-copies",
     "level 2 membership members-on-apply; " FOUR "assume changed; n1234: uses voters n1234; "
     "n1: append 1 voters n12, append 1, store; n2: append 1 voters n12, append 1, [store|flush]; n1: commit 3, uses log"},
    {"The leader is half of two voters.", LEGAL, "commit-quorum/too-few-copies",
     "level 2; set nodes [2|3]; elect n1; n1: append 1, store; n1: commit 1"},
    {"A larger election quorum needs fewer copies.", LEGAL, "commit-quorum/too-few-copies",
     "level 2 quorums 5 [4|3] 3; set nodes 5; elect n1; n12: append 1, store; n1: commit 1"},
    {"The leader's copy in that half may be unsynced until the commit has an effect.", LEGAL, "commit-quorum/too-few-copies",
     "level 2; " FOUR "n1 propose c1: append 1 c1, flush; n2: append 1 c1, store; n1: commit 2; [sync n1|]; n1: apply 2 c1"},
    {"Half is also enough for a commit that no status of the leader shows.", LEGAL, "commit-quorum/too-few-copies",
     "level 2; " FOUR "n1: append 1, store; n2: append 1, [store|flush]; n1: commit 2, block; n2: commit 2"},
    {"So it is for an entry that the leader applies before a status shows it.",
     LEGAL, "commit-quorum/too-few-copies",
     "level 2; " FOUR "[n23|n2]: append 1 c1, store; n1 propose c1: append 1 c1, commit 2, apply 2 c1, block"},
    {"The copies must meet the elections of the configuration before an uncommitted change too.",
     "commit-quorum/too-few-copies", LEGAL,
     "level 2 membership; " FOUR "assume changed; n1234: append 1 voters n123, store; n1234: commit 2; "
     "n14: append 1 voters n1234, append 1, store; [|n4: append 1; n2: append 1 voters n1234, append 1, store]; n1: commit 4"},
    {"They must meet those of a node that has a change of an earlier leader.", "commit-quorum/too-few-copies", LEGAL,
     "level 2 membership; " FOUR "assume changed; n1: append 1[ voters n134|], store; elect n2 in 2 by n234; n23: append 2, store; "
     "n2: commit 2"},
    {"A node that lacks a committed entry wins no election, whatever its configuration.", LEGAL, "commit-quorum/too-few-copies",
     "level 2 membership; " FOUR "assume changed; n1: append 1 voters n134, store; elect n2 in 2 by n234; "
     "[n234: append 2, store; n2: commit 2|n23: append 2, store]; n23: append 2, store; n2: commit 3"},
    {"A configuration that has been replaced protects no later entry by itself.", "commit-quorum/too-few-copies", LEGAL,
     JOINT "n12345: append 1 voters n345, store; n3: commit 4; elect n3 in 2 by n345; [n123|n34]: append 2, store; n3: commit 5"},
    {"One half of a committed joint configuration meets all its elections.", LEGAL, "commit-quorum/too-few-copies",
     JOINT "[n12|n145 => legal|n14]: append 1, store; n1: commit 4"},
    {"Until a new leader has committed, its predecessor may still leave that configuration, so the new voters must have copies.",
     LEGAL, "commit-quorum/too-few-copies",
     JOINT "elect n2 in 2 by n2345; [n245|n23]: append 2, store; n2: commit 4"},
};

static const struct pairs early_commits[] = {
    {"A leader may count its own unsynced copy, if nobody acts on that commit until the sync ends.",
     LEGAL, "commit-quorum/too-few-copies",
     "level 2; " UNSYNCED "n1: commit 2; n1:; [sync n1|]; [n1: apply 2 c1|n2: commit 2 => legal]"},
    {"The other copies must be durable, also if it steps down meanwhile.", LEGAL, "commit-quorum/too-few-copies",
     "level 2; elect n1; n1: append 1, flush; n2: append 1, [store|flush]; n1: commit 1, follower"},
    {"A follower that adopts the commit acts on it.", "commit-quorum/too-few-copies", LEGAL,
     "level 2; " UNSYNCED "n1: commit 2; [|sync n1|n3: append 1 c1, store]; n2: commit 2"},
    {"The leader may apply the part of an early commit that is safe.", LEGAL, "commit-quorum/too-few-copies",
     "level 2; " SETTLED "n1 propose c1: append 1 c1, [store|flush]; n1: append 1, flush; n2: append 1 c1, append 1, store; "
     "n1: commit 3, apply 2 c1"},
    {"A scenario that ends at an early commit has shown nothing, unless it awaits a violation.",
     "undecided: the scenario ends at a commit that is not durable", LEGAL,
     "[|without commit-quorum|await vote-once]; level 2; " UNSYNCED
     "n1: commit 2; n1:; [|sync n1|crash n1]; end scenario"},
    {"After an early commit, the leader is no longer believed to store what it shows.", "commit-quorum/too-few-copies", LEGAL,
     "level 2; " UNSYNCED "n1: commit 2; sync n1; n1 propose c2: append 1 c2[|, store]; n2: append 1 c2, store; "
     "n1: commit 3, apply 2 c1, apply 3 c2"},
    {"A sole voter may restart with a commit that only a kill has left.", LEGAL, "commit-quorum/too-few-copies",
     "level 2; set nodes [1|2]; elect n1; n1: append 1, commit 1, block; kill n1; n1 start: commit 1"},
    {"A commit that a restart shows first needs a quorum like any other.", LEGAL, "commit-quorum/too-few-copies",
     "level 2; elect n1; n1: append 1, store; [n2: append 1, store|]; n1: commit 1, block; kill n1; n1 start: commit 1"},
};

static const struct pairs applications[] = {
    {"A leader that applies a command while it waits for its sync needs a quorum without itself.",
     "commit-quorum/too-few-copies", LEGAL,
     "level 2; " SETTLED "n2: append 1 c1, store; "
     "[|n3: append 1 c1, store|n3: append 1 c1, flush => commit-quorum/too-few-copies]; "
     "n1 propose c1: append 1 c1, commit 2, apply 2 c1, block"},
    {"Only a leader is asked for that quorum, and only if it can crash.", "commit-quorum/too-few-copies", LEGAL,
     "level 2[| no-crashes]; " SETTLED "n1 propose c1: append 1 c1, store; [n1|n2]: commit 2, apply 2 c1, block"},
    {"A node that has compacted the entry, or cannot start, is not known to lack it. Its probe counts if its view is behind.",
     "commit-quorum/too-few-copies", LEGAL,
     DEFERRING SETTLED "n1 propose c1: append 1 c1, store; "
     "n2: [send n1|brittle, store|append 1 c1, compact 2/1, store, defer|append 1 c1, store, defer]; "
     "n1: commit 2, apply 2 c1, block"},
    {"After a membership change, the leader's view must show the entry.", "commit-quorum/too-few-copies", LEGAL,
     "level 2 membership tasks deferred-status; " SETTLED "assume changed; n1 propose c1: [append 1 c1, store|]; [|n1: defer]; "
     "n1: commit 2, apply 2 c1, [block|defer]"},
};

static const struct pairs hidden_commits[] = {
    {"A follower shows a commit first only if a leader's view may hide it.", LEGAL, "state-machine-safety/commit-ahead-of-leader",
     "level 2; elect n1; n12: append 1, [store|flush => commit-quorum/too-few-copies]; n1: commit 1, block; n2: commit 1"},
    {"Without a leader of its term, it still needs a quorum of copies.", "commit-quorum/too-few-copies", LEGAL,
     DEFERRING "elect n1; n2: append 1, store; [|n3: append 1, store]; n1: defer; n2: term 2, commit 1"},
    {"A leader that is blocked in a later term no longer leads the one of the follower.",
     "state-machine-safety/commit-ahead-of-leader", "commit-quorum/too-few-copies",
     "level 2 unknown-commit; n1 propose c1:; elect n1; n2: append 1 c1, store; n1: [|term 2, vote n1, leader, block]; "
     "n2: apply 1 c1"},
    {"A leader that is blocked is not known to lack the entry.",
     "commit-quorum/too-few-copies", "state-machine-safety/commit-ahead-of-leader",
     "level 2 unknown-commit; n1 propose c1:; elect n1; n2: append 1 c1, store; n1: [block|store]; n2: apply 1 c1"},
    {"The copies that count are those of the same entry.", LEGAL, "commit-quorum/too-few-copies",
     DEFERRING "elect n1; n1: append 1, store; elect n2 in 2 by n23; n2: append 2, store; [n3: append 2, store|]; n2: defer; "
     "n2: term 3, commit 1"},
    {"A hidden view may hide the configuration that has committed an entry, if an operator has asked for that one.",
     "committed-durability/electable-without-entry", "commit-quorum/too-few-copies",
     "level 2 membership tasks deferred-status; set nodes 5; elect n1; n12345: append 1, store; "
     "n1 change voters [n123|n134]: append 1, store, defer; n2: append 1, store, commit 2"},
    {"A sole voter's whole term may pass within one event, so its commit is judged like a leader's.",
     "commit-quorum/too-few-copies", "state-machine-safety/commit-ahead-of-leader",
     "level 2; set nodes 1; n1: term [3|2], append 2, commit 1, [flush|store => legal]"},
    {"The entries with which a cluster is created are committed without a leader.",
     LEGAL, "state-machine-safety/commit-ahead-of-leader",
     "level 2; [created: term 1, append 1, commit 1|n1: term 1, append 1, commit 1|without exemption first-entries; "
     "created: term 1, append 1, commit 1]"},
    {"So may its first snapshot be.", LEGAL, "state-machine-safety/snapshot-wrong-state",
     "level 2; [created: term 1, compact 1/1|n1: term 1, compact 1/1]"},
    {"A commit is never of an entry that conflicts with an earlier commit.", LEGAL, "state-machine-safety/commit-ahead-of-leader",
     "level 2; elect n1; n1: append 1 x2, store; elect n2 in 2 by n23; n23: append 2, store; n2: commit 1; n1: term 2; "
     "n1: [|commit 2]"},
};

static const struct pairs snapshots[] = {
    {"A follower may compact an entry that is safe, although no leader has shown its commit.",
     LEGAL, "state-machine-safety/snapshot-wrong-state",
     "level 2; elect n1; n1: append 1, store; n2: append 1, [store|flush]; n3: term 2, compact [1/1|1/2]"},
    {"A leader's snapshot does not end with the entry of its log if that has another term.",
     "committed-durability/electable-without-entry", LEGAL,
     "level 2; elect n1; n123: append 1, store; n23: term 2, vote n1, store; "
     "n1: term 2, vote n1, leader, compact [1/2|1/1], store"},
    {"A snapshot has the term of the committed entry at its index.", LEGAL, "state-machine-safety/snapshot-wrong-state",
     "level 2; " SETTLED "n2: compact [1/1|1/2]"},
    {"A leader may commit and compact entries that no view has shown, up to the size of a log.",
     LEGAL, "lost track: a snapshot of more unseen entries",
     "without progress; level 2; set nodes 1; elect n1; n1: compact [1024/1|1025/1], store"},
    {"A node is no witness if it cannot start, or is still recovering.", "committed-durability/electable-without-entry", LEGAL,
     "level 2 recovery file-corruption; elect n1; n1: append 1, store; [|n2: brittle, store; crash n2|crash n2; corrupt n2]; "
     "n1: compact 1/1, store"},
    {"A leader's snapshot must not leave a node electable without its entries.",
     "committed-durability/electable-without-entry", LEGAL,
     "level 2; elect n1; n1: append 1, store; [|n2: append 1, store|crash n2; lose n2]; n1: compact 1/1, store"},
    {"The entries below a snapshot are in doubt if its leader lacked them before, or had others.",
     "lost track: a snapshot of a term or a change", LEGAL,
     "level 2; elect n1; n1: append 1, store; [|n2: append 1, store => committed-durability]; elect n2 in 2 by n23; "
     "n3: append 1, store; n2: compact 2/2, store"},
    {"A deferred status may hide a change of the voters only in the snapshot's one unseen entry.",
     LEGAL, "lost track: a snapshot of a term or a change",
     "level 2 membership tasks deferred-status; " SETTLED "n1: defer; n23: append 1 x2, store, defer; "
     "n1: compact [2/1|3/1] voters n12, store"},
    {"A sole voter that defers its status may have replaced none of the entries that it holds.",
     LEGAL, "lost track: a snapshot of a term or a change",
     DEFERRING "set nodes [1|3]; elect n1; n1: append 1, store; n1: defer; n1: term 2, vote n1, leader, compact 3/2, store"},
    {"Nor can it have replaced committed ones, but among several unseen entries its change of the voters is at an unknown index.",
     LEGAL, "lost track: a snapshot of a term or a change",
     "level 2 membership tasks deferred-status; set nodes 1; set spares 1; elect n1; n1: append 1, commit 1, store; n1: defer; "
     "n1: term 2, vote n1, leader, compact 3/2 voters [n1 learners n2|n12], store"},
    {"In a larger cluster, a deferred status may hide only one entry of a new term.",
     "lost track: a snapshot of a term or a change", "committed-durability/electable-without-entry",
     DEFERRING SETTLED "n1: defer; n1: term 2, vote n1, store, defer; n23: term 2, vote n1, store; "
     "n1: leader, compact [3/2|2/2], store"},
};

static const struct pairs retention[] = {
    {"A follower keeps a committed entry that it has synced (figure 2).", "log-retention/committed-entry-deleted", LEGAL,
     "level 2; elect n1; n13: append 1, store; n2: append 1, [store|flush]; [n1: commit 1|]; n2: truncate 0"},
    {"It may discard a log that lacks the last committed entry.", "log-retention/committed-entry-deleted", LEGAL,
     "level 2; set nodes 5; elect n1; n1234: append 1, store; [n1: commit 1|n134: append 1, store; "
     "n1: commit 2|elect n3 in 2 by n345; n5: append 1; n345: append 2, store; n3: commit 2]; n2: truncate 0"},
    {"A node has no conflict with an entry only once it has reached the term of its commit.",
     "log-retention/committed-entry-deleted", LEGAL,
     "level 2; set nodes 5; elect n1; n12345: append 1, store; elect n1 in 2 by n123; n1234: append 2, store; n1: commit 2; "
     "[n4: term 2|]; n4: truncate 0"},
    {"An entry that conflicts with the committed one must go.", "log-retention/committed-entry-deleted", LEGAL,
     "level 2; elect n1; n1: append 1, store; elect n2 in 2 by n23; n23: append 2, store; n2: commit 1; n1: term 2; "
     "[n3|n1]: truncate 0"},
    {"An entry may also go while a leader has applied more than its view shows as committed.",
     "log-retention/committed-entry-deleted", LEGAL,
     "level 2; elect n1; n123: append 1, store; n1: commit 1; n1 propose c1: append 1 c1, store; n3: append 1 c1, store; "
     "[|n1: commit 2, apply 2 c1, block]; n2: truncate 0"},
};

static const struct pairs durable_copies[] = {
    {"A copy that was lost with its disk still counts.", LEGAL, "commit-quorum/too-few-copies",
     "[|without exemption corrupted-copy]; level 2; elect n1; n1: append 1, store; crash n2; [lose n2|]; n1: commit 1"},
    {"So does that of a node that recovers from a corruption, until the end of its recovery is durable.",
     LEGAL, "commit-quorum/too-few-copies",
     "level 2 recovery file-corruption; elect n1; n1: append 1, store; crash n2; [corrupt n2|]; n2 start: store; "
     "n2: append 1, recovered, write; n1: commit 1"},
    {"A node that never crashes stores whatever it shows, or may show.", LEGAL, "commit-quorum/too-few-copies",
     "level 2 no-crashes; elect n1; n1: append 1; n2: [append 1|block => legal|send n1]; n1: commit 1"},
    {"That also holds for its vote.", LEGAL, "election-safety/too-few-votes",
     "level 2 no-crashes; n1: term 1, vote n1; n2: [term 1, vote n1, block|term 1, vote n1 => legal|term 1, flush]; n1: leader"},
    {"A node that cannot start from its durable files is reported as such, and then counts as having everything.",
     "panic/after-power-loss", LEGAL,
     "[|ignore panic/after-power-loss => lost track]; level 2; elect n1; n1: append 1, store; n2: append 1[, brittle|], store; "
     "n1: commit 1"},
    {"A leader that defers its status may commit by a configuration that its follower has compacted.",
     LEGAL, "commit-quorum/too-few-copies",
     "level 2 membership members-on-apply tasks deferred-status; elect n2; n123: append 1, store; n123: commit 1, uses voters n123; "
     "n123: append 1 voters n23, store; n23: commit 2, uses log; n3: compact 2/1 voters n23, store; "
     "n1: term 2, vote n1, store, defer; n3: term 2, vote n1, store; n1: leader, append 2[, store|], defer; n3: append 2, store; n3: commit 3"},
};
/* clang-format on */

TEST_PAIRS(commit_histories, old_terms)
TEST_PAIRS(commit_histories, few_copies)
TEST_PAIRS(commit_histories, early_commits)
TEST_PAIRS(commit_histories, applications)
TEST_PAIRS(commit_histories, hidden_commits)
TEST_PAIRS(commit_histories, snapshots)
TEST_PAIRS(commit_histories, retention)
TEST_PAIRS(commit_histories, durable_copies)
