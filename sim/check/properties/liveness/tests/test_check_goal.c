/* test_check_goal.c - the checks of the liveness phase (variants.h). The test sets the goal of the
 * liveness phase by hand; each scenario begins there. */
#include <criterion/criterion.h>
#include <string.h>

#include "check/describe/stall_report.h"
#include "check/rules/tests/variants.h"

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

enum {
    STAYS_QUIET,
    ASKS_FOR_PRE_VOTES,
    STARTS_ELECTION,
    FOLLOWS_NEXT_TERM,
    LEADS_NEXT_TERM,
    CHANGES_ROLE_IN_TERM
};
static void disturb(struct world *w, uint32_t variant) {
    struct script *p = &scripts[subject];
    if (variant == ASKS_FOR_PRE_VOTES) p->view.role = NODE_PRECANDIDATE;
    if (variant == STARTS_ELECTION) saves_vote(w, subject, 2, subject);
    if (variant == STARTS_ELECTION) p->view.role = NODE_CANDIDATE;
    if (variant == FOLLOWS_NEXT_TERM) becomes_follower(w, subject, 2);
    if (variant == LEADS_NEXT_TERM) p->view.role = NODE_LEADER;
    if (variant == LEADS_NEXT_TERM) saves_vote(w, subject, 2, subject);
    if (variant == CHANGES_ROLE_IN_TERM && subject == 1) becomes_follower(w, subject, 1);
    if (variant == CHANGES_ROLE_IN_TERM && subject != 1) p->view.role = NODE_CANDIDATE;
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
            PASSES(5, run_disturbance, STAYS_QUIET);
            FAILS(5, run_disturbance, ASKS_FOR_PRE_VOTES, "stability/leader-disrupted");
            FAILS(5, run_disturbance, STARTS_ELECTION, "stability/leader-disrupted");
            FAILS(5, run_disturbance, FOLLOWS_NEXT_TERM, "stability/leader-disrupted");
            FAILS(5, run_disturbance, LEADS_NEXT_TERM, "stability/leader-disrupted");
            FAILS(5, run_disturbance, CHANGES_ROLE_IN_TERM, "stability/leader-disrupted");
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
    PASSES_WITH(check_bit(CHECK_STABILITY), 5, run_restarted, ASKS_FOR_PRE_VOTES);
    FAILS_ALONE(5, run_restarted, STARTS_ELECTION, "stability/election-after-restart@later-term");
    FAILS_ALONE(5, run_restarted, CHANGES_ROLE_IN_TERM,
                "stability/election-after-restart@old-term");
}

/* Goal: before the live quorum has settled, and when all goals are reached, any node may campaign.
 * Method: as before, in the other stages. */
Test(goal, other_stages_are_not_quiet) {
    const enum goal_stage stages[] = {GOAL_LOAD,       GOAL_SETTLE,  GOAL_QUIET,
                                      GOAL_NEW_LEADER, GOAL_REMOVAL, GOAL_REACHED};
    for (size_t i = 0; i < sizeof stages / sizeof stages[0]; i++)
        for (uint32_t variant = ASKS_FOR_PRE_VOTES; variant <= CHANGES_ROLE_IN_TERM; variant++) {
            stage = stages[i];
            subject = 2;
            PASSES_WITH(check_bit(CHECK_STABILITY), 5, run_disturbance, variant);
        }
}

static void run_outsider(struct world *w, uint32_t variant) {
    reach(w);
    w->cluster->live_quorum &= ~node_bit(5);
    disturb(w, variant);
}

/* Goal: a node outside the live quorum is not checked. Method: as before, for n5, which is not in the
 * live quorum; for n4, which is in the live quorum, the check fires. */
Test(goal, only_the_live_quorum_is_checked) {
    const check_set checks = check_bit(CHECK_STABILITY) | check_bit(CHECK_TRANSFER);
    const enum goal_stage stages[] = {GOAL_STAY, GOAL_TRANSFER};
    for (uint32_t i = 0; i < 2; i++)
        for (uint32_t variant = ASKS_FOR_PRE_VOTES; variant <= CHANGES_ROLE_IN_TERM; variant++) {
            stage = stages[i];
            subject = 5;
            PASSES_WITH(checks, 5, run_outsider, variant);
        }
    subject = 4;
    stage = GOAL_STAY;
    FAILS_ALONE(5, run_outsider, ASKS_FOR_PRE_VOTES, "stability/leader-disrupted");
    FAILS_ALONE(5, run_outsider, STARTS_ELECTION, "stability/leader-disrupted");
    FAILS_ALONE(5, run_outsider, FOLLOWS_NEXT_TERM, "stability/leader-disrupted");
    FAILS_ALONE(5, run_outsider, LEADS_NEXT_TERM, "stability/leader-disrupted");
    FAILS_ALONE(5, run_outsider, CHANGES_ROLE_IN_TERM, "stability/leader-disrupted");
    stage = GOAL_TRANSFER;
    PASSES_WITH(checks, 5, run_outsider, FOLLOWS_NEXT_TERM); /* It may vote for the target. */
    FAILS_ALONE(5, run_outsider, ASKS_FOR_PRE_VOTES,
                "transfer/unexpected-election@before-target-election");
    FAILS_ALONE(5, run_outsider, STARTS_ELECTION,
                "transfer/unexpected-election@before-target-election");
    FAILS_ALONE(5, run_outsider, LEADS_NEXT_TERM,
                "transfer/unexpected-election@before-target-election");
    FAILS_ALONE(5, run_outsider, CHANGES_ROLE_IN_TERM,
                "transfer/unexpected-election@before-target-election");
}

/* ---- transfer ---- */

enum { LEADER_TRANSFERS, FOLLOWER_TRANSFERS, PRE_CANDIDATE_TRANSFERS, CANDIDATE_TRANSFERS };
static void run_deposed_transfer(struct world *w, uint32_t variant) {
    reach(w);
    scripts[1].view.transfer = 2;
    steps(w, 1);
    if (variant != LEADER_TRANSFERS) scripts[subject].view.transfer = 2;
    if (variant == PRE_CANDIDATE_TRANSFERS) scripts[subject].view.role = NODE_PRECANDIDATE;
    if (variant == CANDIDATE_TRANSFERS) scripts[subject].view.role = NODE_CANDIDATE;
    if (variant == CANDIDATE_TRANSFERS) saves_vote(w, subject, 2, subject);
    steps(w, subject);
}

/* Goal: only a leader transfers leadership, in any stage (D 3.10). Method: the leader shows a
 * transfer, or a node of any other role does. */
Test(goal, only_a_leader_transfers_leadership) {
    for (subject = 2; subject <= 3; subject++)
        for (int i = GOAL_SETTLE; i <= GOAL_REACHED; i++) {
            stage = (enum goal_stage)i;
            if (stage == GOAL_TRANSFER) continue; /* Its own rule forbids these roles, too. */
            PASSES(5, run_deposed_transfer, LEADER_TRANSFERS);
            FAILS(5, run_deposed_transfer, FOLLOWER_TRANSFERS, "transfer/not-leader");
            FAILS(5, run_deposed_transfer, PRE_CANDIDATE_TRANSFERS, "transfer/not-leader");
            FAILS(5, run_deposed_transfer, CANDIDATE_TRANSFERS, "transfer/not-leader");
        }
}

enum { TARGET_IS_VOTER, TARGET_IS_LEARNER };
static void run_target(struct world *w, uint32_t variant) {
    begin_change(w, (struct node_members){.voters = nodes(1, 2), .learners = node_bit(3)});
    scripts[1].view.transfer = variant == TARGET_IS_VOTER ? 2 : 3;
    steps(w, 1);
}

/* Goal: a leader transfers leadership to voters only. Method: the target is a voter or a learner. */
Test(goal, the_target_of_a_transfer_is_a_voter) {
    PASSES(3, run_target, TARGET_IS_VOTER);
    FAILS(3, run_target, TARGET_IS_LEARNER, "transfer/target-not-voter");
}

enum {
    TARGET_WINS,
    ELECTION_OF_THIRD_NODE,
    TARGET_SKIPS_TERM,
    ELECTION_OF_OLD_LEADER,
    FOLLOWER_SKIPS_TERM,
    TARGET_ASKS_FOR_PRE_VOTES,
    LEADER_REFUSES
};
/* The target wins an election in the next term, and all others follow it. */
static void run_transfer(struct world *w, uint32_t variant) {
    stage = GOAL_TRANSFER;
    reach(w);
    steps(w, 1);
    w->cluster->goal.transfer.is_refused = variant == LEADER_REFUSES;
    node_id id = variant == ELECTION_OF_THIRD_NODE ? 3 : variant == ELECTION_OF_OLD_LEADER ? 1 : 2;
    uint64_t term = variant == TARGET_SKIPS_TERM ? 3 : 2;
    if (variant == FOLLOWER_SKIPS_TERM) becomes_follower(w, 3, 3);
    if (variant == TARGET_ASKS_FOR_PRE_VOTES) scripts[2].view.role = NODE_PRECANDIDATE;
    if (variant == FOLLOWER_SKIPS_TERM) steps(w, 3);
    else if (variant == TARGET_ASKS_FOR_PRE_VOTES) steps(w, 2);
    else if (variant == LEADER_REFUSES) steps(w, 1);
    else votes(w, id, id, term);
    if (variant != TARGET_WINS) return;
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

/* Goal: an undisturbed transfer makes the target the leader of exactly the next term (D 3.10). */
Test(goal, the_target_wins_the_next_term) {
    PASSES(5, run_transfer, TARGET_WINS);
    FAILS(5, run_transfer, ELECTION_OF_THIRD_NODE,
          "transfer/unexpected-election@before-target-election");
    FAILS(5, run_transfer, TARGET_SKIPS_TERM,
          "transfer/unexpected-election@before-target-election");
    FAILS(5, run_transfer, ELECTION_OF_OLD_LEADER,
          "transfer/unexpected-election@before-target-election");
    FAILS(5, run_transfer, FOLLOWER_SKIPS_TERM,
          "transfer/unexpected-election@before-target-election");
    FAILS(5, run_transfer, TARGET_ASKS_FOR_PRE_VOTES,
          "transfer/unexpected-election@before-target-election");
    FAILS(5, run_transfer, LEADER_REFUSES, "transfer/refused@not-blocked");
}

enum {
    OLD_LEADER_STAYS,
    OLD_LEADER_TAKES_NEXT_TERM,
    OLD_LEADER_ASKS_FOR_PRE_VOTES,
    THIRD_NODE_LEADS_OLD_TERM
};
static void run_old_leader(struct world *w, uint32_t variant) {
    stage = GOAL_TRANSFER;
    reach(w);
    steps(w, 1);
    node_id id = variant == THIRD_NODE_LEADS_OLD_TERM ? 3 : 1;
    if (variant == OLD_LEADER_TAKES_NEXT_TERM)
        saves_vote(w, 1, 2, 1); /* The old leader leads the next term itself. */
    if (variant == OLD_LEADER_ASKS_FOR_PRE_VOTES) scripts[1].view.role = NODE_PRECANDIDATE;
    if (variant == THIRD_NODE_LEADS_OLD_TERM) scripts[3].view.role = NODE_LEADER;
    steps(w, id);
}

/* Goal: the old leader leads its own term until it hears of the next one, and no other node does. */
Test(goal, old_leader_leads_its_own_term) {
    PASSES(5, run_old_leader, OLD_LEADER_STAYS);
    FAILS(5, run_old_leader, OLD_LEADER_TAKES_NEXT_TERM,
          "transfer/unexpected-election@before-target-election");
    FAILS(5, run_old_leader, OLD_LEADER_ASKS_FOR_PRE_VOTES,
          "transfer/unexpected-election@before-target-election");
    FAILS(5, run_old_leader, THIRD_NODE_LEADS_OLD_TERM,
          "transfer/unexpected-election@before-target-election");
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
    cr_assert(violation != nullptr && violation->message == MESSAGE_MATCH_UNKNOWN);
    cr_expect_eq(violation->variant, VARIANT_STALL_NO_PACKETS, "%d", violation->variant);
}
