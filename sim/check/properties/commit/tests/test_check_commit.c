/* test_check_commit.c - the checks of commits, state machines and acknowledgements (variants.h). */
#include <criterion/criterion.h>
#include <string.h>

#include "base/common/hash.h"
#include "check/rules/tests/variants.h"

/* ---- state-machine-safety ---- */

TestSuite(state_machine_safety, .init = open_world, .fini = close_world);

enum { COMMITS_AFTER_LEADER, COMMITS_BEFORE_LEADER };
static void run_early_commit(struct world *w, uint32_t variant) {
    if (variant == COMMITS_AFTER_LEADER) agree(w, 1);
    else share(w, 1);
    shows_commit(w, 2, 1);
}

/* A follower commits an entry that no leader has committed (5.4.3). */
Test(state_machine_safety, a_follower_commits_only_after_a_leader) {
    PASSES(3, run_early_commit, COMMITS_AFTER_LEADER);
    FAILS(3, run_early_commit, COMMITS_BEFORE_LEADER,
          "state-machine-safety/commit-ahead-of-leader");
}

enum { COMMITS_AFTER_ELECTION, COMMITS_AT_ELECTION };
static void run_commit_at_election(struct world *w, uint32_t variant) {
    share(w, 1);
    votes(w, 2, 2, 2);
    syncs(w, 2);
    votes(w, 1, 2, 2);
    syncs(w, 1);
    if (variant == COMMITS_AT_ELECTION) scripts[2].view.commit = 1;
    leads(w, 2, 2);
    if (variant == COMMITS_AT_ELECTION) return;
    replicates(w, nodes(1, 2), 2, 2);
    learns(w, 2, 1, 2);
    commits(w, 2, 2);
}

/* Only a node that led before the step can commit as a leader in it (5.4.2). */
Test(state_machine_safety, commit_at_election) {
    PASSES(3, run_commit_at_election, COMMITS_AFTER_ELECTION);
    FAILS(3, run_commit_at_election, COMMITS_AT_ELECTION,
          "state-machine-safety/commit-ahead-of-leader");
}

enum { QUORUM_HAS_ENTRY, ONLY_LEADER_HAS_ENTRY };
/* n1 commits, steps down, and reports the commit in the next step, when its disk has done the work. */
static void run_commit_of_the_past(struct world *w, uint32_t variant) {
    if (variant == QUORUM_HAS_ENTRY) share(w, 1);
    else elects(w, 1, 1, nodes(1, 2));
    if (variant != QUORUM_HAS_ENTRY) replicates(w, node_bit(1), 1, 1);
    scripts[1].view.role = NODE_FOLLOWER;
    steps(w, 1);
    commits(w, 1, 1);
}

/* What a leader has committed may be reported late, but a quorum must have it. */
Test(state_machine_safety, a_commit_reported_after_the_step_down_needs_a_quorum) {
    PASSES(3, run_commit_of_the_past, QUORUM_HAS_ENTRY);
    FAILS_ALONE(3, run_commit_of_the_past, ONLY_LEADER_HAS_ENTRY,
                "commit-quorum/too-few-copies@never-stored");
}

enum { HAS_COMMITTED_ENTRY, HAS_OTHER_ENTRY, HAS_NO_ENTRY };
static void run_other_commit(struct world *w, uint32_t variant) {
    elects(w, 3, 1, nodes(2, 3));
    replicates(w, node_bit(3), 1, 1);
    elects(w, 1, 2, nodes(1, 2));
    replicates(w, nodes(1, 2), 1, 2);
    learns(w, 1, 2, 1);
    commits(w, 1, 1);
    follows(w, 3, 2);
    if (variant == HAS_COMMITTED_ENTRY) appends(w, 3, 1, 2);
    if (variant == HAS_NO_ENTRY) truncates(w, 3, 0);
    shows_commit(w, 3, 1);
}

/* A follower commits an index where it has another entry than the chain, or none (5.4.3). */
Test(state_machine_safety, a_follower_commits_the_entry_of_the_leader) {
    PASSES(3, run_other_commit, HAS_COMMITTED_ENTRY);
    FAILS(3, run_other_commit, HAS_OTHER_ENTRY,
          "state-machine-safety/commit-wrong-entry@stale-entry");
    FAILS(3, run_other_commit, HAS_NO_ENTRY, "state-machine-safety/commit-wrong-entry@beyond-log");
}

/* A leader decides what is committed, so it is never ahead of one: its log is the cause.
 * n3 is elected without the committed entry 1, and commits two entries of its own. */
Test(state_machine_safety, leader_conflicts_with_the_chain) {
    struct world *w = begin_run(3, check_bit(CHECK_STATE_MACHINE_SAFETY));
    agree(w, 1);
    elects(w, 3, 2, nodes(2, 3));
    replicates(w, node_bit(3), 1, 2);
    replicates(w, node_bit(3), 2, 2);
    shows_commit(w, 3, 2);
    EXPECT_FINDING("state-machine-safety/commit-wrong-entry@by-leader");
    cr_expect(strstr(verdict_text(&world), "n3 treats index 1 as committed") != nullptr, "%s",
              verdict_text(&world));
}

enum { EXTENDS_COMMITTED, CONTRADICTS_COMMITTED, COMMITS_BEYOND_LOG };
static void run_second_chain(struct world *w, uint32_t variant) {
    agree(w, 1);
    uint64_t term = variant == EXTENDS_COMMITTED ? 1 : 2;
    becomes_follower(w, 3, 2);
    replicates(w, node_bit(3), 1, term);
    elects(w, 3, 2, nodes(2, 3));
    if (variant != EXTENDS_COMMITTED) replicates(w, node_bit(2), 1, 2);
    replicates(w, nodes(2, 3), 2, 2);
    learns(w, 3, 2, 2);
    shows_commit(w, 3, variant == COMMITS_BEYOND_LOG ? 3 : 2);
}

/* A leader commits entries that contradict the chain, or that it does not have (5.4.3). */
Test(state_machine_safety, a_leader_extends_the_committed_log) {
    PASSES(3, run_second_chain, EXTENDS_COMMITTED);
    FAILS_ALONE(3, run_second_chain, CONTRADICTS_COMMITTED,
                "state-machine-safety/commit-wrong-entry@by-leader");
    FAILS_ALONE(3, run_second_chain, COMMITS_BEYOND_LOG,
                "state-machine-safety/commit-ahead-of-leader");
}

enum { WRITES_EQUAL_ENTRY, WRITES_OTHER_ENTRY };
static void run_rewrite_of_committed(struct world *w, uint32_t variant) {
    agree(w, 2);
    commits(w, 2, 1);
    becomes_follower(w, 2, 2);
    if (variant == WRITES_EQUAL_ENTRY) saves_entry(w, 2, 1, 1);
    saves_entry(w, 2, variant == WRITES_EQUAL_ENTRY ? 2 : 1, variant == WRITES_EQUAL_ENTRY ? 1 : 2);
    steps(w, 2);
}

/* A follower replaces an entry that it has committed (5.4.3); to write an equal entry is legal. */
Test(state_machine_safety, a_committed_entry_is_not_replaced) {
    PASSES(3, run_rewrite_of_committed, WRITES_EQUAL_ENTRY);
    FAILS(3, run_rewrite_of_committed, WRITES_OTHER_ENTRY,
          "state-machine-safety/commit-wrong-entry@rewritten");
}

enum { APPLIES_IN_ORDER, SKIPS_ENTRY, APPLIES_OTHER_COMMAND, APPLIES_OTHER_TERM, APPLIES_TWICE };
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
    if (variant == SKIPS_ENTRY) p->effects.apply_from = 2;
    if (variant == APPLIES_OTHER_COMMAND) p->log[1].command++;
    if (variant == APPLIES_OTHER_TERM) p->log[1].term++;
    if (variant == APPLIES_TWICE) {
        steps(w, 2);
        p->effects.apply_from = p->effects.apply_to = 2;
    }
    steps(w, 2);
    if (variant == APPLIES_IN_ORDER) commits(w, 2, 3);
}

/* An incarnation applies the entries of the chain, from its snapshot on, without gap or
 * repetition (5.4.3). */
Test(state_machine_safety, committed_entries_are_applied_in_order) {
    PASSES(3, run_apply, APPLIES_IN_ORDER);
    FAILS(3, run_apply, SKIPS_ENTRY, "state-machine-safety/apply-out-of-order");
    FAILS(3, run_apply, APPLIES_OTHER_COMMAND, "state-machine-safety/apply-uncommitted-entry");
    FAILS(3, run_apply, APPLIES_OTHER_TERM, "state-machine-safety/apply-uncommitted-entry");
    FAILS(3, run_apply, APPLIES_TWICE, "state-machine-safety/apply-out-of-order");
}

enum { APPLIES_COMMITTED, APPLIES_UNCOMMITTED };
static void run_apply_uncommitted(struct world *w, uint32_t variant) {
    if (variant == APPLIES_COMMITTED) agree(w, 1);
    else share(w, 1);
    commits(w, 2, 1);
}

/* A state machine applies an entry that no leader has committed (5.4.3). */
Test(state_machine_safety, apply_uncommitted) {
    PASSES(3, run_apply_uncommitted, APPLIES_COMMITTED);
    FAILS(3, run_apply_uncommitted, APPLIES_UNCOMMITTED,
          "state-machine-safety/commit-ahead-of-leader");
}

enum { TRUE_SNAPSHOT, WRONG_STATE, WRONG_TERM, WRONG_INDEX, OLDER_THAN_LAST_SNAPSHOT };
static void run_snapshot(struct world *w, uint32_t variant) {
    agree(w, 2);
    commits(w, 2, 1);
    struct node_snapshot snapshot = {1, 1, w->cluster->processes[2].state};
    if (variant == WRONG_STATE) snapshot.state++;
    if (variant == WRONG_TERM) snapshot.term++;
    if (variant == WRONG_INDEX) snapshot.index++;
    if (variant == OLDER_THAN_LAST_SNAPSHOT) {
        commits(w, 2, 2);
        compacts(w, 2);
    }
    takes_snapshot(w, 2, snapshot);
}

/* A node compacts to a snapshot that contradicts the chain, or goes back to an older one (7). */
Test(state_machine_safety, a_snapshot_agrees_with_the_committed_log) {
    PASSES(3, run_snapshot, TRUE_SNAPSHOT);
    FAILS(3, run_snapshot, WRONG_STATE, "state-machine-safety/snapshot-wrong-state");
    FAILS(3, run_snapshot, WRONG_TERM, "state-machine-safety/snapshot-wrong-state");
    FAILS(3, run_snapshot, WRONG_INDEX, "state-machine-safety/snapshot-wrong-state");
    FAILS(3, run_snapshot, OLDER_THAN_LAST_SNAPSHOT, "state-machine-safety/snapshot-wrong-state");
}

enum { REAPPLIES_ALL, REAPPLIES_NONE, REAPPLIES_SOME };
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
    if (variant != REAPPLIES_NONE) {
        scripts[2].effects.apply_from = 2;
        scripts[2].effects.apply_to = variant == REAPPLIES_ALL ? 3 : 2;
    }
    takes_snapshot(w, 2, scripts[1].view.snapshot);
}

/* A node may install a snapshot below its commit index only if the same step applies all committed
 * entries above it again (7). */
Test(state_machine_safety, older_snapshot) {
    PASSES(3, run_older_snapshot, REAPPLIES_ALL);
    FAILS(3, run_older_snapshot, REAPPLIES_NONE, "state-machine-safety/snapshot-rollback");
    FAILS(3, run_older_snapshot, REAPPLIES_SOME, "state-machine-safety/snapshot-rollback");
}

enum { COVERS_COMMITTED, COVERS_UNCOMMITTED };
static void run_snapshot_uncommitted(struct world *w, uint32_t variant) {
    if (variant == COVERS_COMMITTED) agree(w, 1);
    else share(w, 1);
    if (variant == COVERS_COMMITTED) commits(w, 2, 1);
    uint64_t state = hash_apply(0, 1, scripts[2].log[1].command);
    takes_snapshot(w, 2, (struct node_snapshot){1, 1, state});
}

/* A snapshot covers an entry that is not committed yet (7). */
Test(state_machine_safety, snapshot_uncommitted) {
    PASSES(3, run_snapshot_uncommitted, COVERS_COMMITTED);
    FAILS(3, run_snapshot_uncommitted, COVERS_UNCOMMITTED,
          "state-machine-safety/snapshot-wrong-state");
}

enum { COVERS_APPLIED, COVERS_UNAPPLIED };
static void run_snapshot_unapplied(struct world *w, uint32_t variant) {
    agree(w, 1);
    replicates(w, nodes(1, 2), 2, 1);
    learns(w, 1, 2, 2);
    if (variant == COVERS_APPLIED) commits(w, 1, 2);
    else shows_commit(w, 1, 2);
    uint64_t state = hash_apply(w->cluster->processes[2].state, 1, scripts[2].log[1].command);
    state = hash_apply(state, 1, scripts[2].log[2].command);
    takes_snapshot(w, 2, (struct node_snapshot){2, 1, state});
}

/* A snapshot covers an entry that is committed but was never applied: no node can have taken it
 * (7). */
Test(state_machine_safety, snapshot_unapplied) {
    PASSES(3, run_snapshot_unapplied, COVERS_APPLIED);
    FAILS(3, run_snapshot_unapplied, COVERS_UNAPPLIED, "state-machine-safety/snapshot-wrong-state");
}

enum { TRUE_MEMBERS, TAKEN_WITH_FIRST_MEMBERS, INSTALLED_WITHOUT_LEARNER };
static void run_image(struct world *w, uint32_t variant) {
    begin_change(w, (struct node_members){.voters = three(1, 2, 3), .learners = 32});
    catch_up(w, nodes(2, 3));
    commits(w, 1, 3);
    if (variant == TAKEN_WITH_FIRST_MEMBERS) {
        struct script *p = &scripts[1];
        p->effects.save_snapshot = true; /* The image is that of its start. */
        p->view.snapshot = (struct node_snapshot){3, 1, w->cluster->processes[1].state};
        script_write(&scripts[1]);
        steps(w, 1);
        return;
    }
    compacts(w, 1);
    if (variant == TRUE_MEMBERS) syncs(w, 1);
    struct script *p = &scripts[2];
    receives_snapshot(w, 2, 1);
    if (variant == INSTALLED_WITHOUT_LEARNER) p->image.members.learners = 0;
    p->view.commit = 3;
    takes_snapshot(w, 2, scripts[1].view.snapshot);
}

/* A snapshot that is taken or installed holds the configuration of the committed prefix (7). */
Test(state_machine_safety, a_snapshot_has_the_committed_configuration) {
    PASSES(3, run_image, TRUE_MEMBERS);
    FAILS(3, run_image, TAKEN_WITH_FIRST_MEMBERS,
          "state-machine-safety/snapshot-wrong-configuration");
    FAILS(3, run_image, INSTALLED_WITHOUT_LEARNER,
          "state-machine-safety/snapshot-wrong-configuration");
}

enum { ALL_CHUNKS, LAST_BYTE_MISSING, CHUNK_OF_OTHER_SNAPSHOT, NO_CHUNK };
static void run_missing_bytes(struct world *w, uint32_t variant) {
    agree(w, 1);
    compacts(w, 1);
    scripts[1].image.size = 8;
    becomes_follower(w, 3, 1);
    struct script *p = &scripts[3];
    receives_snapshot(w, 3, 1);
    if (variant == ALL_CHUNKS) { /* The snapshot arrives in two chunks. */
        p->effects.chunk.length = 3;
        p->effects.apply_snapshot = false;
        steps(w, 3);
        receives_snapshot(w, 3, 1);
        p->effects.chunk.offset = 3;
        p->effects.chunk.length = 5;
    }
    if (variant == LAST_BYTE_MISSING) p->effects.chunk.length = 7;
    if (variant == CHUNK_OF_OTHER_SNAPSHOT) p->effects.chunk.state++;
    if (variant == NO_CHUNK) p->effects.save_chunk = false;
    truncates(w, 3, 1);
    p->view.commit = 1;
    takes_snapshot(w, 3, scripts[1].view.snapshot);
}

/* A snapshot is installed before all of its bytes have arrived (7). */
Test(state_machine_safety, missing_bytes) {
    PASSES(3, run_missing_bytes, ALL_CHUNKS);
    FAILS(3, run_missing_bytes, LAST_BYTE_MISSING, "state-machine-safety/snapshot-incomplete");
    FAILS(3, run_missing_bytes, CHUNK_OF_OTHER_SNAPSHOT,
          "state-machine-safety/snapshot-incomplete");
    FAILS(3, run_missing_bytes, NO_CHUNK, "state-machine-safety/snapshot-incomplete");
}

enum { INSTALLS_SNAPSHOT, COMPACTS_EMPTY_LOG, COMPACTS_OTHER_ENTRY, COMPACTS_DROPPED_ENTRY };
static void run_snapshot_of_others(struct world *w, uint32_t variant) {
    elects(w, 3, 1, nodes(2, 3));
    if (variant != COMPACTS_EMPTY_LOG)
        replicates(w, node_bit(3), 1, variant == COMPACTS_DROPPED_ENTRY ? 2 : 1);
    elects(w, 1, 2, nodes(1, 2));
    replicates(w, nodes(1, 2), 1, 2);
    learns(w, 1, 2, 1);
    commits(w, 1, 1);
    compacts(w, 1);
    becomes_follower(w, 3, 2);
    if (variant == COMPACTS_DROPPED_ENTRY) truncates(w, 3, 0); /* Its log has dropped the entry. */
    if (variant == COMPACTS_DROPPED_ENTRY) steps(w, 3);
    if (variant == INSTALLS_SNAPSHOT) installs(w, 3, 1);
    if (variant != INSTALLS_SNAPSHOT) scripts[3].view.last = 1;
    if (variant != INSTALLS_SNAPSHOT) takes_snapshot(w, 3, scripts[1].view.snapshot);
}

/* Only an installed snapshot may cover entries that the log does not have (7). */
Test(state_machine_safety, a_node_compacts_only_its_own_entries) {
    PASSES(3, run_snapshot_of_others, INSTALLS_SNAPSHOT);
    FAILS(3, run_snapshot_of_others, COMPACTS_EMPTY_LOG,
          "state-machine-safety/snapshot-conflicts-with-log");
    FAILS(3, run_snapshot_of_others, COMPACTS_OTHER_ENTRY,
          "state-machine-safety/snapshot-conflicts-with-log");
    FAILS(3, run_snapshot_of_others, COMPACTS_DROPPED_ENTRY,
          "state-machine-safety/snapshot-conflicts-with-log");
}

enum { KEEPS_MATCHING_LOG, KEEPS_CONFLICTING_LOG };
static void run_kept_suffix(struct world *w, uint32_t variant) {
    elects(w, 3, 1, nodes(2, 3));
    replicates(w, node_bit(3), 1, variant == KEEPS_CONFLICTING_LOG ? 1 : 2);
    replicates(w, node_bit(3), 2, variant == KEEPS_CONFLICTING_LOG ? 1 : 2);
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
    if (variant != KEEPS_MATCHING_LOG) return;
    syncs(w, 3);
    commits(w, 1, 2);
    commits(w, 3, 2);
}

/* "If existing log entry has same index and term as snapshot's last included entry, retain log
 * entries following it" (figure 13), and only then. */
Test(state_machine_safety, kept_suffix) {
    PASSES(3, run_kept_suffix, KEEPS_MATCHING_LOG);
    FAILS(3, run_kept_suffix, KEEPS_CONFLICTING_LOG,
          "state-machine-safety/snapshot-conflicts-with-log");
}

enum { SNAPSHOT_IS_AHEAD, SNAPSHOT_IS_BEHIND };
static void run_restore(struct world *w, uint32_t variant) {
    agree(w, 1);
    compacts(w, 1);
    replicates(w, nodes(1, 2), 2, 1);
    learns(w, 1, 2, 2);
    commits(w, 1, 2);
    if (variant == SNAPSHOT_IS_BEHIND) commits(w, 2, 2);
    installs(w, variant == SNAPSHOT_IS_BEHIND ? 2 : 3, 1);
}

/* An installed snapshot sets the state machine back (7). */
Test(state_machine_safety, a_snapshot_does_not_set_the_state_back) {
    PASSES(3, run_restore, SNAPSHOT_IS_AHEAD);
    FAILS(3, run_restore, SNAPSHOT_IS_BEHIND, "state-machine-safety/snapshot-rollback");
}

/* A snapshot of exactly the applied entries may be installed (7). */
Test(state_machine_safety, restore_of_what_is_applied) {
    struct world *w = begin_run(3, CHECK_ALL);
    agree(w, 1);
    commits(w, 2, 1);
    compacts(w, 1);
    installs(w, 2, 1);
    EXPECT_PASS();
}

enum { STARTS_AT_SNAPSHOT, STARTS_ABOVE_SNAPSHOT };
static void run_commit_at_start(struct world *w, uint32_t variant) {
    agree(w, 2);
    commits(w, 2, 1);
    compacts(w, 2);
    syncs(w, 2);
    commits(w, 2, 2);
    crashes(w, 2, 0);
    scripts[2].start_commit = variant == STARTS_AT_SNAPSHOT ? 1 : 2;
    restarts(w, 2);
}

/* "commitIndex: initialized to 0" (figure 2): each incarnation starts at its snapshot. */
Test(state_machine_safety, the_commit_index_starts_at_the_snapshot) {
    PASSES(3, run_commit_at_start, STARTS_AT_SNAPSHOT);
    FAILS(3, run_commit_at_start, STARTS_ABOVE_SNAPSHOT, "state-machine-safety/commit-at-start");
}

/* ---- acknowledged ---- */

TestSuite(acknowledged, .init = open_world, .fini = close_world);

enum { ANSWERS_COMMITTED, ANSWERS_UNCOMMITTED, ANSWERS_OTHER_COMMAND };
/* n1 leads; n2 commits an entry that no leader has committed. */
static void run_answer(struct world *w, uint32_t variant) {
    node_id id = variant == ANSWERS_UNCOMMITTED ? 2 : 1;
    share(w, 1);
    learns(w, 1, 2, 1);
    struct script *p = &scripts[id];
    p->view.commit = 1;
    p->effects.apply_from = p->effects.answer_from = p->effects.apply_to = 1;
    if (variant == ANSWERS_OTHER_COMMAND) p->log[1].command++;
    steps(w, id);
}

/* A client gets an acknowledgement before its command is committed, or for another command (8). */
Test(acknowledged, only_a_committed_command_is_acknowledged) {
    PASSES(3, run_answer, ANSWERS_COMMITTED);
    FAILS(3, run_answer, ANSWERS_UNCOMMITTED, "acknowledged/not-committed");
    FAILS(3, run_answer, ANSWERS_OTHER_COMMAND, "acknowledged/not-committed");
}

enum { ANSWERS_EXPIRED, ANSWERS_DUPLICATE };
static void run_expired_answer(struct world *w, uint32_t variant) {
    share(w, 1);
    struct script *p = &scripts[2];
    p->view.commit = p->effects.apply_from = p->effects.answer_from = p->effects.apply_to = 1;
    p->verdicts[1] = variant == ANSWERS_EXPIRED ? NODE_EXPIRED : NODE_DUPLICATE;
    steps(w, 2);
}

/* An answer that the session has expired acknowledges nothing; an answer that the command was
 * executed before is an acknowledgement (D 6.3). The apply itself is wrong, but is left to
 * another check. */
Test(acknowledged, an_expiry_is_no_acknowledgement) {
    PASSES_WITH(check_bit(CHECK_ACKNOWLEDGED), 3, run_expired_answer, ANSWERS_EXPIRED);
    FAILS_ALONE(3, run_expired_answer, ANSWERS_DUPLICATE, "acknowledged/not-committed");
}
