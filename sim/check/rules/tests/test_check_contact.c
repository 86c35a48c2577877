/* test_check_contact.c - signs of life between a leader and its followers (variants.h). */
#include <criterion/criterion.h>

#include "variants.h"

TestSuite(contact, .init = open_world, .fini = close_world);

/* n2 answers a message of n1, which leads term 1, and then starts an election. */
static void run_follower(struct world *w, uint32_t variant) {
    elects(w, 1, 1, three(1, 2, 3));
    promises_append(w, 2, 0, 0, 0); /* The answer. */
    if (variant != LEGAL) scripts[2].effects.timer = NODE_TIMER_KEEP;
    hears_leader(w, 2, 1, 1);
    scripts[2].view.role = variant == FORGED_2 ? NODE_PRECANDIDATE : NODE_CANDIDATE;
    if (variant != FORGED_2) saves_vote(w, 2, 2, 2);
    steps(w, 2);
}

/* Goal: each message of its leader makes a follower wait anew (5.2). Method: the message restarts
 * the timer or not, and then the node asks for votes or pre-votes. */
Test(contact, message_restarts_timer) { expect_variants(CHECK_CONTACT, 3, run_follower, FORGED_2); }

/* As above, but n2 is right to go on. */
static void run_free_follower(struct world *w, uint32_t variant) {
    elects(w, 1, 1, three(1, 2, 3));
    if (variant != 0) promises_append(w, 2, 0, 0, 0);
    scripts[2].effects.timer = NODE_TIMER_KEEP;
    hears_leader(w, 2, variant == 1 ? 3 : 1, variant == 1 ? 0 : 1);
    if (variant == 2) w->cluster->clock_us += w->cluster->config.election_us_min;
    if (variant == 3) steps(w, 2);
    saves_vote(w, 2, 2, 2);
    scripts[2].view.role = NODE_CANDIDATE;
    steps(w, 2);
}

/* Goal: nothing else binds a follower. Method: a message that needs no answer, one of a node that
 * does not lead, one that is as old as the shortest timeout, and a timer that was set later. */
Test(contact, follower_may_stand) {
    for (uint32_t variant = 0; variant < 4; variant++)
        silent_with(check_bit(CHECK_CONTACT), 3, run_free_follower, variant);
}

/* n1 leads term 1 and sends a heartbeat; n2 answers, and n1 steps down at its next heartbeat. */
static void run_leader(struct world *w, uint32_t variant) {
    elects(w, 1, 1, three(1, 2, 3));
    scripts[1].effects.timer = NODE_TIMER_HEARTBEAT;
    steps(w, 1);
    scripts[1].effects.timer = NODE_TIMER_KEEP;
    if (variant == FORGED) hears_answer(w, 1, 2, 1);
    else hears(w, 1, 2);
    scripts[1].view.role = NODE_FOLLOWER;
    steps(w, 1);
}

/* Goal: a leader that a majority answers leads on (D 6.2). Method: the packet that it gets is an
 * answer to a heartbeat, or something else. */
Test(contact, answered_leader_stays) { expect_variants(CHECK_CONTACT, 3, run_leader, FORGED); }

/* As above, but n2 has lost entries since it sent that answer. */
static void run_late_answer(struct world *w, uint32_t variant) {
    (void)variant;
    agree(w, 1);
    loses(w, 2, 1);
    restarts(w, 2);
    scripts[1].effects.timer = NODE_TIMER_HEARTBEAT;
    steps(w, 1);
    scripts[1].effects.timer = NODE_TIMER_KEEP;
    hears_answer(w, 1, 2, 1);
    scripts[1].view.role = NODE_FOLLOWER;
    steps(w, 1);
}

/* Goal: a leader may ignore the answer that a node gave before it lost entries. */
Test(contact, late_answer_may_be_ignored) {
    silent_with(check_bit(CHECK_CONTACT), 3, run_late_answer, LEGAL);
}

/* A node serves a read by its lease: n1, which leads term 1, or n2. */
static void run_lease(struct world *w, uint32_t variant) {
    node_id server = variant == 2 ? 2 : 1;
    elects(w, 1, 1, nodes(1, 2));
    if (variant != LEGAL) elects(w, 2, 2, nodes(2, 3));
    serves(w, server, 0);
    scripts[server].effects.reads[0].is_lease = true;
    steps(w, server);
}

/* Goal: while a leader has a lease, nobody else is elected (D 6.4.1). Method: n2 leads term 2 or not, and
 * has a lease of its own. */
Test(contact, no_leader_within_a_lease) {
    expect_variants(CHECK_CONTACT, 3, run_lease, FORGED);
    silent(3, run_lease, 2);
}
