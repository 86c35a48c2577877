/* test_check_quorum.c - the checks of entries that a quorum must hold (variants.h). */
#include <criterion/criterion.h>

#include "variants.h"

/* ---- commit-quorum ---- */

TestSuite(commit_quorum, .init = open_world, .fini = close_world);

static void run_figure_8(struct world *w, uint32_t variant) {
    elects(w, 1, 1, nodes(1, 2));
    replicates(w, node_bit(1), 1, 1);
    elects(w, 3, 2, nodes(2, 3));
    replicates(w, node_bit(3), 1, 2);
    elects(w, 1, 3, nodes(1, 2));
    replicates(w, node_bit(2), 1, 1);
    learns(w, 1, 2, 1);
    if (variant == LEGAL) {
        replicates(w, nodes(1, 2), 2, 3);
        learns(w, 1, 2, 2);
    }
    commits(w, 1, variant == LEGAL ? 2 : 1);
}

/* An entry of an old term is not committed by counting replicas (5.4.2, figure 8). */
Test(commit_quorum, figure_8) { expect_variants(CHECK_COMMIT_QUORUM, 3, run_figure_8, FORGED); }

static void run_old_entry_everywhere(struct world *w, uint32_t variant) {
    elects(w, 1, 1, nodes(1, 2));
    replicates(w, nodes(1, 2), 1, 1);
    elects(w, 2, 2, nodes(1, 2));
    follows(w, 3, 2);
    if (variant != FORGED) replicates(w, node_bit(3), 1, 1);
    learns(w, 2, 1, 1);
    if (variant == LEGAL) learns(w, 2, 3, 1);
    commits(w, 2, 1);
}

/* It is safe once the leader knows that every voter has it (5.4.2). */
Test(commit_quorum, old_entry_everywhere) {
    expect_variants(CHECK_COMMIT_QUORUM, 3, run_old_entry_everywhere, FORGED_2);
}

static void run_unsynced(struct world *w, uint32_t variant) {
    elects(w, 1, 1, nodes(1, 2));
    follows(w, 3, 1);
    for (node_id id = 1; id <= 3; id++) appends(w, id, 1, 1);
    syncs(w, 2);
    if (variant == LEGAL) syncs(w, 3);
    if (variant == FORGED_2) {
        syncs(w, 3);
        truncates(w, 3, 0);
        steps(w, 3);
        syncs(w, 3);
    }
    commits(w, 1, 1);
}

/* Only durable entries count: not those in memory, even of the leader itself, and not those that
 * were replaced. Other nodes are a quorum without the leader. */
Test(commit_quorum, unsynced) { expect_variants(CHECK_COMMIT_QUORUM, 3, run_unsynced, FORGED_2); }

static void run_installed(struct world *w, uint32_t variant) {
    (void)variant;
    agree(w, 1);
    compacts(w, 1);
    elects(w, 2, 2, nodes(2, 3));
    scripts[2].view.role = NODE_FOLLOWER;
    installs(w, 2, 1);
}

/* A leader that steps down and installs a snapshot in one step has not counted replicas. */
Test(commit_quorum, installed_snapshot) { silent(3, run_installed, LEGAL); }

static void run_half(struct world *w, uint32_t variant) {
    elects(w, 1, 1, three(1, 2, 3));
    replicates(w, variant == LEGAL ? three(1, 2, 4) : nodes(1, 2), 1, 1);
    commits(w, 1, 1);
}

/* Two of four voters are no quorum. */
Test(commit_quorum, half) { expect_variants(CHECK_COMMIT_QUORUM, 4, run_half, FORGED); }

static void run_another_entry_synced(struct world *w, uint32_t variant) {
    elects(w, 2, 1, nodes(2, 3));
    replicates(w, node_bit(2), 1, 1);
    elects(w, 1, 2, nodes(1, 3));
    replicates(w, node_bit(1), 1, 2);
    if (variant == LEGAL) {
        becomes_follower(w, 2, 2);
        replicates(w, node_bit(2), 1, 2);
    }
    commits(w, 1, 1);
}

/* Another entry at the index does not count. */
Test(commit_quorum, another_entry) {
    expect_variants(CHECK_COMMIT_QUORUM, 3, run_another_entry_synced, FORGED);
}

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
    commits(w, 1, variant == LEGAL ? 1 : 2);
}

/* A durable snapshot that ends with the entry counts, a snapshot that ends before it does not
 * (7). */
Test(commit_quorum, snapshots) {
    expect_variants(CHECK_COMMIT_QUORUM, 3, run_quorum_of_snapshots, FORGED);
}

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
    shows_commit(w, 1, variant == LEGAL ? 1 : 2);
}

/* A durable snapshot holds the committed entry, not another entry at the index (7). */
Test(commit_quorum, snapshots_of_another_entry) {
    expect_variants(CHECK_COMMIT_QUORUM, 3, run_quorum_of_other_snapshots, FORGED);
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

static void run_old_entry(struct world *w, uint32_t variant) {
    (void)variant;
    elects(w, 1, 1, nodes(1, 2));
    appends(w, 1, 1, 1);
    replicates(w, nodes(2, 3), 1, 1);
    elects(w, 2, 2, nodes(2, 3));
    for (uint64_t i = 2; i <= NODE_LOG_MAX + NODE_WRITE_MAX; i += NODE_WRITE_MAX) grow(w, i);
    learns(w, 1, 2, 1);
    learns(w, 1, 3, 1);
    commits(w, 1, 1);
}

/* The leader commits an entry late that the others have compacted long ago (7). */
Test(commit_quorum, old_entry) { silent(3, run_old_entry, LEGAL); }

TestSuite(commit_quorum_of_changes, .init = open_world_with_spares, .fini = close_world);

static void run_joint_quorum(struct world *w, uint32_t variant) {
    const node_set holders[] = {three(2, 4, 5), nodes(2, 3), nodes(4, 5), nodes(2, 4)};
    begin_change(w, joint(three(3, 4, 5), three(1, 2, 3)));
    catch_up(w, holders[variant]);
    commits(w, 1, 3);
}

/* A joint configuration needs both majorities (D 4.3): besides n1, the entry is on one of the new
 * voters only, or on none of the other outgoing ones. */
Test(commit_quorum_of_changes, joint) {
    expect_variants(CHECK_COMMIT_QUORUM, 3, run_joint_quorum, FORGED_3);
}

static void run_latest_configuration(struct world *w, uint32_t variant) {
    begin_change(w, voters(nodes(1, 2)));
    catch_up(w, node_bit(variant == LEGAL ? 2 : 3));
    commits(w, 1, 3);
}

/* "A server always uses the latest configuration in its log" (6): n1 and n3 were a quorum before.
 */
Test(commit_quorum_of_changes, latest) {
    expect_variants(CHECK_COMMIT_QUORUM, 3, run_latest_configuration, FORGED);
}

static void run_smaller_quorum(struct world *w, uint32_t variant) {
    elects(w, 1, 1, nodes(1, 2));
    replicates(w, nodes(1, 2), 1, 1);
    commits(w, 1, 1);
    appends(w, 1, 2, 1);
    if (variant != FORGED) syncs(w, 1);
    reconfigures(w, 1, 3, 1, voters(node_bit(1)));
    shows_commit(w, 1, variant == FORGED_2 ? 3 : 2);
}

/* A leader that has appended a smaller configuration needs only a quorum of that one, even for
 * earlier entries (6). */
Test(commit_quorum_of_changes, smaller) {
    silent(2, run_smaller_quorum, LEGAL);
    fires_alone(CHECK_COMMIT_QUORUM, 2, run_smaller_quorum, FORGED);
    fires_alone(CHECK_COMMIT_QUORUM, 2, run_smaller_quorum, FORGED_2);
}

static void run_commit_and_change(struct world *w, uint32_t variant) {
    elects(w, 1, 1, nodes(1, 2));
    replicates(w, nodes(1, 2), 1, 1);
    commits(w, 1, 1);
    replicates(w, nodes(1, 2), 2, 1);
    if (variant == FORGED) reconfigures(w, 1, 3, 1, voters(three(1, 3, 4) | node_bit(2)));
    else saves_members(w, 1, 3, 1, voters(three(1, 3, 4) | node_bit(2)));
    commits(w, 1, 2);
}

/* A commit in the step that appends a configuration may go by the configuration before: two
 * voters are no quorum of four, but they were a quorum of three. */
Test(commit_quorum_of_changes, in_one_step) {
    expect_variants(CHECK_COMMIT_QUORUM, 3, run_commit_and_change, FORGED);
}

static void run_leader_outside(struct world *w, uint32_t variant) {
    begin_change(w, voters(nodes(2, 3)));
    catch_up(w, variant == LEGAL ? nodes(2, 3) : node_bit(2));
    scripts[1].view.role = NODE_FOLLOWER;
    commits(w, 1, 3);
    if (variant == LEGAL) commits(w, 2, 3);
}

/* "It does not count itself in majorities" (6): a leader that removes itself. It may step down
 * in the step that commits. */
Test(commit_quorum_of_changes, leader_outside) {
    expect_variants(CHECK_COMMIT_QUORUM, 3, run_leader_outside, FORGED);
}

static void run_learner(struct world *w, uint32_t variant) {
    begin_change(w, (struct node_members){.voters = three(1, 2, 3), .learners = node_bit(4)});
    catch_up(w, variant == LEGAL ? nodes(2, 4) : node_bit(4));
    commits(w, 1, 3);
}

/* Learners do not count (D 4.2.1). */
Test(commit_quorum_of_changes, learner) {
    expect_variants(CHECK_COMMIT_QUORUM, 3, run_learner, FORGED);
}

/* ---- committed-durability ---- */

TestSuite(committed_durability, .init = open_world, .fini = close_world);

static void run_lonely_commit(struct world *w, uint32_t variant) {
    elects(w, 1, 1, nodes(1, 2));
    replicates(w, variant == LEGAL ? nodes(1, 2) : node_bit(1), 1, 1);
    commits(w, 1, 1);
}

/* The check fires with the commit, before any entry is lost (5.4.1). */
Test(committed_durability, before_the_loss) {
    expect_variants(CHECK_COMMITTED_DURABILITY, 3, run_lonely_commit, FORGED);
}

static void run_rival_in_memory(struct world *w, uint32_t variant) {
    agree(w, 2);
    becomes_follower(w, 3, 2);
    appends(w, 3, 1, variant == LEGAL ? 1 : 2);
}

/* A log in memory that lacks a committed entry becomes electable (5.4.1). */
Test(committed_durability, memory) {
    expect_variants(CHECK_COMMITTED_DURABILITY, 3, run_rival_in_memory, FORGED);
}

/* n3 writes 1/2 and then, before that is durable, 1/1 over it. */
static void run_rival_on_disk(struct world *w, uint32_t variant) {
    elects(w, 1, 1, nodes(1, 2));
    replicates(w, node_bit(1), 1, 1);
    if (variant == LEGAL) elects(w, 3, 2, nodes(2, 3));
    appends(w, 3, 1, 2);
    if (variant == LEGAL) elects(w, 1, 3, nodes(1, 2));
    replicates(w, node_bit(2), 1, 1);
    if (variant == LEGAL) replicates(w, nodes(1, 2), 2, 3);
    if (variant <= FORGED) {
        becomes_follower(w, 3, 3);
        appends(w, 3, 1, 1);
    }
    if (variant == FORGED_2) {
        syncs(w, 3);
        crashes(w, 3, 0);
    }
    commits(w, 1, variant == LEGAL ? 2 : 1);
    if (variant <= FORGED) syncs_but(w, 3, 1);
    if (variant == LEGAL) syncs(w, 3);
}

/* A rival log becomes electable when it is durable, while memory is ahead of it; or it is
 * electable at the commit, on the disk of a crashed node or in memory (5.4.1). */
Test(committed_durability, disk) {
    expect_variants(CHECK_COMMITTED_DURABILITY, 3, run_rival_on_disk, FORGED_3);
}

static void run_kept_rival(struct world *w, uint32_t variant) {
    elects(w, 1, 1, nodes(1, 2));
    replicates(w, nodes(1, 2), 1, 1);
    appends(w, 3, 1, 2);
    crashes(w, 3, variant == LEGAL ? 0 : 1);
    commits(w, 1, 1);
    restarts(w, 3);
}

/* A pending write with an electable log has survived the crash (5.4.1). */
Test(committed_durability, kept_write) {
    expect_variants(CHECK_COMMITTED_DURABILITY, 3, run_kept_rival, FORGED);
}

static void run_forgetful_voter(struct world *w, uint32_t variant) {
    agree(w, 1);
    replicates(w, node_bit(2), 2, 1);
    if (variant == FORGED_2) replicates(w, node_bit(3), 1, 0);
    becomes_follower(w, 2, 2);
    truncates(w, 2, variant == LEGAL ? 1 : 0);
    steps(w, 2);
    syncs(w, 2);
}

/* A voter's durable log becomes less up-to-date: it would now elect the log of n3, which is as
 * empty or a little better (5.4.1). */
Test(committed_durability, less_up_to_date) {
    expect_variants(CHECK_COMMITTED_DURABILITY, 3, run_forgetful_voter, FORGED_2);
}

static void run_outgrown_rival(struct world *w, uint32_t variant) {
    agree(w, 1);
    if (variant == LEGAL) replicates(w, nodes(1, 2), 2, 2);
    saves_command(w, 3, 1, (struct node_entry){.term = 1, .command = 9});
    steps(w, 3);
}

/* The durable logs at present, not those at the commit, decide which log a quorum would elect
 * (5.4.1). The log itself is wrong either way, but is left to another check. */
Test(committed_durability, now) {
    silent_with(check_bit(CHECK_COMMITTED_DURABILITY), 3, run_outgrown_rival, LEGAL);
    fires_alone(CHECK_COMMITTED_DURABILITY, 3, run_outgrown_rival, FORGED);
}

static void run_half_of_four(struct world *w, uint32_t variant) {
    elects(w, 1, 1, three(1, 2, 3));
    replicates(w, three(1, 2, 3), 1, 1);
    learns(w, 1, 2, 1);
    learns(w, 1, 3, 1);
    commits(w, 1, 1);
    replicates(w, variant == LEGAL ? nodes(1, 2) : node_bit(1), 2, 3);
    appends(w, 4, 1, 2);
}

/* Two of four voters cannot elect a leader, three can (5.4.1). That the rival log exists is
 * wrong either way. */
Test(committed_durability, half) {
    silent_with(check_bit(CHECK_COMMITTED_DURABILITY), 4, run_half_of_four, LEGAL);
    fires_alone(CHECK_COMMITTED_DURABILITY, 4, run_half_of_four, FORGED);
}

TestSuite(durability_of_changes, .init = open_world_with_spares, .fini = close_world);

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
    if (variant == LEGAL) {
        replicates(w, three(2, 3, 4), index, 2);
        commits(w, 2, index++);
    }
    replicates_members(w, nodes(2, 3), index, 2, voters(three(2, 3, 4)));
    commits(w, 2, index);
}

/* A leader must not change the configuration before it has committed an entry of its own term (the
 * correction of D 4.1): here n1, n4 and n5 would elect n1 without what n2 and n3 have committed. */
Test(durability_of_changes, change_before_own_term) {
    silent(4, run_change_before_own_term, LEGAL);
    fires_alone(CHECK_COMMITTED_DURABILITY, 4, run_change_before_own_term, FORGED);
    fires_with(CHECK_ALL & ~check_bit(CHECK_CONFIGURATION), CHECK_COMMITTED_DURABILITY, 4,
               run_change_before_own_term, FORGED);
}

static void run_own_configuration(struct world *w, uint32_t variant) {
    agree(w, 1);
    becomes_follower(w, 4, 2);
    if (variant == LEGAL) appends(w, 4, 1, 2);
    if (variant == FORGED) reconfigures(w, 4, 1, 2, voters(node_bit(4)));
    if (variant == FORGED_2) reconfigures(w, 4, 1, 2, joint(node_bit(4), nodes(3, 5)));
}

/* A candidate uses the configuration in its own log, whether it is a member or not (6): without
 * a configuration it cannot be elected; with one, voters with no better log can elect it. */
Test(durability_of_changes, own_configuration) {
    silent_with(check_bit(CHECK_COMMITTED_DURABILITY), 3, run_own_configuration, LEGAL);
    fires_alone(CHECK_COMMITTED_DURABILITY, 3, run_own_configuration, FORGED);
    fires_alone(CHECK_COMMITTED_DURABILITY, 3, run_own_configuration, FORGED_2);
}

static void run_old_majority(struct world *w, uint32_t variant) {
    agree(w, 1);
    replicates(w, nodes(1, 2), 2, variant == LEGAL ? 3 : 1);
    becomes_follower(w, 3, 2);
    reconfigures(w, 3, 1, 2, joint(three(3, 4, 5), three(1, 2, 3)));
}

/* A candidate in a joint configuration needs both majorities: the outgoing voters have better
 * logs, or they do not (D 4.3). */
Test(durability_of_changes, joint) {
    silent_with(check_bit(CHECK_COMMITTED_DURABILITY), 3, run_old_majority, LEGAL);
    fires_alone(CHECK_COMMITTED_DURABILITY, 3, run_old_majority, FORGED);
}

static void run_missing_voter(struct world *w, uint32_t variant) {
    agree(w, 1);
    becomes_follower(w, 3, 2);
    reconfigures(w, 3, 1, 2, voters(nodes(3, variant == LEGAL ? NODE_MAX : 5)));
}

/* A voter that does not exist grants no vote; a voter with an empty log would. */
Test(durability_of_changes, missing_voter) {
    silent_with(check_bit(CHECK_COMMITTED_DURABILITY), 3, run_missing_voter, LEGAL);
    fires_alone(CHECK_COMMITTED_DURABILITY, 3, run_missing_voter, FORGED);
}
