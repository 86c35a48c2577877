/* A deferred status hides a change that is half done, and the checks still find what is wrong in the
 * next full one. An entry that repeats the configuration is no membership change. */
#include <criterion/criterion.h>
#include <string.h>

#include "scripted_raft.h"

constexpr int DEFERS = HOST_TASKS | HOST_DEFERRED_STATUS;

static void begin_with(uint32_t variations) {
    declare(2)->variations = variations;
    begin(3);
}

/* The node handles an event, and defers its status. */
static void defer(node_id id) {
    node(id)->status.is_deferred = true;
    EVENT(id, NOTHING);
    node(id)->status.is_deferred = false;
}

static bool finds(const char *prefix) { return strncmp(outcome(), prefix, strlen(prefix)) == 0; }

/* n1 has raised its term, but not yet left its role. */
Test(deferred, a_change_that_is_half_done_is_hidden_only_if_that_is_declared) {
    for (int is_declared = 0; is_declared <= 1; is_declared++) {
        begin_with(is_declared ? DEFERS : HOST_TASKS);
        elect(2);
        node(1)->status.term = 2;
        defer(1);
        cr_assert_eq(finds("election-safety/"), !is_declared, "%s", outcome());
    }
    cr_assert_eq(cluster_view(cluster, 1)->term, 1);
    cr_assert_eq(cluster_backlog(cluster, 1), 1);
    vote(1, 2, 0);
    store(1);
    EXPECT("");
    cr_assert_eq(cluster_view(cluster, 1)->term, 2);
    cr_assert_eq(cluster_backlog(cluster, 1), 0);
}

/* n1 shows a new term with its old role. Only a task that waits can explain that. */
Test(deferred, a_finding_notes_a_status_that_may_be_half_done) {
    for (int has_tasks = 0; has_tasks <= 1; has_tasks++)
        for (int has_sync = 0; has_sync <= 1; has_sync++) {
            begin_with(has_tasks ? HOST_TASKS : 0);
            elect(2);
            node(1)->status.term = 2;
            if (has_sync) EVENT(1, SAVE, SYNC_ASYNC(1));
            else EVENT(1, NOTHING);
            cr_assert(finds("election-safety/"), "%s", outcome());
            cr_assert_eq(checks_violation(scripted_checks())->half_done_node,
                         has_tasks && has_sync);
        }
}

/* n1 shows the base of a new snapshot with the end of its old log. */
Test(deferred, an_invalid_log_may_be_half_done) {
    for (int has_sync = 0; has_sync <= 1; has_sync++) {
        begin_with(HOST_TASKS);
        node(1)->status.base = 1;
        if (has_sync) EVENT(1, SAVE, SYNC_ASYNC(1));
        else EVENT(1, NOTHING);
        EXPECT("contract/host-invalid-last");
        cr_assert_eq(checks_violation(scripted_checks())->half_done_node, (node_id)has_sync);
    }
}

Test(deferred, the_next_status_is_checked) {
    begin_with(DEFERS);
    elect(2);
    node(1)->status.term = 2;
    defer(1);
    EXPECT("");
    EVENT(1, NOTHING);
    cr_assert(finds("election-safety/"), "%s", outcome());
}

/* Only a comparison of all uncommitted entries finds this change, and the last event writes nothing. */
Test(deferred, a_write_counts_for_the_next_status) {
    begin_with(DEFERS);
    elect(2);
    replicate(2, 1);
    replicate(2, 2);
    node(2)->log[1].command = 3;
    node(2)->status.is_deferred = true;
    EVENT(2, SAVE);
    node(2)->status.is_deferred = false;
    EXPECT("");
    EVENT(2, NOTHING);
    cr_assert(finds("log-matching/"), "%s", outcome());
}

/* Only n2 has the entry on its disk, so the finding shows who is blamed for its commit. */
static void commit_with_one_copy(void) {
    append(2, 1);
    node(2)->status.commit = 1;
    store(2);
}

Test(deferred, a_commit_that_a_follower_shows_first_is_its_leaders_only_while_that_defers) {
    for (node_id deferring = 4; deferring > 0; deferring--) {
        if (deferring == 2) continue;
        begin_with(DEFERS);
        elect(2);
        if (deferring <= 3) defer(deferring);
        commit_with_one_copy();
        cr_assert(finds(deferring == 1 ? "commit-quorum/too-few-copies"
                                       : "state-machine-safety/commit-ahead"),
                  "%s", outcome());
    }
}

Test(deferred, a_crash_hides_what_a_leader_has_committed_unseen) {
    for (int has_deferred = 0; has_deferred <= 1; has_deferred++) {
        begin_with(DEFERS);
        elect(2);
        if (has_deferred) defer(1);
        crash(1, 0);
        restart(1);
        node(2)->status.commit = 1;
        node(2)->status.base = node(2)->status.last = node(2)->status.base_term = 1;
        store(2);
        cr_assert(finds(has_deferred ? "committed-durability/"
                                     : "state-machine-safety/snapshot-wrong-state"),
                  "%s", outcome());
    }
}

Test(deferred, such_a_commit_still_needs_a_quorum) {
    for (node_id copies = 2; copies <= 3; copies++) {
        declare(2)->variations = DEFERS;
        begin(5);
        elect(3);
        replicate(copies, 1);
        defer(1);
        node(2)->status.commit = 1;
        EVENT(2, NOTHING);
        EXPECT(copies == 3 ? "" : "commit-quorum/too-few-copies@never-stored");
    }
}

Test(deferred, a_leader_still_needs_a_quorum) {
    begin_with(DEFERS);
    elect(2);
    replicate(1, 1);
    defer(1);
    commit(1);
    cr_assert(finds("commit-quorum/"), "%s", outcome());
}

/* If the snapshot is of term 1, it covers the entries that n1 has shown. If it is of term 2, other
 * entries may have replaced them unseen. */
Test(deferred, a_snapshot_of_an_unseen_term_leaves_only_the_outcomes) {
    for (uint64_t term = 1; term <= 2; term++) {
        begin_with(DEFERS);
        elect(2);
        replicate(2, 1);
        defer(1);
        node(1)->status = (struct host_status){
            .term = term, .vote = 1, .commit = 2, .base = 2, .base_term = term, .last = 2};
        append(2, 2);
        store(2);
        store(1);
        if (term == 1) EXPECT("");
        else cr_assert(has_lost_track());
    }
}

Test(deferred, a_start_shows_its_state) {
    begin_with(DEFERS);
    node(1)->status.is_deferred = true;
    store(1);
    EXPECT("");
    crash(1, 0);
    restart(1);
    EXPECT("contract/host-deferred-start");
}

Test(deferred, a_snapshot_of_an_unseen_change_leaves_only_the_outcomes) {
    for (int is_change = 0; is_change <= 1; is_change++) {
        begin_change(DEFERS, 0xe, 3);
        for (node_id id = 2; id <= 3; id++) {
            append(id, 1);
            append(id, 2);
            node(id)->status.is_deferred = true;
            EVENT(id, NOTHING);
        }
        defer(1);
        struct host_status *s = &node(1)->status;
        s->commit = s->base = s->last = 4;
        s->base_term = 1;
        s->members.voters = is_change ? 0x6 : 0xe;
        store(1);
        cr_assert_eq(has_lost_track(), is_change, "%s", is_change ? "" : outcome());
    }
}

/* Entry 3 may have begun a joint change that entry 4 ends, although the voters are the same as before. */
Test(deferred, so_does_a_snapshot_of_an_unseen_entry_before_a_configuration) {
    begin_change(DEFERS, 0xe, 3);
    defer(1);
    struct host_status *s = &node(1)->status;
    s->commit = s->base = s->last = 3;
    s->base_term = 1;
    append(1, 0);
    node(1)->log[4].members.voters = 0xe;
    store(1);
    cr_assert(has_lost_track());
}

/* n3 may have led the term of the last commit, but not that of the entry which n1 compacts. */
Test(deferred, a_leader_that_has_left_still_commits_what_it_compacts) {
    begin_with(DEFERS);
    for (node_id id = 1; id <= 2; id++) {
        vote(id, 2, 1);
        store(id);
    }
    lead(1);
    for (node_id id = 1; id <= 2; id++) {
        node(id)->log[++node(id)->status.last] = (struct host_entry){.term = 2};
        store(id);
    }
    defer(3);
    node(1)->status = (struct host_status){
        .term = 2, .vote = 1, .commit = 1, .base = 1, .base_term = 2, .last = 1};
    store(1);
    EXPECT("");
}

/* An only voter appends, commits and compacts entry 2 in one event. If entry 3 is a configuration,
 * entry 2 may have begun a joint change. */
Test(deferred, an_only_voter_can_hide_a_configuration_without_deferral) {
    for (int is_change = 0; is_change <= 1; is_change++) {
        struct host_impl *impl = declare(2);
        impl->capabilities |= HOST_MEMBERSHIP;
        impl->change = refuse_change;
        begin(1);
        struct host_status *s = &node(1)->status;
        s->members.voters = 0x2;
        elect(1);
        s->commit = s->base = s->last = 2;
        s->base_term = 1;
        append(1, 0);
        node(1)->log[3].members.voters = is_change ? 0x2 : 0;
        store(1);
        if (is_change) cr_assert(has_lost_track());
        else EXPECT("");
    }
}

static void append_members(uint64_t voters) {
    append(1, 0);
    node(1)->log[node(1)->status.last].members.voters = node(1)->status.members.voters = voters;
    store(1);
}

/* Each leader of NuRaft appends its configuration as its no-op. Entry 2 is such an entry here. */
Test(repeated_configuration, overlaps_with_a_change_but_two_changes_do_not) {
    for (uint32_t variations = 0; variations <= DEFERS; variations += DEFERS) {
        begin_change(variations, 0xe, 1);
        append_members(0xe);
        append_members(0x6);
        append_members(0x6);
        EXPECT("");
        append_members(0x2);
        cr_assert(finds("configuration/concurrent-change"), "%s", outcome());
    }
}
