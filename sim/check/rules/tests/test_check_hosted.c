/* Each check that only nodes of host.h need at levels 0 and 1 fires on a scripted bug, and is silent on
 * the legal behaviour that resembles it. */
#include <criterion/criterion.h>
#include <string.h>

#include "base/common/limit.h"
#include "cluster/world/command.h"
#include "scripted_raft.h"

/* ---- level 0 ---- */

Test(calls, nodes_agree_on_commands_and_may_skip_other_entries) {
    begin_at(0);
    EVENT(1, APPLY(2, 1), APPLY(5, 2));
    EVENT(2, APPLY(2, 1), APPLY(5, 2), APPLY(6, 3));
    EXPECT("");
    EVENT(3, APPLY(2, 2));
    EXPECT("state-machine-safety/applied-different-command");
}

Test(calls, no_command_is_applied_in_a_gap) {
    begin_at(0);
    EVENT(1, APPLY(2, 1));
    EVENT(2, APPLY(1, 1));
    EXPECT("state-machine-safety/applied-different-command");
}

Test(calls, no_command_is_skipped) {
    begin_at(0);
    EVENT(1, APPLY(1, 1), APPLY(2, 2));
    EVENT(2, APPLY(2, 2));
    EXPECT("state-machine-safety/skipped-command");
}

Test(calls, a_command_is_applied_again_only_after_a_restart) {
    begin_at(0);
    EVENT(1, APPLY(1, 1));
    crash(1, 0);
    restart(1);
    EVENT(1, APPLY(1, 1));
    EXPECT("");
    EVENT(1, APPLY(1, 1));
    cr_assert(strstr(outcome(), "state-machine-safety/") != nullptr);
}

Test(calls, a_snapshot_holds_the_commands_up_to_its_index) {
    begin_at(0);
    EVENT(1, APPLY(1, 1), SNAPSHOT, APPLY(4, 2));
    EVENT(2, RESTORE(3), APPLY(4, 2));
    EXPECT("");
    EVENT(3, RESTORE(4));
    EXPECT("state-machine-safety/restored-wrong-state");
}

Test(calls, a_snapshot_arrives_whole) {
    begin_at(0);
    EVENT(1, APPLY(1, 1), SNAPSHOT);
    EVENT(2, RESTORE_CUT(1));
    cr_assert(strstr(outcome(), "/snapshot-incomplete") != nullptr, "%s", outcome());
}

Test(calls, an_acknowledged_command_is_executed_by_the_end) {
    begin_at(0);
    EVENT(2, APPLY(1, 1));
    EVENT(1, REPLY(1, HOST_OK), REPLY(2, HOST_UNKNOWN));
    EXPECT("");
    EVENT(1, REPLY(2, HOST_OK));
    EXPECT("");
    cluster->config.client_us = 1000;
    checks_conclude(scripted_checks(), cluster);
    EXPECT("acknowledged/acknowledged-unexecuted");
}

Test(calls, a_refused_command_is_not_executed_later) {
    begin_at(0);
    EVENT(1, REPLY(1, HOST_UNKNOWN), REPLY(2, HOST_REFUSED));
    EVENT(2, APPLY(1, 1));
    EXPECT("");
    EVENT(2, APPLY(2, 2));
    EXPECT("acknowledged/refused-but-executed");
}

Test(calls, an_executed_command_is_not_refused_later) {
    begin_at(0);
    EVENT(2, APPLY(1, 1));
    EVENT(1, REPLY(1, HOST_REFUSED));
    EXPECT("acknowledged/refused-but-executed");
}

Test(calls, tasks_reorder_commands_but_do_not_duplicate_them) {
    declare(0)->variations = HOST_TASKS;
    begin(3);
    EVENT(1, APPLY(1, 2), APPLY(2, 1));
    EXPECT("");
    EVENT(1, APPLY(3, 2));
    EXPECT("exactly-once/executed-twice");
}

Test(calls, only_forwarded_commands_are_reordered_or_duplicated) {
    declare(0)->variations = HOST_FORWARDS;
    begin(3);
    EVENT(1, APPLY(1, 2), APPLY(2, 1), APPLY(3, 1));
    EXPECT("");
    begin_at(0);
    EVENT(1, APPLY(1, 2), APPLY(2, 1));
    cr_assert(strstr(outcome(), "client-order/") != nullptr);
    begin_at(0);
    EVENT(1, APPLY(1, 1), APPLY(2, 1));
    cr_assert(strstr(outcome(), "exactly-once/") != nullptr);
}

static void read_at(node_id id, uint64_t number) {
    struct action read = {.type = ACTION_READ, .node = id};
    read.u.request.command = command_of(1, number);
    perform_with(read, OPS(SERVE));
}

/* The snapshot of n2 is of a higher index than n1 has applied, but of the same commands. */
Test(calls, a_read_sees_the_acknowledged_commands) {
    begin_at(0);
    EVENT(1, APPLY(1, 1), SNAPSHOT, REPLY(1, HOST_OK));
    EVENT(2, RESTORE(3));
    read_at(2, 1);
    read_at(1, 2);
    EXPECT("");
    read_at(3, 3);
    cr_assert(strstr(outcome(), "linearizable-reads/") != nullptr);
}

Test(calls, a_panic_has_its_kind_in_the_signature) {
    begin_at(0);
    EVENT(1, PANIC, APPLY(1, 1));
    EXPECT("panic/panicked/Key-Error");
    cr_assert_eq(cluster->processes[1].applied, 0);
}

Test(calls, invalid_arguments_break_the_contract) {
    const struct {
        struct op op;
        const char *signature;
    } cases[] = {{SEND(1), "contract/host-invalid-peer"},
                 {SEND(4), "contract/host-invalid-peer"},
                 {SEND_BYTES(2, HOST_BYTES_MAX + 1), "contract/host-packet-too-long"},
                 {APPLY_CUT(1, 1), "contract/host-invalid-command"},
                 {REPLY(UINT64_MAX, HOST_OK), "contract/host-invalid-request"},
                 {REPLY(1, HOST_BY_LEASE), "contract/host-invalid-outcome"}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        begin_at(0);
        EVENT(1, cases[i].op);
        EXPECT(cases[i].signature);
    }
    begin_at(2);
    node(1)->status.base = 1;
    EVENT(1, NOTHING);
    EXPECT("contract/host-invalid-last");
    begin_at(1);
    node(1)->status.vote = 4;
    EVENT(1, NOTHING);
    EXPECT("contract/host-invalid-node");
    declare(0)->synced = nullptr;
    begin(3);
    EVENT(1, SYNC_ASYNC(1));
    EXPECT("contract/host-no-synced");
}

/* ---- level 1 ---- */

Test(role, a_leader_needs_a_quorum) {
    begin_at(1);
    elect(2);
    EXPECT("");
    begin_at(1);
    elect(1);
    EXPECT("election-safety/too-few-votes@votes-missing");
}

static void elect_by_unsynced_vote(void) {
    vote(1, 1, 1);
    store(1);
    vote(2, 1, 1);
    EVENT(2, SAVE);
    lead(1);
}

Test(role, votes_are_synced_unless_only_processes_crash) {
    begin_at(1);
    elect_by_unsynced_vote();
    EXPECT("promise-durable/elected-by-volatile-votes@votes-missing");
    declare(1)->requirements = HOST_NO_POWER_LOSS;
    begin(3);
    elect_by_unsynced_vote();
    EXPECT("");
}

Test(role, votes_are_read_back) {
    begin_at(1);
    has_forgetful_start = true;
    elect(2);
    EXPECT("promise-durable/elected-by-volatile-votes@votes-missing");
}

Test(role, a_node_can_start_from_its_durable_files) {
    begin_at(1);
    has_panicking_probe = true;
    elect(2);
    EXPECT("panic/after-power-loss/Corrupt");
}

Test(role, a_probe_that_reads_state_from_tmpdir_has_not_panicked) {
    begin_at(1);
    has_temporary_state = true;
    elect(2);
    EXPECT("contract/host-state-in-tmpdir");
}

Test(role, a_refused_call_is_evidence_and_no_part_of_the_message) {
    begin_at(1);
    limit_note(limit_of_text("open: permission denied"));
    has_panicking_probe = true;
    elect(2);
    const struct violation *v = found_violation();
    cr_assert_null(strstr(v->text, "Permission denied"));
    cr_assert_not_null(strstr(v->evidence[0].text, "Permission denied"));
}

Test(role, a_limit_of_the_files_displaces_a_refused_call) {
    begin_at(1);
    limit_note(limit_of_text("open: permission denied"));
    limit_note("256 open files");
    limit_note(limit_of_text("Network is unreachable"));
    has_panicking_probe = true;
    elect(2);
    cr_assert_not_null(strstr(found_violation()->text, "limit of 256 open files"));
}

Test(role, a_durable_log_that_is_too_long_is_no_violation) {
    begin_at(2);
    has_long_probe = true;
    elect(2);
    cr_assert(is_undecided());
}

/* n2 has synced and sent its vote, but its event ends only after a second sync. */
Test(role, a_vote_counts_while_the_view_is_behind) {
    begin_at(1);
    vote(1, 1, 1);
    store(1);
    vote(2, 1, 1);
    EVENT(2, SAVE, SYNC, SEND(1), SAVE, SYNC);
    complete(2);
    cr_assert_eq(cluster_view(cluster, 2)->term, 0);
    lead(1);
    EXPECT("");
}

Test(role, a_vote_changes_only_to_the_elected_leader) {
    begin_at(1);
    vote(3, 1, 2);
    store(3);
    elect(2);
    vote(3, 1, 1);
    store(3);
    EXPECT("");
    vote(2, 1, 3);
    store(2);
    EXPECT("vote-once/vote-changed@without-restart");
}

/* n3 has voted for n2, and then records n1 as its vote. That is sound if n1 may have been elected
 * in an event that it has not finished. */
Test(role, a_vote_changes_to_an_unseen_leader_only_if_that_has_a_quorum) {
    enum { CANDIDATE, BLOCKED, CRASHED, RESTARTED, VARIANTS };
    for (int variant = CANDIDATE; variant < VARIANTS; variant++) {
        for (int has_quorum = 0; has_quorum <= 1; has_quorum++) {
            begin_at(1);
            for (node_id id = 1; id <= 3; id++) {
                vote(id, 1, id == 1 || (id == 2 && has_quorum) ? 1 : 2);
                store(id);
            }
            if (variant >= BLOCKED) EVENT(1, SEND(3), SAVE, SYNC);
            if (variant >= CRASHED) crash(1, 0);
            if (variant == RESTARTED) restart(1);
            vote(3, 1, 1);
            store(3);
            EXPECT(has_quorum && variant != CANDIDATE ? ""
                                                      : "vote-once/vote-changed@without-restart");
        }
    }
}

/* n1 makes itself the sole voter and leads term 2, without saving either. It crashes, and n2 wins that
 * term. That is sound only if n1 has sent nothing, not even in an event that it has not finished. */
Test(role, a_crash_undoes_a_leadership_only_if_no_packet_has_left) {
    for (int has_sent = 0; has_sent <= 1; has_sent++) {
        begin_change(0, 0x6, 2);
        commit(2);
        append(1, 0);
        node(1)->log[3].members.voters = node(1)->status.members.voters = 0x2;
        EVENT(1, NOTHING);
        vote(1, 2, 1);
        lead(1);
        if (has_sent) EVENT(1, SEND(3), SAVE, SYNC);
        crash(1, 0);
        restart(1);
        for (node_id id = 1; id <= 2; id++) {
            vote(id, 2, 2);
            store(id);
        }
        EXPECT("");
        lead(2);
        EXPECT(has_sent ? "election-safety/two-leaders@double-vote" : "");
    }
}

/* n3 adopts term 2, and restarts with a vote for n1 in it. That is sound if it is merely the vote of term
 * 1, or if n1 has shown its candidacy, or may have sent its requests in an event that it has not
 * finished. */
Test(role, a_vote_that_follows_none_on_the_disk_was_asked_for) {
    enum { NEVER, LEFT_OVER, SHOWN, BLOCKED, CRASHED, VARIANTS };
    for (int variant = NEVER; variant < VARIANTS; variant++) {
        begin_at(1);
        elect(3);
        if (variant >= SHOWN) vote(1, 2, 1);
        if (variant == SHOWN) store(1);
        if (variant >= BLOCKED) EVENT(1, SEND(3), SAVE, SYNC);
        if (variant == CRASHED) crash(1, 0);
        vote(3, 2, variant == LEFT_OVER ? 1 : 0);
        EVENT(3, SAVE, SYNC, SYNC_ASYNC(1));
        node(3)->status.vote = 0;
        complete(3);
        vote(3, 2, 1);
        EVENT(3, SAVE, SYNC);
        crash(3, 2);
        restart(3);
        cr_assert_eq(cluster_view(cluster, 3)->vote, 1);
        EXPECT(variant == NEVER ? "vote-once/vote-never-cast" : "");
    }
}

Test(role, a_vote_is_not_forgotten) {
    begin_at(1);
    elect(2);
    vote(2, 1, 0);
    store(2);
    EXPECT("vote-once/vote-forgotten");
}
