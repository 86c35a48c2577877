/* test_upgrade.c - a node starts again as its other build, with other options and the same disk. */
#include <criterion/criterion.h>

#include "node/catalog/node_mixed.h"
#include "short_actions.h"
#include "world_fixture.h"

static struct node_impl impl;

/* The scripted nodes have two builds. n2 has a term and a vote. */
static void begin(struct cluster_config config) {
    if (world->impl != &impl) impl = *world->impl;
    node_facts_fill(&impl, (struct node_facts){.capabilities = HAS_TWO_BUILDS});
    world->impl = &impl;
    begin_run(config);
    world->disks[2].term = 7;
    world->disks[2].vote = 3;
}

static bool upgrade(node_id id, enum node_option option) {
    struct action action = {
        .type = ACTION_UPGRADE, .node = id, .at_us = world->clock_us, .u.option = option};
    return cluster_perform(world, &action) == ACTION_OK;
}

/* Goal: the operator upgrades a node, and later takes it back. Method: each option is chosen; it has
 * its other value after the first start, and its own after the second. */
Test(cluster, upgrades_change_build_and_option) {
    for (uint32_t option = OPTION_NONE; option < OPTION_COUNT; option++) {
        struct cluster_config config = quiet(3);
        config.batch_max = 4;
        config.lease_us = option == OPTION_LEASE ? 1000 : 0;
        config.check_quorum = option == OPTION_LEASE ? CONFIG_OPTION_ALL : 0;
        begin(config);
        struct node_config before = scripts[2].config;
        for (uint32_t build = 1; build <= 2; build++) {
            forced[CHOICE_UPGRADE] = 2;
            forced[CHOICE_OPTION] = option;
            fault_now();
            forced[CHOICE_UPGRADE] = 0;
            run_for(DOWN_US);
            const struct node_config *now = &scripts[2].config;
            bool is_new = build == 1;
            cr_expect_eq(now->build, is_new);
            cr_expect_eq(now->pre_vote != before.pre_vote, is_new && option == OPTION_PRE_VOTE);
            cr_expect_eq(now->check_quorum != before.check_quorum,
                         is_new && option == OPTION_CHECK_QUORUM);
            cr_expect_eq(now->lease_us, is_new && option == OPTION_LEASE ? 1 : config.lease_us);
            cr_expect_eq(now->batch_max, is_new && option == OPTION_BATCH ? 1 : 4);
            cr_expect(world->disks[2].term == 7 && world->disks[2].vote == 3);
            cr_expect_eq(scripts[1].config.build, 0);
        }
    }
}

/* Goal: what cannot be is refused. Method: a live node, a lease without check-quorum, one build. */
Test(cluster, upgrades_that_do_not_fit_are_refused) {
    struct cluster_config config = quiet(3);
    config.lease_us = 1000;
    config.check_quorum = CONFIG_OPTION_ALL;
    begin(config);
    cr_expect_not(upgrade(2, OPTION_NONE));
    crash_now(2);
    cr_expect_not(upgrade(2, OPTION_CHECK_QUORUM));
    cr_expect(upgrade(2, OPTION_NONE));
    node_facts_fill(&impl, (struct node_facts){0});
    cr_expect_not(upgrade(2, OPTION_NONE));
}
