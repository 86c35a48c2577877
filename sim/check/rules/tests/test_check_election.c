/* test_check_election.c - the checks of elections, leaders and votes (variants.h). */
#include <criterion/criterion.h>

#include "variants.h"

/* ---- election-safety ---- */

TestSuite(election_safety, .init = open_world, .fini = close_world);

static void run_second_leader(struct world *w, uint32_t variant) {
    elects(w, 1, 1, nodes(1, 2));
    if (variant == FORGED) {
        leads(w, 3, 1);
        return;
    }
    elects(w, 3, 2, nodes(2, 3));
    if (variant == FORGED_2)
        leads(w, 1, 2); /* A leader goes from one term to the next in one
                         * step. */
}

/* Two nodes lead one term at the same time (5.2); two terms at the same time are legal. */
Test(election_safety, two_at_once) {
    expect_variants(CHECK_ELECTION_SAFETY, 3, run_second_leader, FORGED_2);
}

static void run_leader_of_the_past(struct world *w, uint32_t variant) {
    elects(w, 1, 1, three(1, 2, 3));
    crashes(w, 1, 0);
    elects(w, 2, 2, three(2, 3, 5));
    elects(w, 3, 3, three(2, 3, 5));
    restarts(w, 1);
    if (variant == LEGAL) elects(w, 4, 4, three(3, 4, 5));
    else leads(w, 4, 1);
}

/* A term has one leader over all time, even if the first one is long gone (5.2). */
Test(election_safety, over_all_time) {
    expect_variants(CHECK_ELECTION_SAFETY, 5, run_leader_of_the_past, FORGED);
}

/* n1 is the only voter left, and leads term 2 before its vote is durable. It crashes, and then
 * votes for n2, which does not know that it was removed. */
static void run_unseen_leader(struct world *w, uint32_t variant) {
    begin_change(w, voters(node_bit(1)));
    replicates_members(w, node_bit(2), 3, 1, voters(node_bit(1)));
    commits(w, 1, 3);
    scripts[1].view.role = NODE_LEADER;
    saves_vote(w, 1, 2, 1);
    uint64_t vote = scripts[1].written;
    if (variant != FORGED) promises_append(w, 1, 3, 1, vote); /* Waits for the vote. */
    else promises_prevote(w, 1, 2, 1);                        /* Leaves at once. */
    steps(w, 1);
    crashes(w, 1, variant == FORGED_2 ? 1 : 0);
    restarts(w, 1);
    elects(w, 2, 2, nodes(1, 2));
}

/* A leadership that nobody has heard of ends with the crash that takes back its vote (5.2). */
Test(election_safety, unseen) {
    silent_with(check_bit(CHECK_ELECTION_SAFETY), 2, run_unseen_leader, LEGAL);
    fires_alone(CHECK_ELECTION_SAFETY, 2, run_unseen_leader, FORGED);
    fires_alone(CHECK_ELECTION_SAFETY, 2, run_unseen_leader, FORGED_2);
}

static void leads_alone(struct world *w, uint64_t term, uint64_t index, uint64_t command) {
    scripts[1].view.role = NODE_LEADER;
    saves_vote(w, 1, term, 1);
    saves_command(w, 1, index, (struct node_entry){.term = term, .command = command});
    steps(w, 1);
}

/* The sole voter n1 leads terms 2 and 4 while its disk hangs, crashes, and leads term 2 again. */
static void run_two_tentative_terms(struct world *w, uint32_t variant) {
    begin_change(w, voters(node_bit(1)));
    commits(w, 1, 3);
    if (variant == FORGED) promises_prevote(w, 1, 2, 1); /* Leaves at once. */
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
    silent(2, run_two_tentative_terms, LEGAL);
    fires_alone(CHECK_LOG_MATCHING, 2, run_two_tentative_terms, FORGED);
}

static void run_votes(struct world *w, uint32_t variant) {
    for (node_id voter = 1; voter <= (variant == FORGED ? 2 : 3); voter++) {
        votes(w, voter, 1, 1);
        syncs(w, voter);
    }
    if (variant == LEGAL) votes(w, 3, 4, 2); /* It has gone on, and may have voted before. */
    if (variant == LEGAL) syncs(w, 3);
    if (variant == FORGED_2) elects(w, 1, 2, node_bit(1)); /* The other votes are of term 1. */
    else leads(w, 1, 1);
}

/* "A candidate wins an election if it receives votes from a majority of the servers in the full
 * cluster for the same term" (5.2). */
Test(election_safety, votes_of_a_quorum) {
    expect_variants(CHECK_ELECTION_SAFETY, 5, run_votes, FORGED_2);
}

static void run_no_votes(struct world *w, uint32_t variant) {
    (void)variant;
    for (node_id voter = 1; voter <= 2; voter++) {
        saves_vote(w, voter, 1, 1);
        steps(w, voter);
        syncs(w, voter);
    }
    leads(w, 1, 1);
}

/* An adapter whose promise() reports no votes worked before this was checked, and still does. */
Test(election_safety, votes_that_are_not_reported) { silent(3, run_no_votes, LEGAL); }

/* ---- leader-completeness ---- */

TestSuite(leader_completeness, .init = open_world, .fini = close_world);

static void run_new_leader(struct world *w, uint32_t variant) {
    agree(w, 1);
    follows(w, 3, 1);
    if (variant == LEGAL) replicates(w, node_bit(3), 1, 1);
    elects(w, 3, 2, nodes(2, 3));
}

/* A new leader lacks an entry that was committed in an earlier term (5.4). */
Test(leader_completeness, new_leader) {
    expect_variants(CHECK_LEADER_COMPLETENESS, 3, run_new_leader, FORGED);
}

static void run_late_commit(struct world *w, uint32_t variant) {
    share(w, 4);
    for (uint64_t i = 1; i <= 4 && variant == LEGAL; i++) replicates(w, node_bit(3), i, 1);
    if (variant == FORGED_2) replicates(w, node_bit(3), 1, 0);
    if (variant == FORGED_2) replicates(w, node_bit(3), 2, 0);
    elects(w, 3, variant == FORGED_3 ? 3 : 2, nodes(2, 3));
    if (variant == FORGED_3) leads(w, 2, 2);
    learns(w, 1, 2, 1);
    commits(w, 1, 1);
}

/* The old leader commits late, when a later leader was elected without the entry, or with
 * another entry at its index (5.4). The later leader need not be the last one elected. */
Test(leader_completeness, late_commit) {
    expect_variants(CHECK_LEADER_COMPLETENESS, 3, run_late_commit, FORGED_2);
    fires_alone(CHECK_LEADER_COMPLETENESS, 3, run_late_commit, FORGED_3);
}

static void run_own_term(struct world *w, uint32_t variant) {
    agree(w, 1);
    leads(w, 3, variant == LEGAL ? 1 : 2);
}

/* A leader need not have had an entry that is committed in its own term (5.4). That the term has
 * two leaders is wrong, but is left to another check. */
Test(leader_completeness, own_term) {
    silent_with(check_bit(CHECK_LEADER_COMPLETENESS), 3, run_own_term, LEGAL);
    fires_alone(CHECK_LEADER_COMPLETENESS, 3, run_own_term, FORGED);
}

/* n3 gets the votes for term 2, but receives them only when n2 has committed 1/1 in term 3. In
 * the forged variants n1 had already replicated the entry, and commits it itself in term 1,
 * before or after that. */
static void run_twice_committed(struct world *w, uint32_t variant) {
    elects(w, 1, 1, three(1, 2, 3));
    replicates(w, nodes(1, 2), 1, 1);
    for (node_id voter = 3; voter <= 5; voter++) {
        votes(w, voter, 3, 2);
        syncs(w, voter);
    }
    if (variant != LEGAL) stores(w, 4, 1, 1);
    elects(w, 2, 3, three(2, 4, 5));
    if (variant >= FORGED_2) commits(w, 1, 1);
    replicates(w, nodes(4, 5), 1, 1);
    replicates(w, three(2, 4, 5), 2, 3);
    learns(w, 2, 4, 2);
    learns(w, 2, 5, 2);
    commits(w, 2, variant == FORGED_3 ? 1 : 2);
    if (variant == FORGED) commits(w, 1, 1);
    leads(w, 3, 2);
}

/* The lowest term in which an entry was committed counts, not the entry's own term (5.4): a
 * successor commits an old entry indirectly, and then a leader of a term in between is elected. */
Test(leader_completeness, lowest_term_of_commit) {
    expect_variants(CHECK_LEADER_COMPLETENESS, 5, run_twice_committed, FORGED_2);
    fires_alone(CHECK_LEADER_COMPLETENESS, 5, run_twice_committed, FORGED_3);
}

static void run_worse_log(struct world *w, uint32_t variant) {
    share(w, 2);
    follows(w, 3, 1);
    copies(w, 3, 1, 1);
    if (variant == LEGAL) copies(w, 3, 1, 2);
    votes(w, 3, 3, 2);
    syncs(w, 3);
    votes(w, 2, 3, 2);
}

/* "The voter denies its vote if its own log is more up-to-date than that of the candidate"
 * (5.4.1). */
Test(leader_completeness, vote_for_a_worse_log) {
    expect_variants(CHECK_LEADER_COMPLETENESS, 3, run_worse_log, FORGED);
}

/* ---- vote-once ---- */

TestSuite(vote_once, .init = open_world, .fini = close_world);

static void run_second_vote(struct world *w, uint32_t variant) {
    votes(w, 2, 1, 1);
    syncs(w, 2);
    saves_vote(w, 2, variant == LEGAL ? 2 : 1, variant == FORGED_2 ? 0 : 3);
    steps(w, 2);
}

/* A write changes or forgets the vote that the disk holds for the term (5.2). */
Test(vote_once, changed) { expect_variants(CHECK_VOTE_ONCE, 3, run_second_vote, FORGED_2); }

static void run_forgotten_vote(struct world *w, uint32_t variant) {
    votes(w, 2, 1, 1);
    syncs(w, 2);
    if (variant == LEGAL) becomes_follower(w, 2, 2);
    else scripts[2].view.vote = 0;
    steps(w, 2);
}

/* A node forgets its vote in memory, and could vote again before it writes anything (5.2). */
Test(vote_once, forgotten) { expect_variants(CHECK_VOTE_ONCE, 3, run_forgotten_vote, FORGED); }

static void run_second_vote_pending(struct world *w, uint32_t variant) {
    votes(w, 2, 1, 1);
    saves_vote(w, 2, 1, variant == LEGAL ? 1 : 3);
    steps(w, 2);
    syncs_but(w, 2, 1);
    syncs(w, 2);
}

/* A write that was pending changes the vote that has become durable before it (5.2). */
Test(vote_once, changed_while_pending) {
    expect_variants(CHECK_VOTE_ONCE, 3, run_second_vote_pending, FORGED);
}

static void run_second_vote_leaves(struct world *w, uint32_t variant) {
    votes(w, 2, 1, 1);
    syncs(w, 2);
    follows(w, 2, 2);
    promises_vote(w, 2, variant == LEGAL ? 1 : 3, 1, 0);
    steps(w, 2);
}

/* A vote of an earlier term than the disk's may leave once more, but not for another candidate
 * (5.2). */
Test(vote_once, second_vote_leaves_late) {
    expect_variants(CHECK_VOTE_ONCE, 3, run_second_vote_leaves, FORGED);
}

TestSuite(promise_durable, .init = open_world, .fini = close_world);

static void run_early_vote(struct world *w, uint32_t variant) {
    becomes_follower(w, 2, 1);
    steps(w, 2);
    if (variant != FORGED_2) syncs(w, 2);
    saves_vote(w, 2, 1, 1);
    promises_vote(w, 2, variant == FORGED_3 ? 3 : 1, 1, variant == FORGED ? 0 : 2);
    if (variant == FORGED_2) scripts[2].effects.packets[0].after = 1;
    steps(w, 2);
    if (variant == FORGED) return;
    if (variant == FORGED_2) syncs_but(w, 2, 1);
    else syncs(w, 2);
}

/* A vote leaves before it is durable, or for another candidate than the durable vote (5.2). */
Test(promise_durable, vote_leaves) {
    expect_variants(CHECK_PROMISE_DURABLE, 3, run_early_vote, FORGED_3);
}

static void run_overtaken_vote(struct world *w, uint32_t variant) {
    votes(w, 2, 1, 1);
    syncs(w, 2);
    saves_vote(w, 2, variant == FORGED_2 ? 1 : 2, variant == FORGED_2 ? 1 : 3);
    steps(w, 2);
    syncs(w, 2);
    promises_vote(w, 2, 1, variant == LEGAL ? 1 : 2, 0);
    steps(w, 2);
}

/* A vote of an earlier term than the disk's is durable: the node never votes there again (5.2). */
Test(promise_durable, overtaken) {
    expect_variants(CHECK_PROMISE_DURABLE, 3, run_overtaken_vote, FORGED_2);
}

static void run_early_append(struct world *w, uint32_t variant) {
    share(w, 1);
    if (variant == FORGED_3) {
        replicates(w, node_bit(2), 2, 1);
        replicates(w, node_bit(2), 3, 1);
    }
    saves_entry(w, 2, 2, 1);
    uint64_t term = variant == FORGED_2 ? 2 : 1, index = variant == FORGED_3 ? 3 : 2;
    promises_append(w, 2, index, term, variant == FORGED ? 0 : scripts[2].written);
    steps(w, 2);
    if (variant != FORGED) syncs(w, 2);
}

/* An acknowledgement leaves before the entry is durable; or for an index that is durable with
 * another term, or not any more (5.3). */
Test(promise_durable, append_leaves) {
    expect_variants(CHECK_PROMISE_DURABLE, 3, run_early_append, FORGED_3);
}

static void run_append_of_another_log(struct world *w, uint32_t variant) {
    elects(w, 1, 1, three(1, 2, 4));
    replicates(w, variant == LEGAL ? node_bit(1) : nodes(1, 2), 1, 1);
    elects(w, 3, 2, three(3, 4, 5));
    follows(w, 2, 2);
    promises_append(w, 2, variant == LEGAL ? 0 : 1, variant == LEGAL ? 0 : 1, 0);
    steps(w, 2);
}

/* A follower acknowledges an entry that its log has, and that of the leader has not (5.3). */
Test(promise_durable, append_of_another_log) {
    expect_variants(CHECK_PROMISE_DURABLE, 5, run_append_of_another_log, FORGED);
}

static void run_append_in_a_later_term(struct world *w, uint32_t variant) {
    share(w, 1);
    becomes_follower(w, 2, 2);
    promises_append(w, 2, 1, 1, variant == LEGAL ? scripts[2].written : 0);
    steps(w, 2);
    if (variant == LEGAL) syncs(w, 2);
}

/* The entry is durable, but not the term in which it is acknowledged: after a crash the node
 * could follow an older leader, which may replace the entry (5.3). */
Test(promise_durable, append_in_a_later_term) {
    expect_variants(CHECK_PROMISE_DURABLE, 3, run_append_in_a_later_term, FORGED);
}

static void run_append_below_the_snapshot(struct world *w, uint32_t variant) {
    agree(w, 2);
    commits(w, 2, 1);
    compacts(w, 2);
    syncs(w, 2);
    promises_append(w, 2, variant == LEGAL ? 1 : 3, 1, 0);
    steps(w, 2);
}

/* Entries that a durable snapshot covers may be acknowledged (7). */
Test(promise_durable, append_below_the_snapshot) {
    expect_variants(CHECK_PROMISE_DURABLE, 3, run_append_below_the_snapshot, FORGED);
}

static void run_append_of_another_term(struct world *w, uint32_t variant) {
    agree(w, 2);
    commits(w, 2, 2);
    compacts(w, 2);
    syncs(w, 2);
    promises_append(w, 2, 2, variant == LEGAL ? 1 : 7, 0);
    steps(w, 2);
}

/* The acknowledgement of a covered entry names the term of the entry that was committed there
 * (7). */
Test(promise_durable, append_of_another_term_below_the_snapshot) {
    expect_variants(CHECK_PROMISE_DURABLE, 3, run_append_of_another_term, FORGED);
}
