/* The rules for commits, reads and votes ask whether a step is safe, and not who took it. Their findings
 * keep the election of a node that could do harm, if there is one. */
#include "check/rules/tests/scripted_raft.h"
#include "cluster/world/command.h"

static const struct violation *violation(void) {
    cr_assert_not_null(checks_violation(scripted_checks()));
    return checks_violation(scripted_checks());
}

static bool has_witness(void) { return violation()->election.winner != 0; }

static void expect_election_of_n3_by_n3_to_n5(node_id rival) {
    const struct witness_election e = violation()->election;
    cr_assert_eq(e.winner, 3);
    cr_assert_eq(e.voters, 0x38);
    cr_assert_eq(e.rival, rival);
}

static void begin_five(uint32_t level) {
    declare(level);
    begin(5);
    elect(3);
}

static void win(node_id candidate, node_id voter, uint64_t term) {
    vote(candidate, term, candidate);
    store(candidate);
    vote(voter, term, candidate);
    store(voter);
    lead(candidate);
}

/* ---- commits ---- */

Test(commit, a_follower_may_commit_what_a_quorum_has_accepted) {
    for (node_id copies = 2; copies <= 3; copies++) {
        begin_five(2);
        replicate(copies, 1);
        node(2)->status.commit = 1;
        EVENT(2, APPLY(1, 1));
        EXPECT(copies == 3 ? "" : "state-machine-safety/commit-ahead-of-leader");
    }
}

Test(commit, a_new_leader_may_adopt_only_an_index_that_is_committed) {
    for (int is_committed = 0; is_committed <= 1; is_committed++) {
        begin_at(2);
        elect(2);
        replicate(2, 1);
        if (is_committed) commit(1);
        win(2, 3, 2);
        node(2)->status.commit = 1;
        EVENT(2, NOTHING);
        EXPECT(is_committed ? "" : "commit-quorum/old-term-entry");
    }
}

/* Entry 2 is a command, and entry 3 replaces the voters n1 to n3 by n1 and n3. */
Test(commit, an_entry_may_be_committed_by_its_own_configuration) {
    begin_change(0, 0xa, 0);
    replicate(2, 1);
    append(1, 0);
    node(1)->log[3].members.voters = node(1)->status.members.voters = 0xa;
    store(1);
    commit(2);
    EXPECT("");
}

/* The voters change from n1 alone to n2 alone, and n2 shows both entries and their commit at once. */
Test(commit, an_outdated_configuration_does_not_end_the_count_of_copies) {
    const struct host_members joint = {.voters = 0x4, .outgoing = 0x2}, last = {.voters = 0x4};
    begin_change(HOST_TASKS | HOST_DEFERRED_STATUS, 0x2 | 0x4, 2);
    commit(2);
    node(1)->status.members = node(2)->status.members = (struct host_members){.voters = 0x2};
    for (node_id id = 1; id <= 2; id++) {
        append(id, 0);
        node(id)->log[3].members = node(id)->status.members;
        store(id);
    }
    commit(3);
    node(2)->status.is_deferred = true;
    for (uint64_t index = 4; index <= 5; index++) {
        for (node_id id = 1; id <= 2; id++) {
            append(id, 0);
            node(id)->log[index].members = node(id)->status.members = index == 4 ? joint : last;
            store(id);
        }
        if (index == 4) commit(4);
    }
    node(2)->status.is_deferred = false;
    node(2)->status.commit = 5;
    EVENT(2, NOTHING);
    EXPECT("");
}

Test(commit, a_finding_names_the_nodes_that_could_erase_the_entry) {
    for (uint64_t command = 0; command <= 1; command++) {
        begin_five(2);
        replicate(2, command);
        commit(1);
        EXPECT("commit-quorum/too-few-copies@never-stored");
        expect_election_of_n3_by_n3_to_n5(0);
    }
}

Test(commit, a_node_that_is_down_can_be_the_witness) {
    begin_at(2);
    elect(2);
    replicate(1, 1);
    crash(2, 0);
    crash(3, 0);
    commit(1);
    cr_assert(has_witness());
}

/* n1 and n2 have entry 1 in their memory, so only probes show that a power loss could erase it. */
Test(commit, an_ignored_rule_leaves_the_witness_on) {
    for (int is_synced = 0; is_synced <= 1; is_synced++) {
        declare(2);
        begin_ignoring(4, "commit-quorum/too-few-copies");
        elect(3);
        replicate(1, 1);
        append(2, 1);
        if (is_synced) store(2);
        else EVENT(2, SAVE);
        commit(1);
        EXPECT(is_synced ? "" : "committed-durability/electable-without-entry@not-synced");
    }
}

/* ---- reads ---- */

static void read_at(node_id id, const struct op *ops) {
    cr_assert(perform_with(
        (struct action){.type = ACTION_READ, .node = id, .u.request.command = command_of(1, 1)},
        ops));
}

Test(read_witness, half_of_the_voters_rule_out_another_leader) {
    for (uint32_t voters = 4; voters <= 5; voters++) {
        declare(2);
        begin(voters);
        elect(3);
        read_at(1, OPS(SEND(2)));
        RECEIVE(1, 2, SEND(1));
        RECEIVE(2, 1, SERVE);
        EXPECT(voters == 4 ? "" : "read-quorum/leader-not-confirmed@replies-missing");
    }
    expect_election_of_n3_by_n3_to_n5(0);
}

Test(read_witness, a_follower_and_its_leader_may_be_the_quorum) {
    begin_at(2);
    elect(3);
    read_at(2, OPS(SEND(1)));
    RECEIVE(2, 1, SEND(2));
    RECEIVE(1, 2, SERVE);
    EXPECT("");
}

Test(read_witness, replies_still_count_after_the_leader_has_stepped_down) {
    for (node_id last = 3; last <= 4; last++) {
        begin_five(2);
        read_at(2, OPS(SEND(1)));
        RECEIVE(2, 1, SEND(3), SEND(4));
        node(1)->status.role = HOST_FOLLOWER;
        EVENT(1, NOTHING);
        if (last == 4) RECEIVE(1, 4, SEND(1));
        if (last == 4) RECEIVE(4, 1, NOTHING);
        EVENT(1, SEND(2));
        RECEIVE(1, 2, SERVE);
        cr_assert_eq(outcome()[0] == 0, last == 4, "%s", outcome());
    }
}

/* The server learns of the later term from the answer of its former leader. */
Test(read_witness, replies_still_count_after_the_leader_has_entered_a_later_term) {
    for (node_id last = 3; last <= 4; last++) {
        begin_five(2);
        read_at(2, OPS(SEND(1)));
        RECEIVE(2, 1, SEND(3), SEND(4));
        node(1)->status.role = HOST_FOLLOWER;
        vote(1, 2, 0);
        store(1);
        if (last == 4) RECEIVE(1, 4, SEND(1));
        if (last == 4) RECEIVE(4, 1, NOTHING);
        EVENT(1, SEND(2));
        vote(2, 2, 0);
        RECEIVE(1, 2, SERVE);
        cr_assert_eq(outcome()[0] == 0, last == 4, "%s", outcome());
    }
}

/* ---- votes ---- */

Test(vote, a_leader_without_a_quorum_could_have_a_rival) {
    declare(2);
    begin(5);
    elect(2);
    expect_election_of_n3_by_n3_to_n5(1);
    declare(2);
    begin(4);
    elect(2);
    cr_assert_not(has_witness());
}

Test(vote, a_forgotten_vote_matters_if_the_winner_needed_it) {
    for (node_id voters = 2; voters <= 3; voters++) {
        begin_at(2);
        elect(voters);
        vote(2, 1, 0);
        store(2);
        EXPECT("vote-once/vote-forgotten");
        cr_assert_eq(has_witness(), voters == 2);
    }
}

Test(vote, only_the_durable_log_of_a_voter_counts) {
    for (int is_synced = 0; is_synced <= 1; is_synced++) {
        begin_at(2);
        elect(2);
        replicate(1, 1);
        append(2, 1);
        if (is_synced) store(2);
        else EVENT(2, NOTHING);
        if (is_synced) commit(1);
        vote(3, 2, 3);
        store(3);
        vote(2, 2, 3);
        EVENT(2, NOTHING);
        EXPECT(is_synced ? "leader-completeness/vote-for-stale-log" : "");
    }
    cr_assert(has_witness());
}

/* ---- elections by an applied configuration ---- */

/* n1 removes n3 and then n2. n2 has both entries, and has applied neither, or only the first. */
Test(election, a_node_must_not_ignore_two_changes) {
    for (int has_applied = 0; has_applied <= 1; has_applied++) {
        begin_change(HOST_MEMBERS_ON_APPLY, 0xe, 0);
        for (uint64_t voters = 0x6, index = 2; index <= 3; voters = 0x2, index++) {
            for (node_id id = 1; id <= 2; id++) {
                append(id, 0);
                node(id)->log[index].members.voters = voters;
                store(id);
            }
            if (index == 3) break;
            node(1)->status.members.voters = voters;
            commit(index);
        }
        node(2)->status.commit = 2;
        if (has_applied) node(2)->status.members.voters = 0x6;
        EVENT(2, NOTHING);
        EXPECT("");
        vote(2, 2, 2);
        store(2);
        EXPECT(has_applied ? "" : "configuration/election-before-apply");
    }
}

/* n1 removes n2 and n3, and adds them again. n2 has applied none of that, and so acts on the last one. */
Test(election, a_configuration_counts_at_its_last_occurrence) {
    static const uint64_t voters[] = {[2] = 0x6, [3] = 0x2, [4] = 0x6, [5] = 0xe};
    begin_change(HOST_MEMBERS_ON_APPLY, 0xe, 0);
    for (uint64_t index = 2; index <= 5; index++) {
        for (node_id id = 1; id <= 3; id++) {
            append(id, 0);
            node(id)->log[index].members.voters = voters[index];
            store(id);
        }
        node(1)->status.members.voters = voters[index];
        commit(index);
    }
    vote(2, 2, 2);
    store(2);
    EXPECT("");
}
