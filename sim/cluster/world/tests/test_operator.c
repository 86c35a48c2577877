/* test_operator.c - the operator: its requests, the leaders that it asks, its retries, and removed
 * machines that start again. */
#include <criterion/criterion.h>

#include "cluster/world/process.h"
#include "short_actions.h"
#include "world_fixture.h"

/* The kinds of configuration change, in the order of CHOICE_CHANGE; 0: none. */
enum { VOTER = 1, LEARNER, REMOVE, VOTER_JOINT, REMOVE_JOINT, REPLACE, MOVE, HEAL };

enum { OCCASION_US = 1000 };

/* Begins a run with the voters 1 to 4 and the spare nodes 5 and 6; node 5 is a learner, and node 2
 * leads. */
static void begin(void) {
    struct cluster_config config = quiet(4);
    config.spares = 2;
    config.operator_us = OCCASION_US;
    begin_run(config);
    scripts[2].view.role = NODE_LEADER;
    scripts[2].image.members.learners = node_bit(5);
    poke(2);
    run_for(OCCASION_US); /* A new leader lets the operator act at once. */
    heard_count = 0;
}

/* Handles an EVENT_OPERATOR; returns the events that the node then gets. */
static const char *occasion(node_id id) {
    heard_count = 0;
    happen_now(EVENT_OPERATOR, 0);
    cr_assert(pending(EVENT_OPERATOR, 0) == world->clock_us + OCCASION_US);
    return heard_by(id);
}

/* Makes the operator choose that kind of change for that node. */
static void choose(uint32_t kind, node_id node) {
    forced[CHOICE_CHANGE] = kind;
    forced[CHOICE_CHANGE_NODE] = node - 1u;
}

static node_set without(node_set set, node_id id) { return set & ~node_bit(id); }

/* Goal: each kind of configuration change leads to the right request. Method: each kind for each
 * node: a voter, the leader, a learner, and a node that is neither. */
Test(cluster, operator_asks_for_what_it_chose) {
    node_set voters = 0x1e, learners = 0x20;
    for (uint32_t kind = VOTER; kind < MOVE; kind++)
        for (node_id id = 1; id <= 6; id++) {
            begin();
            choose(kind, id);
            cr_assert(*occasion(2) != '\0' && heard_count == 1);
            const struct node_event *e = &scripts[2].event;
            cr_assert(e->type == NODE_CHANGE);
            bool adds = kind == VOTER || kind == VOTER_JOINT || kind == REPLACE;
            node_set now = adds ? voters | node_bit(id) : without(voters, id);
            node_set learning = without(learners, id) | (kind == LEARNER ? node_bit(id) : 0);
            cr_assert(e->u.change.voters == now && e->u.change.learners == learning, "%u, n%u",
                      kind, id);
            cr_assert(e->u.change.is_joint == (kind == VOTER_JOINT || kind == REMOVE_JOINT));
        }
}

/* Goal: the operator asks for any change, but never for a configuration without voters. Method:
 * random choices. Each kind occurs, also sets of voters that differ in more than two nodes, and no
 * set is empty. */
Test(cluster, operator_never_asks_for_nobody) {
    struct choice_probabilities odds = {0};
    for (uint32_t i = 0; i < CHOICE_LABEL_COUNT; i++) odds.by_label[i] = CHOICE_NEVER;
    odds.by_label[CHOICE_CHANGE] = odds.by_label[CHOICE_CHANGE_NODE] = CHOICE_UNIFORM;
    odds.by_label[CHOICE_CHANGE_SET] = CHOICE_UNIFORM;
    uint32_t changes = 0, joint = 0, far = 0;
    for (uint64_t seed = 0; seed < 2000; seed++) {
        begin();
        scripts[2].image.members.voters = seed % 2 == 0 ? 0x1e : node_bit(2);
        node_set before = scripts[2].image.members.voters;
        choices_random(&forced_choices, seed, &odds, NULL);
        occasion(2);
        const struct node_event *e = &scripts[2].event;
        if (heard_count == 0) continue;
        cr_assert(e->u.change.voters != 0 && (e->u.change.voters & e->u.change.learners) == 0);
        cr_assert(((e->u.change.voters | e->u.change.learners) & ~cluster_ids(world)) == 0);
        changes++;
        joint += e->u.change.is_joint;
        far += __builtin_popcountll(before ^ e->u.change.voters) > 2;
    }
    cr_assert(changes > 1000 && joint > 200 && far > 100, "%u, %u, %u", changes, joint, far);
}

/* Goal: a transfer goes to the chosen node, without a configuration change. Method: both are
 * chosen. */
Test(cluster, operator_transfers) {
    for (node_id target = 1; target <= 6; target++) {
        begin();
        choose(VOTER, 6);
        forced[CHOICE_TRANSFER] = target;
        cr_assert(*occasion(2) == 't' && heard_count == 1);
        cr_assert(scripts[2].event.type == NODE_TRANSFER && scripts[2].event.u.target == target);
    }
}

/* Goal: the operator asks the newest leader that requests reach, or a chosen node. Method: several
 * leaders, no leader, and a chosen node. */
Test(cluster, operator_asks_the_newest_leader) {
    begin();
    scripts[3].view.role = NODE_LEADER;
    scripts[3].view.term = 4;
    poke(3);
    run_for(0);
    choose(VOTER, 6);
    cr_assert(*occasion(3) == 'c' && heard_count == 1);
    crash_now(3);
    cr_assert(*occasion(2) == 'c' && heard_count == 1);
    forced[CHOICE_PAUSE] = 2;
    fault_now();
    cr_assert_str_eq(occasion(2), "");
    cr_assert(heard_count == 0);
    forced[CHOICE_OPERATOR_TARGET] = 4;
    cr_assert(*occasion(4) == 'c' && heard_count == 1);
    forced[CHOICE_OPERATOR_TARGET] = 3;
    occasion(3);
    cr_assert(heard_count == 0, "it is dead");
}

/* Goal: the operator asks a new leader at once, because it may soon be deposed. Method: a node
 * becomes leader, and an EVENT_OPERATOR is due now. */
Test(cluster, operator_waits_for_a_leader) {
    begin();
    choose(VOTER, 6);
    scripts[3].view.role = NODE_LEADER;
    scripts[3].view.term = 4;
    poke(3);
    heard_count = 0;
    run_for(0);
    cr_assert(*heard_by(3) == 'c' && heard_count == 1);
    cr_assert(pending(EVENT_OPERATOR, 0) == world->clock_us + OCCASION_US);
}

/* Goal: a refused change is asked for again, but not for ever. Method: a leader that refuses all
 * requests gets the same one again; a leader that accepts it does not. */
Test(cluster, operator_asks_again) {
    begin();
    choose(VOTER, 6);
    scripts[2].effects.refused = true;
    occasion(2);
    node_set wanted = scripts[2].event.u.change.voters;
    choose(0, 1);
    uint32_t times = 1;
    for (; times < 100; times++) {
        scripts[2].effects.refused = true;
        occasion(2);
        if (heard_count == 0) break;
        cr_assert(scripts[2].event.u.change.voters == wanted);
    }
    cr_assert(times >= 2 && times <= 16 && world->counts[COVERAGE_CHANGE_REFUSED] == times);
    scripts[2].effects.refused = false;
    choose(REMOVE, 1);
    uint64_t fault_us = pending(EVENT_FAULT, 0);
    occasion(2); /* The leader accepts, and an EVENT_FAULT is due now. */
    cr_assert(fault_us > world->clock_us && pending(EVENT_FAULT, 0) == world->clock_us);
    choose(0, 1);
    occasion(2);
    cr_assert(heard_count == 0);
    begin_run(world->config);
    occasion(2);
    cr_assert(heard_count == 0, "a new run begins without a wish");
}

/* ---- health ---- */

static void stop_all(node_set set) {
    for (node_id id = 1; id <= 6; id++)
        if (set >> id & 1) fault_stop(world, id);
}

/* Goal: the operator replaces a member that is gone by a live node that is no member. Method: a
 * voter, a learner, two members, a node that is no member, or no node is gone; with and without a
 * node for the replacement. */
Test(cluster, operator_replaces_the_dead) {
    const struct {
        node_set gone, voters, learners; /* The expected request; no voters: none. */
    } rows[] = {
        {node_bit(3), 0x56, 0x20},
        {node_bit(5), 0x5e, 0},
        {node_bit(1) | node_bit(4), 0x5c, 0x20}, /* The lower one is replaced. */
        {node_bit(3) | node_bit(6), 0x16, 0x20},
        {node_bit(6), 0, 0},
        {0, 0, 0},
    };
    for (uint32_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        begin();
        stop_all(rows[i].gone);
        choose(HEAL, 2);
        occasion(2);
        bool is_asked = rows[i].voters != 0;
        cr_assert(heard_count == is_asked && world->counts[COVERAGE_REPLACED] == is_asked);
        if (!is_asked) continue;
        const struct node_event *e = &scripts[2].event;
        cr_assert(e->type == NODE_CHANGE && !e->u.change.is_joint);
        cr_assert(e->u.change.voters == rows[i].voters, "row %u", i);
        cr_assert(e->u.change.learners == rows[i].learners, "row %u", i);
    }
}

/* Goal: the operator never asks for a configuration in which a majority of the voters is gone.
 * Method: every change for every node, with every pair of nodes gone. All other changes are asked
 * for. */
Test(cluster, operator_goes_by_health) {
    uint32_t asked_for = 0, refrained = 0;
    for (node_id a = 1; a <= 6; a++)
        for (node_id b = a; b <= 6; b++)
            for (uint32_t kind = VOTER; kind < REPLACE; kind++)
                for (node_id id = 1; id <= 6; id++) {
                    if (a == 2 || b == 2) continue; /* Node 2 is the leader. */
                    begin();
                    stop_all(node_bit(a) | node_bit(b));
                    choose(kind, id);
                    occasion(2);
                    bool adds = kind == VOTER || kind == VOTER_JOINT;
                    node_set voters = adds ? 0x1e | node_bit(id) : without(0x1e, id);
                    bool is_healthy = node_is_majority(voters, voters & ~world->gone);
                    cr_assert(heard_count == is_healthy, "%u about n%u", kind, id);
                    asked_for += is_healthy;
                    refrained += !is_healthy;
                }
    cr_assert(asked_for > 100 && refrained > 20, "%u, %u", asked_for, refrained);
}

/* Goal: the operator gives up a refused change if a majority of its voters is gone by then. Method:
 * two of the voters stop after the refusal, or none; then the leader would accept. */
Test(cluster, unhealthy_wish_is_given_up) {
    for (uint32_t is_sick = 0; is_sick < 2; is_sick++) {
        begin();
        choose(REMOVE, 1);
        scripts[2].effects.refused = true;
        cr_assert(*occasion(2) == 'c');
        if (is_sick) stop_all(node_bit(3) | node_bit(4));
        choose(0, 1);
        occasion(2);
        cr_assert(heard_count == !is_sick);
    }
}

/* ---- machines ---- */

/* Begins a run in which nodes 4 and 5 were removed. Only node 4 has a term on its disk, and id 6
 * was never used. */
static void begin_removed(uint32_t wipe_same_id) {
    struct cluster_config config = quiet(4);
    config.spares = 2;
    config.reserve = 1;
    config.operator_us = OCCASION_US;
    config.wipe_same_id = wipe_same_id;
    begin_run(config);
    order_write(4, 1);
    poke(4);
    scripts[2].view.role = NODE_LEADER;
    order_change(2, 1, (struct node_members){.voters = 0xe});
    poke(2);
    run_for(OCCASION_US);
    scripts[2].view.commit = 1;
    poke(2);
    cr_assert(world->disks[4].term == 1 && world->disks[5].term == 0);
    cr_assert(world->gone == node_bit(6) && !world->processes[6].is_alive);
    choose(VOTER, 5);
    forced[CHOICE_RENEW] = 1;
}

static const char *renewal(void) {
    heard_count = 0;
    const char *what = facts(happen_now(EVENT_OPERATOR, 0));
    cr_assert(heard_count == 0, "nothing else is asked for");
    return what;
}

/* Goal: a removed machine starts again under an unused id, and its old id is never used again.
 * Method: one machine is renewed. Another one is removed, but no unused id is left. */
Test(cluster, removed_machine_gets_a_new_id) {
    begin_removed(0);
    cr_assert_str_eq(renewal(), "crash start");
    cr_assert(world->counts[COVERAGE_RENEWED] == 1 && world->gone == node_bit(4));
    cr_assert(world->processes[6].is_alive && scripts[6].view.term == 0);
    order_write(5, 1);
    poke(5);
    run_for(SYNC_US);
    cr_assert(world->disks[5].term == 1);
    cr_assert_str_eq(renewal(), "");
    run_for(QUIET_US / 2);
    cr_assert(!world->processes[4].is_alive && world->processes[5].is_alive);
    cr_assert(world->counts[COVERAGE_RENEWED] == 1 && world->gone == node_bit(4));
}

/* Goal: only removed machines are renewed. Method: the removal is not committed, or the machine was
 * never a member. */
Test(cluster, members_keep_their_machines) {
    begin_removed(0);
    world->processes[2].view.commit = 0;
    cr_assert_str_eq(renewal(), "");
    world->processes[2].view.commit = 1;
    world->disks[4].term = 0;
    cr_assert_str_eq(renewal(), "");
    cr_assert(world->gone == node_bit(6) && world->counts[COVERAGE_RENEWED] == 0);
}

/* Goal: with wipe-same-id, a removed machine is wiped and starts again under its old id, which is
 * an error of operators. Method: the machine is alive or down. */
Test(cluster, wiped_machine_keeps_its_id_if_asked_to) {
    for (uint32_t is_down = 0; is_down < 2; is_down++) {
        begin_removed(1);
        if (is_down) crash_now(4);
        cr_assert_str_eq(renewal(), is_down ? "wipe" : "crash wipe");
        cr_assert(world->disks[4].term == 0 && world->gone == node_bit(6));
        run_for(DOWN_US);
        cr_assert(world->processes[4].is_alive && world->counts[COVERAGE_RENEWED] == 0);
    }
}

/* Goal: there is no operator in the calm phase, nor if the configuration excludes it. Method: no
 * EVENT_OPERATOR is pending. */
Test(cluster, operator_leaves_in_the_end) {
    begin();
    cr_assert(pending(EVENT_OPERATOR, 0) > 0);
    cluster_begin_liveness(world);
    cr_assert(pending(EVENT_OPERATOR, 0) == 0);
    begin_run(quiet(3));
    cr_assert(pending(EVENT_OPERATOR, 0) == 0);
}
