/* test_checks.c - all checks together: progress, their table, runs that end undecided, and
 * scenarios that are strange but legal (variants.h). */
#include <criterion/criterion.h>
#include <string.h>

#include "check/describe/stall_report.h"
#include "check/rules/shadow.h"
#include "variants.h"

/* ---- progress ---- */

TestSuite(progress, .init = open_world, .fini = close_world);

static void stall(check_set enabled, node_set live_quorum) {
    world_reset(&world, 3, enabled);
    elects(&world, 1, 1, nodes(1, 2));
    world.cluster->live_quorum = live_quorum;
    checks_stalled(world.checks, world.cluster, &(struct stall_report){0});
}

/* The liveness phase has not reached its goal, with a leader in the live quorum or without; only the check
 * of progress fires (5.2). */
Test(progress, stalled) {
    stall(CHECK_ALL & ~check_bit(CHECK_PROGRESS), nodes(1, 2));
    EXPECT_PASS();
    stall(check_bit(CHECK_PROGRESS), nodes(1, 2));
    EXPECT_FINDING("progress/not-converged/clients");
    stall(check_bit(CHECK_PROGRESS), nodes(2, 3));
    EXPECT_FINDING("progress/no-leader/election");
}

/* A leader outside the live quorum, whose disk hangs, may be the reason. */
Test(progress, stalled_by_a_disk_that_hangs) {
    world_reset(&world, 3, check_bit(CHECK_PROGRESS));
    elects(&world, 1, 1, nodes(1, 2));
    world.cluster->live_quorum = nodes(2, 3);
    world.cluster->processes[1].hung_us = UINT64_MAX;
    checks_stalled(world.checks, world.cluster, &(struct stall_report){0});
    EXPECT_FINDING("progress/leader-disk-hung/election");
}

/* The signature names the task of the leader. */
Test(progress, stalled_in_a_change) {
    world_reset(&world, 3, check_bit(CHECK_PROGRESS));
    begin_change(&world, joint(three(1, 2, 3), three(1, 2, 3)));
    checks_stalled(world.checks, world.cluster, &(struct stall_report){0});
    EXPECT_FINDING("progress/not-converged/membership-change");
    world_reset(&world, 3, check_bit(CHECK_PROGRESS));
    agree(&world, 1);
    scripts[1].view.transfer = 2;
    steps(&world, 1);
    checks_stalled(world.checks, world.cluster, &(struct stall_report){0});
    EXPECT_FINDING("progress/not-converged/transfer");
}

/* A full log is an excuse only while its entries are uncommitted (7): committed entries can be
 * compacted, if the implementation can do that at all. */
Test(progress, full_of_committed) {
    enum { UNCOMMITTED, COMPACTABLE, NEVER_COMPACTS };
    for (uint32_t variant = UNCOMMITTED; variant <= NEVER_COMPACTS; variant++) {
        world_reset(&world, 3, CHECK_ALL);
        elects(&world, 1, 1, nodes(1, 2));
        for (uint64_t i = 1; i < NODE_LOG_MAX; i += NODE_WRITE_MAX)
            for (node_id id = 1; id <= 2; id++) write_batch(&world, id, i, 1);
        learns(&world, 1, 2, NODE_LOG_MAX);
        for (node_id id = 1; id <= 2 && variant != UNCOMMITTED; id++)
            commits(&world, id, NODE_LOG_MAX);
        world.cluster->live_quorum = nodes(1, 2);
        world.cluster->processes[3].view.snapshot.index = variant == COMPACTABLE;
        checks_stalled(world.checks, world.cluster, &(struct stall_report){0});
        if (variant == COMPACTABLE) EXPECT_FINDING("progress/not-converged/clients");
        else cr_assert_null(checks_violation(world.checks), "%s", verdict_text(&world));
        cr_assert_eq(checks_undecided(world.checks) != nullptr, variant != COMPACTABLE);
    }
}

/* ---- the table ---- */

TestSuite(table, .init = open_world, .fini = close_world);

/* One step that breaks many checks at once. */
static void run_havoc(struct world *w) {
    agree(w, 2);
    commits(w, 2, 2);
    struct script *p = &scripts[2];
    saves_command(w, 2, 1, (struct node_entry){.term = 1, .command = 9});
    p->view.role = NODE_LEADER;
    p->view.commit = 1;
    p->view.last = 2;
    p->effects.apply_from = p->effects.answer_from = p->effects.apply_to = 1;
    promises_vote(w, 2, 3, 1, 0);
    steps(w, 2);
}

static const struct violation *check_havoc(check_set enabled) {
    world_reset(&world, 3, enabled);
    run_havoc(&world);
    return checks_violation(world.checks);
}

/* The first in the table of several violations in one step is reported; with that check off, the
 * next one; and each check fires alone. */
Test(table, ties) {
    check_set found = 0, enabled = CHECK_ALL;
    for (const struct violation *v; (v = check_havoc(enabled)) != nullptr;) {
        cr_assert_eq(found >> v->check, 0, "%s came late", v->text);
        cr_assert_eq(v->step, world.cluster->steps);
        found |= check_bit(v->check);
        enabled &= ~check_bit(v->check);
    }
    cr_assert_geq(__builtin_popcountll(found), 6, "only %llx", (unsigned long long)found);
    for (uint32_t check = 0; check < CHECK_COUNT; check++) {
        const struct violation *v = check_havoc(check_bit(check));
        cr_assert_eq(v != nullptr, found >> check & 1, "%s alone", check_table[check].name);
        if (v != nullptr) cr_assert_eq(v->check, check);
    }
}

/* ---- undecided ---- */

TestSuite(undecided, .init = open_world, .fini = close_world);

static void expect_undecided(uint32_t node_count, scenario *run, uint32_t variant,
                             const char *reason) {
    world_reset(&world, node_count, CHECK_ALL);
    run(&world, variant);
    cr_assert_null(checks_violation(world.checks), "%s", verdict_text(&world));
    cr_assert_not_null(checks_undecided(world.checks));
    cr_assert_str_eq(checks_undecided(world.checks), reason);
}

/* n1 and n2 fill their logs and compact them, again and again; the variant says what n3 does. */
enum { COMPACTS, STAYS_EMPTY, KEEPS_ONE_ENTRY };
static void run_long_history(struct world *w, uint32_t variant) {
    node_id count = variant == COMPACTS ? 3 : 2;
    elects(w, 1, 1, nodes(1, 2));
    if (variant == KEEPS_ONE_ENTRY) replicates(w, node_bit(3), 1, 1);
    for (uint64_t i = 1; i <= TREE_RECORDS_MAX + NODE_WRITE_MAX; i += NODE_WRITE_MAX) {
        uint64_t last = i + NODE_WRITE_MAX - 1;
        for (node_id id = 1; id <= count && !w->is_over; id++) write_batch(w, id, i, 1);
        if (w->is_over) return;
        learns(w, 1, 2, last);
        for (node_id id = 1; id <= count; id++) {
            commits(w, id, last);
            compacts(w, id);
            syncs(w, id);
        }
    }
}

/* A disk that never compacts keeps all records alive: in the end the entry tree is full, and the
 * run undecided. If all nodes compact, the tree slides; an empty node has nothing to compact. */
Test(undecided, tree_of_indexes) {
    PASSES(3, run_long_history, COMPACTS);
    PASSES(3, run_long_history, STAYS_EMPTY);
    expect_undecided(3, run_long_history, KEEPS_ONE_ENTRY, "the entry tree is full");
}

enum { GETS_SNAPSHOT, ACKNOWLEDGES_MISSING_ENTRY, GETS_FORGOTTEN_ENTRY };
/* n3, which has been empty all the time, gets the snapshot, or entries that the tree has
 * forgotten. */
static void run_late_joiner(struct world *w, uint32_t variant) {
    run_long_history(w, STAYS_EMPTY);
    crashes(w, 3, 0);
    restarts(w, 3);
    becomes_follower(w, 3, 1);
    if (variant == GETS_SNAPSHOT) {
        promises_append(w, 3, 0, 0, 1);
        installs(w, 3, 1);
        syncs(w, 3);
        replicates(w, three(1, 2, 3), scripts[1].view.last + 1, 1);
        learns(w, 1, 3, scripts[1].view.last);
    } else if (variant == ACKNOWLEDGES_MISSING_ENTRY) {
        promises_append(w, 3, 1, 1, 1);
        steps(w, 3);
        syncs(w, 3);
    } else {
        appends(w, 3, 1, 1);
    }
}

static void run_late_match(struct world *w) {
    run_long_history(w, STAYS_EMPTY);
    learns(w, 1, 3, 1);
}

/* Entries older than the tree cannot be checked; an acknowledgement of them by an empty node can. */
Test(undecided, late_joiner) {
    PASSES(3, run_late_joiner, GETS_SNAPSHOT);
    FAILS_ALONE(3, run_late_joiner, ACKNOWLEDGES_MISSING_ENTRY,
                "promise-durable/entry-not-durable@not-stored");
    expect_undecided(3, run_late_joiner, GETS_FORGOTTEN_ENTRY, "the entry tree is full");
    run_late_match(begin_run(3, check_bit(CHECK_MATCH_TRUTH)));
    EXPECT_FINDING("match-truth/match-not-durable@never-stored");
}

enum { FITS_IN_TREE, ENDLESS_REWRITES };
static void run_many_branches(struct world *w, uint32_t variant) {
    uint64_t last = variant == FITS_IN_TREE ? TREE_RECORDS_MAX / NODE_LOG_MAX - 1 : UINT64_MAX;
    for (uint64_t term = 1; term <= last && !w->is_over; term++) {
        becomes_follower(w, 3, term);
        for (uint64_t i = 1; i < NODE_LOG_MAX && !w->is_over; i += NODE_WRITE_MAX)
            write_batch(w, 3, i, term);
    }
}

/* A log that is rewritten in term after term has too many entries for the tree. */
Test(undecided, tree_of_records) {
    PASSES(3, run_many_branches, FITS_IN_TREE);
    expect_undecided(3, run_many_branches, ENDLESS_REWRITES, "the entry tree is full");
}

enum { ALL_IN_LATE_TERM, ONE_IN_OLD_TERM };
static void run_many_terms(struct world *w, uint32_t variant) {
    uint64_t term = 1 + CHECK_TERMS_MAX;
    elects(w, 1, 1, nodes(1, 2));
    follows(w, 1, term);
    if (variant == ALL_IN_LATE_TERM) follows(w, 3, term);
    elects(w, 2, term, nodes(1, 2));
    if (variant == ALL_IN_LATE_TERM) elects(w, 1, term + 1, nodes(1, 2));
}

/* The term of a leader is so late that its record would replace that of an old term, in which n3
 * could still be elected. */
Test(undecided, leaders) {
    PASSES(3, run_many_terms, ALL_IN_LATE_TERM);
    world.spares = 1; /* The spare has no configuration: it cannot be elected. */
    PASSES(3, run_many_terms, ALL_IN_LATE_TERM);
    world.spares = 0;
    expect_undecided(3, run_many_terms, ONE_IN_OLD_TERM, "the table of leaders is full");
}

/* A whole log of commands, and then of no-ops. */
static void fill_log(struct world *w, node_id id, uint64_t commands) {
    uint64_t term = 1;
    for (uint64_t i = 1; i <= NODE_LOG_MAX; i++) {
        if (i <= commands) saves_entry(w, id, i, term);
        else saves_command(w, id, i, (struct node_entry){.type = NODE_NOOP, .term = term});
        if (i % NODE_WRITE_MAX != 0) continue;
        steps(w, id);
        syncs(w, id);
    }
}

/* A log in the live quorum ends with a quarter of no-ops that no leader could commit: the run is
 * undecided, not stalled. A full log outside the live quorum is no excuse, nor is one that clients have
 * filled. */
Test(undecided, full_log) {
    enum { FULL_OF_NOOPS, OUTSIDE_LIVE_QUORUM, FULL_OF_COMMANDS };
    constexpr int CLIENTS_MAX = NODE_LOG_MAX - NODE_LOG_MAX / 4;
    for (uint32_t variant = FULL_OF_NOOPS; variant <= FULL_OF_COMMANDS; variant++) {
        world_reset(&world, 3, CHECK_ALL);
        fill_log(&world, variant == OUTSIDE_LIVE_QUORUM ? 3 : 1,
                 CLIENTS_MAX + (variant == FULL_OF_COMMANDS));
        world.cluster->live_quorum = nodes(1, 2);
        world.cluster->processes[3].view.snapshot.index = 1; /* Logs can be compacted. */
        checks_stalled(world.checks, world.cluster, &(struct stall_report){0});
        cr_assert_eq(checks_undecided(world.checks) != nullptr, variant == FULL_OF_NOOPS, "%u",
                     variant);
        if (variant == FULL_OF_NOOPS) cr_assert_null(checks_violation(world.checks));
        else EXPECT_FINDING("progress/no-leader/election");
    }
}

/* ---- legal, however strange: all checks, and none may fire ---- */

TestSuite(legal, .init = open_world, .fini = close_world);

/* An entry of term 1 is committed in term 3, while a leader of term 2 without it remains (5.4.2).
 */
Test(legal, stale_leader_between) {
    struct world *w = begin_run(5, CHECK_ALL);
    elects(w, 1, 1, three(1, 2, 3));
    replicates(w, nodes(1, 2), 1, 1);
    elects(w, 3, 2, three(3, 4, 5));
    appends(w, 3, 1, 2); /* Its disk is slow. */
    elects(w, 1, 3, three(1, 2, 4));
    appends(w, 4, 1, 1);
    replicates(w, three(1, 2, 4), 2, 3);
    learns(w, 1, 2, 2);
    learns(w, 1, 4, 2);
    commits(w, 1, 2);
    commits(w, 4, 2);
    syncs(w, 3);
    replicates(w, node_bit(3), 2, 2);
    crashes(w, 3, 0);
    restarts(w, 3);
    EXPECT_PASS();
}

enum { OLD_LEADER_FIRST, OLD_LEADER_LAST };
static void run_two_commits(struct world *w, uint32_t variant) {
    elects(w, 1, 1, nodes(1, 2));
    replicates(w, nodes(1, 2), 1, 1);
    if (variant == OLD_LEADER_FIRST) learns(w, 1, 2, 1);
    if (variant == OLD_LEADER_FIRST) commits(w, 1, 1);
    elects(w, 2, 2, nodes(2, 3));
    appends(w, 3, 1, 1);
    replicates(w, nodes(2, 3), 2, 2);
    learns(w, 2, 3, 2);
    commits(w, 2, 2);
    if (variant == OLD_LEADER_LAST) learns(w, 1, 2, 1);
    if (variant == OLD_LEADER_LAST) commits(w, 1, 1);
    elects(w, 3, 3, nodes(2, 3));
    replicates(w, nodes(2, 3), 3, 3);
    learns(w, 3, 2, 3);
    commits(w, 3, 3);
}

/* Leaders of two terms commit the same entry, the earlier one first or last (5.4). */
Test(legal, committed_twice) {
    PASSES(3, run_two_commits, OLD_LEADER_FIRST);
    PASSES(3, run_two_commits, OLD_LEADER_LAST);
}

/* A vote that was only in memory vanishes in a crash; the node votes for another candidate in
 * the same term: its first promise has never left (5.2). */
Test(legal, vanished_vote) {
    struct world *w = begin_run(3, CHECK_ALL);
    votes(w, 2, 1, 1);
    crashes(w, 2, 0);
    restarts(w, 2);
    cr_assert_eq(scripts[2].view.vote, 0);
    elects(w, 3, 1, nodes(2, 3));
    EXPECT_PASS();
}

/* n2 gets 1/2, then 1/4 over it, then 1/2 again: three writes. */
static void write_aba(struct world *w) {
    elects(w, 1, 2, three(1, 3, 4));
    replicates(w, node_bit(1), 1, 2);
    becomes_follower(w, 2, 2);
    appends(w, 2, 1, 2);
    elects(w, 5, 4, three(3, 4, 5));
    replicates(w, node_bit(5), 1, 4);
    becomes_follower(w, 2, 4);
    appends(w, 2, 1, 4);
    elects(w, 1, 5, three(1, 3, 4));
    replicates(w, node_bit(1), 2, 5);
    becomes_follower(w, 2, 5);
    appends(w, 2, 1, 2);
}

static void run_aba(struct world *w) {
    write_aba(w);
    syncs_but(w, 2, 2);
    syncs_but(w, 2, 1);
    syncs(w, 2);
    learns(w, 1, 2, 1);
    replicates(w, node_bit(3), 1, 2);
    replicates(w, nodes(2, 3), 2, 5);
    learns(w, 1, 2, 2);
    learns(w, 1, 3, 2);
    commits(w, 1, 2);
}

static void run_aba_crash(struct world *w, uint32_t kept) {
    write_aba(w);
    crashes(w, 2, kept);
    restarts(w, 2);
    const uint64_t terms[] = {0, 2, 4, 2};
    cr_assert_eq(w->cluster->processes[2].view.last_term, terms[kept]);
    if (kept < 3) becomes_follower(w, 2, 5);
    appends(w, 2, 1, 2);
    syncs(w, 2);
    learns(w, 1, 2, 1);
}

/* An entry is written, overwritten and written again: the three writes become durable one by one,
 * or in part by a crash (log.c explains why that matters). */
Test(legal, append_aba) {
    run_aba(begin_run(5, CHECK_ALL));
    EXPECT_PASS();
    for (uint32_t kept = 0; kept <= 3; kept++) PASSES(5, run_aba_crash, kept);
}

static void run_crash_with_commit(struct world *w, uint32_t effect) {
    share(w, 1);
    learns(w, 1, 2, 1);
    crashes_before(w, 1, effect);
    struct script *p = &scripts[1];
    saves_entry(w, 1, 2, 1);
    promises_append(w, 1, 1, 1, 0); /* Stands for the packet that informs n2. */
    p->effects.answer_from = 1;
    commits(w, 1, 1);
    cr_assert_not(w->cluster->processes[1].is_alive);
    if (effect > 2) commits(w, 2, 1);
    restarts(w, 1);
    cr_assert_eq(scripts[1].view.last, 1);
    elects(w, 1, 2, nodes(1, 2));
    replicates(w, nodes(1, 2), 2, 2);
    learns(w, 1, 2, 2);
    commits(w, 1, 2);
}

/* A leader crashes in the step in which it advances its commit index, before any of its effects
 * or after all of them; a follower may have learned of the commit from a packet that had left. */
Test(legal, crash_in_the_step_of_the_commit) {
    for (uint32_t effect = 1; effect <= 5; effect++) PASSES(3, run_crash_with_commit, effect);
}

static void run_deposed(struct world *w, uint32_t commit) {
    share(w, 1);
    appends(w, 1, 2, 1);
    elects(w, 2, 2, nodes(2, 3));
    replicates(w, node_bit(3), 1, 1);
    replicates(w, nodes(2, 3), 2, 2);
    learns(w, 2, 3, 2);
    commits(w, 2, 2);
    becomes_follower(w, 1, 2);
    saves_entry(w, 1, 2, 2);
    commits(w, 1, commit);
}

/* A leader hears of a later leader and its commit index in one step: that is not a commit of its
 * own (5.1). */
Test(legal, deposed_by_a_commit) {
    for (uint32_t commit = 1; commit <= 2; commit++) PASSES(3, run_deposed, commit);
}

static void run_install_on_a_short_log(struct world *w, uint32_t last) {
    agree(w, 3);
    compacts(w, 1);
    becomes_follower(w, 3, 1);
    for (uint64_t i = 1; i <= last; i++) replicates(w, node_bit(3), i, 1);
    struct script *p = &scripts[3];
    receives_snapshot(w, 3, 1);
    p->view.last = p->view.commit = 3;
    takes_snapshot(w, 3, scripts[1].view.snapshot);
    syncs(w, 3);
    crashes(w, 3, 0);
    restarts(w, 3);
    cr_assert_eq(scripts[3].view.last, 3);
    replicates(w, three(1, 2, 3), 4, 1);
    learns(w, 1, 3, 4);
    commits(w, 1, 4);
    commits(w, 3, 4);
}

/* A snapshot is installed on a log that ends before it, so that nothing has to be truncated (7). */
Test(legal, install_on_a_short_log) {
    for (uint32_t last = 0; last <= 2; last++) PASSES(3, run_install_on_a_short_log, last);
}

static void run_install(struct world *w, uint32_t kept) {
    elects(w, 3, 1, nodes(2, 3));
    for (uint64_t i = 1; i <= 3; i++) replicates(w, node_bit(3), i, 1);
    elects(w, 1, 2, nodes(1, 2));
    replicates(w, nodes(1, 2), 1, 2);
    replicates(w, nodes(1, 2), 2, 2);
    learns(w, 1, 2, 2);
    commits(w, 1, 2);
    compacts(w, 1);
    becomes_follower(w, 3, 2);
    installs(w, 3, 1);
    crashes(w, 3, kept);
    restarts(w, 3);
    cr_assert_eq(scripts[3].view.last, kept == 0 ? 3 : 2);
    if (kept == 0) becomes_follower(w, 3, 2);
    if (kept == 0) installs(w, 3, 1);
    replicates(w, nodes(1, 3), 3, 2);
    learns(w, 1, 3, 3);
    commits(w, 1, 3);
    commits(w, 3, 3);
}

/* A snapshot replaces a longer log that conflicts with it, even across a crash (7). */
Test(legal, install_over_a_conflict) {
    for (uint32_t kept = 0; kept <= 1; kept++) PASSES(3, run_install, kept);
}

/* Returns the last index. */
static uint64_t slide(struct world *w) {
    uint64_t last = 0;
    elects(w, 1, 1, nodes(1, 2));
    for (; w->checks->tree.base == 0; last += NODE_WRITE_MAX) {
        for (node_id id = 1; id <= 3; id++) write_batch(w, id, last + 1, 1);
        learns(w, 1, 2, last + NODE_WRITE_MAX);
        for (node_id id = 1; id <= 3; id++) {
            commits(w, id, last + NODE_WRITE_MAX);
            compacts(w, id);
            syncs(w, id);
        }
    }
    return last;
}

/* All nodes compact, the entry tree slides, and the entries that are left are checked as before
 * (7). */
Test(legal, compaction_everywhere) {
    struct world *w = begin_run(3, CHECK_ALL);
    uint64_t last = slide(w);
    for (uint64_t term = 2; term <= 5; term++) {
        node_id leader = (node_id)(term % 3 + 1), next = (node_id)((term + 1) % 3 + 1);
        elects(w, leader, term, nodes(leader, next));
        follows(w, (node_id)(6 - leader - next), term);
        replicates(w, three(1, 2, 3), ++last, term);
        appends(w, leader, last + 1, term); /* The next leader replaces this entry. */
        learns(w, leader, next, last);
        for (node_id id = 1; id <= 3; id++)
            commits(w, id == 1 ? leader : id == leader ? 1 : id, last);
        crashes(w, leader, 0);
        restarts(w, leader);
        truncates(w, leader, last);
        steps(w, leader);
    }
    elects(w, 1, 9, nodes(1, 2));
    EXPECT_PASS();
}

static void run_slow_disk(struct world *w, uint32_t kept) {
    share(w, 1);
    for (uint64_t i = 2; i <= DISK_WRITES_MAX + 8; i++) {
        appends(w, 1, i, 1);
        appends(w, 2, i, 1);
    }
    cr_assert_eq(w->cluster->disks[2].pending, DISK_WRITES_MAX);
    cr_assert_eq(disk_last(&w->cluster->disks[2]), 8);
    learns(w, 1, 2, 8);
    commits(w, 1, 8);
    crashes(w, 2, kept);
    restarts(w, 2);
    cr_assert_eq(scripts[2].view.last, 8 + kept);
}

/* A disk with more pending writes than it has room for: the writer waits for the oldest. */
Test(legal, slow_disk) {
    for (uint32_t kept = 0; kept <= DISK_WRITES_MAX; kept += DISK_WRITES_MAX / 2)
        PASSES(3, run_slow_disk, kept);
}
