/* test_intervention.c - the operator of the liveness phase counts the quorums that a node declares. */
#include <criterion/criterion.h>

#include "cluster/liveness/liveness.h"
#include "world_fixture.h"

/* Of five voters, only the first `live` are in the live quorum. n1 leads, and n2 follows it. */
static void begin(struct cluster_config config, uint32_t live) {
    begin_run(config);
    cluster_begin_liveness(world);
    world->live_quorum = node_set_up_to(live);
    world->processes[1].view.role = NODE_LEADER;
    world->processes[2].view.leader = 1;
}

/* Four of five voters elect a leader, and two commit. */
static bool is_blocked_with_other_quorums(void) {
    static const struct host_impl host = {.election_quorum[5] = 4, .commit_quorum[5] = 2};
    const struct node_impl *plain = world->impl;
    struct node_impl declaring = *plain;
    declaring.host = &host;
    node_facts_fill(&declaring, (struct node_facts){0});
    world->impl = &declaring;
    bool is_blocked = liveness_is_blocked(world);
    world->impl = plain;
    return is_blocked;
}

/* Goal: a leader that can commit is not restarted. Method: it lacks check-quorum, and has one follower,
 * which has it. */
Test(cluster, leader_with_a_commit_quorum_blocks_nobody) {
    struct cluster_config config = quiet(5);
    config.check_quorum = 1 << 2;
    begin(config, 2);
    cr_assert(liveness_is_blocked(world));
    cr_assert_not(is_blocked_with_other_quorums());
}

/* Goal: a removed node is shut down only if the others can elect a leader. Method: three members and
 * a removed node are live, and a member needs a snapshot of several chunks. The other two members would
 * join the live quorum, unless they have lost their disks. */
Test(cluster, removed_node_stays_without_an_election_quorum) {
    struct cluster_config config = quiet(5);
    config.spares = 1;
    config.snapshot = 2 * config.chunk;
    begin(config, 3);
    world->live_quorum |= node_bit(6);
    world->has_changed = true;
    world->processes[1].view.snapshot.index = world->processes[1].view.last = 9;
    cr_assert(is_blocked_with_other_quorums());
    world->unrecoverable = node_bit(4) | node_bit(5);
    cr_assert(liveness_is_blocked(world));
    cr_assert_not(is_blocked_with_other_quorums());
}

/* Goal: a node that only a request names is shut down at last, because that request may have been refused
 * by a task. Method: the operator has asked for the spare n4, and no log has that configuration. */
Test(cluster, node_that_was_only_requested_is_retired) {
    static const struct host_impl host = {.variations = HOST_TASKS};
    struct cluster_config config = quiet(3);
    config.spares = 1;
    begin(config, 4);
    world->has_changed = true;
    world->reports.requested_members.voters = node_set_up_to(4);
    const struct node_impl *plain = world->impl;
    struct node_impl with_tasks = *plain;
    with_tasks.host = &host;
    node_facts_fill(&with_tasks, (struct node_facts){0});
    world->impl = &with_tasks;
    liveness_retire(world);
    cr_assert(node_set_has(world->live_quorum, 4));
    cr_assert(liveness_is_blocked(world));
    liveness_unblock(world);
    cr_assert_eq(world->live_quorum, node_set_up_to(3));
    world->impl = plain;
}
