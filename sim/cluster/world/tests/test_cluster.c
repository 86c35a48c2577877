/* test_cluster.c - the world with actors as nodes: packets, pauses, restarts, compaction, requests
 * of a client, and time follow the choices that the test makes. */
#include <criterion/criterion.h>
#include <string.h>

#include "short_actions.h"
#include "world_fixture.h"

/* ---- packets ---- */

static uint32_t least(uint32_t a, uint32_t b) { return a < b ? a : b; }

static void check_travel(uint32_t latency, uint32_t delay, bool is_lost, bool is_doubled) {
    begin_run(quiet(2));
    forced[CHOICE_LATENCY] = latency;
    forced[CHOICE_DELAY] = delay;
    forced[CHOICE_LOSS] = is_lost;
    forced[CHOICE_DUPLICATE] = is_doubled;
    order_packet(1, 2, 5, 0);
    cr_assert_str_eq(facts(poke(1)), "step leave:5");
    uint32_t expected = is_lost ? 0 : is_doubled ? 2 : 1;
    cr_assert(slots_in_use(&world->network) == expected);
    heard_count = 0;
    run_for(QUIET_US / 2);
    cr_assert(heard_count == expected);
    uint64_t at_us = LATENCY_US + least(latency, LATENCY_US) + least(delay, 5000);
    for (uint32_t i = 0; i < expected; i++)
        cr_assert(heard[i].node == 2 && heard[i].value == 5 && heard[i].at_us == at_us);
    cr_assert(slots_in_use(&world->network) == 0);
    cr_assert(world->counts[COVERAGE_LOSS] == is_lost);
    cr_assert(world->counts[COVERAGE_DUPLICATE] == (expected == 2));
    cr_assert(world->counts[COVERAGE_DELAY] == (delay > 0 ? expected : 0));
}

/* Goal: a packet is lost, delayed or duplicated exactly as chosen. Method: all combinations of
 * loss, duplication, latency and delay up to their limits; the times of all arrivals. */
Test(cluster, packets_travel_as_chosen) {
    static const uint32_t latencies[] = {0, 1, LATENCY_US - 1, UINT32_MAX};
    static const uint32_t delays[] = {0, 1, 2500, UINT32_MAX};
    for (uint32_t l = 0; l < 4; l++)
        for (uint32_t d = 0; d < 4; d++)
            for (uint32_t bits = 0; bits < 4; bits++)
                check_travel(latencies[l], delays[d], bits & 1, bits & 2);
}

/* Goal: a node that is down receives nothing, but its earlier packets arrive. Method: packets in
 * flight from and to a node that crashes, and another packet after the restart. */
Test(cluster, dead_nodes_do_not_hear) {
    begin_run(quiet(3));
    order_packet(1, 2, 11, 0);
    order_packet(1, 3, 12, 0);
    world->processes[1].crash_before = 3;
    cr_assert_str_eq(facts(poke(1)), "step leave:11 leave:12 crash");
    order_packet(2, 1, 13, 0);
    poke(2);
    heard_count = 0;
    forced[CHOICE_DOWN_TIME] = 9000;
    crash_now(3);
    run_for(LATENCY_US);
    cr_assert_str_eq(heard_by(2), "receive:11");
    cr_assert_str_eq(heard_by(3), "");
    cr_assert(world->counts[COVERAGE_DROP_DEAD] == 1);
    order_packet(2, 3, 14, 0); /* This packet arrives while node 3 is down. */
    poke(2);
    run_for(9000);
    order_packet(2, 3, 15, 0); /* This one arrives after the restart. */
    poke(2);
    run_for(LATENCY_US);
    cr_assert_str_eq(heard_by(3), "receive:15");
    cr_assert_str_eq(heard_by(1), "receive:13"); /* Node 1 had restarted. */
    cr_assert(world->counts[COVERAGE_DROP_DEAD] == 2 && slots_in_use(&world->network) == 0);
}

/* Goal: a cut link drops packets that are sent and packets in flight, in one direction only.
 * Method: one packet each way, with the link from 1 to 2 cut before or after the sending, and
 * healed before or after the arrival. */
Test(cluster, cut_links_drop_at_both_ends) {
    for (uint32_t bits = 0; bits < 8; bits++) {
        bool cut_before = bits & 1, heal_before = bits & 2, cut_late = bits & 4;
        begin_run(quiet(2));
        if (cut_before) cut_shape(&world->network, PARTITION_ONE_WAY, 2, 1, 2, 0);
        order_packet(1, 2, 21, 0);
        order_packet(2, 1, 22, 0);
        poke(1);
        poke(2);
        cr_assert(slots_in_use(&world->network) == (cut_before ? 1 : 2));
        run_for(LATENCY_US / 2);
        if (heal_before) network_heal(&world->network);
        if (cut_late) cut_shape(&world->network, PARTITION_ONE_WAY, 2, 1, 2, 0);
        bool arrives = !cut_before && !cut_late;
        run_for(LATENCY_US / 2);
        cr_assert_str_eq(heard_by(2), arrives ? "timeout receive:21" : "timeout", "%u", bits);
        cr_assert_str_eq(heard_by(1), "timeout receive:22");
        cr_assert(world->counts[COVERAGE_DROP_CUT] == !arrives);
        cr_assert(slots_in_use(&world->network) == 0);
    }
}

/* Goal: a full network drops packets. Method: more packets than there are slots, each with a
 * duplicate. As many arrive as there are slots, which are free afterwards. */
Test(cluster, full_network_drops) {
    begin_run(quiet(NODE_MAX));
    forced[CHOICE_DUPLICATE] = 1;
    for (uint32_t round = 0; round < 20; round++) {
        for (node_id target = 2; target <= NODE_MAX; target++) order_packet(1, target, 1, 0);
        poke(1);
    }
    cr_assert(slots_in_use(&world->network) == NETWORK_PACKETS_MAX);
    heard_count = 0;
    run_for(LATENCY_US);
    cr_assert(heard_count == NETWORK_PACKETS_MAX && slots_in_use(&world->network) == 0);
    order_packet(1, 2, 1, 0);
    poke(1);
    run_for(LATENCY_US);
    cr_assert(heard_count == NETWORK_PACKETS_MAX + 3);
}

/* ---- nodes ---- */

/* Goal: a paused node gets its events when it resumes. Method: a sync, a timer and a packet are due
 * during the pause. The node gets them in order at the end of the pause, the other nodes in time.
 */
Test(cluster, paused_nodes_hear_later) {
    for (uint32_t pause_us = 1500; pause_us < 10000; pause_us += 500) {
        begin_run(quiet(3));
        order_write(2, 1);
        scripts[2].effects.timer = NODE_TIMER_HEARTBEAT;
        poke(2);
        order_packet(1, 2, 31, 0);
        order_packet(1, 3, 32, 0);
        poke(1);
        forced[CHOICE_PAUSE] = 2;
        forced[CHOICE_PAUSE_TIME] = pause_us - 1;
        fault_now();
        run_for(pause_us - 1);
        cr_assert_str_eq(heard_by(2), "timeout");
        cr_assert_str_eq(heard_by(3), "receive:32");
        cr_assert(world->disks[2].pending == 1);
        run_for(1);
        cr_assert_str_eq(heard_by(2), "timeout saved:1 timeout receive:31");
        for (uint32_t i = heard_count - 3; i < heard_count; i++)
            cr_assert(heard[i].at_us == pause_us);
    }
}

/* Goal: the default election timeouts of all nodes differ, because equal ones would split the votes
 * for ever. Method: the first timers for each number of nodes; then a chosen timeout, a heartbeat
 * timer, and a step that keeps the timer. */
Test(cluster, timers_are_as_ordered) {
    for (uint32_t n = 1; n <= NODE_MAX; n++) {
        begin_run(quiet(n));
        for (uint32_t id = 1; id <= n; id++) {
            uint64_t due = pending(EVENT_TIMER, id);
            cr_assert(due >= QUIET_US && due < 2 * QUIET_US);
            for (uint32_t other = 1; other < id; other++)
                cr_assert(pending(EVENT_TIMER, other) != due, "n%u and n%u of %u", other, id, n);
        }
        cr_assert(bound_asked[CHOICE_TIMEOUT] == QUIET_US);
    }
    scripts[1].effects.timer = NODE_TIMER_HEARTBEAT;
    poke(1);
    cr_assert(pending(EVENT_TIMER, 1) == HEARTBEAT_US);
    happen_now(EVENT_CLIENT, 0); /* Node 1 takes a step. */
    cr_assert(pending(EVENT_TIMER, 1) == HEARTBEAT_US);
    forced[CHOICE_TIMEOUT] = 4321;
    scripts[1].effects.timer = NODE_TIMER_ELECTION;
    happen_now(EVENT_CLIENT, 0);
    cr_assert(pending(EVENT_TIMER, 1) == QUIET_US + 4321);
}

/* Goal: chosen times reach the limits of the configuration, but do not exceed them. Method: the
 * highest answer for each time. */
Test(cluster, chosen_times_end_at_their_limits) {
    begin_run(quiet(2));
    memset(forced, 0xff, sizeof forced);
    forced[CHOICE_PAUSE] = forced[CHOICE_CRASH] = forced[CHOICE_PARTITION] = 0;
    forced[CHOICE_CLIENT_PAUSE] = 0;
    order_write(1, 1);
    scripts[1].effects.timer = NODE_TIMER_ELECTION;
    poke(1);
    cr_assert(pending(EVENT_SYNC, 1) == 2 * SYNC_US);
    cr_assert(pending(EVENT_TIMER, 1) == 2 * QUIET_US - 1);
    happen_now(EVENT_CLIENT, 0);
    cr_assert(pending(EVENT_CLIENT, 0) == 2 * 6 * QUIET_US);
    forced[CHOICE_PAUSE] = 2;
    fault_now();
    cr_assert(world->processes[2].resume_us == 10000);
    cr_assert(pending(EVENT_FAULT, 0) == 6 * QUIET_US);
    forced[CHOICE_CRASH_POINT] = 0;
    crash_now(1);
    cr_assert(pending(EVENT_RESTART, 1) == DOWN_US + 10000 - 1);
}

/* Goal: a node gets the offer to compact its log when it has applied enough entries, once at a
 * time, and again after a sync if it did not compact. Method: applied entries below and at the
 * limit; a node that first ignores the offer and then compacts. */
Test(cluster, compaction_is_asked_for) {
    struct cluster_config config = quiet(2);
    config.compact_after = 4;
    begin_run(config);
    order_apply(1, 1, 3);
    poke(1);
    cr_assert(!world->processes[1].is_compacting && next_due() >= QUIET_US);
    order_apply(1, 4, 4);
    poke(1);
    cr_assert(pending(EVENT_COMPACT, 1) == world->clock_us || world->clock_us == 0);
    heard_count = 0;
    cluster_step(world);
    cr_assert_str_eq(heard_by(1), "compact:4");
    order_write(1, 1);
    poke(1);
    cluster_step(world); /* The event is the sync. */
    cluster_step(world);
    cr_assert_str_eq(heard_by(1), "compact:4 timeout saved:1 compact:4");
    scripts[1].view.snapshot.index = 4;
    order_write(1, 2);
    poke(1);
    cluster_step(world);
    cr_assert(next_due() >= QUIET_US, "it has compacted");
}

/* Goal: a snapshot that takes time holds the state in which it began, and a snapshot that is installed
 * meanwhile replaces it. Method: more is applied before the node gets the offer. */
Test(cluster, a_snapshot_takes_time) {
    struct cluster_config config = quiet(2);
    config.compact_after = 4;
    begin_run(config);
    forced[CHOICE_SNAPSHOT_TIME] = 700;
    order_apply(1, 1, 4);
    poke(1);
    uint64_t state = world->processes[1].state;
    cr_assert(pending(EVENT_COMPACT, 1) == world->clock_us + 700);
    order_apply(1, 5, 6);
    poke(1);
    cr_assert(world->processes[1].applied == 6 && world->processes[1].state != state);
    heard_count = 0;
    run_for(700);
    cr_assert_str_eq(heard_by(1), "compact:4");
    cr_assert(scripts[1].event.u.compact.state == state);
    cr_assert(world->counts[COVERAGE_SNAPSHOT_LATE] == 1);

    order_apply(1, 7, 7);
    poke(1);
    order_write(1, 1);
    scripts[1].view.snapshot = (struct node_snapshot){.index = 12, .term = 7, .state = 33};
    scripts[1].effects.save_snapshot = scripts[1].effects.apply_snapshot = true;
    scripts[1].view.commit = scripts[1].view.last = 12;
    poke(1);
    heard_count = 0;
    run_for(700);
    cr_assert_str_eq(heard_by(1), "saved:1 compact:12");
    cr_assert(scripts[1].event.u.compact.state == 33);
    cr_assert(world->counts[COVERAGE_SNAPSHOT_LATE] == 1);
}

/* Goal: the memory of an incarnation is freed before the next one begins. A node starts with its
 * own disk and configuration, and with the state machine of the snapshot. Method: crashes,
 * restarts, and runs with other numbers of nodes; the actor counts incarnations. */
Test(cluster, lives_begin_and_end_in_turn) {
    for (uint32_t n = NODE_MAX; n >= 1; n /= 2) {
        uint32_t starts = start_count;
        begin_run(quiet(n));
        cr_assert(start_count == starts + n && world->record.fact_count == n);
        order_write(1, 1);
        scripts[1].view.vote = (node_id)n;
        scripts[1].view.snapshot = (struct node_snapshot){.index = 3, .term = 7, .state = 33};
        scripts[1].effects.save_snapshot = scripts[1].effects.apply_snapshot = true;
        poke(1);
        run_for(SYNC_US);
        order_apply(1, 4, 6);
        poke(1);
        crash_now(1);
        scripts[1].view = (struct node_view){0};
        run_for(DOWN_US);
        cr_assert(world->processes[1].applied == 3 && world->processes[1].state == 33);
        cr_assert(start_count == starts + n + 1 && world->processes[1].is_alive);
        cr_assert(scripts[1].view.term == 1 && scripts[1].view.vote == n);
        cr_assert(scripts[1].config.self == 1 && scripts[1].config.batch_max == 8);
        cr_assert(__builtin_popcountll(scripts[1].config.voters) == (int)n);
        cr_assert(!(scripts[1].config.voters & 1) && scripts[1].config.voters >> n & 1);
        crash_now(1); /* The node is down at the next reset. */
    }
}

/* Goal: each node gets its own options. Method: the configuration that each node gets at its start,
 * if some nodes have an option and others do not; also for a spare node, whose disk is empty. */
Test(cluster, nodes_are_configured) {
    struct cluster_config config = quiet(9);
    config.spares = 2;
    config.window = 77;
    config.chunk = 88;
    config.pre_vote = 0xa5;
    config.check_quorum = CONFIG_OPTION_ALL;
    config.lease_us = 99;
    begin_run(config);
    cr_assert(world->record.fact_count == 11);
    for (node_id id = 1; id <= 11; id++) {
        const struct node_config *c = &scripts[id].config;
        cr_assert(c->self == id && c->voters == 0x3fe && c->batch_max == 8);
        cr_assert(c->window == 77 && c->chunk_max == 88 && c->lease_us == 99);
        cr_assert(c->pre_vote == (0xa5 >> id % 8 & 1) && c->check_quorum);
        cr_assert(scripts[id].image.members.voters == (id <= 9 ? 0x3fe : 0));
    }
}

/* Goal: `patience` is the number of heartbeats in the shortest election timeout, and at least 1.
 * Method: heartbeat intervals that are longer, shorter and much shorter than that timeout. */
Test(cluster, patience_counts_heartbeats) {
    static const struct {
        uint32_t heartbeat_us, patience;
    } cases[] = {{500, 60}, {100000, 1}, {30000, 1}, {15001, 1}, {15000, 2}, {100, 255}};
    for (uint32_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct cluster_config config = quiet(3);
        config.election_us_min = 30000;
        config.heartbeat_us = cases[i].heartbeat_us;
        begin_run(config);
        cr_assert(scripts[2].config.patience == cases[i].patience, "%u", cases[i].heartbeat_us);
    }
}

/* ---- client ---- */

/* Goal: client 0 finds the leader. Method: the client stays with a node that accepts, follows a
 * refusal to the leader that it names, and otherwise goes on to the next node, also from a node
 * that is down or paused. A choice may select another node. All commands are numbered, received or
 * not. */
Test(cluster, client_follows_the_leader) {
    begin_run(quiet(3));
    cr_assert_str_eq(ask_client(1), "propose:1");
    scripts[1].effects.refused = true;
    scripts[1].effects.leader = 3;
    cr_assert_str_eq(ask_client(1), "propose:2");
    scripts[3].effects.refused = true;
    cr_assert_str_eq(ask_client(3), "propose:3");
    cr_assert(world->counts[COVERAGE_REFUSED] == 2);
    crash_now(2);
    cr_assert_str_eq(ask_client(2), ""); /* Command 4 goes to the node after 1. */
    forced[CHOICE_PAUSE] = 3;
    fault_now();
    cr_assert_str_eq(ask_client(3), ""); /* Command 5. */
    cr_assert(world->counts[COVERAGE_UNHEARD] == 2);
    cr_assert_str_eq(ask_client(1), "propose:6");
    cr_assert_str_eq(ask_client(1), "propose:7");
    run_for(DOWN_US);
    forced[CHOICE_CLIENT_TARGET] = 2;
    cr_assert_str_eq(ask_client(2), "propose:8");
    forced[CHOICE_CLIENT_TIME] = 77;
    ask_client(1);
    cr_assert(pending(EVENT_CLIENT, 0) == world->clock_us + 6 * QUIET_US + 77);
}

/* Goal: in the calm phase requests reach only the core. Method: node 1 is outside, and the client
 * goes on to the next node. */
Test(cluster, client_does_not_reach_beyond_the_core) {
    begin_run(quiet(3));
    outside = node_bit(1);
    cluster_begin_liveness(world);
    cr_assert_str_eq(ask_client(1), "");
    cr_assert_str_eq(ask_client(2), "propose:2");
}

/* ---- time ---- */

/* Goal: the slack limits which events may come first; the clock never goes back. Method: three
 * packets, 300 us apart; for each slack, the highest answer. */
Test(cluster, slack_says_what_may_come_first) {
    static const struct {
        uint32_t slack_us, within, expected;
    } cases[] = {{0, 1, 41},   {299, 1, 41}, {300, 2, 42},
                 {599, 2, 42}, {600, 3, 43}, {UINT32_MAX, 8, 43}};
    for (uint32_t i = 0; i < 6; i++) {
        begin_run(quiet(3));
        for (uint32_t k = 0; k < 3; k++) {
            forced[CHOICE_LATENCY] = 300 * k;
            order_packet(1, 2, 41 + k, 0);
            poke(1);
        }
        world->config.slack_us = cases[i].slack_us;
        heard_count = 0;
        asked[CHOICE_EVENT] = 0;
        forced[CHOICE_EVENT] = cases[i].slack_us == UINT32_MAX ? 2 : 9;
        cluster_step(world);
        cr_assert(asked[CHOICE_EVENT] == (cases[i].within > 1));
        if (cases[i].within > 1 && cases[i].within < 8)
            cr_assert(bound_asked[CHOICE_EVENT] == cases[i].within);
        cr_assert(heard[0].value == cases[i].expected, "slack %u", cases[i].slack_us);
        uint64_t clock_us = LATENCY_US + 300 * (cases[i].expected - 41);
        cr_assert(world->clock_us == clock_us);
        forced[CHOICE_EVENT] = 0;
        cluster_step(world);
        cr_assert(world->clock_us >= clock_us);
    }
}
