/* test_describe.c - the texts about a node, and about a calm phase that does not end. Actors show
 * each reason. */
#include "check/describe/describe.h"

#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#include "cluster/liveness/liveness.h"
#include "cluster/world/process.h"
#include "short_actions.h"
#include "world_fixture.h"

static struct node_members voters(node_set set) { return (struct node_members){.voters = set}; }

/* Begins a calm phase in which n1 leads term 5, all three nodes have the entries up to 44, and
 * every client is done. */
static void begin_settled(void) {
    struct cluster_config config = quiet(3);
    config.clients = 2;
    begin_run(config);
    for (node_id id = 1; id <= 3; id++) {
        scripts[id].view = (struct node_view){
            .role = id == 1 ? NODE_LEADER : NODE_FOLLOWER,
            .term = 5,
            .vote = 1,
            .leader = 1,
            .commit = 44,
            .last = 44,
            .last_term = 5,
        };
        world->processes[id].view = scripts[id].view;
        world->processes[id].applied = 44;
    }
    cluster_begin_liveness(world);
    world->live_quorum = 0xe;
    for (uint32_t i = 0; i <= 2; i++) {
        world->clients[i].has_written = world->clients[i].has_read = true;
        world->clients[i].leader = 1;
    }
}

static struct node_view *view(node_id id) { return &world->processes[id].view; }

static const char *goal(void) {
    static char text[4096];
    describe_goal(world, text, sizeof text);
    return text;
}

/* Goal: no reason is named that does not exist. Method: the core has settled; each later stage of
 * the goal. */
Test(cluster, settled_core_waits_for_its_stage) {
    begin_settled();
    cr_assert(liveness_has_converged(world));
    world->goal = (struct goal){.stage = GOAL_QUIET, .quiet_us = 77};
    cr_assert_str_eq(goal(), "the live quorum stays converged until 0.000077 s\n");
    world->goal = (struct goal){.stage = GOAL_STAY, .leader = 1, .term = 5, .due_us = 88};
    cr_assert_str_eq(goal(), "n1 stays the leader of term 5 until 0.000088 s\n");
    world->goal = (struct goal){.stage = GOAL_MATCH, .leader = 1, .transfer.target = 3};
    cr_assert_str_eq(goal(), "n1 learns that n3 has all its entries\n");
    world->goal.stage = GOAL_TRANSFER;
    cr_assert_str_eq(goal(), "n1 completes the requested leadership transfer to n3\n");
    world->goal.stage = GOAL_REACHED;
    cr_assert_str_eq(goal(), "");
}

/* Goal: a missing leader is named. Method: there is no leader at all; a node outside leads; a log
 * in the core is full; the leader of the core is down. */
Test(cluster, nobody_leads) {
    begin_settled();
    view(1)->role = NODE_CANDIDATE;
    cr_assert_str_eq(goal(), "nobody leads\n");
    view(2)->last = view(2)->snapshot.index + world->impl->log_max;
    cr_assert_str_eq(goal(), "nobody leads\nthe log of n2 is full, so it cannot lead\n");
    begin_settled();
    world->live_quorum = 0xc;
    cr_assert_str_eq(goal(), "the live quorum has no leader, n1 outside leads term 5\n");
    world->live_quorum = 0xe;
    fault_crash(world, 1);
    cr_assert_str_eq(goal(), "nobody leads\n");
}

/* Goal: unfinished work of the leader is named. Method: a transfer, a joint configuration, a leader
 * without a vote, and a last entry of an earlier term. */
Test(cluster, leader_has_not_finished) {
    begin_settled();
    view(1)->transfer = 3;
    cr_assert_str_eq(goal(), "n1 transfers leadership to n3\n");
    begin_settled();
    scripts[1].image.members = (struct node_members){.voters = 0xe, .outgoing = 0x6};
    cr_assert_str_eq(
        goal(), "the joint configuration has not ended: voters {n1 n2 n3} and outgoing {n1 n2}\n");
    scripts[1].image.members = voters(0xc);
    cr_assert_str_eq(goal(), "n1 leads, but is not a voter\n");
    begin_settled();
    for (node_id id = 1; id <= 3; id++) {
        view(id)->last_term = 4;
        view(id)->commit = 43;
    }
    cr_assert_str_eq(
        goal(), "the last entry is of term 4, and nobody has proposed since in term 5\n"
                "n1 has committed 43, and must reach 44\nn2 has committed 43, and must reach 44\n"
                "n3 has committed 43, and must reach 44\n");
}

/* Goal: a node that lags behind the leader is named with the difference. Method: each kind of
 * difference; a node that is not in the core, or not in the configuration, is not named. */
Test(cluster, node_lags_behind) {
    begin_settled();
    view(3)->is_recovering = true;
    cr_assert_str_eq(goal(), "n3 has all entries again, and still does not vote\n");
    world->processes[3].applied = 41;
    cr_assert_str_eq(goal(), "n3 has applied 41 of 44\n");
    view(3)->commit = 40;
    cr_assert_str_eq(goal(), "n3 has committed 40, and must reach 44\n");
    view(3)->last_term = 3;
    cr_assert_str_eq(goal(), "entry 44 of n3 is of term 3, not 5\n");
    view(3)->last = 50;
    cr_assert_str_eq(goal(), "n3 has entries up to 50, more than the 44 of n1\n");
    view(3)->last = 39;
    cr_assert_str_eq(goal(), "n3 has entries up to 39 of 44\n");
    view(3)->term = 4;
    cr_assert_str_eq(goal(), "n3 is in term 4, and n1 leads term 5\n");
    scripts[1].image.members = voters(0x6);
    cr_assert(strstr(goal(), "n3") == NULL);
    begin_settled();
    fault_crash(world, 3);
    cr_assert_str_eq(goal(), "n3 is down\n");
    world->live_quorum = 0x6;
    cr_assert(strstr(goal(), "n3") == NULL);
}

/* Goal: clients are named with the operation that they wait for. Method: each operation; two
 * reasons at once. */
Test(cluster, client_has_no_answer) {
    static const char *const says[] = {
        [CLIENT_IDLE] = "client 2 has not retried, it asks n1\n",
        [CLIENT_SESSION] = "client 2 has no reply to its session request, it asks n1\n",
        [CLIENT_COMMAND] = "client 2 has no reply to a command, it asks n1\n",
        [CLIENT_READ] = "client 2 has no reply to a read, it asks n1\n"};
    for (uint32_t wait = CLIENT_IDLE; wait <= CLIENT_READ; wait++) {
        begin_settled();
        world->clients[2].wait = (enum client_wait)wait;
        world->clients[2].has_read = false;
        cr_assert_str_eq(goal(), says[wait]);
    }
    world->clients[2].leader = 0;
    world->processes[2].applied = 1;
    cr_assert_str_eq(goal(), "n2 has applied 1 of 44\nclient 2 has no reply to a read\n");
}

/* Goal: a reason is named whenever the core has not settled. Method: random views, compared with
 * calm_is_settled(); with and without clients, and entries that a leader appends by itself. */
Test(cluster, unsettled_core_waits_for_something) {
    uint32_t settled = 0;
    uint64_t random = 1;
    struct node_impl impl = *world->impl;
    const struct node_impl *whole = world->impl;
    impl.supports &= ~(uint32_t)NODE_HAS_NOOP;
    for (uint32_t i = 0; i < 20000; i++) {
        world->impl = whole;
        begin_settled();
        world->goal.stage = GOAL_QUIET;
        if (i % 2 != 0) world->config.client_us = 0;
        if (i % 4 == 3) world->impl = &impl;
        for (uint32_t k = random_next(&random) % 3; k > 0; k--) {
            node_id id = (node_id)(1 + random_next(&random) % 3);
            switch (random_next(&random) % 8) {
            case 0: view(id)->term--; break;
            case 1: view(id)->commit--; break;
            case 2: view(id)->last++; break;
            case 3: view(id)->last_term--; break;
            case 4: world->processes[id].applied--; break;
            case 5: view(id)->role = NODE_CANDIDATE; break;
            case 6: world->clients[id - 1].has_written = false; break;
            case 7: view(id)->is_recovering = true; break;
            }
        }
        bool is_settled = liveness_has_converged(world);
        bool says_so = strncmp(goal(), "the live quorum stays converged", 31) == 0;
        cr_assert(is_settled == says_so, "%s", goal());
        settled += is_settled;
    }
    world->impl = whole;
    cr_assert(settled > 1000 && settled < 19000, "%u", settled);
}

static const char *node(node_id id) {
    static struct description d;
    describe_cluster(world, &d);
    const char *line = strtok(d.state, "\n");
    while (--id > 0) line = strtok(NULL, "\n");
    return line;
}

/* Goal: the line of a node has its whole state. Method: each role, each condition, each kind of cut
 * link. */
Test(cluster, node_in_a_line) {
    begin_settled();
    cr_assert_str_eq(node(1),
                     "n1 (live quorum) leads term 5, vote for n1, commit 44, applied 44, last "
                     "entry 44 of term 5, voters {n1 n2 n3}");
    view(1)->transfer = 2;
    view(1)->snapshot = (struct node_snapshot){.index = 30, .term = 4};
    cr_assert_str_eq(
        node(1),
        "n1 (live quorum) leads term 5, transfers leadership to n2, vote for n1, commit 44, "
        "applied 44, last entry 44 of term 5, snapshot at 30 of term 4, "
        "voters {n1 n2 n3}");
    world->live_quorum = 0x6;
    cut_shape(&world->network, PARTITION_ISOLATE, 3, 3, 3, 0);
    world->processes[3].resume_us = world->clock_us + 9;
    world->processes[3].hung_us = UINT64_MAX;
    scripts[3].image.members = (struct node_members){0};
    char expected[512];
    snprintf(
        expected, sizeof expected,
        "n3 (outside) follows n1 in term 5, paused until 0.%06llu s, its disk hangs forever, vote "
        "for n1, commit 44, applied 44, last entry 44 of term 5, no configuration, cut off "
        "from {n1 n2}",
        (unsigned long long)world->processes[3].resume_us);
    cr_assert_str_eq(node(3), expected);
    view(2)->role = NODE_PRECANDIDATE;
    view(2)->vote = 0;
    network_heal(&world->network);
    cut_shape(&world->network, PARTITION_ONE_WAY, 3, 2, 1, 0);
    scripts[2].image.members = (struct node_members){0x2, 0xc, 0x10};
    cr_assert_str_eq(node(2),
                     "n2 (live quorum) asks for pre-votes in term 5, no vote, commit 44, applied "
                     "44, last entry 44 of term 5, voters {n1} and outgoing {n2 n3}, "
                     "learners {n4}, does not reach {n1}");
    cr_assert(strstr(node(1), ", does not hear {n2}") != NULL, "%s", node(1));
    view(2)->role = NODE_CANDIDATE;
    cr_assert(strstr(node(2), "asks for votes in term 5") != NULL);
    view(3)->leader = 0;
    cr_assert(strstr(node(3), "follows nobody in term 5") != NULL);
}

/* Goal: a node that is down is described by its disk. Method: a node that will restart, and one
 * that is gone, with entries and without. */
Test(cluster, node_that_is_down) {
    begin_settled();
    fault_crash(world, 2);
    struct disk *d = &world->disks[2];
    d->term = 6;
    d->vote = 3;
    d->snapshot = (struct node_snapshot){.index = 7, .term = 2};
    cr_assert_str_eq(node(2),
                     "n2 (live quorum) is down, term 6 on its disk, vote for n3, last entry 7 of "
                     "term 2, snapshot at 7 of term 2");
    d->entry_count = 2;
    d->entries[1].term = 4;
    world->gone = node_bit(2);
    cr_assert_str_eq(node(2),
                     "n2 (live quorum) is down permanently, term 6 on its disk, vote for n3, last "
                     "entry 9 of term 4, snapshot at 7 of term 2");
}

/* Goal: the text about a large cluster fits, and a longer text is visibly cut off. Method: 63
 * nodes; then 63 nodes with the longest numbers, and with sets that have no neighbours. */
Test(cluster, description_is_bounded) {
    static struct description d;
    struct cluster_config config = quiet(NODE_MAX);
    begin_run(config);
    for (node_id id = 1; id <= NODE_MAX; id++) world->processes[id].view.leader = 1;
    describe_cluster(world, &d);
    cr_assert(strstr(d.state, "n63 follows n1") != NULL && strstr(d.state, "{n1..n63}") != NULL);
    cr_assert(strstr(d.state, "...\n") == NULL);
    for (node_id id = 1; id <= NODE_MAX; id++) {
        scripts[id].image.members =
            (struct node_members){.voters = 0xaaaaaaaaaaaaaaaa, .learners = 0x5555555555555554};
        view(id)->term = UINT64_MAX;
    }
    describe_cluster(world, &d);
    size_t length = strlen(d.state);
    cr_assert(length == sizeof d.state - 1);
    cr_assert_str_eq(d.state + length - 4, "...\n");
}
