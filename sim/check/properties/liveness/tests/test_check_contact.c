/* test_check_contact.c - signs of life between a leader and its followers (variants.h). */
#include <criterion/criterion.h>

#include "check/rules/tests/variants.h"

TestSuite(contact, .init = open_world, .fini = close_world);

enum { TIMER_WAS_RESET, EARLY_ELECTION, EARLY_PRE_VOTE };
/* n2 answers a message of n1, which leads term 1, and then starts an election. */
static void run_follower(struct world *w, uint32_t variant) {
    elects(w, 1, 1, three(1, 2, 3));
    promises_append(w, 2, 0, 0, 0); /* The answer. */
    if (variant != TIMER_WAS_RESET) scripts[2].effects.timer = NODE_TIMER_KEEP;
    hears_leader(w, 2, 1, 1);
    scripts[2].view.role = variant == EARLY_PRE_VOTE ? NODE_PRECANDIDATE : NODE_CANDIDATE;
    if (variant != EARLY_PRE_VOTE) saves_vote(w, 2, 2, 2);
    steps(w, 2);
}

/* Goal: each message of its leader makes a follower wait anew (5.2). Method: the message restarts
 * the timer or not, and then the node asks for votes or pre-votes. */
Test(contact, message_restarts_timer) {
    PASSES(3, run_follower, TIMER_WAS_RESET);
    FAILS(3, run_follower, EARLY_ELECTION, "contact/election-timer-not-reset");
    FAILS(3, run_follower, EARLY_PRE_VOTE, "contact/election-timer-not-reset");
}

enum { NEEDS_NO_ANSWER, NOT_FROM_LEADER, TIMEOUT_HAS_PASSED, TIMER_SET_LATER };
/* n2 gets a packet, keeps its timer, and starts an election. */
static void run_free_follower(struct world *w, uint32_t variant) {
    elects(w, 1, 1, three(1, 2, 3));
    if (variant != NEEDS_NO_ANSWER) promises_append(w, 2, 0, 0, 0);
    scripts[2].effects.timer = NODE_TIMER_KEEP;
    hears_leader(w, 2, variant == NOT_FROM_LEADER ? 3 : 1, variant == NOT_FROM_LEADER ? 0 : 1);
    if (variant == TIMEOUT_HAS_PASSED) w->cluster->clock_us += w->cluster->config.election_us_min;
    if (variant == TIMER_SET_LATER) steps(w, 2);
    saves_vote(w, 2, 2, 2);
    scripts[2].view.role = NODE_CANDIDATE;
    steps(w, 2);
}

/* Goal: nothing else binds a follower. Method: a message that needs no answer, one of a node that
 * does not lead, one that is as old as the shortest timeout, and a timer that was set later. */
Test(contact, other_packets_do_not_delay_an_election) {
    PASSES_WITH(check_bit(CHECK_CONTACT), 3, run_free_follower, NEEDS_NO_ANSWER);
    PASSES_WITH(check_bit(CHECK_CONTACT), 3, run_free_follower, NOT_FROM_LEADER);
    PASSES_WITH(check_bit(CHECK_CONTACT), 3, run_free_follower, TIMEOUT_HAS_PASSED);
    PASSES_WITH(check_bit(CHECK_CONTACT), 3, run_free_follower, TIMER_SET_LATER);
}

enum { STEPS_DOWN_UNANSWERED, STEPS_DOWN_ANSWERED };
/* n1 leads term 1 and sends a heartbeat; n2 answers, and n1 steps down at its next heartbeat. */
static void run_leader(struct world *w, uint32_t variant) {
    elects(w, 1, 1, three(1, 2, 3));
    scripts[1].effects.timer = NODE_TIMER_HEARTBEAT;
    steps(w, 1);
    scripts[1].effects.timer = NODE_TIMER_KEEP;
    if (variant == STEPS_DOWN_ANSWERED) hears_answer(w, 1, 2, 1);
    else hears(w, 1, 2);
    scripts[1].view.role = NODE_FOLLOWER;
    steps(w, 1);
}

/* Goal: a leader that a majority answers leads on (D 6.2). Method: the packet that it gets is an
 * answer to a heartbeat, or something else. */
Test(contact, answered_leader_stays) {
    PASSES(3, run_leader, STEPS_DOWN_UNANSWERED);
    FAILS(3, run_leader, STEPS_DOWN_ANSWERED, "contact/step-down-despite-quorum");
}

/* Goal: a leader may ignore the answer that a node gave before it lost entries.
 * As above, but n2 has lost entries since it sent that answer. */
Test(contact, late_answer_may_be_ignored) {
    struct world *w = begin_run(3, check_bit(CHECK_CONTACT));
    agree(w, 1);
    loses(w, 2, 1);
    restarts(w, 2);
    scripts[1].effects.timer = NODE_TIMER_HEARTBEAT;
    steps(w, 1);
    scripts[1].effects.timer = NODE_TIMER_KEEP;
    hears_answer(w, 1, 2, 1);
    scripts[1].view.role = NODE_FOLLOWER;
    steps(w, 1);
    EXPECT_PASS();
}

enum { ONLY_LEADER_SERVES, DEPOSED_LEADER_SERVES, NEW_LEADER_SERVES };
/* A node serves a read by its lease: n1, which leads term 1, or n2. */
static void run_lease(struct world *w, uint32_t variant) {
    node_id server = variant == NEW_LEADER_SERVES ? 2 : 1;
    elects(w, 1, 1, nodes(1, 2));
    if (variant != ONLY_LEADER_SERVES) elects(w, 2, 2, nodes(2, 3));
    serves(w, server, 0);
    scripts[server].effects.reads[0].is_lease = true;
    steps(w, server);
}

/* Goal: while a leader has a lease, nobody else is elected (D 6.4.1). Method: n2 leads term 2 or not, and
 * has a lease of its own. */
Test(contact, no_leader_within_a_lease) {
    PASSES(3, run_lease, ONLY_LEADER_SERVES);
    FAILS(3, run_lease, DEPOSED_LEADER_SERVES, "contact/stale-lease");
    PASSES(3, run_lease, NEW_LEADER_SERVES);
}
