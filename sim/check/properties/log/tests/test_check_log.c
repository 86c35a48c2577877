/* test_check_log.c - the checks of logs and of the changes that nodes declare (variants.h). */
#include <criterion/criterion.h>

#include "check/rules/tests/variants.h"

/* ---- leader-append-only ---- */

TestSuite(leader_append_only, .init = open_world, .fini = close_world);

enum { WRITES_EQUAL_ENTRIES, CHANGES_LAST_ENTRY, CHANGES_EARLIER_ENTRY };
static void run_leader_rewrites(struct world *w, uint32_t variant) {
    share(w, 2);
    const struct node_entry other = {.term = 1, .command = 9};
    if (variant == CHANGES_LAST_ENTRY) {
        saves_command(w, 1, 2, other);
    } else if (variant == CHANGES_EARLIER_ENTRY) {
        saves_command(w, 1, 1, other);
        saves_entry(w, 1, 2, 1);
    } else {
        saves_entry(w, 1, 1, 1);
        saves_entry(w, 1, 2, 1);
        saves_entry(w, 1, 3, 1);
    }
    steps(w, 1);
}

/* A leader changes an entry of its log (5.3); to write an equal entry again is legal. */
Test(leader_append_only, a_leader_changes_no_entry) {
    PASSES(3, run_leader_rewrites, WRITES_EQUAL_ENTRIES);
    FAILS(3, run_leader_rewrites, CHANGES_LAST_ENTRY, "leader-append-only/entry-overwritten");
    FAILS(3, run_leader_rewrites, CHANGES_EARLIER_ENTRY, "leader-append-only/entry-overwritten");
}

enum { DROPS_AS_FOLLOWER, DROPS_AS_LEADER, DROPS_WITHOUT_WRITE };
static void run_leader_truncates(struct world *w, uint32_t variant) {
    share(w, 2);
    if (variant == DROPS_AS_FOLLOWER) becomes_follower(w, 1, 2);
    if (variant == DROPS_WITHOUT_WRITE) scripts[1].view.last = 1; /* The change is not declared. */
    else truncates(w, 1, 1);
    steps(w, 1);
}

/* A leader drops an entry of its log (5.3); as a follower it may. */
Test(leader_append_only, a_leader_drops_no_entry) {
    PASSES(3, run_leader_truncates, DROPS_AS_FOLLOWER);
    FAILS(3, run_leader_truncates, DROPS_AS_LEADER, "leader-append-only/log-truncated");
    FAILS(3, run_leader_truncates, DROPS_WITHOUT_WRITE, "leader-append-only/log-truncated");
}

/* Below its snapshot a leader may drop its log (7). */
Test(leader_append_only, above_the_snapshot) {
    struct world *w = begin_run(3, CHECK_ALL);
    agree(w, 2);
    saves_entry(w, 1, 3, 1);
    compacts(w, 1);
    syncs(w, 1);
    compacts(w, 1); /* The same snapshot again. */
    EXPECT_PASS();
}

/* ---- log-matching ---- */

TestSuite(log_matching, .init = open_world, .fini = close_world);

enum { OTHER_TERM, SAME_TERM };
static void run_same_index(struct world *w, uint32_t variant) {
    share(w, 1);
    follows(w, 3, 1);
    uint64_t term = variant == OTHER_TERM ? 0 : 1;
    saves_command(w, 3, 1, (struct node_entry){.term = term, .command = 9});
    steps(w, 3);
}

/* Two logs have different commands for one index and term (5.3). */
Test(log_matching, index_and_term_determine_the_command) {
    PASSES(3, run_same_index, OTHER_TERM);
    FAILS(3, run_same_index, SAME_TERM, "log-matching/logs-differ@two-entries-of-term");
}

enum { SAME_PREFIX, OTHER_PREFIX };
static void run_another_past(struct world *w, uint32_t variant) {
    elects(w, 1, 1, three(1, 3, 4));
    replicates(w, nodes(1, 3), 1, 1);
    elects(w, 2, 2, three(2, 4, 5));
    replicates(w, nodes(2, 2), 1, 2);
    replicates(w, nodes(2, 2), 2, 2);
    follows(w, 3, 2);
    if (variant == SAME_PREFIX) saves_entry(w, 3, 1, 2);
    appends(w, 3, 2, 2);
}

/* Two logs have the same entry, but not the same entries before it (5.3). */
Test(log_matching, index_and_term_determine_the_prefix) {
    PASSES(5, run_another_past, SAME_PREFIX);
    FAILS(5, run_another_past, OTHER_PREFIX, "log-matching/logs-differ@different-prefix");
}

/* ---- shadow ---- */

TestSuite(shadow, .init = open_world, .fini = close_world);

/* 3/1 and 4/1, of which n1 commits and compacts the first. */
static void agree_more(struct world *w) {
    replicates(w, nodes(1, 2), 3, 1);
    replicates(w, nodes(1, 2), 4, 1);
    learns(w, 1, 2, 4);
    commits(w, 1, 3);
    compacts(w, 1);
}

enum { ALL_DECLARED, LOG_SHRINKS, LOG_GROWS, SNAPSHOT_ADVANCES, INSTALL_DROPS_LOG };
static void run_declaration(struct world *w, uint32_t variant) {
    agree(w, 2);
    commits(w, 2, 2);
    compacts(w, 2);
    struct script *p = &scripts[2];
    if (variant == ALL_DECLARED) {
        saves_entry(w, 2, 3, 1);
        appends(w, 2, 4, 1);
        syncs(w, 2);
    }
    if (variant == LOG_SHRINKS || variant == SNAPSHOT_ADVANCES) appends(w, 2, 3, 1);
    if (variant == LOG_SHRINKS) p->view.last--;
    if (variant == LOG_GROWS) p->view.last++;
    if (variant == SNAPSHOT_ADVANCES) p->view.snapshot.index++;
    if (variant == INSTALL_DROPS_LOG) {
        agree_more(w);
        receives_snapshot(w, 2, 1); /* The node installs the snapshot of n1, and drops its log. */
        p->effects.save_snapshot = true;
        p->view.snapshot = scripts[1].view.snapshot;
        p->view.last = p->view.commit = p->view.snapshot.index;
        script_write(&scripts[2]);
    }
    steps(w, 2);
}

/* The log ends or starts elsewhere than declared, even where a snapshot was installed (5.3). */
Test(shadow, the_bounds_of_a_log_change_only_by_writes) {
    PASSES(3, run_declaration, ALL_DECLARED);
    FAILS(3, run_declaration, LOG_SHRINKS, "shadow/log-range-differs");
    FAILS(3, run_declaration, LOG_GROWS, "shadow/log-range-differs");
    FAILS(3, run_declaration, SNAPSHOT_ADVANCES, "shadow/log-range-differs");
    FAILS(3, run_declaration, INSTALL_DROPS_LOG, "shadow/log-range-differs");
}

enum { ENTRIES_STAY, COMMAND_CHANGES, TERM_CHANGES };
/* The entry changes without a step. */
static void edit(uint32_t variant) {
    struct script *p = &scripts[2];
    if (variant == COMMAND_CHANGES) p->log[3].command++;
    if (variant == TERM_CHANGES) p->log[1].term++;
}

/* The comparison at the end of a run finds an undeclared change of an entry (5.3). */
Test(shadow, compared_at_the_end) {
    for (uint32_t variant = COMMAND_CHANGES; variant <= TERM_CHANGES; variant++) {
        world_reset(&world, 3, CHECK_ALL);
        share(&world, 3);
        checks_compare(world.checks, world.cluster);
        edit(variant);
        steps(&world, 2);
        cr_assert_not(world.is_over, "%s", verdict_text(&world));
        checks_compare(world.checks, world.cluster);
        EXPECT_FINDING("shadow/log-content-differs");
    }
}

static void run_edit(struct world *w, uint32_t variant) {
    share(w, 3);
    edit(variant);
    for (uint32_t i = 0; i < 1024 && !w->is_over; i++) steps(w, 3);
}

/* A comparison every 1,024 steps finds an undeclared change of an entry (5.3). */
Test(shadow, compared_every_1024_steps) {
    PASSES(3, run_edit, ENTRIES_STAY);
    FAILS(3, run_edit, COMMAND_CHANGES, "shadow/log-content-differs");
    FAILS(3, run_edit, TERM_CHANGES, "shadow/log-content-differs");
}

enum { SNAPSHOT_STAYS, SNAPSHOT_STATE_CHANGES, SNAPSHOT_TERM_CHANGES };
static void run_edit_of_the_snapshot(struct world *w, uint32_t variant) {
    agree(w, 1);
    compacts(w, 1);
    syncs(w, 1);
    if (variant == SNAPSHOT_STATE_CHANGES) scripts[1].view.snapshot.state++;
    if (variant == SNAPSHOT_TERM_CHANGES) scripts[1].view.snapshot.term++;
    steps(w, 1);
    checks_compare(w->checks, w->cluster);
}

/* The snapshot in memory changes undeclared, in its state or its term (7). */
Test(shadow, a_snapshot_changes_only_by_writes) {
    PASSES(3, run_edit_of_the_snapshot, SNAPSHOT_STAYS);
    FAILS(3, run_edit_of_the_snapshot, SNAPSHOT_STATE_CHANGES, "shadow/log-content-differs");
    FAILS(3, run_edit_of_the_snapshot, SNAPSHOT_TERM_CHANGES, "shadow/log-content-differs");
}
