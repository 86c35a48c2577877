/* test_check_configuration.c - the check of configurations (variants.h). */
#include <criterion/criterion.h>

#include "variants.h"

TestSuite(configuration, .init = open_world_with_spares, .fini = close_world);

/* The first members are n1, n2 and n3; n4 and n5 may join. */
static const node_set FIRST = 2 | 4 | 8, FOUR = 2 | 4 | 8 | 16, FIVE = 2 | 4 | 8 | 16 | 32;

/* ---- one at a time ---- */

static void run_next_change(struct world *w, uint32_t variant) {
    begin_change(w, voters(FOUR));
    catch_up(w, nodes(2, 3));
    if (variant == LEGAL) commits(w, 1, 3);
    if (variant <= FORGED) {
        reconfigures(w, 1, 4, 1, voters(FIVE));
        return;
    }
    saves_entry(w, 2, 4, 1); /* A follower appends it, and later. */
    saves_members(w, 2, 5, 1, voters(FIVE));
    steps(w, 2);
}

/* "A leader must not begin the next change before the last one is committed" (D 4.1). */
Test(configuration, next_change) {
    expect_variants(CHECK_CONFIGURATION, 3, run_next_change, FORGED_2);
}

static void run_two_in_one_write(struct world *w, uint32_t variant) {
    begin_change(w, voters(FOUR));
    catch_up(w, nodes(2, 3));
    saves_members(w, 1, 4, 1, voters(FIVE));
    saves_members(w, 1, 5, 1, voters(FOUR));
    if (variant == LEGAL) truncates(w, 1, 4);
    commits(w, 1, 3);
}

/* A leader appends two configurations in one step; only the first may follow a configuration
 * that is committed in that step (D 4.1). */
Test(configuration, two_in_one_write) {
    expect_variants(CHECK_CONFIGURATION, 3, run_two_in_one_write, FORGED);
}

enum { ALSO_LEGAL = FORGED_2 };

static void run_early_change(struct world *w, uint32_t variant) {
    agree(w, 1);
    catch_up(w, node_bit(3));
    elects(w, 2, 2, nodes(2, 3));
    if (variant == LEGAL) replicates(w, nodes(2, 3), 2, 2);
    if (variant == LEGAL) commits(w, 2, 2);
    if (variant == ALSO_LEGAL) reconfigures(w, 2, 2, 2, joint(FOUR, FIRST));
    else reconfigures(w, 2, scripts[2].view.last + 1, 2, voters(FOUR));
}

/* A leader that has committed no entry of its own term does not know whether another leader has
 * begun a change (the correction of D 4.1). A joint configuration needs the quorum of both. */
Test(configuration, change_before_own_term) {
    expect_variants(CHECK_CONFIGURATION, 3, run_early_change, FORGED);
    silent(3, run_early_change, ALSO_LEGAL);
}

static void run_first_change(struct world *w, uint32_t variant) {
    (void)variant;
    elects(w, 1, 1, node_bit(1));
    reconfigures(w, 1, 1, 1, voters(nodes(1, 2)));
}

/* An only voter knows of every change. */
Test(configuration, change_by_the_only_voter) { silent(1, run_first_change, LEGAL); }

static void run_another_change(struct world *w, uint32_t variant) {
    const struct node_members learner = {.voters = FIRST, .learners = node_bit(4)};
    begin_change(w, voters(FOUR));
    follows(w, 3, 1);
    for (uint64_t i = 1; i <= 2; i++) copies(w, 3, 1, i);
    elects(w, 2, 2, nodes(2, 3));
    replicates_members(w, nodes(2, 3), 3, 2, learner);
    commits(w, 2, 3);
    if (variant == FORGED) {
        reconfigures(w, 1, 4, 1, voters(FIVE));
        return;
    }
    becomes_follower(w, 1, 2);
    saves_members(w, 1, 3, 2, learner);
    saves_members(w, 1, 4, 2, voters(FIRST));
    steps(w, 1);
}

/* The configuration that n1 has is not committed if another configuration is committed at its
 * index (D 4.1). */
Test(configuration, another_is_committed) {
    silent_with(check_bit(CHECK_CONFIGURATION), 3, run_another_change, LEGAL);
    fires_alone(CHECK_CONFIGURATION, 3, run_another_change, FORGED);
}

static void run_change_upon_a_snapshot(struct world *w, uint32_t variant) {
    (void)variant;
    begin_change(w, voters(FOUR));
    catch_up(w, three(2, 3, 4));
    appends(w, 1, 4, 1);
    catch_up(w, three(2, 3, 4));
    commits(w, 1, 4);
    compacts(w, 1);
    syncs(w, 1);
    reconfigures(w, 1, 5, 1, voters(FIVE));
    follows(w, 5, 1);
    installs(w, 5, 1);
    syncs(w, 5);
    catch_up(w, FIVE & ~node_bit(1));
    crashes(w, 5, 0);
    restarts(w, 5);
    elects(w, 5, 2, three(3, 4, 5));
    syncs(w, 1);
    replicates(w, three(3, 4, 5), 6, 2);
    commits(w, 5, 6);
    reconfigures(w, 5, 7, 2, voters(FIVE & ~node_bit(1)));
}

/* Entries that a snapshot covers are committed (7); n5 joins by a snapshot, and leads. */
Test(configuration, upon_a_snapshot) { silent(3, run_change_upon_a_snapshot, LEGAL); }

static void run_joint_all_the_way(struct world *w, uint32_t effect) {
    begin_change(w, joint(three(3, 4, 5), FIRST));
    catch_up(w, FIVE & ~node_bit(1));
    if (effect > 0) crashes_before(w, 1, effect);
    saves_members(w, 1, 4, 1, voters(three(3, 4, 5)));
    commits(w, 1, 3);
    if (effect > 0) return;
    syncs(w, 1);
    catch_up(w, three(3, 4, 5));
    scripts[1].view.role = NODE_FOLLOWER;
    commits(w, 1, 4);
    elects(w, 3, 2, nodes(4, 5));
    replicates(w, three(3, 4, 5), 5, 2);
    learns(w, 3, 4, 5);
    commits(w, 3, 5);
}

/* A joint configuration is committed and left in one step, even if the leader crashes in that
 * step; n1 leads until the configuration without n1 is committed (6, D 4.3). */
Test(configuration, through_a_joint_one) {
    for (uint32_t effect = 0; effect <= 3; effect++) silent(3, run_joint_all_the_way, effect);
}

/* ---- quorums that meet ---- */

static void run_next_members(struct world *w, uint32_t variant) {
    const struct node_members next[] = {
        joint(three(3, 4, 5), FIRST),
        voters(three(3, 4, 5)),
        voters(FIVE),
        voters(node_bit(1)),
        joint(three(3, 4, 5), nodes(4, 5)),
    };
    share(w, 1);
    reconfigures(w, 1, 2, 1, next[variant]);
}

/* Only one voter more or less, or a joint configuration, is safe: otherwise there are quorums
 * without a common member (6, D 4.1). */
Test(configuration, quorums_that_meet) {
    expect_variants(CHECK_CONFIGURATION, 3, run_next_members, FORGED_4);
}

static bool majority(node_set voters, node_set set) {
    return voters == 0 || __builtin_popcountll(voters & set) * 2 > __builtin_popcountll(voters);
}

/* The definition: no set of the five nodes is a quorum of one configuration while its complement
 * is a quorum of the other. */
static bool quorums_meet(struct node_members a, struct node_members b) {
    for (node_set set = 0; set < 64; set += 2) {
        node_set rest = FIVE & ~set;
        if (majority(a.voters, set) && majority(a.outgoing, set) && majority(b.voters, rest) &&
            majority(b.outgoing, rest))
            return false;
    }
    return true;
}

static bool is_found_to_meet(struct node_members next) {
    world_reset(&world, 3, check_bit(CHECK_CONFIGURATION));
    reconfigures(&world, 1, 1, 1, next);
    return checks_violation(world.checks) == NULL;
}

/* Goal: the arithmetic is right. Method: from the first configuration to every set of voters,
 * and every joint configuration, against the definition. For a joint configuration, the check
 * demands that one half suffices. */
Test(configuration, does_as_the_definition) {
    for (node_set set = 2; set < 64; set += 2) {
        struct node_members next = voters(set);
        cr_assert_eq(is_found_to_meet(next), quorums_meet(voters(FIRST), next), "%x", (int)set);
        for (node_set old = 2; old < 64; old += 2) {
            next = joint(set, old);
            bool is_half = quorums_meet(voters(FIRST), voters(set)) ||
                           quorums_meet(voters(FIRST), voters(old));
            cr_assert_eq(is_found_to_meet(next), is_half, "%x, %x", (int)set, (int)old);
            if (is_half) cr_assert(quorums_meet(voters(FIRST), next));
        }
    }
}

static void run_leave_joint(struct world *w, uint32_t variant) {
    begin_change(w, joint(three(3, 4, 5), FIRST));
    catch_up(w, FIVE & ~node_bit(1));
    commits(w, 1, 3);
    reconfigures(w, 1, 4, 1, voters(variant == LEGAL ? three(3, 4, 5) : nodes(1, 4)));
}

/* The configuration after a joint one must meet one of its halves (D 4.3). */
Test(configuration, after_a_joint_one) {
    expect_variants(CHECK_CONFIGURATION, 3, run_leave_joint, FORGED);
}

/* ---- a function of the log ---- */

/* From the next step on, the node acts on that configuration, whatever its log says. */
static void forges(node_id id, struct node_members members) {
    scripts[id].has_forged_members = true;
    scripts[id].forged_members = members;
}

static void run_in_force(struct world *w, uint32_t variant) {
    begin_change(w, voters(FOUR));
    if (variant == FORGED) forges(2, voters(FIRST)); /* A node that waits for the commit. */
    reconfigures(w, 2, 3, 1, voters(FOUR));
    if (variant == FORGED) return;
    syncs(w, 2);
    if (variant == FORGED_2)
        forges(2, voters(FOUR)); /* A node that keeps a configuration
                                     * after dropping it from its log. */
    follows(w, 3, 1);
    copies(w, 3, 1, 1);
    copies(w, 3, 1, 2);
    elects(w, 3, 2, nodes(1, 3));
    becomes_follower(w, 2, 2);
    appends(w, 2, 3, 2);
}

/* "A server always uses the latest configuration in its log, regardless of whether the entry is
 * committed" (6). */
Test(configuration, latest_in_the_log) {
    expect_variants(CHECK_CONFIGURATION, 3, run_in_force, FORGED_2);
}

/* n2, which has 2/1 and the configuration at 3/1, asks for votes, wins them, or steps down,
 * without a change of its log. */
static void run_promotion(struct world *w, uint32_t variant) {
    begin_change(w, voters(FOUR));
    catch_up(w, three(2, 3, 4));
    commits(w, 1, 3);
    scripts[2].view.role = NODE_PRECANDIDATE;
    if (variant == FORGED) forges(2, voters(FIRST));
    steps(w, 2);
    if (variant == FORGED) return;
    for (node_id id = 3; id <= 4; id++) {
        promises_prevote(w, id, 2, 1);
        steps(w, id);
        hears_promise(w, 2, id,
                      (struct promise){.type = PROMISE_PREVOTE, .candidate = 2, .term = 1});
    }
    if (variant == FORGED_2) forges(2, voters(FIRST));
    votes(w, 2, 2, 2);
    if (variant == FORGED_2) return;
    for (node_id id = 3; id <= 4; id++) votes(w, id, 2, 2);
    for (node_id id = 2; id <= 4; id++) syncs(w, id);
    if (variant == FORGED_3) forges(2, voters(FIRST));
    leads(w, 2, 2);
}

/* A node counts votes by the configuration that it acts on, which must be that of its log (6). */
Test(configuration, when_promoted) {
    expect_variants(CHECK_CONFIGURATION, 3, run_promotion, FORGED_3);
}

static void run_joiner(struct world *w, uint32_t variant) {
    begin_change(w, voters(FOUR));
    catch_up(w, node_bit(2));
    follows(w, 4, 1);
    if (variant == FORGED) forges(4, voters(FIRST));
    appends(w, 4, 1, 1);
    if (variant == FORGED) return;
    copies(w, 4, 1, 2);
    if (variant == FORGED_2) forges(4, voters(0));
    reconfigures(w, 4, 3, 1, voters(FOUR));
}

/* A node that joins has no configuration until one arrives in its log. */
Test(configuration, of_a_joiner) { expect_variants(CHECK_CONFIGURATION, 3, run_joiner, FORGED_2); }

static void run_members_of_a_snapshot(struct world *w, uint32_t variant) {
    begin_change(w, voters(FOUR));
    catch_up(w, three(2, 3, 4));
    commits(w, 1, 3);
    compacts(w, 1);
    follows(w, 5, 1);
    if (variant == FORGED) forges(5, voters(FIRST));
    installs(w, 5, 1);
    if (variant == FORGED) return;
    syncs(w, 5);
    crashes(w, 5, 0);
    if (variant == FORGED_2) forges(5, voters(FIVE));
    restarts(w, 5);
}

/* A node that joins may get its configuration in a snapshot, with which an incarnation may start
 * (7). */
Test(configuration, of_a_snapshot) {
    expect_variants(CHECK_CONFIGURATION, 3, run_members_of_a_snapshot, FORGED_2);
}

/* The comparison finds a configuration that changes without a step. */
Test(configuration, compared) {
    world_reset(&world, 3, CHECK_ALL);
    begin_change(&world, voters(FOUR));
    expect_none(&world, LEGAL);
    forges(1, (struct node_members){.voters = FOUR, .learners = node_bit(5)});
    steps(&world, 1);
    cr_assert_not(world.is_over, "%s", verdict_text(&world));
    checks_compare(world.checks, world.cluster);
    expect_violation(&world, CHECK_CONFIGURATION, FORGED);
}

/* ---- configurations that count when they are applied, or when they are durable ---- */

static struct node_impl other;

static void open_world_with(uint32_t rule) {
    open_world_with_spares();
    other = scripted_impl;
    other.supports |= rule;
    world.cluster->impl = &other;
}

static void open_world_that_applies(void) { open_world_with(NODE_APPLIES_MEMBERS); }
static void open_world_that_stores(void) { open_world_with(NODE_STORES_MEMBERS); }

static void run_applied(struct world *w, uint32_t variant) {
    agree(w, 2);
    if (variant != FORGED) forges(1, voters(FIRST));
    reconfigures(w, 1, 3, 1, voters(FOUR));
    if (variant == FORGED) return;
    syncs(w, 1);
    forges(2, voters(FIRST));
    catch_up(w, node_bit(2));
    if (variant != FORGED_2) forges(1, voters(FOUR));
    commits(w, 1, 3);
}

/* The node keeps to the rule that it claims: the old configuration is in force, and decides what is
 * committed, until the new one is applied; and from then on the new one is. */
Test(configuration, applied, .init = open_world_that_applies) {
    expect_variants(CHECK_CONFIGURATION, 3, run_applied, FORGED_2);
}

/* n2 and n3 have the configurations up to 4/1, but have applied none of them. Only n1, the last
 * voter, has 5/1. */
static void run_late_apply(struct world *w, uint32_t variant) {
    (void)variant;
    begin_change(w, voters(nodes(1, 2)));
    catch_up(w, nodes(2, 3));
    commits(w, 1, 3);
    reconfigures(w, 1, 4, 1, voters(node_bit(1)));
    syncs(w, 1);
    catch_up(w, nodes(2, 3));
    commits(w, 1, 4);
    replicates(w, node_bit(1), 5, 1);
    commits(w, 1, 5);
}

/* A node that has not applied a configuration yet may still learn that it is committed: it is not
 * said to win by an earlier one. */
Test(configuration, late_apply, .init = open_world_that_applies) {
    silent_with(check_bit(CHECK_COMMITTED_DURABILITY), 3, run_late_apply, LEGAL);
}

/* n2 has the configuration at 3/1 in memory, and acts on the one before. */
static void run_stored(struct world *w, uint32_t variant) {
    begin_change(w, voters(FOUR));
    forges(2, voters(variant == FORGED ? nodes(1, 2) : FIRST));
    reconfigures(w, 2, 3, 1, voters(FOUR));
    if (variant != FORGED_2) return;
    scripts[2].view.role = NODE_PRECANDIDATE;
    steps(w, 2);
}

/* A follower may wait for its disk before it acts on a new configuration, but not with another one
 * than that of its durable log, nor when it asks for votes. */
Test(configuration, stored, .init = open_world_that_stores) {
    expect_variants(CHECK_CONFIGURATION, 3, run_stored, FORGED_2);
}

/* n2 has the configuration at 3/1 on its disk, and acts on the one before when it takes a snapshot. */
static void run_stored_unheard(struct world *w, uint32_t variant) {
    begin_change(w, voters(FOUR));
    commits(w, 2, 2);
    forges(2, voters(FIRST));
    reconfigures(w, 2, 3, 1, voters(FOUR));
    syncs(w, 2);
    scripts[2].effects.has_more = variant != FORGED;
    compacts(w, 2);
}

/* It may hear of a durable write in a later step, if it has announced that step. */
Test(configuration, stored_unheard, .init = open_world_that_stores) {
    expect_variants(CHECK_CONFIGURATION, 3, run_stored_unheard, FORGED);
}

/* ---- who leads from outside ---- */

static void run_removed_leader(struct world *w, uint32_t variant) {
    struct node_members members = {.voters = nodes(2, 3)};
    if (variant == FORGED_2) members.learners = node_bit(1);
    begin_change(w, members);
    steps(w, 1);
    catch_up(w, nodes(2, 3));
    learns(w, 1, 2, 3);
    if (variant == LEGAL) scripts[1].view.role = NODE_FOLLOWER;
    if (variant == FORGED_3) scripts[1].effects.shut_down = true;
    commits(w, 1, 3);
}

/* "The leader steps down once it has committed the C_new log entry" (6), in the step in which it
 * does, or its process ends; a learner has no vote either. */
Test(configuration, removed_leader) {
    expect_variants(CHECK_CONFIGURATION, 3, run_removed_leader, FORGED_2);
    silent(3, run_removed_leader, FORGED_3);
}

static void run_outgoing_leader(struct world *w, uint32_t variant) {
    (void)variant;
    begin_change(w, joint(three(3, 4, 5), FIRST));
    catch_up(w, FIVE & ~node_bit(1));
    commits(w, 1, 3);
    appends(w, 1, 4, 1);
}

/* A node that is only an outgoing voter of a joint configuration may lead it (D 4.3). */
Test(configuration, outgoing_leader) { silent(3, run_outgoing_leader, LEGAL); }

/* n1 commits its removal. */
static void remove_leader(struct world *w) {
    begin_change(w, voters(nodes(2, 3)));
    catch_up(w, nodes(2, 3));
    scripts[1].view.role = NODE_FOLLOWER;
    commits(w, 1, 3);
}

static void lead_from_outside(struct world *w, uint32_t variant) {
    elects(w, 1, 2, three(1, 2, 3));
    replicates(w, three(1, 2, 3), 4, 2);
    if (variant == LEGAL) scripts[1].view.role = NODE_FOLLOWER;
    commits(w, 1, 4);
}

static void run_outsider_elected(struct world *w, uint32_t variant) {
    remove_leader(w);
    lead_from_outside(w, variant);
}

static void run_forgetful_outsider(struct world *w, uint32_t variant) {
    remove_leader(w);
    crashes(w, 1, 0);
    restarts(w, 1);
    lead_from_outside(w, variant);
}

/* A removed node may be elected, whether it knows that it is removed (D 4.2.2) or not, and leads
 * until it has committed an entry of its own term. */
Test(configuration, outsider_elected) {
    expect_variants(CHECK_CONFIGURATION, 3, run_outsider_elected, FORGED);
    expect_variants(CHECK_CONFIGURATION, 3, run_forgetful_outsider, FORGED);
}

static void run_joiner_leads(struct world *w, uint32_t variant) {
    begin_change(w, voters(FOUR));
    catch_up(w, node_bit(2));
    follows(w, 4, 1);
    copies(w, 4, 1, 1);
    copies(w, 4, 1, 2);
    if (variant == LEGAL) copies(w, 4, 1, 3);
    elects(w, 4, 2, three(2, 3, 4));
}

/* A node without a configuration never leads. */
Test(configuration, joiner_leads) { fires_alone(CHECK_CONFIGURATION, 3, run_joiner_leads, FORGED); }
