/* test_deadlock.c - deadlocks that others fell into, and that pre-vote (D 9.6), the leader's check
 * (D 6.2) and changes (D 4) must not run into, or must resolve. */
#include <criterion/criterion.h>

#include "group.h"

static const struct raft_config guarded = {.pre_vote = true, .check_quorum = true};

/* Lets the timers of these nodes run out, one after the other, a few times at most, until one
 * leads. */
static raft_id elect_one_of(struct group *c, const char *nodes) {
    for (int i = 0; i < 4; i++) {
        for (const char *id = nodes; *id != '\0'; id++) {
            group_run(c, (raft_id)(*id - '0'), 1);
            raft_id leader = group_leader(c);
            if (leader != 0 && ids(nodes) >> leader & 1) return leader;
        }
    }
    return 0;
}

/* A node returns with a higher term after a partition. It does not accept the leader, and gets no
 * votes from the followers of the leader. Its term must still reach them. */
Test(deadlocks, rejoining_node_with_a_higher_term) {
    static struct group c;
    group_start(&c, 3, (struct start){.config = guarded});
    group_elect(&c, 1);
    c.cut = ids("3");
    group_propose(&c, 1, 77);
    group_run(&c, 1, 1);
    group_replace(&c, 3, (struct start){.config = guarded, .term = 9});
    c.cut = 0;
    group_run(&c, 3, 1);
    cr_assert_eq(group_leader(&c), 1, "its log is too old");
    group_run(&c, 1, 1);
    raft_id leader = elect_one_of(&c, "123");
    cr_assert(leader == 1 || leader == 2);
    cr_assert_gt(c.nodes[leader].raft.term, 9);
    group_run(&c, leader, 2);
    group_assert_converged(&c);
}

/* One of three nodes is down, one is ahead by its term, the third by its log: each of the two would
 * refuse the other. The test tries all pairs of terms and logs. */
Test(deadlocks, one_ahead_by_term_the_other_by_log) {
    static const char *const logs[] = {"", "1", "11", "12", "113", "122", "14"};
    enum { LOGS = sizeof logs / sizeof logs[0] };
    for (unsigned i = 0; i < LOGS * LOGS * 4 * 4; i++) {
        static struct group c;
        group_start(&c, 3, (struct start){.config = guarded});
        c.cut = ids("3");
        struct start a = {.config = guarded, .term = 4 + i % 4, .log = logs[i / 16 % LOGS]};
        struct start b = {.config = guarded, .term = 4 + i / 4 % 4, .log = logs[i / 16 / LOGS]};
        group_replace(&c, 1, a);
        group_replace(&c, 2, b);
        raft_id leader = elect_one_of(&c, "12");
        cr_assert_neq(leader, 0, "case %u", i);
        group_run(&c, leader, 2);
        group_assert_converged(&c);
    }
}

/* Five nodes: E is down, the leader D is linked to B alone, A, B and C are connected. Without its
 * check D would make B stick to it forever, and A and C would be two of five (Howard, Cloudflare 2020).
 */
Test(deadlocks, partial_partition_that_lasts) {
    enum { A = 1, B, C, D, E };
    static struct group c;
    group_start(&c, 5, (struct start){.config = guarded});
    group_elect(&c, D);
    c.cut = ids("5");
    group_link(&c, D, A, false);
    group_link(&c, D, C, false);
    group_propose(&c, D, 77);
    raft_index commit = c.nodes[D].raft.commit;
    for (int i = 0; i < 6; i++) { /* While D leads, its heartbeats come first. */
        group_run(&c, D, 1);
        group_run(&c, A, i % 3 == 2);
        group_run(&c, C, i % 3 == 2);
    }
    cr_assert_neq(c.nodes[D].raft.role, RAFT_LEADER);
    raft_id leader = elect_one_of(&c, "123");
    cr_assert_neq(leader, 0);
    group_propose(&c, leader, 78);
    group_run(&c, leader, 2);
    cr_assert_gt(c.nodes[leader].raft.commit, commit);
    group_run(&c, D, 3);
    group_run(&c, leader, 1);
    cr_assert_eq(c.nodes[leader].raft.role, RAFT_LEADER, "D does not get it back");
}

/* The same without the leader's check is a hang, as raft.h says: with pre-vote alone nothing moves,
 * however often the timers of A and C run out. Without pre-vote, a higher term deposes D. */
Test(deadlocks, partial_partition_hangs_with_pre_vote_alone) {
    enum { A = 1, B, C, D, E };
    for (int pre_vote = 0; pre_vote <= 1; pre_vote++) {
        static struct group c;
        group_start(&c, 5, (struct start){.config.pre_vote = pre_vote});
        group_elect(&c, D);
        c.cut = ids("5");
        group_link(&c, D, A, false);
        group_link(&c, D, C, false);
        group_propose(&c, D, 77);
        raft_term term = c.nodes[D].raft.term;
        raft_index commit = c.nodes[D].raft.commit;
        for (int i = 0; i < 30; i++) {
            group_run(&c, D, 3);
            group_run(&c, A, 1);
            group_run(&c, C, 1);
        }
        cr_assert_eq(c.nodes[D].raft.role == RAFT_LEADER, pre_vote);
        cr_assert_eq(c.nodes[B].raft.term == term, pre_vote);
        if (pre_vote) cr_assert_eq(c.nodes[D].raft.commit, commit);
        if (pre_vote) continue;
        raft_id leader = elect_one_of(&c, "123");
        cr_assert_neq(leader, 0);
        group_run(&c, leader, 2);
        cr_assert_gt(c.nodes[leader].raft.commit, commit);
    }
}

/* The leader is cut off one way: its messages arrive, but none reaches it. It must not block the
 * others forever (6, D 6.2). */
Test(deadlocks, leader_that_hears_nobody) {
    static struct group c;
    group_start(&c, 3, (struct start){.config = guarded});
    group_elect(&c, 1);
    c.lost[2] = c.lost[3] = ids("1");
    for (int i = 0; i < 6; i++) group_run(&c, 1, 1);
    cr_assert_neq(c.nodes[1].raft.role, RAFT_LEADER);
    raft_id leader = elect_one_of(&c, "23");
    cr_assert_neq(leader, 0);
    group_propose(&c, leader, 77);
    group_run(&c, leader, 2);
    cr_assert_eq(c.nodes[leader].raft.commit, c.nodes[leader].raft.last);
}

/* A learner blocks an election: A has appended the learner's promotion and needs its vote, but the
 * learner has the no-op of B, which is down. No other node can win, so the learner must lead for a
 * while. */
Test(deadlocks, learner_with_the_best_log) {
    enum { A = 1, B, C, LEARNER };
    for (int is_guarded = 0; is_guarded <= 1; is_guarded++) {
        static struct group c;
        struct start s = {.members = {ids("123"), 0, ids("4")}};
        if (is_guarded) s.config = guarded;
        group_start(&c, 4, s);
        struct start a = s, b = s, learner = s;
        a.term = 2, a.log = "1a", a.changes[0] = (struct raft_members){ids("1234"), 0, 0};
        b.term = 3, b.vote = B, b.log = "1";
        learner.term = 3, learner.log = "13";
        group_replace(&c, A, a);
        group_replace(&c, C, b);
        group_replace(&c, LEARNER, learner);
        c.cut = ids("2");
        group_run(&c, LEARNER, 2);
        cr_assert_eq(c.nodes[LEARNER].raft.term, 3, "nobody has asked it");
        for (int i = 0; i < 2; i++) {
            group_run(&c, C, 1);
            group_run(&c, A, 1);
        }
        cr_assert_eq(group_leader(&c), 0, "neither can win");
        group_run(&c, LEARNER, 1);
        cr_assert_neq(c.nodes[LEARNER].raft.role, RAFT_LEADER, "it has led until the others can");
        cr_assert_gt(c.nodes[LEARNER].raft.commit, 2);
        raft_id leader = elect_one_of(&c, "13");
        cr_assert_neq(leader, 0);
        group_run(&c, leader, 2);
        group_assert_converged(&c);
        assert_members(&c.nodes[A].raft.members, "123", "", "4");
    }
}
