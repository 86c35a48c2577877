/* Each check that only nodes of host.h need at levels 2 and 3 fires on a scripted bug, and is silent on
 * the legal behaviour that resembles it. */
#include <criterion/criterion.h>
#include <string.h>

#include "check/rules/tests/scripted_raft.h"
#include "cluster/world/command.h"
#include "cluster/world/transport.h"

/* ---- level 2 ---- */

/* n2 starts an election in the term that n1 leads, with an empty log. n3 has two entries and has not
 * voted. It may vote for n2 only if n2 can have had both when it built its request. */
Test(log, a_candidate_may_offer_entries_that_it_got_after_it_started_its_election) {
    enum { NONE, ONE, BOTH, BLOCKED, CRASHED, VARIANTS };
    for (int variant = NONE; variant < VARIANTS; variant++) {
        declare(2);
        begin(5);
        for (node_id id = 1; id <= 5; id++) {
            vote(id, 1, id == 2 ? 2 : id == 3 ? 0 : 1);
            store(id);
        }
        lead(1);
        for (node_id id = 1; id <= 3; id += 2) {
            append(id, 1);
            append(id, 2);
            store(id);
        }
        node(2)->status.role = HOST_FOLLOWER;
        if (variant >= ONE) append(2, 1);
        if (variant >= BOTH) append(2, 2);
        if (variant <= BOTH) store(2);
        else EVENT(2, SEND(3), SAVE, SYNC);
        if (variant == CRASHED) crash(2, 0);
        EXPECT("");
        vote(3, 1, 2);
        store(3);
        EXPECT(variant < BOTH ? "leader-completeness/vote-for-stale-log" : "");
    }
}

/* n3 has last voted for n1, in term 1, and has got an entry from n2 in term 2. It saves term 3 but not
 * its new vote, and restarts. Then n1 starts an election in term 3, and n4 votes for it. */
static void begin_half_vote(uint32_t level, bool has_entry) {
    declare(level);
    begin(5);
    elect(5);
    for (node_id id = 1; id <= 5; id++) {
        vote(id, 2, id == 3 ? 0 : 2);
        store(id);
    }
    lead(2);
    for (node_id id = has_entry ? 1 : 2; id <= 3; id++) {
        node(id)->log[++node(id)->status.last] = (struct host_entry){.term = 2, .command = 1};
        store(id);
    }
    vote(3, 3, 1);
    EVENT(3, SAVE, SYNC, SAVE, SYNC);
    complete(3);
    crash(3, 0);
    restart(3);
    for (node_id id = 1; id <= 4; id += 3) {
        vote(id, 3, 1);
        store(id);
    }
    EXPECT("");
}

Test(log, a_vote_that_was_never_cast_elects_no_stale_log) {
    enum { NEEDED, NOT_NEEDED, UP_TO_DATE, VARIANTS };
    for (int variant = NEEDED; variant < VARIANTS; variant++) {
        begin_half_vote(2, variant == UP_TO_DATE);
        if (variant == NOT_NEEDED) vote(5, 3, 1);
        store(5);
        node(1)->log[++node(1)->status.last] = (struct host_entry){.term = 3};
        lead(1);
        EXPECT(variant == NEEDED ? "vote-once/vote-never-cast" : "");
    }
}

Test(log, a_committed_entry_is_synced_on_a_quorum) {
    begin_at(2);
    elect(2);
    for (uint64_t index = 1; index <= 4; index++) {
        replicate(2, 0);
        commit(index);
    }
    EXPECT("");
    replicate(1, 0);
    append(2, 0);
    EVENT(2, SAVE);
    commit(5);
    cr_assert(strstr(outcome(), "commit-quorum/") != nullptr);
}

/* n1 wins by the durable votes of n2 and n3, while its own is still being written. */
static void lead_before_sync(void) {
    begin_at(2);
    vote(1, 1, 1);
    EVENT(1, SAVE, SYNC_ASYNC(1));
    for (node_id id = 2; id <= 3; id++) {
        vote(id, 1, 1);
        store(id);
    }
    append(1, 1);
    lead(1);
    EXPECT("");
}

Test(log, a_leaders_term_is_durable_before_a_follower_has_its_entries) {
    for (int is_synced = 0; is_synced <= 1; is_synced++) {
        lead_before_sync();
        if (is_synced) complete(1);
        append(2, 1);
        store(2);
        EXPECT(is_synced ? "" : "promise-durable/leader-term-not-durable@not-synced");
    }
}

Test(log, the_crash_that_has_taken_a_leaders_term_is_cited) {
    lead_before_sync();
    crash(1, 0);
    restart(1);
    append(2, 1);
    store(2);
    const struct violation *v = checks_violation(scripted_checks());
    cr_assert(v != nullptr && v->message == MESSAGE_LEADER_TERM_NOT_DURABLE, "%s", outcome());
    uint32_t crashes = 0;
    for (uint32_t i = 0; i < v->evidence_count; i++)
        crashes += strstr(v->evidence[i].text, "n1 crashed") != nullptr;
    cr_assert_eq(crashes, 1);
}

Test(log, a_committed_entry_is_written) {
    begin_at(2);
    elect(2);
    replicate(1, 1);
    append(2, 1);
    EVENT(2, NOTHING);
    commit(1);
    cr_assert(strstr(outcome(), "commit-quorum/") != nullptr);
}

Test(log, two_of_four_commit_whether_or_not_the_node_declares_it) {
    for (uint8_t declared = 0; declared <= 2; declared += 2) {
        declare(2)->commit_quorum[4] = declared;
        begin(4);
        elect(3);
        replicate(2, 1);
        commit(1);
        EXPECT("");
    }
}

/* A follower that deletes the entries after each repeated request shortens its log many times. */
Test(log, a_deleted_copy_is_remembered_after_many_deletions_of_earlier_entries) {
    for (int had_entry = 0; had_entry <= 1; had_entry++) {
        declare(2);
        begin(3);
        elect(3);
        replicate(2, 1);
        replicate(2, 2);
        replicate(had_entry ? 2 : 1, 3);
        for (int i = 0; i < 20; i++) {
            node(2)->status.last = 1;
            store(2);
            append(2, 2);
            store(2);
        }
        commit(3);
        EXPECT(had_entry ? "commit-quorum/too-few-copies@deleted"
                         : "commit-quorum/too-few-copies@never-stored");
    }
}

/* Consecutive quorums overlap, so one of the previous configuration meets every election of the newest. */
Test(log, the_previous_configuration_commits_beyond_the_newest) {
    const uint64_t without_n2 = 0xa;
    begin_change(0, without_n2, 2);
    commit(2);
    EXPECT("");
    replicate(2, 0);
    commit(3);
    EXPECT("");
}

Test(log, a_removed_leader_steps_down_within_two_timeouts) {
    begin_change(0, 0xc, 3);
    commit(2);
    cluster->clock_us += 2 * (uint64_t)cluster->config.election_us_max;
    EVENT(1, NOTHING);
    EXPECT("");
    cluster->clock_us += 1;
    EVENT(1, NOTHING);
    EXPECT("configuration/leader-not-voter@removed");
}

/* n3, which the new configuration needs, has not voted. */
Test(log, only_the_elected_leader_resumes_its_term_after_a_restart) {
    has_resuming_start = true;
    for (uint64_t term = 1; term <= 2; term++) {
        begin_change(0, 0xa, 1);
        node(1)->status.term = term;
        EVENT(1, SAVE, SYNC);
        crash(1, 1);
        restart(1);
        EXPECT(term == 1 ? "" : "election-safety/too-few-votes@votes-missing");
    }
}

Test(log, a_leader_may_restore_its_snapshot_and_commit_as_it_starts) {
    has_resuming_start = true;
    for (node_id copies = 1; copies <= 2; copies++) {
        begin_at(2);
        elect(2);
        replicate(2, 1);
        commit(1);
        EVENT(1, APPLY(1, 1), SNAPSHOT);
        replicate(copies, 0);
        node(1)->status.commit = 2;
        EVENT(1, SAVE, SYNC);
        crash(1, 1);
        cr_assert(ACT(RESTART, 1, RESTORE(1)));
        while (ACT(CONTINUE, 1, NOTHING)) continue;
        EXPECT(copies == 2 ? "" : "commit-quorum/too-few-copies@never-stored");
    }
}

/* n1 asks n2 to confirm a read. Before the reply, it steps down, or appends a configuration without
 * n2. */
Test(log, a_read_may_be_confirmed_by_the_quorum_with_which_it_began) {
    for (int steps_down = 0; steps_down <= 1; steps_down++)
        for (int is_answered = 0; is_answered <= 1; is_answered++) {
            begin_change(0, 0, 0);
            transport_begin_stamps(cluster);
            struct action read = {.type = ACTION_READ, .node = 1};
            read.u.request.command = command_of(1, 1);
            perform_with(read, OPS(SEND(2)));
            struct action request = {.type = ACTION_DELIVER, .source = 1, .node = 2, .nth = 1};
            perform_with(request, OPS(SEND(1)));
            if (steps_down) {
                vote(1, 2, 0);
            } else {
                append(1, 0);
                node(1)->log[2].members.voters = node(1)->status.members.voters = 0xa;
            }
            store(1);
            EVENT(1, NOTHING);
            if (is_answered) deliver(2, 1);
            EVENT(1, SERVE);
            cr_assert_eq(strstr(outcome(), "read-quorum/") == nullptr, is_answered, "%s",
                         outcome());
        }
}

Test(log, only_the_committed_command_is_applied) {
    begin_at(2);
    elect(2);
    replicate(2, 1);
    replicate(2, 2);
    commit(1);
    EVENT(1, APPLY(1, 1));
    EXPECT("");
    EVENT(1, APPLY(2, 2));
    EXPECT("state-machine-safety/applied-uncommitted-command");
}

/* The status that would show the commit of entry 2 is never read. Entry 1 is known to be another. */
Test(log, a_node_may_commit_and_apply_in_the_event_in_which_it_panics) {
    for (int is_right = 0; is_right <= 1; is_right++) {
        begin_at(2);
        elect(2);
        replicate(2, 1);
        replicate(2, 2);
        commit(1);
        node(1)->status.commit = 2;
        if (is_right) EVENT(1, APPLY(1, 1), APPLY(2, 2), PANIC);
        else EVENT(1, APPLY(1, 2), PANIC);
        EXPECT(is_right ? "panic/panicked/Key-Error"
                        : "state-machine-safety/applied-uncommitted-command");
    }
}

Test(log, a_follower_may_commit_before_the_view_of_its_blocked_leader) {
    for (node_id copies = 2; copies <= 3; copies++) {
        declare(2);
        begin(5);
        elect(3);
        replicate(copies, 1);
        node(1)->status.commit = 1;
        EVENT(1, SEND(2), SAVE, SYNC);
        crash(1, 0);
        node(2)->status.commit = 1;
        EVENT(2, NOTHING);
        EXPECT(copies == 3 ? "" : "commit-quorum/too-few-copies@never-stored");
    }
}

Test(log, a_follower_has_no_snapshot_of_uncommitted_entries) {
    begin_at(2);
    elect(2);
    node(2)->status.base = node(2)->status.last = node(2)->status.base_term = 1;
    EVENT(2, NOTHING);
    cr_assert(strstr(outcome(), "state-machine-safety/") != nullptr, "%s", outcome());
}

Test(log, an_only_voter_may_append_commit_and_compact_in_one_event) {
    declare(2);
    begin(1);
    elect(1);
    node(1)->status.base = node(1)->status.last = node(1)->status.commit = 2;
    node(1)->status.base_term = 1;
    EVENT(1, SAVE, SYNC, APPLY(2, 1), REPLY(1, HOST_OK));
    complete(1);
    replicate(1, 2);
    commit(3);
    EXPECT("");
}

/* The snapshot of term 3 lacks the command that n1 has shown as entry 1. If a crash has hidden a part
 * of its history, n1 may have lost that entry, and have led term 2. Otherwise it has skipped it. */
Test(log, an_only_voter_may_replace_an_entry_unseen_before_it_compacts_as_it_starts) {
    has_resuming_start = true;
    for (int row = 0; row < 4; row++) {
        bool has_crashed = row & 1, shows_election = row & 2;
        declare(2);
        begin(1);
        elect(1);
        append(1, 1);
        EVENT(1, NOTHING);
        if (shows_election) { /* A later election alone is no reason for doubt. */
            vote(1, 2, 1);
            store(1);
        }
        struct host_status *s = &node(1)->status;
        s->role = HOST_LEADER;
        s->term = s->base_term = 3;
        s->base = s->last = s->commit = 2;
        EVENT(1, SAVE, SYNC);
        if (has_crashed) {
            crash(1, 1);
            restart(1);
            cr_assert(has_lost_track());
            continue;
        }
        complete(1);
        append(1, 2);
        node(1)->log[3].term = s->term;
        s->commit = 3;
        EVENT(1, SAVE, SYNC, APPLY(3, 2));
        complete(1);
        EXPECT("state-machine-safety/committed-command-not-applied");
    }
}

/* n1 loses the entry 1 that it has shown. It then wins term 2, commits and compacts in one event. */
Test(log, an_only_voter_may_replace_a_lost_entry_in_the_event_that_compacts_it) {
    declare(2);
    begin(1);
    elect(1);
    append(1, 1);
    EVENT(1, NOTHING);
    crash(1, 0);
    restart(1);
    struct host_status *s = &node(1)->status;
    cr_assert_eq(s->last, 0);
    s->role = HOST_LEADER;
    s->vote = s->leader = 1;
    s->term = s->base_term = 2;
    s->base = s->last = s->commit = 2;
    EVENT(1, SAVE, SYNC, APPLY(2, 2));
    complete(1);
    cr_assert(has_lost_track());
}

/* n1 loses entry 1, resumes its term, and appends the same command or another one. After a second
 * crash it starts with a snapshot of that index and term. */
Test(log, a_snapshot_may_cover_a_lost_entry_or_the_one_that_replaced_it) {
    has_resuming_start = true;
    for (uint64_t command = 1; command <= 2; command++) {
        declare(2);
        begin(1);
        elect(1);
        store(1);
        append(1, 1);
        EVENT(1, NOTHING);
        crash(1, 0);
        restart(1);
        append(1, command);
        store(1);
        struct host_status *s = &node(1)->status;
        s->base = s->base_term = s->commit = 1;
        EVENT(1, SAVE, SYNC);
        crash(1, 1);
        cr_assert(ACT(RESTART, 1, APPLY(1, command)));
        while (ACT(CONTINUE, 1, NOTHING)) continue;
        if (command == 1) EXPECT("");
        else cr_assert(has_lost_track());
    }
}

/* The last entry is unchanged, so a scan from the end would miss the difference. */
Test(log, an_entry_is_not_replaced_below_one_that_stays) {
    begin_at(2);
    elect(2);
    replicate(2, 1);
    replicate(2, 2);
    node(2)->log[1].command = 3;
    store(2);
    EXPECT("log-matching/logs-differ@two-entries-of-term");
}

/* ---- level 3 ---- */

Test(replication, an_acknowledgement_follows_the_sync) {
    begin_at(3);
    elect(2);
    replicate(1, 1);
    append(2, 1);
    EVENT(2, SAVE, SYNC, ACK(1, 1, 1));
    complete(2);
    EXPECT("");
    replicate(1, 2);
    append(2, 2);
    EVENT(2, SAVE, ACK(1, 2, 1), SYNC);
    cr_assert(strstr(outcome(), "promise-durable/") != nullptr);
}

Test(replication, a_vote_that_was_never_cast_is_granted_to_no_stale_log) {
    for (int has_entry = 0; has_entry <= 1; has_entry++) {
        begin_half_vote(3, has_entry);
        EVENT(3, GRANT(1));
        EXPECT(has_entry ? "" : "vote-once/vote-never-cast");
    }
}

Test(replication, a_match_index_is_durable_on_the_peer) {
    begin_at(3);
    elect(2);
    replicate(2, 1);
    node(1)->status.match[2] = 1;
    EVENT(1, NOTHING);
    EXPECT("");
    node(1)->status.match[3] = 1;
    EVENT(1, NOTHING);
    cr_assert(strstr(outcome(), "match-truth/") != nullptr);
}
