/* test_check_goal.c - the checks of the liveness phase (variants.h). The test sets the goal of the
 * liveness phase by hand; each scenario begins there. */
#include <criterion/criterion.h>
#include <string.h>

#include "check/describe/stall_report.h"
#include "variants.h"

TestSuite(goal, .init = open_world, .fini = close_world);

/* The stage of the goal in the running scenario, and the node that the scenario is about. */
static enum goal_stage stage;
static node_id subject;

/* n1 leads term 1, the others follow it, and the liveness phase has reached that stage: n1 shall
 * stay, or transfer leadership to n2. */
static void reach(struct world *w) {
    elects(w, 1, 1, three(1, 2, 3));
    follows(w, 4, 1);
    follows(w, 5, 1);
    w->cluster->goal = (struct goal){.stage = stage, .leader = 1, .transfer.target = 2, .term = 1};
}

/* ---- stability ---- */

static void disturb(struct world *w, uint32_t variant) {
    struct script *p = &scripts[subject];
    if (variant == FORGED) p->view.role = NODE_PRECANDIDATE;
    if (variant == FORGED_2) saves_vote(w, subject, 2, subject);
    if (variant == FORGED_2) p->view.role = NODE_CANDIDATE;
    if (variant == FORGED_3) becomes_follower(w, subject, 2);
    if (variant == FORGED_4) p->view.role = NODE_LEADER;
    if (variant == FORGED_4) saves_vote(w, subject, 2, subject);
    if (variant == FORGED_5 && subject == 1) becomes_follower(w, subject, 1);
    if (variant == FORGED_5 && subject != 1) p->view.role = NODE_CANDIDATE;
    steps(w, subject);
}

static void run_disturbance(struct world *w, uint32_t variant) {
    reach(w);
    for (node_id id = 1; id <= 5; id++) steps(w, id);
    disturb(w, variant);
}

/* Goal: while the leader shall stay, the live quorum is quiet. Method: each node of the live
 * quorum, the leader too, asks for pre-votes or votes, goes to another term, leads one, or changes
 * its role in the same term; while the leader is watched and until it is asked to transfer
 * leadership. */
Test(goal, live_quorum_is_quiet) {
    const enum goal_stage stages[] = {GOAL_STAY, GOAL_MATCH};
    for (uint32_t i = 0; i < 2; i++)
        for (subject = 1; subject <= 5; subject++) {
            stage = stages[i];
            expect_variants(CHECK_STABILITY, 5, run_disturbance, FORGED_5);
        }
}

static void run_restarted(struct world *w, uint32_t variant) {
    reach(w);
    w->cluster->goal.stay.restarted = subject;
    disturb(w, variant);
}

/* Goal: a follower that has restarted may only ask for pre-votes, and the variant distinguishes a
 * new election from an old one. Method: it asks for pre-votes, for votes in the next term, or for
 * votes in the leader's term. */
Test(goal, restarted_follower_starts_no_election) {
    stage = GOAL_STAY;
    subject = 2;
    silent_with(check_bit(CHECK_STABILITY), 5, run_restarted, FORGED);
    fires_alone(CHECK_STABILITY, 5, run_restarted, FORGED_2);
    cr_assert_eq(checks_violation(world.checks)->variant, VARIANT_RESTARTED_LATER);
    fires_alone(CHECK_STABILITY, 5, run_restarted, FORGED_5);
    cr_assert_eq(checks_violation(world.checks)->variant, VARIANT_RESTARTED_OLD);
}

/* Goal: before the live quorum has settled, and when all goals are reached, any node may campaign.
 * Method: as before, in the other stages. */
Test(goal, other_stages_are_not_quiet) {
    const enum goal_stage stages[] = {GOAL_LOAD,       GOAL_SETTLE,  GOAL_QUIET,
                                      GOAL_NEW_LEADER, GOAL_REMOVAL, GOAL_REACHED};
    for (size_t i = 0; i < sizeof stages / sizeof stages[0]; i++)
        for (uint32_t variant = FORGED; variant <= FORGED_5; variant++) {
            stage = stages[i];
            subject = 2;
            silent_with(check_bit(CHECK_STABILITY), 5, run_disturbance, variant);
        }
}

static void run_outsider(struct world *w, uint32_t variant) {
    reach(w);
    w->cluster->live_quorum &= ~node_bit(5);
    disturb(w, variant);
}

/* Goal: a node outside the live quorum is not checked. Method: as before, for n5, which is not in the
 * live quorum; for n4, which is in the live quorum, the check fires. */
Test(goal, outsiders_do_as_they_like) {
    const check_set checks = check_bit(CHECK_STABILITY) | check_bit(CHECK_TRANSFER);
    const enum goal_stage stages[] = {GOAL_STAY, GOAL_TRANSFER};
    for (uint32_t i = 0; i < 2; i++)
        for (uint32_t variant = FORGED; variant <= FORGED_5; variant++) {
            stage = stages[i];
            subject = 5;
            silent_with(checks, 5, run_outsider, variant);
            subject = 4;
            bool may = stage == GOAL_TRANSFER && variant == FORGED_3; /* A vote for the target. */
            if (may) silent_with(checks, 5, run_outsider, variant);
            else fires_with(checks, CHECK_STABILITY, 5, run_outsider, variant);
        }
}

/* ---- transfer ---- */

static void run_deposed_transfer(struct world *w, uint32_t variant) {
    reach(w);
    scripts[1].view.transfer = 2;
    steps(w, 1);
    if (variant != LEGAL) scripts[subject].view.transfer = 2;
    if (variant == FORGED_2) scripts[subject].view.role = NODE_PRECANDIDATE;
    if (variant == FORGED_3) scripts[subject].view.role = NODE_CANDIDATE;
    if (variant == FORGED_3) saves_vote(w, subject, 2, subject);
    steps(w, subject);
}

/* Goal: only a leader transfers leadership, in any stage (D 3.10). Method: the leader shows a
 * transfer, or a node of any other role does. */
Test(goal, only_leaders_hand_over) {
    for (subject = 2; subject <= 3; subject++)
        for (int i = GOAL_SETTLE; i <= GOAL_REACHED; i++) {
            stage = (enum goal_stage)i;
            if (stage == GOAL_TRANSFER) continue; /* Its own rule forbids these roles, too. */
            expect_variants(CHECK_TRANSFER, 5, run_deposed_transfer, FORGED_3);
        }
}

static void run_target(struct world *w, uint32_t variant) {
    begin_change(w, (struct node_members){.voters = nodes(1, 2), .learners = node_bit(3)});
    scripts[1].view.transfer = variant == LEGAL ? 2 : 3;
    steps(w, 1);
}

/* Goal: a leader transfers leadership to voters only. Method: the target is a voter or a learner. */
Test(goal, successor_has_a_vote) { expect_variants(CHECK_TRANSFER, 3, run_target, FORGED); }

/* The target wins an election in the next term, and all others follow it. */
static void run_transfer(struct world *w, uint32_t variant) {
    stage = GOAL_TRANSFER;
    reach(w);
    steps(w, 1);
    w->cluster->goal.transfer.is_refused = variant == FORGED_6;
    node_id id = variant == FORGED ? 3 : variant == FORGED_3 ? 1 : 2;
    uint64_t term = variant == FORGED_2 ? 3 : 2;
    if (variant == FORGED_4) becomes_follower(w, 3, 3);
    if (variant == FORGED_5) scripts[2].view.role = NODE_PRECANDIDATE;
    if (variant == FORGED_4) steps(w, 3);
    else if (variant == FORGED_5) steps(w, 2);
    else if (variant == FORGED_6) steps(w, 1);
    else votes(w, id, id, term);
    if (variant != LEGAL) return;
    syncs(w, 2);
    votes(w, 3, 2, 2);
    votes(w, 4, 2, 2);
    syncs(w, 3);
    syncs(w, 4);
    leads(w, 2, 2);
    steps(w, 1); /* The old leader has not heard of the next term yet. */
    follows(w, 1, 2);
    follows(w, 5, 2);
}

/* Goal: an undisturbed transfer makes the target the leader of exactly the next term (D 3.10).
 * Method: the whole transfer is silent; in the forged variants another node campaigns, or the
 * target in a later term, or the old leader; a follower is in a later term; the target asks for
 * pre-votes; the leader refuses. */
Test(goal, final_transfer) { expect_variants(CHECK_TRANSFER, 5, run_transfer, FORGED_6); }

static void run_old_leader(struct world *w, uint32_t variant) {
    stage = GOAL_TRANSFER;
    reach(w);
    steps(w, 1);
    node_id id = variant == FORGED_3 ? 3 : 1;
    if (variant == FORGED) saves_vote(w, 1, 2, 1); /* The old leader leads the next term itself. */
    if (variant == FORGED_2) scripts[1].view.role = NODE_PRECANDIDATE;
    if (variant == FORGED_3) scripts[3].view.role = NODE_LEADER;
    steps(w, id);
}

/* Goal: the old leader leads its own term until it hears of the next one, and no other node
 * does. Method: it goes on leading; in the forged variants it leads the next term, it asks for
 * pre-votes, or another node leads its term. */
Test(goal, old_leader_leads_its_own_term) {
    expect_variants(CHECK_TRANSFER, 5, run_old_leader, FORGED_3);
}

/* ---- too late ---- */

static const struct violation *stall(enum goal_stage at) {
    world_reset(&world, 5, CHECK_ALL);
    stage = at;
    reach(&world);
    cr_assert_null(checks_violation(world.checks));
    checks_stalled(world.checks, world.cluster, &(struct stall_report){0});
    const struct violation *violation = checks_violation(world.checks);
    cr_assert_not_null(violation);
    return violation;
}

/* Goal: the text of a late transfer names the cause. Method: the stage is late after the leader
 * was asked, before it could be asked, and while the live quorum settles, before the transfer and after
 * it. */
Test(goal, late_transfer) {
    const struct violation *asked = stall(GOAL_TRANSFER);
    cr_assert(asked->message == MESSAGE_TRANSFER_TIMED_OUT && strstr(asked->text, "to n2"));
    const struct violation *unasked = stall(GOAL_MATCH);
    cr_assert(unasked->message == MESSAGE_MATCH_UNKNOWN && strstr(unasked->text, "log of n2"));
    for (int is_after = 0; is_after < 2; is_after++) {
        const struct violation *late = stall(is_after ? GOAL_NEW_LEADER : GOAL_SETTLE);
        cr_assert(late->check == CHECK_PROGRESS && strstr(late->text, "has not converged"));
    }
}

/* Goal: a target that does not catch up for a transfer gets the variant of any other lagging node. */
Test(goal, late_target_has_a_variant) {
    world_reset(&world, 5, CHECK_ALL);
    stage = GOAL_MATCH;
    reach(&world);
    checks_stalled(world.checks, world.cluster,
                   &(struct stall_report){.lagging = 2, .middle_step = UINT64_MAX});
    const struct violation *violation = checks_violation(world.checks);
    cr_assert(violation != NULL && violation->message == MESSAGE_MATCH_UNKNOWN);
    cr_expect_eq(violation->variant, VARIANT_STALL_NO_PACKETS, "%d", violation->variant);
}
