/* test_joining.c - nodes that join and leave (D 4.2, D 4.4), rule by rule.
 *
 *     D 4.2.1  learners get the log and count for nothing
 *     D 4.2.2  a leader that is removed leads until that is committed, and does not count itself
 *              nodes vote for, and obey, those whom they do not know
 *     D 4.4    a new node catches up by the log or by a snapshot */
#include <criterion/criterion.h>

#include "group.h"

/* ---- D 4.2.1: learners ---- */

/* Learners receive the log, but neither their copies nor their votes count; they start no election
 * unless they block others. */
Test(section_D_4_2_1, learners_count_for_nothing) {
    struct raft_members members = {ids("123"), 0, ids("45")};
    struct node n;
    node_start(&n, (struct start){.members = members, .term = 1});
    node_campaign(&n);
    for (raft_id id = 4; id <= 5; id++) {
        node_receive(&n, message_grant(id, 2));
        cr_assert_eq(n.raft.role, RAFT_CANDIDATE);
    }
    node_receive(&n, message_grant(2, 2));
    cr_assert_eq(n.raft.role, RAFT_LEADER);
    for (raft_id id = 2; id <= 5; id++) sent_to(&n, RAFT_APPEND, id);
    node_save(&n);
    for (raft_id id = 4; id <= 5; id++) node_receive(&n, message_accepted(id, 2, 1));
    cr_assert_eq(n.raft.commit, 0);
    node_receive(&n, message_accepted(3, 2, 1));
    cr_assert_eq(n.raft.commit, 1);
    node_start(&n, (struct start){.config.self = 4, .members = members, .term = 1});
    node_timeout(&n);
    cr_assert_eq(n.raft.role, RAFT_FOLLOWER);
    cr_assert_eq(n.effects.message_count, 0);
    cr_assert_eq(n.effects.timer, RAFT_TIMER_ELECTION);
}

/* A learner is promoted when it has caught up; a voter is demoted and keeps its log. The leader
 * continues to send from the same index. */
Test(section_D_4_2_1, promotion_and_demotion) {
    struct node n;
    node_lead(&n, (struct start){.members = {ids("123"), 0, ids("4")}});
    cr_assert_eq(n.raft.peers[4].match, 1);
    node_change(&n, ids("1234"), 0);
    cr_assert_eq(n.effects.refusal, RAFT_ACCEPTED);
    assert_members(&n.raft.members, "1234", "", "");
    cr_assert_eq(n.raft.peers[4].match, 1, "what is known of it stays");
    node_agree(&n);
    node_change(&n, ids("134"), ids("2"));
    assert_members(&n.raft.members, "134", "", "2");
    cr_assert_eq(n.raft.peers[2].match, 2);
    node_save(&n);
    node_receive(&n, message_accepted(2, 1, 3));
    cr_assert_eq(n.raft.commit, 2, "it has no say any more");
    node_receive(&n, message_accepted(4, 1, 3));
    cr_assert_eq(n.raft.commit, 3);
}

/* A leader that becomes a learner steps down like one that is removed. */
Test(section_D_4_2_1, leader_may_be_demoted) {
    struct node n;
    node_lead(&n, (struct start){0});
    node_change(&n, ids("23"), ids("1"));
    node_save(&n);
    node_receive(&n, message_accepted(2, 1, 2));
    cr_assert_eq(n.raft.role, RAFT_LEADER);
    node_receive(&n, message_accepted(3, 1, 2));
    cr_assert_eq(n.raft.role, RAFT_FOLLOWER);
    node_timeout(&n);
    cr_assert_eq(n.raft.role, RAFT_FOLLOWER, "it has no vote");
}

/* ---- D 4.2.2: removal of the leader ---- */

/* "It replicates log entries but does not count itself in majorities": a leader that is removed
 * leads until the entry is committed, sends the commit index to the others, and steps down. */
Test(section_D_4_2_2, removed_leader_leads_until_it_is_committed) {
    struct node n;
    node_lead(&n, (struct start){.voter_count = 4});
    node_change(&n, ids("234"), 0);
    cr_assert_eq(n.effects.refusal, RAFT_ACCEPTED);
    node_save(&n);
    node_receive(&n, message_accepted(2, 1, 2));
    cr_assert_eq(n.raft.commit, 1, "with its own copy it would be committed");
    node_propose(&n, 77);
    if (RAFT_TAIL_MAX > 1) cr_assert_eq(n.effects.refusal, RAFT_ACCEPTED, "it leads still");
    node_save(&n);
    node_timeout(&n);
    cr_assert_eq(n.raft.role, RAFT_LEADER);
    node_receive(&n, message_accepted(3, 1, 2));
    cr_assert_eq(n.raft.commit, 2);
    cr_assert_eq(n.raft.role, RAFT_FOLLOWER);
    cr_assert_eq(n.raft.leader, 0);
    cr_assert_eq(n.effects.timer, RAFT_TIMER_ELECTION);
    cr_assert_eq(n.effects.answer_from, 2);
    for (raft_id peer = 2; peer <= 4; peer++)
        cr_assert_eq(sent_nth(&n, RAFT_APPEND, peer, 0)->message.commit, 2, "node %u", peer);
}

/* A leader that is removed transfers leadership (D 3.10) to a voter that has the longest log. */
Test(section_D_4_2_2, removed_leader_hands_over) {
    for (raft_id best = 2; best <= 4; best++) {
        struct node n;
        node_lead(&n, (struct start){.voter_count = 4});
        node_change(&n, ids("234"), 0);
        node_propose(&n, 77);
        node_save(&n);
        node_receive(&n, message_accepted(best, 1, 3));
        cr_assert_eq(n.raft.role, RAFT_LEADER);
        node_receive(&n, message_accepted(best == 3 ? 2 : 3, 1, 2));
        cr_assert_eq(n.raft.role, RAFT_FOLLOWER);
        for (raft_id peer = 2; peer <= 4; peer++)
            cr_assert_eq(sent_count(&n, RAFT_TIMEOUT_NOW, peer), peer == best, "node %u", peer);
    }
}

/* A removed leader refuses commands, and starts an election only after it has refused a vote. */
Test(section_D_4_2_2, removed_leader_stays_out) {
    static struct group c;
    group_start(&c, 3, (struct start){0});
    group_run(&c, 1, 2);
    group_change(&c, 1, "23", "");
    group_settle(&c);
    cr_assert_eq(group_leader(&c), 2, "it has handed over");
    for (raft_id id = 2; id <= 3; id++) cr_assert_geq(c.nodes[id].raft.commit, 2, "they know");
    group_run(&c, 1, 3);
    cr_assert_eq(c.nodes[1].raft.term, 1);
    group_propose(&c, 1, 77);
    cr_assert_eq(c.refusal, RAFT_NOT_LEADER);
    group_run(&c, 2, 1);
    cr_assert_eq(group_leader(&c), 2);
    group_propose(&c, 2, 77);
    group_run(&c, 2, 2);
    c.cut = ids("1");
    group_assert_converged(&c);
}

/* Two nodes: the leader has appended its own removal, and restarts. The other one does not have
 * that entry: its log is behind, and it cannot win. The first one must start an election, win by
 * the vote of the other, and finish its removal. */
Test(section_D_4_2_2, server_that_appended_its_own_removal_may_finish_it) {
    for (int pre_vote = 0; pre_vote <= 1; pre_vote++) {
        static struct group c;
        struct raft_config config = {.pre_vote = pre_vote, .check_quorum = pre_vote};
        group_start(&c, 2, (struct start){.config = config});
        group_elect(&c, 1);
        c.cut = ids("2");
        group_change(&c, 1, "2", "");
        group_settle(&c);
        c.cut = 0;
        group_restart(&c, 1);
        group_run(&c, 2, 2);
        cr_assert_eq(group_leader(&c), 0, "it cannot win");
        group_run(&c, 1, 2);
        cr_assert_eq(c.nodes[2].raft.commit, c.nodes[2].raft.last);
        assert_members(&c.nodes[2].raft.members, "2", "", "");
        cr_assert_neq(c.nodes[1].raft.role, RAFT_LEADER, "it is out");
        group_run(&c, 2, 2);
        cr_assert_eq(group_leader(&c), 2);
        group_run(&c, 1, 2);
        cr_assert_neq(c.nodes[1].raft.role, RAFT_LEADER);
    }
}

/* The vote of a removed node does not count in its own configuration: it needs the votes of others.
 */
Test(section_D_4_2_2, server_that_appended_its_own_removal_does_not_count_itself) {
    struct node n;
    struct raft_members without = {ids("23"), 0, 0};
    node_start(&n, (struct start){.term = 1, .log = "1a", .changes = {without}});
    node_campaign(&n);
    node_receive(&n, message_grant(2, 2));
    cr_assert_eq(n.raft.role, RAFT_CANDIDATE);
    node_receive(&n, message_grant(3, 2));
    cr_assert_eq(n.raft.role, RAFT_LEADER);
}

/* A non-voter starts one election for each refused vote, and none if a leader was heard from since.
 */
Test(section_D_4_2_2, server_without_a_vote_stands_only_when_it_is_needed) {
    struct raft_message asks[] = {message_vote(2, 3, 1, 1), message_prevote(2, 3, 1, 1)};
    for (unsigned i = 0; i < 2; i++) {
        struct node n;
        node_start(&n, (struct start){.members = {ids("23"), 0, ids("1")}, .term = 3, .log = "12"});
        node_timeout(&n);
        cr_assert_eq(n.effects.message_count, 0);
        node_receive(&n, asks[i]);
        node_timeout(&n);
        sent_to(&n, RAFT_PREVOTE, 2);
        node_receive(&n, message_pregrant(2, 3));
        cr_assert_eq(n.raft.term, 3, "it does not count itself");
        node_receive(&n, message_pregrant(3, 3));
        cr_assert_eq(n.raft.term, 4);
        sent_to(&n, RAFT_VOTE, 3);
        node_timeout(&n);
        cr_assert_eq(n.effects.message_count, 0, "once");
        node_receive(&n, message_vote(2, 5, 1, 1));
        node_receive(&n, message_append(3, 5, "12", 3, 2));
        node_timeout(&n);
        cr_assert_eq(n.effects.message_count, 0, "there is a leader");
        node_receive(&n, message_vote(2, 6, 2, 2));
        cr_assert(sent_alone(&n, RAFT_VOTE_REPLY, 2)->message.accepted);
        node_timeout(&n);
        cr_assert_eq(n.effects.message_count, 0, "that log is as good");
    }
}

/* Only a removed node can hear from one with an outdated configuration. Whatever its options, the
 * removed node does not carry the term of the outdated one to the others. */
Test(section_D_4_2_3, removed_server_does_not_disrupt_for_another) {
    for (unsigned i = 0; i < 4; i++) {
        static struct group c;
        struct raft_config config = {.pre_vote = i & 1, .check_quorum = i >> 1};
        group_start(&c, 4, (struct start){.voter_count = 4, .config = config});
        group_elect(&c, 1);
        c.cut = ids("4");
        group_change(&c, 1, "234", "");
        group_settle(&c);
        c.cut = 0;
        group_link(&c, 4, 2, false);
        group_link(&c, 4, 3, false);
        cr_assert_eq(group_leader(&c), 2, "node 1 has handed over");
        raft_term term = c.nodes[2].raft.term;
        for (int k = 0; k < 10; k++) {
            group_run(&c, 4, 1);
            group_run(&c, 2, 1);
            group_run(&c, 1, 1);
        }
        cr_assert_eq(group_leader(&c), 2);
        cr_assert_eq(c.nodes[2].raft.term, term, "case %u", i);
    }
}

/* ---- D 4.2.2: nodes that do not know each other ---- */

/* "A server accepts AppendEntries requests from a leader that is not part of the server's latest
 * configuration", since otherwise a new node could never be added, "and grants its vote to a
 * candidate that is not". */
Test(section_D_4_2_2, unknown_leaders_and_candidates_are_obeyed) {
    struct node n;
    node_start(&n, (struct start){.term = 1, .log = "1"});
    node_receive(&n, message_append(9, 2, "12", 2, 2));
    cr_assert(sent_alone(&n, RAFT_APPEND_REPLY, 9)->message.accepted);
    cr_assert_eq(n.raft.leader, 9);
    node_receive(&n, message_vote(8, 3, 2, 2));
    cr_assert(sent_alone(&n, RAFT_VOTE_REPLY, 8)->message.accepted);
    cr_assert_eq(n.raft.vote, 8);
    node_receive(&n, message_prevote(7, 3, 2, 2));
    cr_assert(sent_alone(&n, RAFT_PREVOTE_REPLY, 7)->message.accepted);
}

/* A node whose own promotion has not reached it must vote nevertheless: with two nodes, a third
 * one being added, and one of them down, no other vote completes the quorum. */
Test(section_D_4_2_2, server_votes_though_it_does_not_know_that_it_may) {
    static struct group c;
    group_start(&c, 3, (struct start){.voter_count = 2});
    group_run(&c, 1, 2);
    c.cut = ids("3");
    group_change(&c, 1, "123", "");
    group_settle(&c);
    cr_assert_eq(c.nodes[2].raft.last, 2);
    cr_assert_eq(c.nodes[3].raft.last, 0);
    c.cut = ids("1");
    group_run(&c, 2, 2);
    cr_assert_eq(group_leader(&c), 2);
    group_run(&c, 2, 2);
    group_assert_converged(&c);
}

/* A node without members waits: it starts no election and does not compact, since a node that
 * installed its snapshot would know no members. */
Test(section_D_4_2_2, server_that_joins_waits) {
    static const struct raft_config configs[] = {{0}, {.pre_vote = true, .check_quorum = true}};
    for (size_t i = 0; i < sizeof configs / sizeof configs[0]; i++) {
        struct node n;
        node_start(&n, (struct start){.config = configs[i], .joins = true});
        for (int k = 0; k < 3; k++) {
            node_timeout(&n);
            cr_assert_eq(n.raft.role, RAFT_FOLLOWER);
            cr_assert_eq(n.effects.message_count, 0);
            cr_assert_eq(n.effects.timer, RAFT_TIMER_ELECTION);
        }
        struct raft_message m = message_append(2, 1, "11", 1, 2);
        m.commit = 2;
        node_receive(&n, m);
        node_save(&n);
        cr_assert_eq(n.raft.commit, 2);
        node_compact(&n, 2);
        assert_no_effects(&n);
        m = message_append(2, 1, "111", 3, 3);
        m.entries[0] = (struct raft_entry){.term = 1, .type = RAFT_MEMBERS};
        m.entries[0].members.voters = ids("12");
        node_receive(&n, m);
        node_compact(&n, 2);
        assert_no_effects(&n);
    }
}

/* ---- D 4.4: new nodes ---- */

/* An empty node is added and catches up by the log if that reaches back far enough, by a snapshot
 * otherwise. */
Test(section_D_4_4, new_server_catches_up) {
    for (int compacts = 0; compacts <= 1; compacts++) {
        static struct group c;
        group_start(&c, 4, (struct start){.voter_count = 3, .config.chunk_max = 30});
        group_run(&c, 1, 1);
        for (uint64_t command = 1; command <= 6; command++) {
            group_propose(&c, 1, command);
            group_run(&c, 1, 1);
        }
        if (compacts) group_compact(&c, 1);
        group_change(&c, 1, "123", "4");
        group_settle(&c);
        group_run(&c, 1, 2);
        group_assert_converged(&c);
        cr_assert_eq(c.chunk_count, compacts ? 4 : 0);
        group_change(&c, 1, "1234", "");
        cr_assert_eq(c.refusal, RAFT_ACCEPTED);
        group_run(&c, 1, 2);
        group_assert_converged(&c);
        for (raft_id id = 1; id <= 4; id++)
            assert_members(&c.nodes[id].raft.members, "1234", "", "");
    }
}

/* A node that was removed is added again: the leader has forgotten its progress, since the node
 * may have lost everything. */
Test(section_D_4_4, server_is_added_again) {
    static struct group c;
    group_start(&c, 3, (struct start){0});
    group_run(&c, 1, 2);
    group_change(&c, 1, "12", "");
    group_settle(&c);
    group_propose(&c, 1, 77);
    group_settle(&c);
    group_change(&c, 1, "12", "3");
    cr_assert_eq(c.nodes[1].raft.peers[3].match, 0);
    cr_assert_eq(c.nodes[1].raft.peers[3].flow, RAFT_PROBE);
    group_run(&c, 1, 2);
    group_change(&c, 1, "123", "");
    group_run(&c, 1, 2);
    group_assert_converged(&c);
    assert_members(&c.nodes[3].raft.members, "123", "", "");
}
