/* test_check_commit.c - the checks of commits, state machines and acknowledgements (variants.h). */
#include <criterion/criterion.h>
#include <string.h>

#include "base/common/hash.h"
#include "variants.h"

/* ---- state-machine-safety ---- */

TestSuite(state_machine_safety, .init = open_world, .fini = close_world);

static void run_early_commit(struct world *w, uint32_t variant) {
    if (variant == LEGAL) agree(w, 1);
    else share(w, 1);
    shows_commit(w, 2, 1);
}

/* A follower commits an entry that no leader has committed (5.4.3). */
Test(state_machine_safety, beyond_the_chain) {
    expect_variants(CHECK_STATE_MACHINE_SAFETY, 3, run_early_commit, FORGED);
}

static void run_commit_at_election(struct world *w, uint32_t variant) {
    share(w, 1);
    votes(w, 2, 2, 2);
    syncs(w, 2);
    votes(w, 1, 2, 2);
    syncs(w, 1);
    if (variant == FORGED) scripts[2].view.commit = 1;
    leads(w, 2, 2);
    if (variant == FORGED) return;
    replicates(w, nodes(1, 2), 2, 2);
    learns(w, 2, 1, 2);
    commits(w, 2, 2);
}

/* n1 commits, steps down, and reports the commit in the next step, when its disk has done the work. */
static void run_commit_of_the_past(struct world *w, uint32_t variant) {
    if (variant == LEGAL) share(w, 1);
    else elects(w, 1, 1, nodes(1, 2));
    if (variant != LEGAL) replicates(w, node_bit(1), 1, 1);
    scripts[1].view.role = NODE_FOLLOWER;
    steps(w, 1);
    commits(w, 1, 1);
}

/* What a leader has committed may be reported late, but a quorum must have it. */
Test(state_machine_safety, commit_of_the_past) {
    silent(3, run_commit_of_the_past, LEGAL);
    fires_alone(CHECK_COMMIT_QUORUM, 3, run_commit_of_the_past, FORGED);
}

/* Only a node that led before the step can commit as a leader in it (5.4.2). */
Test(state_machine_safety, commit_at_election) {
    expect_variants(CHECK_STATE_MACHINE_SAFETY, 3, run_commit_at_election, FORGED);
}

static void run_other_commit(struct world *w, uint32_t variant) {
    elects(w, 3, 1, nodes(2, 3));
    replicates(w, node_bit(3), 1, 1);
    elects(w, 1, 2, nodes(1, 2));
    replicates(w, nodes(1, 2), 1, 2);
    learns(w, 1, 2, 1);
    commits(w, 1, 1);
    follows(w, 3, 2);
    if (variant == LEGAL) appends(w, 3, 1, 2);
    if (variant == FORGED_2) truncates(w, 3, 0);
    shows_commit(w, 3, 1);
}

/* A follower commits an index where it has another entry than the chain, or none (5.4.3). */
Test(state_machine_safety, other_entry) {
    expect_variants(CHECK_STATE_MACHINE_SAFETY, 3, run_other_commit, FORGED_2);
}

/* n3 is elected without the committed entry 1, and commits two entries of its own. */
static void run_leader_conflict(struct world *w, uint32_t variant) {
    (void)variant;
    agree(w, 1);
    elects(w, 3, 2, nodes(2, 3));
    replicates(w, node_bit(3), 1, 2);
    replicates(w, node_bit(3), 2, 2);
    shows_commit(w, 3, 2);
}

/* A leader decides what is committed, so it is never ahead of one: its log is the cause. */
Test(state_machine_safety, leader_conflicts_with_the_chain) {
    fires_alone(CHECK_STATE_MACHINE_SAFETY, 3, run_leader_conflict, FORGED);
    cr_expect(strstr(verdict_text(&world), "n3 treats index 1 as committed") != NULL, "%s",
              verdict_text(&world));
}

static void run_second_chain(struct world *w, uint32_t variant) {
    agree(w, 1);
    uint64_t term = variant == LEGAL ? 1 : 2;
    becomes_follower(w, 3, 2);
    replicates(w, node_bit(3), 1, term);
    elects(w, 3, 2, nodes(2, 3));
    if (variant != LEGAL) replicates(w, node_bit(2), 1, 2);
    replicates(w, nodes(2, 3), 2, 2);
    learns(w, 3, 2, 2);
    shows_commit(w, 3, variant == FORGED_2 ? 3 : 2);
}

/* A leader commits entries that contradict the chain, or that it does not have (5.4.3). */
Test(state_machine_safety, second_chain) {
    silent(3, run_second_chain, LEGAL);
    fires_alone(CHECK_STATE_MACHINE_SAFETY, 3, run_second_chain, FORGED);
    fires_alone(CHECK_STATE_MACHINE_SAFETY, 3, run_second_chain, FORGED_2);
}

static void run_rewrite_of_committed(struct world *w, uint32_t variant) {
    agree(w, 2);
    commits(w, 2, 1);
    becomes_follower(w, 2, 2);
    if (variant == LEGAL) saves_entry(w, 2, 1, 1);
    saves_entry(w, 2, variant == LEGAL ? 2 : 1, variant == LEGAL ? 1 : 2);
    steps(w, 2);
}

/* A follower replaces an entry that it has committed (5.4.3); to write an equal entry is legal. */
Test(state_machine_safety, rewrite) {
    expect_variants(CHECK_STATE_MACHINE_SAFETY, 3, run_rewrite_of_committed, FORGED);
}

static void run_apply(struct world *w, uint32_t variant) {
    agree(w, 3);
    commits(w, 2, 1);
    crashes(w, 2, 0);
    restarts(w, 2);
    struct script *p = &scripts[2];
    p->view.commit = 2;
    steps(w, 2);
    p->effects.apply_from = 1;
    p->effects.apply_to = 2;
    if (variant == FORGED) p->effects.apply_from = 2;
    if (variant == FORGED_2) p->log[1].command++;
    if (variant == FORGED_3) p->log[1].term++;
    if (variant == FORGED_4) {
        steps(w, 2);
        p->effects.apply_from = p->effects.apply_to = 2;
    }
    steps(w, 2);
    if (variant == LEGAL) commits(w, 2, 3);
}

/* An incarnation applies the entries of the chain, from its snapshot on, without gap or
 * repetition (5.4.3). */
Test(state_machine_safety, apply) {
    expect_variants(CHECK_STATE_MACHINE_SAFETY, 3, run_apply, FORGED_4);
}

static void run_apply_uncommitted(struct world *w, uint32_t variant) {
    if (variant == LEGAL) agree(w, 1);
    else share(w, 1);
    commits(w, 2, 1);
}

/* A state machine applies an entry that no leader has committed (5.4.3). */
Test(state_machine_safety, apply_uncommitted) {
    expect_variants(CHECK_STATE_MACHINE_SAFETY, 3, run_apply_uncommitted, FORGED);
}

static void run_snapshot(struct world *w, uint32_t variant) {
    agree(w, 2);
    commits(w, 2, 1);
    struct node_snapshot snapshot = {1, 1, w->cluster->processes[2].state};
    if (variant == FORGED) snapshot.state++;
    if (variant == FORGED_2) snapshot.term++;
    if (variant == FORGED_3) snapshot.index++;
    if (variant == FORGED_4) {
        commits(w, 2, 2);
        compacts(w, 2);
    }
    takes_snapshot(w, 2, snapshot);
}

/* A node compacts to a snapshot that contradicts the chain, or goes back to an older one (7). */
Test(state_machine_safety, snapshot) {
    expect_variants(CHECK_STATE_MACHINE_SAFETY, 3, run_snapshot, FORGED_4);
    cr_assert_eq(checks_violation(world.checks)->message, MESSAGE_SNAPSHOT_UNCOMMITTED, "%s",
                 verdict_text(&world));
}

static void run_older_snapshot(struct world *w, uint32_t variant) {
    agree(w, 1);
    compacts(w, 1);
    for (uint64_t index = 2; index <= 3; index++) {
        replicates(w, nodes(1, 2), index, 1);
        learns(w, 1, 2, index);
        commits(w, 1, index);
    }
    commits(w, 2, 3);
    receives_snapshot(w, 2, 1);
    if (variant != FORGED) {
        scripts[2].effects.apply_from = 2;
        scripts[2].effects.apply_to = variant == LEGAL ? 3 : 2;
    }
    takes_snapshot(w, 2, scripts[1].view.snapshot);
}

/* A node may install a snapshot below its commit index only if the same step applies all committed
 * entries above it again (7). */
Test(state_machine_safety, older_snapshot) {
    expect_variants(CHECK_STATE_MACHINE_SAFETY, 3, run_older_snapshot, FORGED_2);
    cr_assert_eq(checks_violation(world.checks)->message, MESSAGE_SNAPSHOT_ROLLBACK, "%s",
                 verdict_text(&world));
}

static void run_snapshot_uncommitted(struct world *w, uint32_t variant) {
    if (variant == LEGAL) agree(w, 1);
    else share(w, 1);
    if (variant == LEGAL) commits(w, 2, 1);
    uint64_t state = hash_apply(0, 1, scripts[2].log[1].command);
    takes_snapshot(w, 2, (struct node_snapshot){1, 1, state});
}

/* A snapshot covers an entry that is not committed yet (7). */
Test(state_machine_safety, snapshot_uncommitted) {
    expect_variants(CHECK_STATE_MACHINE_SAFETY, 3, run_snapshot_uncommitted, FORGED);
}

static void run_snapshot_unapplied(struct world *w, uint32_t variant) {
    agree(w, 1);
    replicates(w, nodes(1, 2), 2, 1);
    learns(w, 1, 2, 2);
    if (variant == LEGAL) commits(w, 1, 2);
    else shows_commit(w, 1, 2);
    uint64_t state = hash_apply(w->cluster->processes[2].state, 1, scripts[2].log[1].command);
    state = hash_apply(state, 1, scripts[2].log[2].command);
    takes_snapshot(w, 2, (struct node_snapshot){2, 1, state});
}

/* A snapshot covers an entry that is committed but was never applied: no node can have taken it
 * (7). */
Test(state_machine_safety, snapshot_unapplied) {
    expect_variants(CHECK_STATE_MACHINE_SAFETY, 3, run_snapshot_unapplied, FORGED);
}

static void run_image(struct world *w, uint32_t variant) {
    begin_change(w, (struct node_members){.voters = three(1, 2, 3), .learners = 32});
    catch_up(w, nodes(2, 3));
    commits(w, 1, 3);
    if (variant == FORGED) {
        struct script *p = &scripts[1];
        p->effects.save_snapshot = true; /* The image is that of its start. */
        p->view.snapshot = (struct node_snapshot){3, 1, w->cluster->processes[1].state};
        script_write(&scripts[1]);
        steps(w, 1);
        return;
    }
    compacts(w, 1);
    if (variant == LEGAL) syncs(w, 1);
    struct script *p = &scripts[2];
    receives_snapshot(w, 2, 1);
    if (variant == FORGED_2) p->image.members.learners = 0;
    p->view.commit = 3;
    takes_snapshot(w, 2, scripts[1].view.snapshot);
}

/* A snapshot that is taken or installed holds the configuration of the committed prefix (7). */
Test(state_machine_safety, image) {
    expect_variants(CHECK_STATE_MACHINE_SAFETY, 3, run_image, FORGED_2);
}

static void run_missing_bytes(struct world *w, uint32_t variant) {
    agree(w, 1);
    compacts(w, 1);
    scripts[1].image.size = 8;
    becomes_follower(w, 3, 1);
    struct script *p = &scripts[3];
    receives_snapshot(w, 3, 1);
    if (variant == LEGAL) { /* The snapshot arrives in two chunks. */
        p->effects.chunk.length = 3;
        p->effects.apply_snapshot = false;
        steps(w, 3);
        receives_snapshot(w, 3, 1);
        p->effects.chunk.offset = 3;
        p->effects.chunk.length = 5;
    }
    if (variant == FORGED) p->effects.chunk.length = 7;
    if (variant == FORGED_2) p->effects.chunk.state++;
    if (variant == FORGED_3) p->effects.save_chunk = false;
    truncates(w, 3, 1);
    p->view.commit = 1;
    takes_snapshot(w, 3, scripts[1].view.snapshot);
}

/* A snapshot is installed before all of its bytes have arrived (7). */
Test(state_machine_safety, missing_bytes) {
    expect_variants(CHECK_STATE_MACHINE_SAFETY, 3, run_missing_bytes, FORGED_3);
}

static void run_snapshot_of_others(struct world *w, uint32_t variant) {
    elects(w, 3, 1, nodes(2, 3));
    if (variant != FORGED) replicates(w, node_bit(3), 1, variant == FORGED_3 ? 2 : 1);
    elects(w, 1, 2, nodes(1, 2));
    replicates(w, nodes(1, 2), 1, 2);
    learns(w, 1, 2, 1);
    commits(w, 1, 1);
    compacts(w, 1);
    becomes_follower(w, 3, 2);
    if (variant == FORGED_3) truncates(w, 3, 0); /* Its log has dropped the entry. */
    if (variant == FORGED_3) steps(w, 3);
    if (variant == LEGAL) installs(w, 3, 1);
    if (variant != LEGAL) scripts[3].view.last = 1;
    if (variant != LEGAL) takes_snapshot(w, 3, scripts[1].view.snapshot);
}

/* Only an installed snapshot may cover entries that the log does not have (7). */
Test(state_machine_safety, snapshot_of_others) {
    expect_variants(CHECK_STATE_MACHINE_SAFETY, 3, run_snapshot_of_others, FORGED_3);
}

static void run_kept_suffix(struct world *w, uint32_t variant) {
    elects(w, 3, 1, nodes(2, 3));
    replicates(w, node_bit(3), 1, variant == FORGED ? 1 : 2);
    replicates(w, node_bit(3), 2, variant == FORGED ? 1 : 2);
    elects(w, 1, 2, nodes(1, 2));
    for (uint64_t i = 1; i <= 2; i++) replicates(w, nodes(1, 2), i, 2);
    learns(w, 1, 2, 2);
    commits(w, 1, 1);
    compacts(w, 1);
    becomes_follower(w, 3, 2);
    struct script *p = &scripts[3];
    p->view.commit = 1;
    receives_snapshot(w, 3, 1);
    takes_snapshot(w, 3, scripts[1].view.snapshot);
    if (variant != LEGAL) return;
    syncs(w, 3);
    commits(w, 1, 2);
    commits(w, 3, 2);
}

/* "If existing log entry has same index and term as snapshot's last included entry, retain log
 * entries following it" (figure 13), and only then. */
Test(state_machine_safety, kept_suffix) {
    expect_variants(CHECK_STATE_MACHINE_SAFETY, 3, run_kept_suffix, FORGED);
    cr_assert_eq(checks_violation(world.checks)->message, MESSAGE_SNAPSHOT_LOG_CONFLICT, "%s",
                 verdict_text(&world));
}

static void run_restore(struct world *w, uint32_t variant) {
    agree(w, 1);
    compacts(w, 1);
    replicates(w, nodes(1, 2), 2, 1);
    learns(w, 1, 2, 2);
    commits(w, 1, 2);
    if (variant == FORGED) commits(w, 2, 2);
    installs(w, variant == FORGED ? 2 : 3, 1);
}

/* An installed snapshot sets the state machine back (7). */
Test(state_machine_safety, restore) {
    expect_variants(CHECK_STATE_MACHINE_SAFETY, 3, run_restore, FORGED);
}

static void run_restore_of_what_is_applied(struct world *w, uint32_t variant) {
    (void)variant;
    agree(w, 1);
    commits(w, 2, 1);
    compacts(w, 1);
    installs(w, 2, 1);
}

/* A snapshot of exactly the applied entries may be installed (7). */
Test(state_machine_safety, restore_of_what_is_applied) {
    silent(3, run_restore_of_what_is_applied, LEGAL);
}

static void run_commit_at_start(struct world *w, uint32_t variant) {
    agree(w, 2);
    commits(w, 2, 1);
    compacts(w, 2);
    syncs(w, 2);
    commits(w, 2, 2);
    crashes(w, 2, 0);
    scripts[2].start_commit = variant == LEGAL ? 1 : 2;
    restarts(w, 2);
}

/* "commitIndex: initialized to 0" (figure 2): each incarnation starts at its snapshot. */
Test(state_machine_safety, start) {
    expect_variants(CHECK_STATE_MACHINE_SAFETY, 3, run_commit_at_start, FORGED);
}

/* ---- acknowledged ---- */

TestSuite(acknowledged, .init = open_world, .fini = close_world);

/* n1 leads; n2 commits an entry that no leader has committed. */
static void run_answer(struct world *w, uint32_t variant) {
    node_id id = variant == FORGED ? 2 : 1;
    share(w, 1);
    learns(w, 1, 2, 1);
    struct script *p = &scripts[id];
    p->view.commit = 1;
    p->effects.apply_from = p->effects.answer_from = p->effects.apply_to = 1;
    if (variant == FORGED_2) p->log[1].command++;
    steps(w, id);
}

/* A client gets an acknowledgement before its command is committed, or for another command (8). */
Test(acknowledged, early) { expect_variants(CHECK_ACKNOWLEDGED, 3, run_answer, FORGED_2); }

static void run_expired_answer(struct world *w, uint32_t variant) {
    share(w, 1);
    struct script *p = &scripts[2];
    p->view.commit = p->effects.apply_from = p->effects.answer_from = p->effects.apply_to = 1;
    p->verdicts[1] = variant == LEGAL ? NODE_EXPIRED : NODE_DUPLICATE;
    steps(w, 2);
}

/* An answer that the session has expired acknowledges nothing; an answer that the command was
 * executed before is an acknowledgement (D 6.3). The apply itself is wrong, but is left to
 * another check. */
Test(acknowledged, expired) {
    silent_with(check_bit(CHECK_ACKNOWLEDGED), 3, run_expired_answer, LEGAL);
    fires_alone(CHECK_ACKNOWLEDGED, 3, run_expired_answer, FORGED);
}
