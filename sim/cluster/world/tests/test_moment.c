/* test_moment.c - critical moments, and steps that are similar but no such moments. The chosen
 * fault hits the node of the moment or the other one. */
#include <criterion/criterion.h>
#include <string.h>

#include "cluster/faults/fault.h"
#include "cluster/faults/moment.h"
#include "cluster/world/process.h"
#include "short_actions.h"
#include "world_fixture.h"

/* The moments, in the order of their counters. */
enum { OFFICE, TRANSFER, CHANGE, INSTALL, MINORITY, SYNCED, MOMENT_COUNT, NONE = MOMENT_COUNT };
enum { NOTHING, CRASH, ISOLATE, PAUSE, CRASH_OTHER, ISOLATE_OTHER, PAUSE_OTHER, HURT_COUNT };

enum { NODES = 4, SPARE = 5, PAUSE_US = 100 };

static void begin(void) {
    struct cluster_config config = quiet(NODES);
    config.spares = 1;
    begin_run(config);
    forced[CHOICE_PAUSE_TIME] = PAUSE_US - 1;
}

static void choose(uint32_t hurt) {
    forced[CHOICE_MOMENT] = hurt > PAUSE ? hurt - PAUSE : hurt;
    forced[CHOICE_MOMENT_VICTIM] = hurt > PAUSE;
}

/* Makes the node a leader of that term, before the next step. */
static void leads(node_id id, uint64_t term) {
    scripts[id].view.role = world->processes[id].view.role = NODE_LEADER;
    scripts[id].view.term = world->processes[id].view.term = term;
    if (world->term_max < term) world->term_max = term;
}

static void receive(node_id id, node_id source) {
    uint64_t word = 1;
    uint32_t slot = network_put(&world->network, source, id, &word, sizeof word);
    struct event event = {.key = event_key(EVENT_PACKET, id), .item = slot};
    cr_assert(queue_push(&world->queue, event));
    cluster_step(world);
}

static void take_office(void) {
    leads(3, 4);
    scripts[1].view.role = NODE_LEADER;
    scripts[1].view.term = 5;
    poke(1);
}

static void hand_over(void) {
    leads(1, 4);
    scripts[1].view.transfer = 3;
    poke(1);
}

/* Makes node 1 append a configuration that contains `id`, which is new if it is above 4. */
static void add(node_id id) {
    leads(1, 4);
    order_change(1, 1, (struct node_members){.voters = cluster_voters(world) | node_bit(id)});
    poke(1);
}

static void install(void) {
    leads(1, 4);
    scripts[2].effects.save_chunk = true;
    scripts[2].effects.chunk.size = scripts[2].effects.chunk.length = 10;
    receive(2, 1);
}

static void append(void) {
    leads(1, 4);
    scripts[1].view.last = 1;
    scripts[1].effects.save_from = 1;
    scripts[1].effects.write = 1;
    poke(1);
}

static void sync_follower(void) {
    leads(1, 4);
    order_write(2, 1);
    poke(2);
    run_for(SYNC_US);
}

/* A way to cause a moment, which is about `node` and involves `other`. */
struct scene {
    void (*play)(void);
    node_id node, other;
};

static void add_spare(void) { add(SPARE); }

static const struct scene scenes[MOMENT_COUNT] = {
    [OFFICE] = {take_office, 1, 3},   [TRANSFER] = {hand_over, 1, 3},
    [CHANGE] = {add_spare, 1, SPARE}, [INSTALL] = {install, 2, 1},
    [MINORITY] = {append, 1, 0},      [SYNCED] = {sync_follower, 2, 1},
};

/* The node that has crashed; 0: none. */
static uint32_t crashed(void) {
    for (node_id id = 1; id <= SPARE; id++)
        if (!world->processes[id].is_alive) return id;
    return 0;
}

static uint32_t isolated(void) {
    uint32_t found = 0;
    for (node_id id = 1; id <= SPARE; id++) {
        node_set others = cluster_ids(world) & ~node_bit(id);
        if ((world->network.cut[id] & others) == others) found = id;
    }
    return found;
}

static uint32_t paused(void) {
    for (node_id id = 1; id <= SPARE; id++)
        if (world->processes[id].resume_us == world->clock_us + PAUSE_US) return id;
    return 0;
}

static void check_hurt(uint32_t moment, uint32_t hurt) {
    const struct scene *scene = &scenes[moment];
    uint32_t victim = hurt > PAUSE ? scene->other : hurt > NOTHING ? scene->node : 0;
    uint32_t kind = hurt > PAUSE ? hurt - PAUSE : hurt;
    cr_assert(crashed() == (kind == CRASH ? victim : 0), "%u, %u: n%u", moment, hurt, crashed());
    cr_assert(isolated() == (kind == ISOLATE ? victim : 0), "%u, %u", moment, hurt);
    cr_assert(paused() == (kind == PAUSE ? victim : 0), "%u, %u", moment, hurt);
    for (uint32_t i = 0; i < MOMENT_COUNT; i++) {
        bool is_counted = i == moment && hurt != NOTHING;
        cr_assert(world->counts[COVERAGE_MOMENT_OFFICE + i] == is_counted, "%u, not %u", i, moment);
    }
}

/* Goal: each moment is recognized, and its fault hits the right node. Method: all moments with all
 * faults. Only the node of the moment or the other one is hit, and only the counter of the moment
 * grows. */
Test(cluster, faults_hit_at_moments) {
    for (uint32_t moment = 0; moment < MOMENT_COUNT; moment++)
        for (uint32_t hurt = 0; hurt < HURT_COUNT; hurt++) {
            begin();
            choose(hurt);
            scenes[moment].play();
            cr_assert(bound_asked[CHOICE_MOMENT] == PAUSE + 1);
            check_hurt(moment, hurt);
        }
}

/* The moment that is recognized after that play; NONE: none. */
static uint32_t moment_of(void (*play)(void), uint32_t hurt) {
    choose(hurt);
    play();
    for (uint32_t i = 0; i < world->record.fact_count; i++)
        cr_assert(world->record.facts[i].type != FACT_CONTRACT);
    if (asked[CHOICE_MOMENT] == 0) return NONE;
    for (uint32_t i = 0; i < MOMENT_COUNT; i++)
        if (world->counts[COVERAGE_MOMENT_OFFICE + i] != 0) return i;
    cr_assert(false);
    return NONE;
}

static void lead_on(void) {
    leads(1, 4);
    poke(1);
}

static void transfer_on(void) {
    leads(1, 4);
    scripts[1].view.transfer = world->processes[1].view.transfer = 3;
    poke(1);
}

static void end_transfer(void) {
    leads(1, 4);
    world->processes[1].view.transfer = 3;
    poke(1);
}

static void candidate_appears(void) {
    scripts[1].view.role = NODE_CANDIDATE;
    poke(1);
}

static void follower_appends(void) {
    leads(3, 4);
    scripts[1].view.last = 1;
    scripts[1].effects.save_from = 1;
    poke(1);
}

static void leader_syncs(void) {
    leads(1, 4);
    order_write(1, 4);
    scripts[1].effects.write = 1;
    poke(1);
    run_for(SYNC_US);
}

static void leader_crashes_as_it_appends(void) {
    world->processes[1].crash_before = 1;
    append();
}

static void nobody_steps(void) { fault_now(); }

static void sync_does_not_end(void) {
    do_hang(world, 2, QUIET_US);
    sync_follower();
}

static void append_in_calm_phase(void) {
    cluster_begin_liveness(world);
    choice_ask_all(&forced_choices); /* The test answers again. */
    append();
}

/* Goal: similar steps are not critical moments. Method: a leader that stays leader, that continues
 * or ends a transfer; a candidate; a follower that appends entries; a leader's own sync; a node
 * that crashes in the step; an event without a step; the calm phase. */
Test(cluster, near_misses_are_no_moments) {
    void (*const plays[])(void) = {
        lead_on,
        transfer_on,
        end_transfer,
        candidate_appears,
        follower_appends,
        leader_syncs,
        nobody_steps,
        sync_does_not_end,
        leader_crashes_as_it_appends,
        append_in_calm_phase,
    };
    for (uint32_t i = 0; i < sizeof plays / sizeof plays[0]; i++) {
        begin();
        cr_assert(moment_of(plays[i], PAUSE) == NONE, "play %u", i);
    }
    for (uint32_t i = 0; i < MOMENT_COUNT; i++) {
        begin();
        cr_assert(moment_of(scenes[i].play, PAUSE) == i, "moment %u", i);
    }
}

static void take_office_alone(void) {
    scripts[1].view.role = NODE_LEADER;
    poke(1);
}

static void change_nobody(void) { add(4); }

/* Makes node 1 append an entry after a configuration that is in its log already. */
static void append_after_change(void) {
    uint32_t hurt = forced[CHOICE_MOMENT];
    forced[CHOICE_MOMENT] = NOTHING;
    add(SPARE);
    forced[CHOICE_MOMENT] = hurt;
    scripts[1].view.last = 2;
    scripts[1].effects.save_from = 2;
    poke(1);
}

/* Goal: if a moment involves no other node, a fault for the other node hits none. Method: a new
 * leader without an older one, a configuration that adds no node, and an entry after a
 * configuration that does. */
Test(cluster, nobody_is_hurt_where_nobody_is_concerned) {
    void (*const plays[])(void) = {take_office_alone, change_nobody, append_after_change};
    const uint32_t moments[] = {OFFICE, CHANGE, MINORITY};
    for (uint32_t i = 0; i < 3; i++)
        for (uint32_t hurt = CRASH_OTHER; hurt < HURT_COUNT; hurt++) {
            begin();
            cr_assert(moment_of(plays[i], hurt) == moments[i], "play %u", i);
            cr_assert(crashed() == 0 && isolated() == 0 && paused() == 0);
            cr_assert(world->counts[COVERAGE_ISOLATE] == 0);
        }
}

/* ---- late packets ---- */

/* Sends a packet to the node, which is due at that time. */
static void send_late(node_id target, uint64_t word, uint64_t due_us) {
    uint32_t slot = network_put(&world->network, 2, target, &word, sizeof word);
    struct event event = {.due_us = due_us, .key = event_key(EVENT_PACKET, target), .item = slot};
    cr_assert(queue_push(&world->queue, event));
}

/* Goal: fault_expedite() makes late packets to a node arrive soon, each of them once, and no
 * others. Method: early and late packets to it and to another node, several of them due at
 * the same time; with and without the fault. */
Test(cluster, late_packets_reach_a_new_leader) {
    enum { SOON_US = 2 * LATENCY_US, LATE_US = 9000, COUNT = 50 };
    for (uint32_t is_hastened = 0; is_hastened < 2; is_hastened++) {
        begin();
        send_late(1, 1, LATENCY_US);
        send_late(1, 2, SOON_US);
        for (uint64_t i = 0; i < COUNT; i++) send_late(1, 3 + i, LATE_US + i / 3);
        for (uint64_t i = 0; i < COUNT; i++) send_late(3, 3 + i, LATE_US + i / 3);
        take_office_alone();
        if (is_hastened) fault_expedite(world, 1);
        cr_assert(world->counts[COVERAGE_EXPEDITED] == (is_hastened ? COUNT : 0));
        heard_count = 0;
        run_for(LATENCY_US);
        cr_assert_str_eq(heard_by(1), "receive:1");
        run_for(SOON_US - LATENCY_US);
        uint32_t soon = heard_count;
        cr_assert(soon == (is_hastened ? 2 + COUNT : 2) && *heard_by(3) == '\0');
        cr_assert(slots_in_use(&world->network) == (is_hastened ? COUNT : 2 * COUNT));
        run_for(QUIET_US / 2);
        cr_assert(heard_count == 2 + 2 * COUNT && slots_in_use(&world->network) == 0);
        uint64_t words = 0; /* Each packet has arrived once. */
        for (uint32_t i = 0; i < heard_count; i++)
            if (heard[i].node == 1) words ^= UINT64_C(1) << heard[i].value;
        cr_assert(words == (UINT64_C(1) << (3 + COUNT)) - 2);
    }
}

/* Goal: a fault may hit a node as it writes a snapshot, and at no other write. */
Test(cluster, fault_hits_a_snapshot_write) {
    enum { NO_FAULT, HANG, CRASHES };
    for (uint32_t fault = NO_FAULT; fault <= CRASHES; fault++) {
        for (int is_snapshot = 0; is_snapshot < 2; is_snapshot++) {
            begin();
            forced[CHOICE_SNAPSHOT_FAULT] = fault;
            order_write(2, 1);
            scripts[2].effects.save_snapshot = is_snapshot;
            poke(2);
            const struct process *p = &world->processes[2];
            cr_assert_eq(p->hung_us > world->clock_us, is_snapshot && fault == HANG);
            cr_assert_eq(p->is_alive, !is_snapshot || fault != CRASHES);
        }
    }
}

/* ---- faults that aim at reads ---- */

/* Goal: voters restart as a node starts an election against a leader with a lease. Method: n2 times
 * out, and n4 cannot hear the leader. Without leases or without the choice, nobody crashes. */
Test(cluster, voters_restart_during_an_election) {
    for (uint32_t bits = 0; bits < 4; bits++) {
        begin_run(quiet(NODES));
        world->config.lease_us = bits & 1;
        forced[CHOICE_RESTART_VOTERS] = bits >> 1;
        leads(1, 4);
        network_cut(&world->network, node_bit(1), node_bit(4));
        scripts[2].view.role = NODE_PRECANDIDATE;
        poke(2);
        for (node_id id = 1; id <= NODES; id++)
            cr_assert(world->processes[id].is_alive == (id != 3 || bits != 3), "n%u", id);
        run_for(1);
        cr_assert(world->processes[3].is_alive);
    }
}

/* Goal: a read at a leader duplicates the packets that it sent in earlier terms. Method: one such
 * packet, and two reads that each send a new one. Neither those nor the copy are duplicated. */
Test(cluster, old_packets_echo_during_a_read) {
    begin_run(quiet(NODES));
    forced[CHOICE_ECHO] = 1;
    leads(1, 4);
    order_packet(1, 2, 1, 0);
    poke(1);
    leads(1, 6);
    for (uint32_t reads = 1; reads <= 2; reads++) {
        struct action read = {.type = ACTION_READ, .node = 1, .at_us = world->clock_us};
        order_packet(1, 3, 1 + reads, 0);
        cr_assert(cluster_perform(world, &read) == ACTION_OK);
        moment_inject_faults(world, EVENT_CLIENT);
        cr_assert(slots_in_use(&world->network) == 1 + 2 * reads);
        cr_assert(network_find(&world->network, 1, 2, 1 + reads) != 0);
    }
}

/* Goal: so it does with the replies to those packets, but not with a reply of its present term. */
Test(cluster, old_replies_echo_during_a_read) {
    for (uint64_t term = 4; term <= 6; term += 2) {
        begin_run(quiet(NODES));
        forced[CHOICE_ECHO] = 1;
        order_packet(2, 1, 1, 0);
        poke(2);
        network_packet(&world->network, network_find(&world->network, 2, 1, 1))->answered_term =
            term;
        leads(1, 6);
        struct action read = {.type = ACTION_READ, .node = 1, .at_us = world->clock_us};
        order_packet(1, 3, 2, 0);
        cr_assert(cluster_perform(world, &read) == ACTION_OK);
        moment_inject_faults(world, EVENT_CLIENT);
        cr_assert(slots_in_use(&world->network) == (term < 6 ? 3 : 2));
    }
}

/* Goal: a read at a leader lets a delayed packet arrive within the usual latency, if that is chosen. */
Test(cluster, late_packets_arrive_during_a_read) {
    for (uint32_t is_chosen = 0; is_chosen < 2; is_chosen++) {
        struct cluster_config config = quiet(NODES);
        config.delay_us_max = QUIET_US;
        begin_run(config);
        leads(1, 4);
        forced[CHOICE_DELAY] = QUIET_US;
        order_packet(2, 1, 1, 0);
        poke(2);
        forced[CHOICE_LATE_AT_READ] = is_chosen;
        order_packet(1, 3, 2, 0);
        struct action read = {.type = ACTION_READ, .node = 1, .at_us = world->clock_us};
        cr_assert(cluster_perform(world, &read) == ACTION_OK);
        moment_inject_faults(world, EVENT_CLIENT);
        cr_assert((pending(EVENT_PACKET, 1) <= world->clock_us + config.latency_us_max) ==
                  is_chosen);
    }
}

/* Goal: redirected clients ask the new leader at once, even while they wait for another node. Method:
 * a client with a session waits for n3, with and without the choice. */
Test(cluster, clients_are_redirected_to_a_new_leader) {
    for (uint32_t is_chosen = 0; is_chosen <= 1; is_chosen++) {
        struct cluster_config config = quiet(NODES);
        config.clients = 1;
        begin_run(config);
        world->clients[1] = (struct client){
            .leader = 3, .turn = 3, .session = 1, .wait = CLIENT_READ, .retry_us = UINT64_MAX};
        forced[CHOICE_REDIRECT] = is_chosen;
        forced[CHOICE_CLIENT_READ] = 1;
        take_office();
        heard_count = 0;
        run_for(1);
        cr_assert_eq(strstr(heard_by(1), "read") != NULL, is_chosen, "%s", heard_by(1));
        cr_assert_eq(strstr(heard_by(1), "propose") != NULL, is_chosen);
        cr_assert_eq(world->counts[COVERAGE_REDIRECT], is_chosen);
    }
}

/* Goal: a node that is isolated as it receives a snapshot also gets a hung disk, and no other does. */
Test(cluster, isolation_during_a_snapshot_hangs_the_disk) {
    for (uint32_t moment = 0; moment < MOMENT_COUNT; moment++) {
        begin();
        forced[CHOICE_MOMENT] = ISOLATE;
        scenes[moment].play();
        cr_assert_eq(world->processes[scenes[moment].node].hung_us != 0, moment == INSTALL);
    }
}
