/* test_check_election.c - the checks of elections, leaders and votes (variants.h). */
#include <criterion/criterion.h>

#include "check/rules/tests/variants.h"

/* ---- election-safety ---- */

TestSuite(election_safety, .init = open_world, .fini = close_world);

enum { DIFFERENT_TERMS, SAME_TERM, OLD_LEADER_TAKES_NEW_TERM };
static void run_second_leader(struct world *w, uint32_t variant) {
    elects(w, 1, 1, nodes(1, 2));
    if (variant == SAME_TERM) {
        leads(w, 3, 1);
        return;
    }
    elects(w, 3, 2, nodes(2, 3));
    if (variant == OLD_LEADER_TAKES_NEW_TERM) leads(w, 1, 2);
}

/* Two nodes lead one term at the same time (5.2); two terms at the same time are legal. */
Test(election_safety, a_term_has_one_leader) {
    PASSES(3, run_second_leader, DIFFERENT_TERMS);
    FAILS(3, run_second_leader, SAME_TERM, "election-safety/two-leaders@no-quorum");
    FAILS(3, run_second_leader, OLD_LEADER_TAKES_NEW_TERM, "election-safety/two-leaders@no-quorum");
}

enum { LEADS_NEW_TERM, LEADS_PAST_TERM };
static void run_leader_of_the_past(struct world *w, uint32_t variant) {
    elects(w, 1, 1, three(1, 2, 3));
    crashes(w, 1, 0);
    elects(w, 2, 2, three(2, 3, 5));
    elects(w, 3, 3, three(2, 3, 5));
    restarts(w, 1);
    if (variant == LEADS_NEW_TERM) elects(w, 4, 4, three(3, 4, 5));
    else leads(w, 4, 1);
}

/* A term has one leader over all time, even if the first one is long gone (5.2). */
Test(election_safety, a_past_term_gets_no_second_leader) {
    PASSES(5, run_leader_of_the_past, LEADS_NEW_TERM);
    FAILS(5, run_leader_of_the_past, LEADS_PAST_TERM, "election-safety/two-leaders@separate-votes");
}

enum { LEFT_NO_TRACE, SENT_A_PACKET, VOTE_SURVIVED };
/* n1 is the only voter left, and leads term 2 before its vote is durable. It crashes, and then
 * votes for n2, which does not know that it was removed. */
static void run_unseen_leader(struct world *w, uint32_t variant) {
    begin_change(w, voters(node_bit(1)));
    replicates_members(w, node_bit(2), 3, 1, voters(node_bit(1)));
    commits(w, 1, 3);
    scripts[1].view.role = NODE_LEADER;
    saves_vote(w, 1, 2, 1);
    uint64_t vote = scripts[1].written;
    if (variant != SENT_A_PACKET) promises_append(w, 1, 3, 1, vote); /* Waits for the vote. */
    else promises_prevote(w, 1, 2, 1);                               /* Leaves at once. */
    steps(w, 1);
    crashes(w, 1, variant == VOTE_SURVIVED ? 1 : 0);
    restarts(w, 1);
    elects(w, 2, 2, nodes(1, 2));
}

/* A leadership that nobody has heard of ends with the crash that takes back its vote (5.2). */
Test(election_safety, a_crash_undoes_a_leadership_without_effect) {
    PASSES_WITH(check_bit(CHECK_ELECTION_SAFETY), 2, run_unseen_leader, LEFT_NO_TRACE);
    FAILS_ALONE(2, run_unseen_leader, SENT_A_PACKET, "election-safety/two-leaders@double-vote");
    FAILS_ALONE(2, run_unseen_leader, VOTE_SURVIVED, "election-safety/two-leaders@double-vote");
}

static void leads_alone(struct world *w, uint64_t term, uint64_t index, uint64_t command) {
    scripts[1].view.role = NODE_LEADER;
    saves_vote(w, 1, term, 1);
    saves_command(w, 1, index, (struct node_entry){.term = term, .command = command});
    steps(w, 1);
}

enum { SILENT_IN_BOTH_TERMS, SENT_IN_FIRST_TERM };
/* The sole voter n1 leads terms 2 and 4 while its disk hangs, crashes, and leads term 2 again. */
static void run_two_tentative_terms(struct world *w, uint32_t variant) {
    begin_change(w, voters(node_bit(1)));
    commits(w, 1, 3);
    if (variant == SENT_IN_FIRST_TERM) promises_prevote(w, 1, 2, 1); /* Leaves at once. */
    leads_alone(w, 2, 4, 7);
    becomes_follower(w, 1, 3);
    steps(w, 1);
    leads_alone(w, 4, 5, 8);
    crashes(w, 1, 0);
    restarts(w, 1);
    leads_alone(w, 2, 4, 9);
}

/* A crash undoes every leadership that has left no trace, and not only the last one. */
Test(election_safety, two_tentative_terms) {
    PASSES(2, run_two_tentative_terms, SILENT_IN_BOTH_TERMS);
    FAILS_ALONE(2, run_two_tentative_terms, SENT_IN_FIRST_TERM,
                "log-matching/logs-differ@two-entries-of-term");
}

enum { THREE_OF_FIVE, TWO_OF_FIVE, VOTES_OF_EARLIER_TERM };
static void run_votes(struct world *w, uint32_t variant) {
    for (node_id voter = 1; voter <= (variant == TWO_OF_FIVE ? 2 : 3); voter++) {
        votes(w, voter, 1, 1);
        syncs(w, voter);
    }
    if (variant == THREE_OF_FIVE)
        votes(w, 3, 4, 2); /* It has gone on, and may have voted before. */
    if (variant == THREE_OF_FIVE) syncs(w, 3);
    if (variant == VOTES_OF_EARLIER_TERM)
        elects(w, 1, 2, node_bit(1)); /* The other votes are of term 1. */
    else leads(w, 1, 1);
}

/* "A candidate wins an election if it receives votes from a majority of the servers in the full
 * cluster for the same term" (5.2). */
Test(election_safety, votes_of_a_quorum) {
    PASSES(5, run_votes, THREE_OF_FIVE);
    FAILS(5, run_votes, TWO_OF_FIVE, "election-safety/too-few-votes@votes-missing");
    FAILS(5, run_votes, VOTES_OF_EARLIER_TERM, "election-safety/too-few-votes@votes-missing");
}

/* An adapter whose promise() reports no votes worked before this was checked, and still does. */
Test(election_safety, votes_that_are_not_reported) {
    struct world *w = begin_run(3, CHECK_ALL);
    for (node_id voter = 1; voter <= 2; voter++) {
        saves_vote(w, voter, 1, 1);
        steps(w, voter);
        syncs(w, voter);
    }
    leads(w, 1, 1);
    EXPECT_PASS();
}

/* ---- leader-completeness ---- */

TestSuite(leader_completeness, .init = open_world, .fini = close_world);

enum { HAS_COMMITTED_ENTRY, LACKS_COMMITTED_ENTRY };
static void run_new_leader(struct world *w, uint32_t variant) {
    agree(w, 1);
    follows(w, 3, 1);
    if (variant == HAS_COMMITTED_ENTRY) replicates(w, node_bit(3), 1, 1);
    elects(w, 3, 2, nodes(2, 3));
}

/* A new leader lacks an entry that was committed in an earlier term (5.4). */
Test(leader_completeness, new_leader) {
    PASSES(3, run_new_leader, HAS_COMMITTED_ENTRY);
    FAILS(3, run_new_leader, LACKS_COMMITTED_ENTRY, "leader-completeness/elected-without-entry");
}

enum {
    SUCCESSOR_HAS_ENTRY,
    SUCCESSOR_LACKS_ENTRY,
    SUCCESSOR_HAS_OTHER_ENTRY,
    FIRST_OF_TWO_SUCCESSORS_LACKS_ENTRY
};
static void run_late_commit(struct world *w, uint32_t variant) {
    share(w, 4);
    for (uint64_t i = 1; i <= 4 && variant == SUCCESSOR_HAS_ENTRY; i++)
        replicates(w, node_bit(3), i, 1);
    if (variant == SUCCESSOR_HAS_OTHER_ENTRY) replicates(w, node_bit(3), 1, 0);
    if (variant == SUCCESSOR_HAS_OTHER_ENTRY) replicates(w, node_bit(3), 2, 0);
    elects(w, 3, variant == FIRST_OF_TWO_SUCCESSORS_LACKS_ENTRY ? 3 : 2, nodes(2, 3));
    if (variant == FIRST_OF_TWO_SUCCESSORS_LACKS_ENTRY) leads(w, 2, 2);
    learns(w, 1, 2, 1);
    commits(w, 1, 1);
}

/* The old leader commits late, when a later leader was elected without the entry, or with
 * another entry at its index (5.4). The later leader need not be the last one elected. */
Test(leader_completeness, late_commit) {
    PASSES(3, run_late_commit, SUCCESSOR_HAS_ENTRY);
    FAILS(3, run_late_commit, SUCCESSOR_LACKS_ENTRY, "leader-completeness/commit-after-election");
    FAILS(3, run_late_commit, SUCCESSOR_HAS_OTHER_ENTRY,
          "leader-completeness/commit-after-election");
    FAILS_ALONE(3, run_late_commit, FIRST_OF_TWO_SUCCESSORS_LACKS_ENTRY,
                "leader-completeness/commit-after-election");
}

enum { LACKS_COMMIT_OF_OWN_TERM, LACKS_COMMIT_OF_EARLIER_TERM };
static void run_own_term(struct world *w, uint32_t variant) {
    agree(w, 1);
    leads(w, 3, variant == LACKS_COMMIT_OF_OWN_TERM ? 1 : 2);
}

/* A leader need not have had an entry that is committed in its own term (5.4). That the term has
 * two leaders is wrong, but is left to another check. */
Test(leader_completeness, own_term) {
    PASSES_WITH(check_bit(CHECK_LEADER_COMPLETENESS), 3, run_own_term, LACKS_COMMIT_OF_OWN_TERM);
    FAILS_ALONE(3, run_own_term, LACKS_COMMIT_OF_EARLIER_TERM,
                "leader-completeness/elected-without-entry");
}

enum { ONLY_TERM_3_COMMITS, TERM_1_COMMITS_LAST, TERM_1_COMMITS_FIRST, BOTH_COMMIT_SAME_INDEX };
/* n3 gets the votes for term 2, but receives them only when n2 has committed 1/1 in term 3.
 * n1 may also commit that entry in term 1. */
static void run_twice_committed(struct world *w, uint32_t variant) {
    elects(w, 1, 1, three(1, 2, 3));
    replicates(w, nodes(1, 2), 1, 1);
    for (node_id voter = 3; voter <= 5; voter++) {
        votes(w, voter, 3, 2);
        syncs(w, voter);
    }
    if (variant != ONLY_TERM_3_COMMITS) stores(w, 4, 1, 1);
    elects(w, 2, 3, three(2, 4, 5));
    if (variant == TERM_1_COMMITS_FIRST || variant == BOTH_COMMIT_SAME_INDEX) commits(w, 1, 1);
    replicates(w, nodes(4, 5), 1, 1);
    replicates(w, three(2, 4, 5), 2, 3);
    learns(w, 2, 4, 2);
    learns(w, 2, 5, 2);
    commits(w, 2, variant == BOTH_COMMIT_SAME_INDEX ? 1 : 2);
    if (variant == TERM_1_COMMITS_LAST) commits(w, 1, 1);
    leads(w, 3, 2);
}

/* The lowest term in which an entry was committed counts, not the entry's own term (5.4): a
 * successor commits an old entry indirectly, and then a leader of a term in between is elected. */
Test(leader_completeness, lowest_term_of_commit) {
    PASSES(5, run_twice_committed, ONLY_TERM_3_COMMITS);
    FAILS(5, run_twice_committed, TERM_1_COMMITS_LAST, "leader-completeness/elected-without-entry");
    FAILS(5, run_twice_committed, TERM_1_COMMITS_FIRST,
          "leader-completeness/elected-without-entry");
    FAILS_ALONE(5, run_twice_committed, BOTH_COMMIT_SAME_INDEX,
                "leader-completeness/elected-without-entry");
}

enum { CANDIDATE_IS_UP_TO_DATE, CANDIDATE_IS_BEHIND };
static void run_worse_log(struct world *w, uint32_t variant) {
    share(w, 2);
    follows(w, 3, 1);
    copies(w, 3, 1, 1);
    if (variant == CANDIDATE_IS_UP_TO_DATE) copies(w, 3, 1, 2);
    votes(w, 3, 3, 2);
    syncs(w, 3);
    votes(w, 2, 3, 2);
}

/* "The voter denies its vote if its own log is more up-to-date than that of the candidate"
 * (5.4.1). */
Test(leader_completeness, vote_for_a_worse_log) {
    PASSES(3, run_worse_log, CANDIDATE_IS_UP_TO_DATE);
    FAILS(3, run_worse_log, CANDIDATE_IS_BEHIND, "leader-completeness/vote-for-stale-log");
}

/* ---- vote-once ---- */

TestSuite(vote_once, .init = open_world, .fini = close_world);

enum { VOTES_IN_NEXT_TERM, CHANGES_VOTE, CLEARS_VOTE };
static void run_second_vote(struct world *w, uint32_t variant) {
    votes(w, 2, 1, 1);
    syncs(w, 2);
    saves_vote(w, 2, variant == VOTES_IN_NEXT_TERM ? 2 : 1, variant == CLEARS_VOTE ? 0 : 3);
    steps(w, 2);
}

/* A write changes or forgets the vote that the disk holds for the term (5.2). */
Test(vote_once, a_write_keeps_the_durable_vote) {
    PASSES(3, run_second_vote, VOTES_IN_NEXT_TERM);
    FAILS(3, run_second_vote, CHANGES_VOTE, "vote-once/vote-overwritten@without-restart");
    FAILS(3, run_second_vote, CLEARS_VOTE, "vote-once/vote-forgotten");
}

enum { FORGETS_IN_NEXT_TERM, FORGETS_IN_SAME_TERM };
static void run_forgotten_vote(struct world *w, uint32_t variant) {
    votes(w, 2, 1, 1);
    syncs(w, 2);
    if (variant == FORGETS_IN_NEXT_TERM) becomes_follower(w, 2, 2);
    else scripts[2].view.vote = 0;
    steps(w, 2);
}

/* A node forgets its vote in memory, and could vote again before it writes anything (5.2). */
Test(vote_once, the_vote_stays_in_memory) {
    PASSES(3, run_forgotten_vote, FORGETS_IN_NEXT_TERM);
    FAILS(3, run_forgotten_vote, FORGETS_IN_SAME_TERM, "vote-once/vote-forgotten");
}

enum { WRITES_SAME_VOTE, WRITES_OTHER_VOTE };
static void run_second_vote_pending(struct world *w, uint32_t variant) {
    votes(w, 2, 1, 1);
    saves_vote(w, 2, 1, variant == WRITES_SAME_VOTE ? 1 : 3);
    steps(w, 2);
    syncs_but(w, 2, 1);
    syncs(w, 2);
}

/* A write that was pending changes the vote that has become durable before it (5.2). */
Test(vote_once, changed_while_pending) {
    PASSES(3, run_second_vote_pending, WRITES_SAME_VOTE);
    FAILS(3, run_second_vote_pending, WRITES_OTHER_VOTE,
          "vote-once/vote-overwritten@without-restart");
}

enum { SENDS_SAME_VOTE, SENDS_OTHER_VOTE };
static void run_second_vote_leaves(struct world *w, uint32_t variant) {
    votes(w, 2, 1, 1);
    syncs(w, 2);
    follows(w, 2, 2);
    promises_vote(w, 2, variant == SENDS_SAME_VOTE ? 1 : 3, 1, 0);
    steps(w, 2);
}

/* A vote of an earlier term than the disk's may leave once more, but not for another candidate
 * (5.2). */
Test(vote_once, second_vote_leaves_late) {
    PASSES(3, run_second_vote_leaves, SENDS_SAME_VOTE);
    FAILS(3, run_second_vote_leaves, SENDS_OTHER_VOTE,
          "vote-once/second-vote-sent@without-restart");
}

TestSuite(promise_durable, .init = open_world, .fini = close_world);

enum { VOTE_AFTER_SYNC, VOTE_BEFORE_SYNC, VOTE_AFTER_EARLIER_SYNC, VOTE_DIFFERS_FROM_DISK };
static void run_early_vote(struct world *w, uint32_t variant) {
    becomes_follower(w, 2, 1);
    steps(w, 2);
    if (variant != VOTE_AFTER_EARLIER_SYNC) syncs(w, 2);
    saves_vote(w, 2, 1, 1);
    promises_vote(w, 2, variant == VOTE_DIFFERS_FROM_DISK ? 3 : 1, 1,
                  variant == VOTE_BEFORE_SYNC ? 0 : 2);
    if (variant == VOTE_AFTER_EARLIER_SYNC) scripts[2].effects.packets[0].after = 1;
    steps(w, 2);
    if (variant == VOTE_BEFORE_SYNC) return;
    if (variant == VOTE_AFTER_EARLIER_SYNC) syncs_but(w, 2, 1);
    else syncs(w, 2);
}

/* A vote leaves before it is durable, or for another candidate than the durable vote (5.2). */
Test(promise_durable, a_vote_is_sent_only_when_durable) {
    PASSES(3, run_early_vote, VOTE_AFTER_SYNC);
    FAILS(3, run_early_vote, VOTE_BEFORE_SYNC, "promise-durable/vote-not-durable@not-synced");
    FAILS(3, run_early_vote, VOTE_AFTER_EARLIER_SYNC,
          "promise-durable/vote-not-durable@not-synced");
    FAILS(3, run_early_vote, VOTE_DIFFERS_FROM_DISK, "promise-durable/vote-not-durable@not-stored");
}

enum { DISK_HAS_LATER_TERM, DISK_HAS_OTHER_VOTE, DISK_HAS_EARLIER_TERM };
static void run_overtaken_vote(struct world *w, uint32_t variant) {
    votes(w, 2, 1, 1);
    syncs(w, 2);
    saves_vote(w, 2, variant == DISK_HAS_EARLIER_TERM ? 1 : 2,
               variant == DISK_HAS_EARLIER_TERM ? 1 : 3);
    steps(w, 2);
    syncs(w, 2);
    promises_vote(w, 2, 1, variant == DISK_HAS_LATER_TERM ? 1 : 2, 0);
    steps(w, 2);
}

/* A vote of an earlier term than the disk's is durable: the node never votes there again (5.2). */
Test(promise_durable, a_vote_of_a_past_term_may_be_sent) {
    PASSES(3, run_overtaken_vote, DISK_HAS_LATER_TERM);
    FAILS(3, run_overtaken_vote, DISK_HAS_OTHER_VOTE,
          "promise-durable/vote-not-durable@not-stored");
    FAILS(3, run_overtaken_vote, DISK_HAS_EARLIER_TERM,
          "promise-durable/vote-not-durable@not-stored");
}

enum { ACK_AFTER_SYNC, ACK_BEFORE_SYNC, ACK_OF_OTHER_TERM, ACK_OF_TRUNCATED_ENTRY };
static void run_early_append(struct world *w, uint32_t variant) {
    share(w, 1);
    if (variant == ACK_OF_TRUNCATED_ENTRY) {
        replicates(w, node_bit(2), 2, 1);
        replicates(w, node_bit(2), 3, 1);
    }
    saves_entry(w, 2, 2, 1);
    uint64_t term = variant == ACK_OF_OTHER_TERM ? 2 : 1,
             index = variant == ACK_OF_TRUNCATED_ENTRY ? 3 : 2;
    promises_append(w, 2, index, term, variant == ACK_BEFORE_SYNC ? 0 : scripts[2].written);
    steps(w, 2);
    if (variant != ACK_BEFORE_SYNC) syncs(w, 2);
}

/* An acknowledgement leaves before the entry is durable; or for an index that is durable with
 * another term, or not any more (5.3). */
Test(promise_durable, an_entry_is_acknowledged_only_when_durable) {
    PASSES(3, run_early_append, ACK_AFTER_SYNC);
    FAILS(3, run_early_append, ACK_BEFORE_SYNC, "promise-durable/entry-not-durable@not-synced");
    FAILS(3, run_early_append, ACK_OF_OTHER_TERM, "promise-durable/entry-not-durable@not-stored");
    FAILS(3, run_early_append, ACK_OF_TRUNCATED_ENTRY,
          "promise-durable/entry-not-durable@not-stored");
}

enum { ACK_OF_COMMON_PREFIX, ACK_OF_ENTRY_THAT_LEADER_LACKS };
static void run_append_of_another_log(struct world *w, uint32_t variant) {
    elects(w, 1, 1, three(1, 2, 4));
    replicates(w, variant == ACK_OF_COMMON_PREFIX ? node_bit(1) : nodes(1, 2), 1, 1);
    elects(w, 3, 2, three(3, 4, 5));
    follows(w, 2, 2);
    promises_append(w, 2, variant == ACK_OF_COMMON_PREFIX ? 0 : 1,
                    variant == ACK_OF_COMMON_PREFIX ? 0 : 1, 0);
    steps(w, 2);
}

/* A follower acknowledges an entry that its log has, and that of the leader has not (5.3). */
Test(promise_durable, append_of_another_log) {
    PASSES(5, run_append_of_another_log, ACK_OF_COMMON_PREFIX);
    FAILS(5, run_append_of_another_log, ACK_OF_ENTRY_THAT_LEADER_LACKS,
          "promise-durable/entry-not-from-leader@stale-entry");
}

enum { TERM_IS_DURABLE, TERM_IS_PENDING };
static void run_append_in_a_later_term(struct world *w, uint32_t variant) {
    share(w, 1);
    becomes_follower(w, 2, 2);
    promises_append(w, 2, 1, 1, variant == TERM_IS_DURABLE ? scripts[2].written : 0);
    steps(w, 2);
    if (variant == TERM_IS_DURABLE) syncs(w, 2);
}

/* The entry is durable, but not the term in which it is acknowledged: after a crash the node
 * could follow an older leader, which may replace the entry (5.3). */
Test(promise_durable, append_in_a_later_term) {
    PASSES(3, run_append_in_a_later_term, TERM_IS_DURABLE);
    FAILS(3, run_append_in_a_later_term, TERM_IS_PENDING,
          "promise-durable/term-not-durable@not-synced");
}

enum { ACK_WITHIN_SNAPSHOT, ACK_BEYOND_LOG };
static void run_append_below_the_snapshot(struct world *w, uint32_t variant) {
    agree(w, 2);
    commits(w, 2, 1);
    compacts(w, 2);
    syncs(w, 2);
    promises_append(w, 2, variant == ACK_WITHIN_SNAPSHOT ? 1 : 3, 1, 0);
    steps(w, 2);
}

/* Entries that a durable snapshot covers may be acknowledged (7). */
Test(promise_durable, append_below_the_snapshot) {
    PASSES(3, run_append_below_the_snapshot, ACK_WITHIN_SNAPSHOT);
    FAILS(3, run_append_below_the_snapshot, ACK_BEYOND_LOG,
          "promise-durable/entry-not-durable@not-stored");
}

enum { NAMES_COMMITTED_TERM, NAMES_OTHER_TERM };
static void run_append_of_another_term(struct world *w, uint32_t variant) {
    agree(w, 2);
    commits(w, 2, 2);
    compacts(w, 2);
    syncs(w, 2);
    promises_append(w, 2, 2, variant == NAMES_COMMITTED_TERM ? 1 : 7, 0);
    steps(w, 2);
}

/* The acknowledgement of a covered entry names the term of the entry that was committed there
 * (7). */
Test(promise_durable, append_of_another_term_below_the_snapshot) {
    PASSES(3, run_append_of_another_term, NAMES_COMMITTED_TERM);
    FAILS(3, run_append_of_another_term, NAMES_OTHER_TERM,
          "promise-durable/entry-not-durable@not-stored");
}
