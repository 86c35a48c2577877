/* test_lasting_faults.c - long isolations, and the early snapshots that they lead to. */
#include <criterion/criterion.h>

#include "short_actions.h"
#include "world_fixture.h"

/* The answers to CHOICE_ISOLATION_CHANGE for a voter, and to CHOICE_ISOLATION_LOGS. */
enum { NO_CHANGE, DEMOTE, REMOVE };
enum { LEADER_COMPACTS, ISOLATED_COMPACTS, NOBODY_COMPACTS };

static void show(node_id id, enum node_role role, uint64_t term) {
    scripts[id].view.role = role;
    scripts[id].view.term = term;
    poke(id);
}

/* n1 leads four voters. */
static void begin(uint32_t compact_after) {
    struct cluster_config config = quiet(4);
    config.operator_us = QUIET_US;
    config.compact_after = compact_after;
    begin_run(config);
    show(1, NODE_LEADER, 1);
    run_for(1);
    heard_count = 0;
}

static void isolate_long(node_id id) {
    forced[CHOICE_ISOLATION] = id;
    fault_now();
    forced[CHOICE_ISOLATION] = 0;
}

static bool is_isolated(node_id id) {
    return (world->network.cut[id] | node_bit(id)) == cluster_ids(world);
}

/* The node, whose log ends at `last`, commits and applies its next entry. */
static void commit_next(node_id id, uint64_t last) {
    uint64_t index = world->processes[id].applied + 1;
    order_apply(id, index, index);
    scripts[id].view.commit = index;
    scripts[id].view.last = last;
    poke(id);
}

/* ---- isolations ---- */

Test(cluster, a_long_isolation_outlasts_heals_until_its_time_is_over) {
    begin(8);
    forced[CHOICE_ISOLATION_TIME] = 2;
    isolate_long(3);
    cr_assert_eq(world->isolation.until_us - world->clock_us, 8ull * world->config.election_us_max);
    forced[CHOICE_HEAL] = 1;
    fault_now();
    cr_assert(is_isolated(3) && !network_is_cut(&world->network, 1, 2));
    forced[CHOICE_HEAL] = 0;
    world->isolation.until_us = world->clock_us;
    fault_now();
    cr_assert_eq(world->network.cut[3], 0);
}

Test(cluster, the_operator_changes_only_the_role_of_the_isolated_node) {
    for (uint32_t change = NO_CHANGE; change <= REMOVE; change++)
        for (node_id id = 1; id <= 2; id++) { /* An isolated leader is asked itself. */
            begin(8);
            forced[CHOICE_ISOLATION_CHANGE] = change;
            forced[CHOICE_CHANGE] = forced[CHOICE_TRANSFER] = 1;
            isolate_long(id);
            run_for(1);
            happen_now(EVENT_OPERATOR, 0);
            cr_assert_eq(heard_count, change != NO_CHANGE);
            if (change == NO_CHANGE) continue;
            const struct node_event *e = &scripts[1].event;
            cr_assert_eq(e->type, NODE_CHANGE);
            cr_assert_eq(e->u.change.voters, cluster_voters(world) & ~node_bit(id));
            cr_assert_eq(e->u.change.learners, change == DEMOTE ? node_bit(id) : 0);
        }
}

Test(cluster, clients_may_pause_during_a_long_isolation) {
    for (uint32_t pauses = 0; pauses <= 1; pauses++) {
        begin(8);
        forced[CHOICE_ISOLATION_PAUSE] = pauses;
        isolate_long(3);
        uint64_t due_us = pending(EVENT_CLIENT, 0);
        fault_now();
        cr_assert_eq(pending(EVENT_CLIENT, 0) - due_us, pauses * world->config.fault_us);
    }
}

Test(cluster, an_isolation_may_pass_to_another_outgoing_voter) {
    for (uint32_t may_shift = 0; may_shift <= 1; may_shift++) {
        begin(8);
        forced[CHOICE_ISOLATION_LOGS] = NOBODY_COMPACTS;
        forced[CHOICE_ISOLATION_SHIFT] = may_shift;
        commit_next(1, 1);
        isolate_long(4);
        order_change(1, 2, (struct node_members){.voters = 0x6, .outgoing = 0x1e});
        poke(1);
        cr_assert(is_isolated(may_shift ? 3 : 4) && !is_isolated(may_shift ? 4 : 3));
        cr_assert_eq(world->processes[1].is_compacting, may_shift);
    }
}

/* ---- snapshots ---- */

Test(cluster, a_leader_compacts_its_whole_log_during_an_isolation) {
    for (uint32_t logs = LEADER_COMPACTS; logs <= NOBODY_COMPACTS; logs++)
        for (uint32_t compact_after = 32; compact_after <= 33; compact_after++) {
            begin(compact_after);
            commit_next(3, 1);
            forced[CHOICE_ISOLATION_LOGS] = logs;
            isolate_long(3);
            commit_next(1, 2);
            cr_assert(!world->processes[1].is_compacting);
            commit_next(1, 2);
            run_for(1);
            bool is_allowed = compact_after == 32;
            cr_assert_eq(scripts[1].event.type == NODE_COMPACT,
                         is_allowed && logs == LEADER_COMPACTS);
            cr_assert_eq(scripts[3].event.type == NODE_COMPACT,
                         is_allowed && logs == ISOLATED_COMPACTS);
        }
}
