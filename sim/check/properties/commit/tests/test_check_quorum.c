/* test_check_quorum.c - the checks of entries that a quorum must hold (variants.h). */
#include <criterion/criterion.h>

#include "check/rules/tests/variants.h"

/* ---- commit-quorum ---- */

TestSuite(commit_quorum, .init = open_world, .fini = close_world);

enum { COMMITS_OWN_TERM, COMMITS_OLD_TERM };
static void run_figure_8(struct world *w, uint32_t variant) {
    elects(w, 1, 1, nodes(1, 2));
    replicates(w, node_bit(1), 1, 1);
    elects(w, 3, 2, nodes(2, 3));
    replicates(w, node_bit(3), 1, 2);
    elects(w, 1, 3, nodes(1, 2));
    replicates(w, node_bit(2), 1, 1);
    learns(w, 1, 2, 1);
    if (variant == COMMITS_OWN_TERM) {
        replicates(w, nodes(1, 2), 2, 3);
        learns(w, 1, 2, 2);
    }
    commits(w, 1, variant == COMMITS_OWN_TERM ? 2 : 1);
}

/* An entry of an old term is not committed by counting replicas (5.4.2, figure 8). */
Test(commit_quorum, figure_8) {
    PASSES(3, run_figure_8, COMMITS_OWN_TERM);
    FAILS(3, run_figure_8, COMMITS_OLD_TERM, "commit-quorum/old-term-entry");
}

enum { ALL_HAVE_ACKNOWLEDGED, ONE_LACKS_ENTRY, ONE_HAS_NOT_ACKNOWLEDGED };
static void run_old_entry_everywhere(struct world *w, uint32_t variant) {
    elects(w, 1, 1, nodes(1, 2));
    replicates(w, nodes(1, 2), 1, 1);
    elects(w, 2, 2, nodes(1, 2));
    follows(w, 3, 2);
    if (variant != ONE_LACKS_ENTRY) replicates(w, node_bit(3), 1, 1);
    learns(w, 2, 1, 1);
    if (variant == ALL_HAVE_ACKNOWLEDGED) learns(w, 2, 3, 1);
    commits(w, 2, 1);
}

/* An entry of an old term may be committed once the leader knows that every voter has it (5.4.2). */
Test(commit_quorum, old_entry_everywhere) {
    PASSES(3, run_old_entry_everywhere, ALL_HAVE_ACKNOWLEDGED);
    FAILS(3, run_old_entry_everywhere, ONE_LACKS_ENTRY, "commit-quorum/old-term-entry");
    FAILS(3, run_old_entry_everywhere, ONE_HAS_NOT_ACKNOWLEDGED, "commit-quorum/old-term-entry");
}

enum { TWO_SYNCED, ONE_SYNCED, SECOND_COPY_TRUNCATED };
static void run_unsynced(struct world *w, uint32_t variant) {
    elects(w, 1, 1, nodes(1, 2));
    follows(w, 3, 1);
    for (node_id id = 1; id <= 3; id++) appends(w, id, 1, 1);
    syncs(w, 2);
    if (variant == TWO_SYNCED) syncs(w, 3);
    if (variant == SECOND_COPY_TRUNCATED) {
        syncs(w, 3);
        truncates(w, 3, 0);
        steps(w, 3);
        syncs(w, 3);
    }
    commits(w, 1, 1);
}

/* Only durable entries count: not those in memory, even of the leader itself, and not those that
 * were replaced. Other nodes are a quorum without the leader. */
Test(commit_quorum, only_durable_copies_count) {
    PASSES(3, run_unsynced, TWO_SYNCED);
    FAILS(3, run_unsynced, ONE_SYNCED, "commit-quorum/too-few-copies@not-synced");
    FAILS(3, run_unsynced, SECOND_COPY_TRUNCATED, "commit-quorum/too-few-copies@deleted");
}

/* A leader that steps down and installs a snapshot in one step has not counted replicas. */
Test(commit_quorum, installed_snapshot) {
    struct world *w = begin_run(3, CHECK_ALL);
    agree(w, 1);
    compacts(w, 1);
    elects(w, 2, 2, nodes(2, 3));
    scripts[2].view.role = NODE_FOLLOWER;
    installs(w, 2, 1);
    EXPECT_PASS();
}

enum { THREE_OF_FOUR, TWO_OF_FOUR };
static void run_half(struct world *w, uint32_t variant) {
    elects(w, 1, 1, three(1, 2, 3));
    replicates(w, variant == THREE_OF_FOUR ? three(1, 2, 4) : nodes(1, 2), 1, 1);
    commits(w, 1, 1);
}

/* Two of four voters are no quorum. */
Test(commit_quorum, half_of_the_voters_are_no_quorum) {
    PASSES(4, run_half, THREE_OF_FOUR);
    FAILS(4, run_half, TWO_OF_FOUR, "commit-quorum/too-few-copies@never-stored");
}

enum { PEER_HAS_SAME_ENTRY, PEER_HAS_OTHER_ENTRY };
static void run_another_entry_synced(struct world *w, uint32_t variant) {
    elects(w, 2, 1, nodes(2, 3));
    replicates(w, node_bit(2), 1, 1);
    elects(w, 1, 2, nodes(1, 3));
    replicates(w, node_bit(1), 1, 2);
    if (variant == PEER_HAS_SAME_ENTRY) {
        becomes_follower(w, 2, 2);
        replicates(w, node_bit(2), 1, 2);
    }
    commits(w, 1, 1);
}

/* Another entry at the index does not count. */
Test(commit_quorum, another_entry) {
    PASSES(3, run_another_entry_synced, PEER_HAS_SAME_ENTRY);
    FAILS(3, run_another_entry_synced, PEER_HAS_OTHER_ENTRY,
          "commit-quorum/too-few-copies@never-stored");
}

enum { SNAPSHOTS_COVER_ENTRY, SNAPSHOTS_END_BEFORE_ENTRY };
/* n1, leader of term 1, has no durable entry and commits late; n2 leads term 2 and has committed
 * 1/1 and 2/2; n2 and n3 have compacted the first of them. */
static void run_quorum_of_snapshots(struct world *w, uint32_t variant) {
    elects(w, 1, 1, nodes(1, 2));
    appends(w, 1, 1, 1);
    appends(w, 1, 2, 1);
    replicates(w, nodes(2, 3), 1, 1);
    elects(w, 2, 2, nodes(2, 3));
    replicates(w, nodes(2, 3), 2, 2);
    learns(w, 2, 3, 2);
    for (node_id id = 2; id <= 3; id++) {
        struct script *p = &scripts[id];
        p->view.commit = 2;
        p->effects.apply_from = p->effects.apply_to = 1; /* The state machine is slow. */
        steps(w, id);
        compacts(w, id);
        syncs(w, id);
    }
    learns(w, 1, 2, 1);
    learns(w, 1, 3, 1);
    commits(w, 1, variant == SNAPSHOTS_COVER_ENTRY ? 1 : 2);
}

/* A durable snapshot that ends with the entry counts, a snapshot that ends before it does not
 * (7). */
Test(commit_quorum, a_snapshot_counts_as_a_copy) {
    PASSES(3, run_quorum_of_snapshots, SNAPSHOTS_COVER_ENTRY);
    FAILS(3, run_quorum_of_snapshots, SNAPSHOTS_END_BEFORE_ENTRY,
          "commit-quorum/too-few-copies@never-stored");
}

enum { SAME_ENTRY_COMPACTED, OTHER_ENTRY_COMPACTED };
/* n1, leader of term 1, has 2/1 only in memory; the others have compacted 2/2. */
static void run_quorum_of_other_snapshots(struct world *w, uint32_t variant) {
    elects(w, 1, 1, nodes(1, 2));
    appends(w, 1, 1, 1);
    appends(w, 1, 2, 1);
    replicates(w, nodes(2, 3), 1, 1);
    elects(w, 2, 2, nodes(2, 3));
    replicates(w, nodes(2, 3), 2, 2);
    learns(w, 2, 3, 2);
    for (node_id id = 2; id <= 3; id++) {
        commits(w, id, 2);
        compacts(w, id);
        syncs(w, id);
    }
    shows_commit(w, 1, variant == SAME_ENTRY_COMPACTED ? 1 : 2);
}

/* A durable snapshot holds the committed entry, not another entry at the index (7). */
Test(commit_quorum, snapshots_of_another_entry) {
    PASSES(3, run_quorum_of_other_snapshots, SAME_ENTRY_COMPACTED);
    FAILS(3, run_quorum_of_other_snapshots, OTHER_ENTRY_COMPACTED,
          "commit-quorum/too-few-copies@never-stored");
}

/* Appends a batch of entries of term 2 on n2 and n3, which compact it. */
static void grow(struct world *w, uint64_t from) {
    uint64_t last = from + NODE_WRITE_MAX - 1;
    for (node_id id = 2; id <= 3; id++) write_batch(w, id, from, 2);
    learns(w, 2, 3, last);
    for (node_id id = 2; id <= 3; id++) {
        commits(w, id, last);
        compacts(w, id);
        syncs(w, id);
    }
}

/* The leader commits an entry late that the others have compacted long ago (7). */
Test(commit_quorum, old_entry) {
    struct world *w = begin_run(3, CHECK_ALL);
    elects(w, 1, 1, nodes(1, 2));
    appends(w, 1, 1, 1);
    replicates(w, nodes(2, 3), 1, 1);
    elects(w, 2, 2, nodes(2, 3));
    for (uint64_t i = 2; i <= NODE_LOG_MAX + NODE_WRITE_MAX; i += NODE_WRITE_MAX) grow(w, i);
    learns(w, 1, 2, 1);
    learns(w, 1, 3, 1);
    commits(w, 1, 1);
    EXPECT_PASS();
}

TestSuite(commit_quorum_of_changes, .init = open_world_with_spares, .fini = close_world);

enum { BOTH_MAJORITIES, ALL_OLD_VOTERS, ONLY_NEW_MAJORITY, ONLY_OLD_MAJORITY };
static void run_joint_quorum(struct world *w, uint32_t variant) {
    const node_set holders[] = {
        [BOTH_MAJORITIES] = three(2, 4, 5),
        [ALL_OLD_VOTERS] = nodes(2, 3),
        [ONLY_NEW_MAJORITY] = nodes(4, 5),
        [ONLY_OLD_MAJORITY] = nodes(2, 4),
    };
    begin_change(w, joint(three(3, 4, 5), three(1, 2, 3)));
    catch_up(w, holders[variant]);
    commits(w, 1, 3);
}

/* A joint configuration needs both majorities (D 4.3): besides n1, the entry is on one of the new
 * voters only, or on none of the other outgoing ones. */
Test(commit_quorum_of_changes, joint) {
    PASSES(3, run_joint_quorum, BOTH_MAJORITIES);
    FAILS(3, run_joint_quorum, ALL_OLD_VOTERS, "commit-quorum/too-few-copies@never-stored");
    FAILS(3, run_joint_quorum, ONLY_NEW_MAJORITY, "commit-quorum/too-few-copies@never-stored");
    FAILS(3, run_joint_quorum, ONLY_OLD_MAJORITY, "commit-quorum/too-few-copies@never-stored");
}

enum { QUORUM_OF_NEW_VOTERS, QUORUM_OF_OLD_VOTERS };
static void run_latest_configuration(struct world *w, uint32_t variant) {
    begin_change(w, voters(nodes(1, 2)));
    catch_up(w, node_bit(variant == QUORUM_OF_NEW_VOTERS ? 2 : 3));
    commits(w, 1, 3);
}

/* "A server always uses the latest configuration in its log" (6): n1 and n3 were a quorum before.
 */
Test(commit_quorum_of_changes, the_latest_configuration_counts) {
    PASSES(3, run_latest_configuration, QUORUM_OF_NEW_VOTERS);
    FAILS(3, run_latest_configuration, QUORUM_OF_OLD_VOTERS,
          "commit-quorum/too-few-copies@never-stored");
}

enum { COMMITS_SYNCED_ENTRY, COMMITS_UNSYNCED_ENTRY, COMMITS_UNSYNCED_CHANGE };
static void run_smaller_quorum(struct world *w, uint32_t variant) {
    elects(w, 1, 1, nodes(1, 2));
    replicates(w, nodes(1, 2), 1, 1);
    commits(w, 1, 1);
    appends(w, 1, 2, 1);
    if (variant != COMMITS_UNSYNCED_ENTRY) syncs(w, 1);
    reconfigures(w, 1, 3, 1, voters(node_bit(1)));
    shows_commit(w, 1, variant == COMMITS_UNSYNCED_CHANGE ? 3 : 2);
}

/* A leader that has appended a smaller configuration needs only a quorum of that one, even for
 * earlier entries (6). */
Test(commit_quorum_of_changes, a_sole_voter_needs_only_its_own_sync) {
    PASSES(2, run_smaller_quorum, COMMITS_SYNCED_ENTRY);
    FAILS_ALONE(2, run_smaller_quorum, COMMITS_UNSYNCED_ENTRY,
                "commit-quorum/too-few-copies@not-synced");
    FAILS_ALONE(2, run_smaller_quorum, COMMITS_UNSYNCED_CHANGE,
                "commit-quorum/too-few-copies@not-synced");
}

enum { CHANGE_IN_SAME_STEP, CHANGE_IN_EARLIER_STEP };
static void run_commit_and_change(struct world *w, uint32_t variant) {
    elects(w, 1, 1, nodes(1, 2));
    replicates(w, nodes(1, 2), 1, 1);
    commits(w, 1, 1);
    replicates(w, nodes(1, 2), 2, 1);
    if (variant == CHANGE_IN_EARLIER_STEP)
        reconfigures(w, 1, 3, 1, voters(three(1, 3, 4) | node_bit(2)));
    else saves_members(w, 1, 3, 1, voters(three(1, 3, 4) | node_bit(2)));
    commits(w, 1, 2);
}

/* A commit in the step that appends a configuration may go by the configuration before: two
 * voters are no quorum of four, but they were a quorum of three. */
Test(commit_quorum_of_changes, in_one_step) {
    PASSES(3, run_commit_and_change, CHANGE_IN_SAME_STEP);
    FAILS(3, run_commit_and_change, CHANGE_IN_EARLIER_STEP,
          "commit-quorum/too-few-copies@never-stored");
}

enum { COUNTS_REMAINING_VOTERS, COUNTS_ITSELF };
static void run_leader_outside(struct world *w, uint32_t variant) {
    begin_change(w, voters(nodes(2, 3)));
    catch_up(w, variant == COUNTS_REMAINING_VOTERS ? nodes(2, 3) : node_bit(2));
    scripts[1].view.role = NODE_FOLLOWER;
    commits(w, 1, 3);
    if (variant == COUNTS_REMAINING_VOTERS) commits(w, 2, 3);
}

/* "It does not count itself in majorities" (6): a leader that removes itself. It may step down
 * in the step that commits. */
Test(commit_quorum_of_changes, a_removed_leader_does_not_count) {
    PASSES(3, run_leader_outside, COUNTS_REMAINING_VOTERS);
    FAILS(3, run_leader_outside, COUNTS_ITSELF, "commit-quorum/too-few-copies@never-stored");
}

enum { COPY_ON_VOTER, COPY_ONLY_ON_LEARNER };
static void run_learner(struct world *w, uint32_t variant) {
    begin_change(w, (struct node_members){.voters = three(1, 2, 3), .learners = node_bit(4)});
    catch_up(w, variant == COPY_ON_VOTER ? nodes(2, 4) : node_bit(4));
    commits(w, 1, 3);
}

/* Learners do not count (D 4.2.1). */
Test(commit_quorum_of_changes, a_learner_does_not_count) {
    PASSES(3, run_learner, COPY_ON_VOTER);
    FAILS(3, run_learner, COPY_ONLY_ON_LEARNER, "commit-quorum/too-few-copies@never-stored");
}

/* ---- committed-durability: a rival is a log that lacks a committed entry ---- */

TestSuite(committed_durability, .init = open_world, .fini = close_world);

enum { TWO_COPIES, ONE_COPY };
static void run_lonely_commit(struct world *w, uint32_t variant) {
    elects(w, 1, 1, nodes(1, 2));
    replicates(w, variant == TWO_COPIES ? nodes(1, 2) : node_bit(1), 1, 1);
    commits(w, 1, 1);
}

/* The check fires with the commit, before any entry is lost (5.4.1). */
Test(committed_durability, before_the_loss) {
    PASSES(3, run_lonely_commit, TWO_COPIES);
    FAILS(3, run_lonely_commit, ONE_COPY,
          "committed-durability/electable-without-entry@never-stored");
}

enum { RIVAL_IS_BEHIND, RIVAL_HAS_LATER_TERM };
static void run_rival_in_memory(struct world *w, uint32_t variant) {
    agree(w, 2);
    becomes_follower(w, 3, 2);
    appends(w, 3, 1, variant == RIVAL_IS_BEHIND ? 1 : 2);
}

/* A log in memory that lacks a committed entry becomes electable (5.4.1). */
Test(committed_durability, a_log_in_memory_can_win_an_election) {
    PASSES(3, run_rival_in_memory, RIVAL_IS_BEHIND);
    FAILS(3, run_rival_in_memory, RIVAL_HAS_LATER_TERM,
          "committed-durability/electable-without-entry@never-stored");
}

enum { RIVAL_IS_OUTDATED, RIVAL_BECOMES_DURABLE, RIVAL_ON_CRASHED_NODE, RIVAL_IN_MEMORY };
/* n3 writes 1/2 and then, before that is durable, 1/1 over it. */
static void run_rival_on_disk(struct world *w, uint32_t variant) {
    elects(w, 1, 1, nodes(1, 2));
    replicates(w, node_bit(1), 1, 1);
    if (variant == RIVAL_IS_OUTDATED) elects(w, 3, 2, nodes(2, 3));
    appends(w, 3, 1, 2);
    if (variant == RIVAL_IS_OUTDATED) elects(w, 1, 3, nodes(1, 2));
    replicates(w, node_bit(2), 1, 1);
    if (variant == RIVAL_IS_OUTDATED) replicates(w, nodes(1, 2), 2, 3);
    if (variant == RIVAL_IS_OUTDATED || variant == RIVAL_BECOMES_DURABLE) {
        becomes_follower(w, 3, 3);
        appends(w, 3, 1, 1);
    }
    if (variant == RIVAL_ON_CRASHED_NODE) {
        syncs(w, 3);
        crashes(w, 3, 0);
    }
    commits(w, 1, variant == RIVAL_IS_OUTDATED ? 2 : 1);
    if (variant == RIVAL_IS_OUTDATED || variant == RIVAL_BECOMES_DURABLE) syncs_but(w, 3, 1);
    if (variant == RIVAL_IS_OUTDATED) syncs(w, 3);
}

/* A rival log becomes electable when it is durable, while memory is ahead of it; or it is
 * electable at the commit, on the disk of a crashed node or in memory (5.4.1). */
Test(committed_durability, a_log_on_disk_can_win_an_election) {
    PASSES(3, run_rival_on_disk, RIVAL_IS_OUTDATED);
    FAILS(3, run_rival_on_disk, RIVAL_BECOMES_DURABLE,
          "committed-durability/electable-without-entry@not-synced");
    FAILS(3, run_rival_on_disk, RIVAL_ON_CRASHED_NODE,
          "committed-durability/electable-without-entry@never-stored");
    FAILS(3, run_rival_on_disk, RIVAL_IN_MEMORY,
          "committed-durability/electable-without-entry@never-stored");
}

enum { RIVAL_LOST_IN_CRASH, RIVAL_SURVIVES_CRASH };
static void run_kept_rival(struct world *w, uint32_t variant) {
    elects(w, 1, 1, nodes(1, 2));
    replicates(w, nodes(1, 2), 1, 1);
    appends(w, 3, 1, 2);
    crashes(w, 3, variant == RIVAL_LOST_IN_CRASH ? 0 : 1);
    commits(w, 1, 1);
    restarts(w, 3);
}

/* A pending write with an electable log has survived the crash (5.4.1). */
Test(committed_durability, kept_write) {
    PASSES(3, run_kept_rival, RIVAL_LOST_IN_CRASH);
    FAILS(3, run_kept_rival, RIVAL_SURVIVES_CRASH,
          "committed-durability/electable-without-entry@never-stored");
}

enum { KEEPS_COMMITTED_ENTRY, WOULD_ELECT_EMPTY_LOG, WOULD_ELECT_OLD_LOG };
static void run_forgetful_voter(struct world *w, uint32_t variant) {
    agree(w, 1);
    replicates(w, node_bit(2), 2, 1);
    if (variant == WOULD_ELECT_OLD_LOG) replicates(w, node_bit(3), 1, 0);
    becomes_follower(w, 2, 2);
    truncates(w, 2, variant == KEEPS_COMMITTED_ENTRY ? 1 : 0);
    steps(w, 2);
    syncs(w, 2);
}

/* A voter's durable log becomes less up-to-date: it would now elect the log of n3, which is as
 * empty or a little better (5.4.1). */
Test(committed_durability, less_up_to_date) {
    PASSES(3, run_forgetful_voter, KEEPS_COMMITTED_ENTRY);
    FAILS(3, run_forgetful_voter, WOULD_ELECT_EMPTY_LOG,
          "committed-durability/electable-without-entry@deleted");
    FAILS(3, run_forgetful_voter, WOULD_ELECT_OLD_LOG,
          "committed-durability/electable-without-entry@deleted");
}

enum { VOTERS_HAVE_ADVANCED, VOTERS_ARE_LEVEL };
static void run_outgrown_rival(struct world *w, uint32_t variant) {
    agree(w, 1);
    if (variant == VOTERS_HAVE_ADVANCED) replicates(w, nodes(1, 2), 2, 2);
    saves_command(w, 3, 1, (struct node_entry){.term = 1, .command = 9});
    steps(w, 3);
}

/* The durable logs at present, not those at the commit, decide which log a quorum would elect
 * (5.4.1). The log itself is wrong either way, but is left to another check. */
Test(committed_durability, the_present_logs_of_the_voters_decide) {
    PASSES_WITH(check_bit(CHECK_COMMITTED_DURABILITY), 3, run_outgrown_rival, VOTERS_HAVE_ADVANCED);
    FAILS_ALONE(3, run_outgrown_rival, VOTERS_ARE_LEVEL,
                "committed-durability/electable-without-entry@never-stored");
}

enum { TWO_WOULD_VOTE, THREE_WOULD_VOTE };
static void run_half_of_four(struct world *w, uint32_t variant) {
    elects(w, 1, 1, three(1, 2, 3));
    replicates(w, three(1, 2, 3), 1, 1);
    learns(w, 1, 2, 1);
    learns(w, 1, 3, 1);
    commits(w, 1, 1);
    replicates(w, variant == TWO_WOULD_VOTE ? nodes(1, 2) : node_bit(1), 2, 3);
    appends(w, 4, 1, 2);
}

/* Two of four voters cannot elect a leader, three can (5.4.1). That the rival log exists is
 * wrong either way. */
Test(committed_durability, half_of_the_voters_elect_nobody) {
    PASSES_WITH(check_bit(CHECK_COMMITTED_DURABILITY), 4, run_half_of_four, TWO_WOULD_VOTE);
    FAILS_ALONE(4, run_half_of_four, THREE_WOULD_VOTE,
                "committed-durability/electable-without-entry@never-stored");
}

TestSuite(durability_of_changes, .init = open_world_with_spares, .fini = close_world);

enum { CHANGE_AFTER_OWN_COMMIT, CHANGE_BEFORE_OWN_COMMIT };
/* n1, in term 1, adds n5, and only n5 gets that configuration; n2, in term 2, removes n1. */
static void run_change_before_own_term(struct world *w, uint32_t variant) {
    elects(w, 1, 1, three(1, 2, 3));
    replicates(w, three(1, 2, 3), 1, 1);
    commits(w, 1, 1);
    for (node_id id = 4; id <= 5; id++) {
        becomes_follower(w, id, 1);
        copies(w, id, 1, 1);
    }
    replicates_members(w, nodes(1, 5), 2, 1, voters(three(1, 2, 3) | nodes(4, 5)));
    elects(w, 2, 2, three(2, 3, 4));
    uint64_t index = 2;
    if (variant == CHANGE_AFTER_OWN_COMMIT) {
        replicates(w, three(2, 3, 4), index, 2);
        commits(w, 2, index++);
    }
    replicates_members(w, nodes(2, 3), index, 2, voters(three(2, 3, 4)));
    commits(w, 2, index);
}

/* A leader must not change the configuration before it has committed an entry of its own term (the
 * correction of D 4.1): here n1, n4 and n5 would elect n1 without what n2 and n3 have committed. */
Test(durability_of_changes, change_before_own_term) {
    PASSES(4, run_change_before_own_term, CHANGE_AFTER_OWN_COMMIT);
    FAILS_ALONE(4, run_change_before_own_term, CHANGE_BEFORE_OWN_COMMIT,
                "committed-durability/electable-without-entry@never-stored");
    run_change_before_own_term(begin_run(4, CHECK_ALL & ~check_bit(CHECK_CONFIGURATION)),
                               CHANGE_BEFORE_OWN_COMMIT);
    EXPECT_FINDING("committed-durability/electable-without-entry@never-stored");
}

enum { RIVAL_WITHOUT_CONFIGURATION, RIVAL_IS_SOLE_VOTER, RIVAL_HAS_JOINT_QUORUM };
static void run_own_configuration(struct world *w, uint32_t variant) {
    agree(w, 1);
    becomes_follower(w, 4, 2);
    if (variant == RIVAL_WITHOUT_CONFIGURATION) appends(w, 4, 1, 2);
    if (variant == RIVAL_IS_SOLE_VOTER) reconfigures(w, 4, 1, 2, voters(node_bit(4)));
    if (variant == RIVAL_HAS_JOINT_QUORUM)
        reconfigures(w, 4, 1, 2, joint(node_bit(4), nodes(3, 5)));
}

/* A candidate uses the configuration in its own log, whether it is a member or not (6): without
 * a configuration it cannot be elected; with one, voters with no better log can elect it. */
Test(durability_of_changes, own_configuration) {
    PASSES_WITH(check_bit(CHECK_COMMITTED_DURABILITY), 3, run_own_configuration,
                RIVAL_WITHOUT_CONFIGURATION);
    FAILS_ALONE(3, run_own_configuration, RIVAL_IS_SOLE_VOTER,
                "committed-durability/electable-without-entry@never-stored");
    FAILS_ALONE(3, run_own_configuration, RIVAL_HAS_JOINT_QUORUM,
                "committed-durability/electable-without-entry@never-stored");
}

enum { OLD_VOTERS_WOULD_REFUSE, OLD_VOTERS_WOULD_VOTE };
static void run_old_majority(struct world *w, uint32_t variant) {
    agree(w, 1);
    replicates(w, nodes(1, 2), 2, variant == OLD_VOTERS_WOULD_REFUSE ? 3 : 1);
    becomes_follower(w, 3, 2);
    reconfigures(w, 3, 1, 2, joint(three(3, 4, 5), three(1, 2, 3)));
}

/* A candidate in a joint configuration needs both majorities: the outgoing voters have better
 * logs, or they do not (D 4.3). */
Test(durability_of_changes, joint) {
    PASSES_WITH(check_bit(CHECK_COMMITTED_DURABILITY), 3, run_old_majority,
                OLD_VOTERS_WOULD_REFUSE);
    FAILS_ALONE(3, run_old_majority, OLD_VOTERS_WOULD_VOTE,
                "committed-durability/electable-without-entry@never-stored");
}

enum { VOTER_DOES_NOT_EXIST, VOTER_IS_EMPTY };
static void run_missing_voter(struct world *w, uint32_t variant) {
    agree(w, 1);
    becomes_follower(w, 3, 2);
    reconfigures(w, 3, 1, 2, voters(nodes(3, variant == VOTER_DOES_NOT_EXIST ? NODE_MAX : 5)));
}

/* A voter that does not exist grants no vote; a voter with an empty log would. */
Test(durability_of_changes, missing_voter) {
    PASSES_WITH(check_bit(CHECK_COMMITTED_DURABILITY), 3, run_missing_voter, VOTER_DOES_NOT_EXIST);
    FAILS_ALONE(3, run_missing_voter, VOTER_IS_EMPTY,
                "committed-durability/electable-without-entry@never-stored");
}
