/* test_hung_disk.c - a leader whose disk hangs steps down (D 6.2), since its messages, which do not
 * wait for the disk, would make the others stick to a node that can serve no client. */
#include <criterion/criterion.h>

#include "group.h"

enum { PATIENCE = 3 };
static const struct raft_config checking = {.check_quorum = true, .patience = PATIENCE};

/* Heartbeats between two checks of the quorum; the first check may come at any heartbeat. */
static void elapse(struct node *n) {
    for (int i = 0; i < PATIENCE && n->raft.role == RAFT_LEADER; i++) {
        if (n->raft.config.check_quorum) node_answer(n, 2, n->raft.round);
        node_timeout(n);
    }
}

/* A leader of three nodes, of which node 2 answers, with one write pending at the first check. */
static void start_hung(struct node *n, struct raft_config config) {
    node_lead(n, (struct start){.config = config});
    node_propose(n, 77);
    elapse(n);
    cr_assert_eq(n->raft.role, RAFT_LEADER, "the write may have begun just before");
    cr_assert_eq(n->raft.written, n->raft.durable + 1);
}

/* "A leader in Raft steps down if an election timeout elapses without a successful round of
 * heartbeats to a majority". A leader for which no write became durable in an election timeout
 * steps down, too, in its own term; it sends nothing and takes part in the next election. */
Test(section_D_6_2, leader_with_a_hung_disk_steps_down) {
    struct node n;
    start_hung(&n, checking);
    elapse(&n);
    cr_assert_eq(n.raft.role, RAFT_FOLLOWER);
    cr_assert_eq(n.raft.term, 1);
    cr_assert_eq(n.raft.leader, 0);
    cr_assert_eq(n.effects.timer, RAFT_TIMER_ELECTION);
    cr_assert_eq(n.effects.message_count, 0);
    node_receive(&n, message_vote(3, 2, 2, 1));
    const struct raft_outgoing *vote = sent_alone(&n, RAFT_VOTE_REPLY, 3);
    cr_assert(vote->message.accepted);
    cr_assert_eq(vote->after, n.raft.written, "it is not promised before it is durable");
}

/* Newer writes, and commands that the others commit, do not count: the disk completes nothing. */
Test(section_D_6_2, pending_writes_do_not_keep_the_leader) {
    struct node n;
    start_hung(&n, checking);
    for (int i = 0; i < PATIENCE && n.raft.role == RAFT_LEADER; i++) {
        node_propose(&n, 78);
        struct raft_message m = message_accepted(2, 1, n.raft.last);
        node_receive(&n, m);
        m.source = 3;
        node_receive(&n, m);
        cr_assert_eq(n.raft.commit, n.raft.last);
        node_timeout(&n);
    }
    cr_assert_eq(n.raft.role, RAFT_FOLLOWER);
}

/* Without check_quorum the leader leads on. */
Test(section_D_6_2, leader_with_a_hung_disk_stays_without_the_check) {
    struct node n;
    struct raft_config config = {.patience = PATIENCE};
    start_hung(&n, config);
    for (int i = 0; i < 10; i++) elapse(&n);
    cr_assert_eq(n.raft.role, RAFT_LEADER);
}

/* A slow disk completes one write an election timeout, and more are always pending. */
Test(section_D_6_2, leader_with_a_slow_disk_stays) {
    struct node n;
    start_hung(&n, checking);
    node_propose(&n, 78);
    node_receive(&n, message_accepted(2, 1, n.raft.last));
    for (int i = 0; i < 8; i++) {
        node_saved(&n, n.raft.durable + 1);
        node_propose(&n, 79);
        node_receive(&n, message_accepted(2, 1, n.raft.last));
        cr_assert_eq(n.raft.written, n.raft.durable + 2);
        elapse(&n);
        cr_assert_eq(n.raft.role, RAFT_LEADER, "timeout %d", i);
    }
}

/* A disk that has nothing to write does not hang. */
Test(section_D_6_2, leader_without_a_pending_write_stays) {
    struct node n;
    start_hung(&n, checking);
    node_save(&n);
    for (int i = 0; i < 10; i++) elapse(&n);
    cr_assert_eq(n.raft.role, RAFT_LEADER);
    node_propose(&n, 78);
    elapse(&n);
    cr_assert_eq(n.raft.role, RAFT_LEADER, "an election timeout has not elapsed yet");
    elapse(&n);
    cr_assert_eq(n.raft.role, RAFT_FOLLOWER);
}

/* Neither a timeout nor a TimeoutNow makes the node a candidate, with or without pre-vote, while
 * the write that hung is pending; then both do. A restart forgets the pending write. */
Test(hung_disk, node_does_not_campaign_before_a_write_is_durable) {
    for (int i = 0; i < 8; i++) {
        bool is_transfer = i & 1, is_restart = i & 4;
        struct raft_config config = checking;
        config.pre_vote = i & 2;
        struct node n;
        start_hung(&n, config);
        elapse(&n);
        for (int k = 0; k < 3; k++) {
            node_timeout(&n);
            cr_assert_eq(n.raft.role, RAFT_FOLLOWER);
            cr_assert_eq(n.effects.message_count, 0);
            cr_assert_eq(n.effects.timer, RAFT_TIMER_ELECTION);
        }
        struct raft_message timeout_now = {.type = RAFT_TIMEOUT_NOW, .source = 2, .term = 2};
        node_receive(&n, message_append(2, 2, "11", 3, 2));
        cr_assert_eq(n.raft.term, 2);
        node_receive(&n, timeout_now);
        cr_assert_eq(n.raft.role, RAFT_FOLLOWER);
        if (is_restart) node_restart(&n);
        else node_saved(&n, n.raft.durable + 1);
        if (is_transfer) node_receive(&n, timeout_now);
        else node_timeout(&n);
        cr_assert_neq(n.raft.role, RAFT_FOLLOWER);
    }
}

/* ---- the outage ---- */

static bool propose(struct group *c, raft_id id) {
    group_propose(c, id, 77);
    bool is_accepted = c->refusal == RAFT_ACCEPTED;
    group_settle(c);
    return is_accepted;
}

/* An election timeout passes: the heartbeats of the leader or, without one, the timers of all nodes
 * in turn, until one leads. */
static void pass_timeout(struct group *c) {
    raft_id leader = group_leader(c);
    if (leader != 0) group_run(c, leader, PATIENCE);
    for (raft_id id = 1; id <= c->node_count && group_leader(c) == 0; id++) group_run(c, id, 1);
}

/* Clients propose `count` commands to the newest leader; the result says how many were accepted.
 * All nodes compact their logs as often as they can. */
static unsigned serve(struct group *c, unsigned count) {
    unsigned accepted = 0;
    for (unsigned i = 0; i < count; i++) {
        raft_id leader = group_leader(c);
        accepted += leader != 0 && propose(c, leader);
        for (raft_id id = 1; id <= c->node_count; id++) group_compact(c, id);
        if (i % 4 == 3) pass_timeout(c);
    }
    return accepted;
}

/* The leader's disk hangs while as many commands arrive as fill four logs. The followers commit
 * them; the leader cannot compact its log, which would stay full forever. Another node is elected
 * and serves the clients; the first one catches up when its disk works again, and may be elected
 * again. */
Test(hung_disk, cluster_outlives_the_disk_of_its_leader) {
    for (raft_id count = 3; count <= 5; count++) {
        static struct group c;
        struct raft_config config = {.check_quorum = true, .pre_vote = true, .patience = PATIENCE};
        group_start(&c, count, (struct start){.config = config});
        group_elect(&c, 1);
        c.hung = ids("1");
        serve(&c, 4 * RAFT_LOG_MAX);
        cr_assert_eq(serve(&c, RAFT_LOG_MAX), RAFT_LOG_MAX, "every command is accepted");
        cr_assert_neq(group_leader(&c), 1);
        raft_index commit = c.nodes[group_leader(&c)].raft.commit;
        cr_assert_gt(commit, 4 * RAFT_LOG_MAX);
        c.hung = 0;
        serve(&c, RAFT_LOG_MAX);
        group_run(&c, group_leader(&c), 2 * PATIENCE);
        group_assert_converged(&c);
        group_elect(&c, 1);
    }
}
