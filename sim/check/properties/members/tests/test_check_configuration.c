/* test_check_configuration.c - the check of configurations (variants.h). */
#include <criterion/criterion.h>

#include "check/rules/tests/variants.h"

TestSuite(configuration, .init = open_world_with_spares, .fini = close_world);

/* The first members are n1, n2 and n3; n4 and n5 may join. */
static const node_set FIRST = 2 | 4 | 8, FOUR = 2 | 4 | 8 | 16, FIVE = 2 | 4 | 8 | 16 | 32;

/* ---- one at a time ---- */

enum { AFTER_COMMIT, EARLY_ON_LEADER, EARLY_ON_FOLLOWER };
static void run_next_change(struct world *w, uint32_t variant) {
    begin_change(w, voters(FOUR));
    catch_up(w, nodes(2, 3));
    if (variant == AFTER_COMMIT) commits(w, 1, 3);
    if (variant != EARLY_ON_FOLLOWER) {
        reconfigures(w, 1, 4, 1, voters(FIVE));
        return;
    }
    saves_entry(w, 2, 4, 1);
    saves_members(w, 2, 5, 1, voters(FIVE));
    steps(w, 2);
}

/* "A leader must not begin the next change before the last one is committed" (D 4.1). */
Test(configuration, a_change_waits_for_the_commit_of_the_last_one) {
    PASSES(3, run_next_change, AFTER_COMMIT);
    FAILS(3, run_next_change, EARLY_ON_LEADER, "configuration/concurrent-change");
    FAILS(3, run_next_change, EARLY_ON_FOLLOWER, "configuration/concurrent-change");
}

enum { ONE_CHANGE, TWO_CHANGES };
static void run_two_in_one_write(struct world *w, uint32_t variant) {
    begin_change(w, voters(FOUR));
    catch_up(w, nodes(2, 3));
    saves_members(w, 1, 4, 1, voters(FIVE));
    saves_members(w, 1, 5, 1, voters(FOUR));
    if (variant == ONE_CHANGE) truncates(w, 1, 4);
    commits(w, 1, 3);
}

/* A leader appends two configurations in one step; only the first may follow a configuration
 * that is committed in that step (D 4.1). */
Test(configuration, two_in_one_write) {
    PASSES(3, run_two_in_one_write, ONE_CHANGE);
    FAILS(3, run_two_in_one_write, TWO_CHANGES, "configuration/concurrent-change");
}

enum { AFTER_OWN_COMMIT, BEFORE_OWN_COMMIT, JOINT_BEFORE_OWN_COMMIT };
static void run_early_change(struct world *w, uint32_t variant) {
    agree(w, 1);
    catch_up(w, node_bit(3));
    elects(w, 2, 2, nodes(2, 3));
    if (variant == AFTER_OWN_COMMIT) replicates(w, nodes(2, 3), 2, 2);
    if (variant == AFTER_OWN_COMMIT) commits(w, 2, 2);
    if (variant == JOINT_BEFORE_OWN_COMMIT) reconfigures(w, 2, 2, 2, joint(FOUR, FIRST));
    else reconfigures(w, 2, scripts[2].view.last + 1, 2, voters(FOUR));
}

/* A leader that has committed no entry of its own term does not know whether another leader has
 * begun a change (the correction of D 4.1). A joint configuration needs the quorum of both. */
Test(configuration, change_before_own_term) {
    PASSES(3, run_early_change, AFTER_OWN_COMMIT);
    FAILS(3, run_early_change, BEFORE_OWN_COMMIT, "configuration/change-before-first-commit");
    PASSES(3, run_early_change, JOINT_BEFORE_OWN_COMMIT);
}

/* An only voter knows of every change. */
Test(configuration, change_by_the_only_voter) {
    struct world *w = begin_run(1, CHECK_ALL);
    elects(w, 1, 1, node_bit(1));
    reconfigures(w, 1, 1, 1, voters(nodes(1, 2)));
    EXPECT_PASS();
}

enum { FOLLOWS_COMMITTED_CHANGE, FOLLOWS_LOST_CHANGE };
static void run_another_change(struct world *w, uint32_t variant) {
    const struct node_members learner = {.voters = FIRST, .learners = node_bit(4)};
    begin_change(w, voters(FOUR));
    follows(w, 3, 1);
    for (uint64_t i = 1; i <= 2; i++) copies(w, 3, 1, i);
    elects(w, 2, 2, nodes(2, 3));
    replicates_members(w, nodes(2, 3), 3, 2, learner);
    commits(w, 2, 3);
    if (variant == FOLLOWS_LOST_CHANGE) {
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
    PASSES_WITH(check_bit(CHECK_CONFIGURATION), 3, run_another_change, FOLLOWS_COMMITTED_CHANGE);
    FAILS_ALONE(3, run_another_change, FOLLOWS_LOST_CHANGE, "configuration/concurrent-change");
}

/* Entries that a snapshot covers are committed (7); n5 joins by a snapshot, and leads. */
Test(configuration, upon_a_snapshot) {
    struct world *w = begin_run(3, CHECK_ALL);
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
    EXPECT_PASS();
}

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
    for (uint32_t effect = 0; effect <= 3; effect++) PASSES(3, run_joint_all_the_way, effect);
}

/* ---- quorums that meet ---- */

enum { REPLACES_TWO_JOINTLY, REPLACES_TWO, ADDS_TWO, REMOVES_TWO, JOINT_WITH_WRONG_OLD_VOTERS };
static void run_next_members(struct world *w, uint32_t variant) {
    const struct node_members next[] = {
        [REPLACES_TWO_JOINTLY] = joint(three(3, 4, 5), FIRST),
        [REPLACES_TWO] = voters(three(3, 4, 5)),
        [ADDS_TWO] = voters(FIVE),
        [REMOVES_TWO] = voters(node_bit(1)),
        [JOINT_WITH_WRONG_OLD_VOTERS] = joint(three(3, 4, 5), nodes(4, 5)),
    };
    share(w, 1);
    reconfigures(w, 1, 2, 1, next[variant]);
}

/* Only one voter more or less, or a joint configuration, is safe: otherwise there are quorums
 * without a common member (6, D 4.1). */
Test(configuration, consecutive_quorums_intersect) {
    PASSES(3, run_next_members, REPLACES_TWO_JOINTLY);
    FAILS(3, run_next_members, REPLACES_TWO, "configuration/disjoint-quorums");
    FAILS(3, run_next_members, ADDS_TWO, "configuration/disjoint-quorums");
    FAILS(3, run_next_members, REMOVES_TWO, "configuration/disjoint-quorums");
    FAILS(3, run_next_members, JOINT_WITH_WRONG_OLD_VOTERS, "configuration/disjoint-quorums");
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
    return checks_violation(world.checks) == nullptr;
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

enum { LEAVES_TO_NEW_VOTERS, LEAVES_TO_OTHER_VOTERS };
static void run_leave_joint(struct world *w, uint32_t variant) {
    begin_change(w, joint(three(3, 4, 5), FIRST));
    catch_up(w, FIVE & ~node_bit(1));
    commits(w, 1, 3);
    reconfigures(w, 1, 4, 1,
                 voters(variant == LEAVES_TO_NEW_VOTERS ? three(3, 4, 5) : nodes(1, 4)));
}

/* The configuration after a joint one must meet one of its halves (D 4.3). */
Test(configuration, after_a_joint_one) {
    PASSES(3, run_leave_joint, LEAVES_TO_NEW_VOTERS);
    FAILS(3, run_leave_joint, LEAVES_TO_OTHER_VOTERS, "configuration/disjoint-quorums");
}

/* ---- a function of the log ---- */

/* From the next step on, the node acts on that configuration, whatever its log says. */
static void forges(node_id id, struct node_members members) {
    scripts[id].has_forged_members = true;
    scripts[id].forged_members = members;
}

enum { USES_LATEST, WAITS_FOR_COMMIT, KEEPS_DROPPED_CHANGE };
static void run_in_force(struct world *w, uint32_t variant) {
    begin_change(w, voters(FOUR));
    if (variant == WAITS_FOR_COMMIT) forges(2, voters(FIRST));
    reconfigures(w, 2, 3, 1, voters(FOUR));
    if (variant == WAITS_FOR_COMMIT) return;
    syncs(w, 2);
    if (variant == KEEPS_DROPPED_CHANGE) forges(2, voters(FOUR));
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
    PASSES(3, run_in_force, USES_LATEST);
    FAILS(3, run_in_force, WAITS_FOR_COMMIT, "configuration/differs-from-log@at-other-event");
    FAILS(3, run_in_force, KEEPS_DROPPED_CHANGE, "configuration/differs-from-log@at-truncation");
}

enum { ALWAYS_CURRENT, STALE_AS_PRE_CANDIDATE, STALE_AS_CANDIDATE, STALE_AS_LEADER };
/* n2, which has 2/1 and the configuration at 3/1, asks for votes, wins them, or steps down,
 * without a change of its log. */
static void run_promotion(struct world *w, uint32_t variant) {
    begin_change(w, voters(FOUR));
    catch_up(w, three(2, 3, 4));
    commits(w, 1, 3);
    scripts[2].view.role = NODE_PRECANDIDATE;
    if (variant == STALE_AS_PRE_CANDIDATE) forges(2, voters(FIRST));
    steps(w, 2);
    if (variant == STALE_AS_PRE_CANDIDATE) return;
    for (node_id id = 3; id <= 4; id++) {
        promises_prevote(w, id, 2, 1);
        steps(w, id);
        hears_promise(w, 2, id,
                      (struct promise){.type = PROMISE_PREVOTE, .candidate = 2, .term = 1});
    }
    if (variant == STALE_AS_CANDIDATE) forges(2, voters(FIRST));
    votes(w, 2, 2, 2);
    if (variant == STALE_AS_CANDIDATE) return;
    for (node_id id = 3; id <= 4; id++) votes(w, id, 2, 2);
    for (node_id id = 2; id <= 4; id++) syncs(w, id);
    if (variant == STALE_AS_LEADER) forges(2, voters(FIRST));
    leads(w, 2, 2);
}

/* A node counts votes by the configuration that it acts on, which must be that of its log (6). */
Test(configuration, an_election_uses_the_latest_configuration) {
    PASSES(3, run_promotion, ALWAYS_CURRENT);
    FAILS(3, run_promotion, STALE_AS_PRE_CANDIDATE,
          "configuration/differs-from-log@at-other-event");
    FAILS(3, run_promotion, STALE_AS_CANDIDATE, "configuration/differs-from-log@at-other-event");
    FAILS(3, run_promotion, STALE_AS_LEADER, "configuration/differs-from-log@at-other-event");
}

enum { LEARNS_FROM_LOG, ASSUMES_FIRST_MEMBERS, IGNORES_CHANGE };
static void run_joiner(struct world *w, uint32_t variant) {
    begin_change(w, voters(FOUR));
    catch_up(w, node_bit(2));
    follows(w, 4, 1);
    if (variant == ASSUMES_FIRST_MEMBERS) forges(4, voters(FIRST));
    appends(w, 4, 1, 1);
    if (variant == ASSUMES_FIRST_MEMBERS) return;
    copies(w, 4, 1, 2);
    if (variant == IGNORES_CHANGE) forges(4, voters(0));
    reconfigures(w, 4, 3, 1, voters(FOUR));
}

/* A node that joins has no configuration until one arrives in its log. */
Test(configuration, of_a_joiner) {
    PASSES(3, run_joiner, LEARNS_FROM_LOG);
    FAILS(3, run_joiner, ASSUMES_FIRST_MEMBERS, "configuration/differs-from-log@at-other-event");
    FAILS(3, run_joiner, IGNORES_CHANGE, "configuration/differs-from-log@at-other-event");
}

enum { LEARNS_FROM_SNAPSHOT, WRONG_AFTER_INSTALL, WRONG_AFTER_RESTART };
static void run_members_of_a_snapshot(struct world *w, uint32_t variant) {
    begin_change(w, voters(FOUR));
    catch_up(w, three(2, 3, 4));
    commits(w, 1, 3);
    compacts(w, 1);
    follows(w, 5, 1);
    if (variant == WRONG_AFTER_INSTALL) forges(5, voters(FIRST));
    installs(w, 5, 1);
    if (variant == WRONG_AFTER_INSTALL) return;
    syncs(w, 5);
    crashes(w, 5, 0);
    if (variant == WRONG_AFTER_RESTART) forges(5, voters(FIVE));
    restarts(w, 5);
}

/* A node that joins may get its configuration in a snapshot, with which an incarnation may start
 * (7). */
Test(configuration, of_a_snapshot) {
    PASSES(3, run_members_of_a_snapshot, LEARNS_FROM_SNAPSHOT);
    FAILS(3, run_members_of_a_snapshot, WRONG_AFTER_INSTALL,
          "configuration/differs-from-log@at-snapshot");
    FAILS(3, run_members_of_a_snapshot, WRONG_AFTER_RESTART,
          "configuration/differs-from-log@at-restart");
}

/* The comparison finds a configuration that changes without a step. */
Test(configuration, compared) {
    world_reset(&world, 3, CHECK_ALL);
    begin_change(&world, voters(FOUR));
    EXPECT_PASS();
    forges(1, (struct node_members){.voters = FOUR, .learners = node_bit(5)});
    steps(&world, 1);
    cr_assert_not(world.is_over, "%s", verdict_text(&world));
    checks_compare(world.checks, world.cluster);
    EXPECT_FINDING("configuration/differs-from-log@at-other-event");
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

enum { SWITCHES_ON_APPLY, SWITCHES_ON_APPEND, NEVER_SWITCHES };
static void run_applied(struct world *w, uint32_t variant) {
    agree(w, 2);
    if (variant != SWITCHES_ON_APPEND) forges(1, voters(FIRST));
    reconfigures(w, 1, 3, 1, voters(FOUR));
    if (variant == SWITCHES_ON_APPEND) return;
    syncs(w, 1);
    forges(2, voters(FIRST));
    catch_up(w, node_bit(2));
    if (variant != NEVER_SWITCHES) forges(1, voters(FOUR));
    commits(w, 1, 3);
}

/* The node keeps to the rule that it claims: the old configuration is in force, and decides what is
 * committed, until the new one is applied; and from then on the new one is. */
Test(configuration, takes_effect_on_apply_if_declared, .init = open_world_that_applies) {
    PASSES(3, run_applied, SWITCHES_ON_APPLY);
    FAILS(3, run_applied, SWITCHES_ON_APPEND, "configuration/differs-from-applied@at-other-event");
    FAILS(3, run_applied, NEVER_SWITCHES, "configuration/differs-from-applied@at-other-event");
}

/* A node that has not applied a configuration yet may still learn that it is committed: it is not
 * said to win by an earlier one.
 * n2 and n3 have the configurations up to 4/1, but have applied none of them. Only n1, the last
 * voter, has 5/1. */
Test(configuration, late_apply, .init = open_world_that_applies) {
    struct world *w = begin_run(3, check_bit(CHECK_COMMITTED_DURABILITY));
    begin_change(w, voters(nodes(1, 2)));
    catch_up(w, nodes(2, 3));
    commits(w, 1, 3);
    reconfigures(w, 1, 4, 1, voters(node_bit(1)));
    syncs(w, 1);
    catch_up(w, nodes(2, 3));
    commits(w, 1, 4);
    replicates(w, node_bit(1), 5, 1);
    commits(w, 1, 5);
    EXPECT_PASS();
}

static void open_world_that_checks_quorum(void) {
    open_world_with(NODE_APPLIES_MEMBERS | NODE_HAS_CHECK_QUORUM);
}

static void leads_alone(struct world *w, uint32_t timeouts) {
    struct cluster *c = w->cluster;
    const uint64_t end_us = c->clock_us + (uint64_t)timeouts * c->config.election_us_max;
    while (!w->is_over && c->clock_us < end_us) {
        c->clock_us = c->processes[1].timer_at_us;
        scripts[1].effects.timer = NODE_TIMER_HEARTBEAT;
        performs(w, (struct action){.type = ACTION_TIMER, .node = 1});
    }
}

enum { APPLIES_LATE, APPLIES_NOTHING };
/* n1 has committed the configuration at 3/1. The step that applies it changes nothing in the view. */
static void run_isolated(struct world *w, uint32_t variant) {
    w->cluster->config.check_quorum = CONFIG_OPTION_ALL;
    begin_change(w, voters(FOUR));
    scripts[1].effects.timer = NODE_TIMER_HEARTBEAT;
    shows_commit(w, 1, 3);
    hears(w, 1, 2);
    leads_alone(w, 1);
    if (variant == APPLIES_LATE) scripts[1].effects.apply_from = scripts[1].effects.apply_to = 3;
    steps(w, 1);
    leads_alone(w, 2);
}

Test(configuration, restarts_check_quorum_when_applied, .init = open_world_that_checks_quorum) {
    PASSES_WITH(check_bit(CHECK_CHECK_QUORUM), 3, run_isolated, APPLIES_LATE);
    FAILS_ALONE(3, run_isolated, APPLIES_NOTHING, "check-quorum/leads-without-quorum");
}

enum { USES_DURABLE_MEMBERS, USES_UNKNOWN_MEMBERS, ASKS_WITH_DURABLE_MEMBERS };
/* n2 has the configuration at 3/1 in memory, and acts on the one before. */
static void run_stored(struct world *w, uint32_t variant) {
    begin_change(w, voters(FOUR));
    forges(2, voters(variant == USES_UNKNOWN_MEMBERS ? nodes(1, 2) : FIRST));
    reconfigures(w, 2, 3, 1, voters(FOUR));
    if (variant != ASKS_WITH_DURABLE_MEMBERS) return;
    scripts[2].view.role = NODE_PRECANDIDATE;
    steps(w, 2);
}

/* A follower may wait for its disk before it acts on a new configuration, but not with another one
 * than that of its durable log, nor when it asks for votes. */
Test(configuration, a_follower_may_wait_for_the_sync, .init = open_world_that_stores) {
    PASSES(3, run_stored, USES_DURABLE_MEMBERS);
    FAILS(3, run_stored, USES_UNKNOWN_MEMBERS, "configuration/differs-from-log@at-other-event");
    FAILS(3, run_stored, ASKS_WITH_DURABLE_MEMBERS,
          "configuration/differs-from-log@at-other-event");
}

enum { ANNOUNCES_STEP, ANNOUNCES_NO_STEP };
/* n2 has the configuration at 3/1 on its disk, and acts on the one before when it takes a snapshot. */
static void run_stored_unheard(struct world *w, uint32_t variant) {
    begin_change(w, voters(FOUR));
    commits(w, 2, 2);
    forges(2, voters(FIRST));
    reconfigures(w, 2, 3, 1, voters(FOUR));
    syncs(w, 2);
    scripts[2].effects.has_more = variant != ANNOUNCES_NO_STEP;
    compacts(w, 2);
}

/* It may hear of a durable write in a later step, if it has announced that step. */
Test(configuration, a_follower_may_notice_the_sync_in_its_next_step,
     .init = open_world_that_stores) {
    PASSES(3, run_stored_unheard, ANNOUNCES_STEP);
    FAILS(3, run_stored_unheard, ANNOUNCES_NO_STEP, "configuration/differs-from-log@at-snapshot");
}

/* ---- who leads from outside ---- */

enum { STEPS_DOWN, STAYS_WHEN_REMOVED, STAYS_AS_LEARNER, EXITS };
static void run_removed_leader(struct world *w, uint32_t variant) {
    struct node_members members = {.voters = nodes(2, 3)};
    if (variant == STAYS_AS_LEARNER) members.learners = node_bit(1);
    begin_change(w, members);
    steps(w, 1);
    catch_up(w, nodes(2, 3));
    learns(w, 1, 2, 3);
    if (variant == STEPS_DOWN) scripts[1].view.role = NODE_FOLLOWER;
    if (variant == EXITS) scripts[1].effects.shut_down = true;
    commits(w, 1, 3);
}

/* "The leader steps down once it has committed the C_new log entry" (6), in the step in which it
 * does, or its process ends; a learner has no vote either. */
Test(configuration, a_removed_leader_steps_down) {
    PASSES(3, run_removed_leader, STEPS_DOWN);
    FAILS(3, run_removed_leader, STAYS_WHEN_REMOVED, "configuration/leader-not-voter@removed");
    FAILS(3, run_removed_leader, STAYS_AS_LEARNER, "configuration/leader-not-voter@demoted");
    PASSES(3, run_removed_leader, EXITS);
}

/* A node that is only an outgoing voter of a joint configuration may lead it (D 4.3). */
Test(configuration, outgoing_leader) {
    struct world *w = begin_run(3, CHECK_ALL);
    begin_change(w, joint(three(3, 4, 5), FIRST));
    catch_up(w, FIVE & ~node_bit(1));
    commits(w, 1, 3);
    appends(w, 1, 4, 1);
    EXPECT_PASS();
}

/* n1 commits its removal. */
static void remove_leader(struct world *w) {
    begin_change(w, voters(nodes(2, 3)));
    catch_up(w, nodes(2, 3));
    scripts[1].view.role = NODE_FOLLOWER;
    commits(w, 1, 3);
}

enum { OUTSIDER_STEPS_DOWN, OUTSIDER_STAYS };
static void lead_from_outside(struct world *w, uint32_t variant) {
    elects(w, 1, 2, three(1, 2, 3));
    replicates(w, three(1, 2, 3), 4, 2);
    if (variant == OUTSIDER_STEPS_DOWN) scripts[1].view.role = NODE_FOLLOWER;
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
    PASSES(3, run_outsider_elected, OUTSIDER_STEPS_DOWN);
    FAILS(3, run_outsider_elected, OUTSIDER_STAYS, "configuration/leader-not-voter@removed");
    PASSES(3, run_forgetful_outsider, OUTSIDER_STEPS_DOWN);
    FAILS(3, run_forgetful_outsider, OUTSIDER_STAYS, "configuration/leader-not-voter@removed");
}

enum { LEADS_WITH_CONFIGURATION, LEADS_WITHOUT_CONFIGURATION };
static void run_joiner_leads(struct world *w, uint32_t variant) {
    begin_change(w, voters(FOUR));
    catch_up(w, node_bit(2));
    follows(w, 4, 1);
    copies(w, 4, 1, 1);
    copies(w, 4, 1, 2);
    if (variant == LEADS_WITH_CONFIGURATION) copies(w, 4, 1, 3);
    elects(w, 4, 2, three(2, 3, 4));
}

/* A node without a configuration never leads. */
Test(configuration, joiner_leads) {
    PASSES(3, run_joiner_leads, LEADS_WITH_CONFIGURATION);
    FAILS_ALONE(3, run_joiner_leads, LEADS_WITHOUT_CONFIGURATION,
                "configuration/leader-not-voter@removed");
}
