/* test_check_read.c - the round trips behind reads and leases, with scripted nodes whose packets really
 * travel (variants.h). */
#include <criterion/criterion.h>
#include <string.h>

#include "check/rules/stepped/check_checkpoint.h"
#include "cluster/world/command.h"
#include "cluster/world/transport.h"
#include "variants.h"

static struct node_impl reader;

static void open_world_with_reads(void) {
    open_world();
    reader = scripted_impl;
    reader.supports |= NODE_HAS_READS;
    world.cluster->impl = &reader;
}

TestSuite(read, .init = open_world_with_reads, .fini = close_world);

enum { LEASE_US = 800, ELECTION_US = 1000 }; /* The latter is that of world_reset(). */
#define READ command_of(1, 1)

/* The next step of the node sends a packet, which stays in flight until it is delivered. */
static void will_send(struct world *w, node_id id, node_id target) {
    static const uint64_t nothing;
    struct node_effects *next = &scripts[id].effects;
    next->packets[next->packet_count++] =
        (struct node_packet){.bytes = &nothing, .size = sizeof nothing, .target = target};
    w->answers[CHOICE_LOSS] = 0;
}

static void acts(struct world *w, struct action action) {
    performs(w, action);
    w->answers[CHOICE_LOSS] = 1;
}

/* A step that leaves the timer alone, and in which no time passes. */
static void pokes(struct world *w, node_id id) {
    scripts[id].effects.timer = NODE_TIMER_KEEP;
    acts(w, (struct action){.type = ACTION_PROPOSE, .node = id});
}

static void sends(struct world *w, node_id id, node_id target) {
    will_send(w, id, target);
    pokes(w, id);
}

static void delivers(struct world *w, node_id source, node_id target) {
    acts(w, (struct action){.type = ACTION_DELIVER, .source = source, .node = target, .nth = 1});
}

static void replies(struct world *w, node_id id, node_id leader) {
    will_send(w, id, leader);
    delivers(w, leader, id);
}

static void round_trip(struct world *w, node_id leader, node_id peer) {
    sends(w, leader, peer);
    replies(w, peer, leader);
    delivers(w, peer, leader);
}

static void asks(struct world *w, node_id id, uint64_t handle) {
    acts(w, (struct action){.type = ACTION_READ, .node = id, .u.request.command = handle});
}

static void serves_now(struct world *w, node_id id) {
    serves(w, id, READ);
    pokes(w, id);
}

/* ---- read-quorum ---- */

static void run_leader_read(struct world *w, uint32_t variant) {
    elects(w, 1, 1, three(1, 2, 3));
    asks(w, 1, command_of(2, 1)); /* From here on, packets have stamps. */
    if (variant == FORGED_2) round_trip(w, 1, 2);
    if (variant == FORGED_3) sends(w, 1, 2);
    asks(w, 1, READ);
    if (variant == LEGAL) round_trip(w, 1, 2);
    if (variant == FORGED_3) {
        replies(w, 2, 1);
        delivers(w, 2, 1);
    }
    serves_now(w, 1);
}

/* Goal: a leader confirms its leadership for each read (D 6.4). Method: the round trip follows the
 * read, is missing, precedes the read, or begins before it and ends after it. */
Test(read, leader_needs_a_round_trip) {
    expect_variants(CHECK_READ_QUORUM, 3, run_leader_read, FORGED_3);
}

static void run_five_voters(struct world *w, uint32_t variant) {
    elects(w, 1, 1, three(1, 2, 3));
    asks(w, 1, READ);
    round_trip(w, 1, 2);
    round_trip(w, 1, variant == LEGAL ? 3 : 2);
    serves_now(w, 1);
}

/* Goal: the round trips reach a quorum. Method: two of five voters reply, or one replies twice. */
Test(read, round_trips_need_a_quorum) {
    expect_variants(CHECK_READ_QUORUM, 5, run_five_voters, FORGED);
    cr_assert(strstr(verdict_text(&world), "only 2 of 5 voters") != NULL, "%s",
              verdict_text(&world));
}

static void run_retried_read(struct world *w, uint32_t node_count) {
    if (node_count > 1) {
        elects(w, 1, 1, nodes(1, 2));
    } else {
        saves_vote(w, 1, 1, 1);
        steps(w, 1);
        syncs(w, 1);
        leads(w, 1, 1);
    }
    asks(w, 1, READ);
    if (node_count > 1) round_trip(w, 1, 2);
    asks(w, 1, READ);
    serves_now(w, 1);
}

/* Goal: a retried read needs no second round trip, and a single voter needs none at all. */
Test(read, retry_and_single_voter) {
    silent(3, run_retried_read, 3);
    silent(1, run_retried_read, 1);
}

static void run_follower_read(struct world *w, uint32_t variant) {
    elects(w, 1, 1, three(1, 2, 3));
    asks(w, 3, READ);
    if (variant != FORGED) round_trip(w, 1, 2);
    sends(w, 1, 3);
    if (variant != FORGED_2) delivers(w, 1, 3);
    serves_now(w, 3);
}

/* Goal: a follower serves a read only on the word of a confirmed leader. Method: the leader is not
 * confirmed, or its packet does not arrive. */
Test(read, follower_needs_a_confirmed_leader) {
    expect_variants(CHECK_READ_QUORUM, 3, run_follower_read, FORGED_2);
}

/* The heartbeat travels from n1 through n2 to n3, which replies for both. */
static void run_relayed_read(struct world *w, uint32_t variant) {
    (void)variant;
    elects(w, 1, 1, three(1, 2, 3));
    asks(w, 1, READ);
    sends(w, 1, 2);
    will_send(w, 2, 3);
    delivers(w, 1, 2);
    will_send(w, 3, 1);
    delivers(w, 2, 3);
    delivers(w, 3, 1);
    serves_now(w, 1);
}

/* Goal: relayed heartbeats count only if the node declares them. */
Test(read, relayed_heartbeats) {
    fires_alone(CHECK_READ_QUORUM, 3, run_relayed_read, FORGED);
    reader.supports |= NODE_RELAYS_HEARTBEATS;
    silent(3, run_relayed_read, LEGAL);
}

static void run_loaded_read(struct world *w, uint32_t variant) {
    static unsigned char data[1 << 16];
    elects(w, 1, 1, three(1, 2, 3));
    if (variant == LEGAL) {
        struct bytes_writer writer = bytes_begin(data, sizeof data);
        checks_save(w->checks, w->cluster, CHECKPOINT_EXACT, &writer);
        struct bytes_reader saved = bytes_open(data, writer.size);
        cr_assert(checks_load(w->checks, CHECK_ALL, w->cluster, &saved));
    }
    asks(w, 1, READ);
    serves_now(w, 1);
}

/* Goal: a run that continues from a checkpoint is not checked, because the round trips before it are
 * unknown; the next run is checked again. */
Test(read, loaded_run_is_not_checked) {
    expect_variants(CHECK_READ_QUORUM, 3, run_loaded_read, FORGED);
}

/* ---- leases ---- */

/* n1 leads term 1, and has just had a round trip with n2. */
static void begin_lease(struct world *w) {
    w->cluster->config.lease_us = LEASE_US;
    transport_begin_stamps(w->cluster);
    elects(w, 1, 1, three(1, 2, 3));
    round_trip(w, 1, 2);
}

static void reads_by_lease(struct world *w, uint64_t handle) {
    serves(w, 1, handle);
    scripts[1].effects.reads[0].is_lease = true;
    asks(w, 1, handle);
}

/* The node starts an election in term 2 when it gets a packet of the leader. */
static void stands_on_request(struct world *w, node_id id) {
    sends(w, 1, id);
    scripts[id].view.role = NODE_CANDIDATE;
    saves_vote(w, id, 2, id);
    delivers(w, 1, id);
}

static void run_lease(struct world *w, uint32_t variant) {
    begin_lease(w);
    if (variant == FORGED_2) sends(w, 1, 2);
    w->cluster->clock_us += ELECTION_US + (variant == FORGED || variant == FORGED_2);
    if (variant == FORGED_2) {
        replies(w, 2, 1);
        delivers(w, 2, 1);
    }
    if (variant == FORGED_3) stands_on_request(w, 3);
    if (variant == FORGED_4) w->cluster->config.lease_us = 0;
    reads_by_lease(w, READ);
}

/* Goal: a lease ends one election timeout after the round trip began (D 6.4.1). Method: the read comes
 * at that time or just after it, also after a late reply, during a transfer, or with leases off. */
Test(read, lease_needs_a_recent_round_trip) {
    expect_variants(CHECK_LEADER_LEASE, 3, run_lease, FORGED_4);
}

static void run_slow_lease(struct world *w, uint32_t variant) {
    begin_lease(w);
    w->cluster->clocks[1].slowness = 100;
    w->cluster->clock_us += ELECTION_US + ELECTION_US / 10 + variant;
    reads_by_lease(w, READ);
}

/* Goal: the leader's own clock counts. Method: it is 10 % slow. */
Test(read, lease_follows_the_leaders_clock) {
    expect_variants(CHECK_LEADER_LEASE, 3, run_slow_lease, FORGED);
}

/* n2 supports n3 for term 2, at the end of its promise to n1 or just before. */
static void run_promise(struct world *w, uint32_t variant) {
    begin_lease(w);
    reads_by_lease(w, READ);
    if (variant == FORGED_3) {
        acts(w, (struct action){.type = ACTION_CRASH, .node = 2});
        acts(w, (struct action){.type = ACTION_RESTART, .node = 2});
    }
    w->cluster->clock_us += LEASE_US - (variant != LEGAL);
    sends(w, 3, 2);
    if (variant == FORGED_2) promises_prevote(w, 2, 3, 1);
    else saves_vote(w, 2, 2, 3);
    delivers(w, 3, 2);
}

/* Goal: a voter keeps its promise for the length of the lease (D 6.4.1). Method: it votes, grants a
 * pre-vote, or restarts and votes. */
Test(read, voter_keeps_its_promise) {
    expect_variants(CHECK_LEASE_PROMISE, 3, run_promise, FORGED_3);
}

enum { UNUSED_LEASE, TRANSFER, REQUESTED_ELECTION, STEPPED_DOWN, TIMEOUT, RELEASE_COUNT };

static void run_released(struct world *w, uint32_t variant) {
    begin_lease(w);
    if (variant != UNUSED_LEASE) reads_by_lease(w, READ);
    if (variant == TRANSFER) scripts[1].view.transfer = 3;
    if (variant == STEPPED_DOWN) scripts[1].view.role = NODE_FOLLOWER;
    pokes(w, 1);
    if (variant == REQUESTED_ELECTION) stands_on_request(w, 3);
    if (variant == TIMEOUT) acts(w, (struct action){.type = ACTION_TIMEOUT, .node = 2});
    sends(w, 3, 2);
    saves_vote(w, 2, 2, 3);
    delivers(w, 3, 2);
}

/* Goal: each of these releases a voter from its promise. Without any, the same history fails. */
Test(read, voter_is_released) {
    for (uint32_t variant = 0; variant < RELEASE_COUNT; variant++)
        silent_with(check_bit(CHECK_LEASE_PROMISE), 3, run_released, variant);
    fires_alone(CHECK_LEASE_PROMISE, 3, run_released, RELEASE_COUNT);
}

/* ---- read-completion ---- */

enum { IS_REFUSED, IS_PENDING, IS_RECENT, HAS_FAULTS, IS_DEPOSED, IS_REELECTED };

static void run_completion(struct world *w, uint32_t variant) {
    struct cluster *c = w->cluster;
    elects(w, 1, 1, three(1, 2, 3));
    if (variant != HAS_FAULTS) c->goal = (struct goal){.stage = GOAL_STAY, .leader = 1, .term = 1};
    asks(w, 2, READ);
    c->clock_us += 4 * c->config.election_us_max + (variant != IS_RECENT);
    if (variant == IS_REFUSED) {
        serves(w, 2, READ);
        scripts[2].effects.reads[0].is_served = false;
    }
    pokes(w, 2);
}

/* Goal: while a healthy leader stays, a read ends within four election timeouts. */
Test(read, read_ends) {
    expect_variants(CHECK_READ_COMPLETION, 3, run_completion, IS_PENDING);
    silent(3, run_completion, IS_RECENT);
    silent(3, run_completion, HAS_FAULTS);
}

static void run_early_read(struct world *w, uint32_t variant) {
    struct cluster *c = w->cluster;
    elects(w, 1, 1, three(1, 2, 3));
    if (variant != HAS_FAULTS) c->goal = (struct goal){.read = READ, .leader = 1, .term = 1};
    asks(w, 1, READ);
    c->clock_us += 4 * c->config.election_us_max + (variant != IS_RECENT);
    if (variant == IS_REFUSED) {
        serves(w, 1, READ);
        scripts[1].effects.reads[0].is_served = false;
    }
    if (variant == IS_DEPOSED) follows(w, 1, 2);
    if (variant == IS_REELECTED) c->goal.term = 0; /* The read belongs to an earlier term. */
    pokes(w, 1);
}

/* Goal: the same holds for the read that a new leader gets, as long as it leads that term. */
Test(read, read_of_a_new_leader_ends) {
    expect_variants(CHECK_READ_COMPLETION, 3, run_early_read, IS_PENDING);
    silent(3, run_early_read, IS_RECENT);
    silent(3, run_early_read, HAS_FAULTS);
    silent(3, run_early_read, IS_DEPOSED);
    silent(3, run_early_read, IS_REELECTED);
}
