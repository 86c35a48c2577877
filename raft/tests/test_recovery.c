/* test_recovery.c - a node that has lost durable entries keeps its identity, but votes only when it
 * has all entries again that may be committed with its copy (recovery.c). */
#include <criterion/criterion.h>

#include "group.h"

/* Node 1 has followed node 3, the leader of term 2, with the log "1122". The last two entries are
 * lost. */
static void start_corrupted(struct node *n) {
    node_start(n, (struct start){.term = 2, .log = "1122"});
    node_lose(n, 2);
    assert_log(n, "11");
}

static bool grants(struct node *n, struct raft_message request) {
    enum raft_message_type reply = request.type == RAFT_VOTE ? RAFT_VOTE_REPLY : RAFT_PREVOTE_REPLY;
    node_receive(n, request);
    return sent_alone(n, reply, request.source)->message.accepted;
}

/* The reply to a message says whether the node votes; a heartbeat has no entries. */
static bool is_recovering_after(struct node *n, struct raft_message m) {
    node_receive(n, m);
    const struct raft_message *reply = &sent_alone(n, RAFT_APPEND_REPLY, m.source)->message;
    cr_assert_eq(reply->damages, n->raft.damages);
    cr_assert_eq(reply->is_recovering, n->raft.recovering != 0);
    return reply->is_recovering;
}

/* Whatever comes first, the first write holds the mark and cuts off what cannot be read. Until it
 * is durable, a restart finds the same corruption. */
Test(recovery, first_write_marks_and_cuts) {
    struct node n;
    for (int event = 0; event < 3; event++) {
        start_corrupted(&n);
        cr_assert_eq(n.effects.write, 0, "a start only sets a timer");
        if (event == 0) node_timeout(&n);
        if (event == 1) node_receive(&n, message_vote(2, 3, 9, 2));
        if (event == 2) node_receive(&n, message_append(3, 2, "1122", 3, 3));
        cr_assert(n.effects.save_vote);
        cr_assert_eq(n.effects.save_from, 3);
        cr_assert_eq(n.raft.recovering, 2);
        cr_assert_eq(n.raft.damages, 1);
        for (uint8_t i = 0; i < n.effects.message_count; i++)
            cr_assert_eq(n.effects.messages[i].after, n.effects.write);
        node_timeout(&n);
        cr_assert_eq(n.effects.write, 0, "once is enough");
    }
}

/* A crash may lose the write with the mark, and keep a later one that appends to the log. Until a
 * write is durable, all of them hold the mark. */
Test(recovery, mark_survives_torn_writes) {
    struct node n;
    start_corrupted(&n);
    for (raft_index index = 3; index <= 5; index++) {
        node_receive(&n, message_append(3, 2, "11222", index, index));
        cr_assert_eq(n.effects.write, index - 2);
        cr_assert_eq(n.effects.save_vote, index < 5);
        if (index == 4) node_saved(&n, 1);
    }
}

/* Not even the best candidate gets a vote or a pre-vote, and no timeout starts an election. A
 * restart changes nothing, and new corruption counts from the term at that time. */
Test(recovery, recovering_node_takes_no_part_in_elections) {
    struct node n;
    start_corrupted(&n);
    for (raft_term term = 3; term < 6; term++) {
        cr_assert_not(grants(&n, message_prevote(2, term, 9, 2)));
        cr_assert_not(grants(&n, message_vote(2, term, 9, 2)));
        node_timeout(&n);
        cr_assert_eq(n.raft.role, RAFT_FOLLOWER);
        cr_assert_not(n.effects.is_beyond_repair);
        node_restart(&n);
        cr_assert_eq(n.raft.recovering, 2);
    }
    node_lose(&n, 1);
    cr_assert_eq(n.raft.recovering, 5);
    cr_assert_eq(n.raft.damages, 2);
}

/* A durable entry of a later term proves that the node has all that came before. A commit index
 * does not: that of a new leader is old. */
Test(recovery, entry_of_later_term_ends_it) {
    struct node n;
    start_corrupted(&n);
    struct raft_message m = message_append(2, 3, "11223", 3, 4);
    m.commit = 4;
    cr_assert(is_recovering_after(&n, m));
    cr_assert_not(grants(&n, message_vote(3, 4, 9, 3)));
    cr_assert(is_recovering_after(&n, message_append(2, 4, "11223", 5, 5)));
    node_saved(&n, n.raft.written - 1);
    cr_assert_not(grants(&n, message_vote(3, 5, 9, 3)));
    node_save(&n);
    cr_assert(n.effects.save_vote);
    cr_assert(grants(&n, message_vote(3, 6, 9, 3)));
}

/* So does the snapshot of a later term. */
Test(recovery, snapshot_of_later_term_ends_it) {
    struct node n;
    for (raft_term term = 2; term <= 3; term++) {
        start_corrupted(&n);
        node_receive(&n, message_snapshot(2, 3, 6, term));
        node_receive(&n, message_snapshot(2, 3, 6, term));
        cr_assert_eq(n.raft.recovering, 2, "the snapshot is not durable yet");
        node_save(&n);
        cr_assert_eq(n.raft.recovering, term == 2 ? 2 : 0);
    }
}

/* The leader of term 2 may have committed entries with the copies that are lost. Its word counts
 * if it knows of the corruption, and has committed an entry of term 2, and the node durably has
 * all up to there. A leader of f9b74b4 never says that it knows. */
Test(recovery, leader_of_the_same_term_ends_it_with_three_conditions) {
    struct node n;
    for (unsigned missing = 0; missing < 4; missing++) {
        start_corrupted(&n);
        struct raft_message m = message_append(3, 2, "1122", 3, 3);
        node_receive(&n, m);
        node_save(&n);
        m.hint = missing == 1 ? 0 : 1;
        m.commit = missing == 2 ? 2 : missing == 3 ? 4 : 3;
        cr_assert_eq(is_recovering_after(&n, m), missing != 0, "%u", missing);
        cr_assert_eq(grants(&n, message_vote(2, 3, 9, 2)), missing == 0, "%u", missing);
    }
}

/* The leader takes back what a peer had acknowledged, and ignores acknowledgements that were sent
 * before the corruption, even if the peer was removed and added again in between. */
Test(recovery, leader_forgets_lost_copies) {
    struct node n;
    node_lead(&n, (struct start){0});
    node_propose(&n, 77);
    struct raft_message old = message_accepted(2, 1, 2), new = message_rejected(2, 1, 1, 0, 0);
    new.damages = 1;
    new.is_recovering = true;
    node_receive(&n, new);
    cr_assert_eq(n.raft.peers[2].match, 0);
    cr_assert_eq(sent_to(&n, RAFT_APPEND, 2)->message.hint, 1);
    cr_assert_eq(n.effects.lost_peer, 0, "the peer keeps its id");
    node_receive(&n, old);
    cr_assert_eq(n.raft.peers[2].match, 0);
    node_save(&n);
    cr_assert_eq(n.raft.commit, 1, "the leader's own copy is the only one");
    for (int is_member = 0; is_member < 2; is_member++) {
        node_change(&n, is_member ? ids("123") : ids("13"), 0);
        cr_assert_eq(n.effects.refusal, RAFT_ACCEPTED);
        node_agree(&n);
        node_receive(&n, old);
    }
    cr_assert_eq(n.raft.peers[2].match, 0);
}

/* With one of three nodes down, the other two commit as soon as the corrupted one has caught up, in
 * the same term. Then it may lead. */
static void lose_and_commit(struct group *c, uint32_t count) {
    group_start(c, 3, (struct start){.config.check_quorum = true});
    group_elect(c, 1);
    for (uint64_t i = 0; i < 3; i++) {
        group_propose(c, 1, 70 + i);
        group_settle(c);
    }
    raft_term term = c->nodes[1].raft.term;
    c->cut = ids("3");
    group_lose(c, 2, count);
    group_propose(c, 1, 80);
    group_run(c, 1, 3);
    group_assert_converged(c);
    cr_assert_eq(c->nodes[1].raft.term, term);
    cr_assert_eq(c->nodes[2].raft.recovering, 0);
    cr_assert_eq(c->reported, 0);
}

Test(recovery, leader_of_the_same_term_brings_the_node_back) {
    static struct group c;
    for (uint32_t count = 1; count <= 4; count++) lose_and_commit(&c, count);
    c.cut = ids("1");
    group_elect(&c, 2);
    group_assert_converged(&c);
}

/* A new leader starts with no numbers, and the first reply informs it: nothing is sent twice. */
Test(recovery, corruption_of_earlier_terms_costs_nothing) {
    struct node n;
    node_start(&n, (struct start){.term = 1, .log = "111"});
    node_elect(&n);
    struct raft_message m = message_accepted(2, 2, 3);
    m.damages = 7;
    node_receive(&n, m);
    cr_assert_eq(n.raft.peers[2].match, 3);
    cr_assert_eq(n.raft.peers[2].flow, RAFT_REPLICATE);
}

/* The leader waits with a transfer, and with a configuration that could elect nobody, until the
 * peer says that it votes again. */
Test(recovery, nothing_may_depend_on_a_recovering_peer) {
    struct node n;
    node_lead(&n, (struct start){0});
    struct raft_message m = message_accepted(2, 1, 1);
    m.damages = 1;
    for (int is_recovering = 1; is_recovering >= 0; is_recovering--) {
        enum raft_refusal refusal = is_recovering ? RAFT_NOT_READY : RAFT_ACCEPTED;
        m.is_recovering = (uint8_t)is_recovering;
        node_receive(&n, m);
        node_transfer(&n, 2);
        cr_assert_eq(n.effects.refusal, refusal);
        cr_assert_eq(sent_count(&n, RAFT_TIMEOUT_NOW, 2), !is_recovering);
        for (int i = 0; i < 3; i++) node_timeout(&n); /* The transfer is given up. */
        node_change(&n, ids("12"), 0);
        cr_assert_eq(n.effects.refusal, refusal);
    }
}

/* A leader that removes itself transfers leadership to a peer that can win. */
Test(recovery, removed_leader_passes_over_recovering_peers) {
    struct node n;
    node_lead(&n, (struct start){.voter_count = 4});
    node_change(&n, ids("234"), 0);
    cr_assert_eq(n.effects.refusal, RAFT_ACCEPTED);
    node_save(&n);
    struct raft_message m = message_accepted(2, 1, 2);
    m.is_recovering = true;
    node_receive(&n, m);
    node_receive(&n, message_accepted(4, 1, 2));
    cr_assert_eq(n.raft.role, RAFT_FOLLOWER);
    cr_assert_eq(sent_count(&n, RAFT_TIMEOUT_NOW, 2), 0);
    cr_assert_eq(sent_count(&n, RAFT_TIMEOUT_NOW, 4), 1);
}

/* Nobody can bring the entries of a single voter back. It says so, and does not lead. */
Test(recovery, single_voter_stops_and_says_so) {
    struct node n;
    node_lead(&n, (struct start){.voter_count = 1});
    node_restart(&n);
    node_timeout(&n);
    cr_assert_not(n.effects.is_beyond_repair);
    node_lose(&n, 1);
    for (int i = 0; i < 3; i++) {
        node_timeout(&n);
        cr_assert(n.effects.is_beyond_repair);
        cr_assert_eq(n.raft.role, RAFT_FOLLOWER);
    }
}
