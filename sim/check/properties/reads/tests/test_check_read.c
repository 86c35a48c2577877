/* test_check_read.c - the round trips behind reads and leases, with scripted nodes whose packets really
 * travel (variants.h). */
#include <criterion/criterion.h>
#include <string.h>

#include "check/rules/stepped/check_checkpoint.h"
#include "check/rules/tests/variants.h"
#include "cluster/world/command.h"
#include "cluster/world/transport.h"

static struct node_impl reader;

static void open_world_with_reads(void) {
    open_world();
    reader = scripted_impl;
    reader.supports |= NODE_HAS_READS;
    world.cluster->impl = &reader;
}

TestSuite(read, .init = open_world_with_reads, .fini = close_world);

/* The election timeout is that of world_reset(). */
constexpr int LEASE_US = 800;
constexpr int ELECTION_US = 1000;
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

enum { TRIP_AFTER_READ, NO_TRIP, TRIP_BEFORE_READ, TRIP_BEGUN_BEFORE_READ };
static void run_leader_read(struct world *w, uint32_t variant) {
    elects(w, 1, 1, three(1, 2, 3));
    asks(w, 1, command_of(2, 1)); /* From here on, packets have stamps. */
    if (variant == TRIP_BEFORE_READ) round_trip(w, 1, 2);
    if (variant == TRIP_BEGUN_BEFORE_READ) sends(w, 1, 2);
    asks(w, 1, READ);
    if (variant == TRIP_AFTER_READ) round_trip(w, 1, 2);
    if (variant == TRIP_BEGUN_BEFORE_READ) {
        replies(w, 2, 1);
        delivers(w, 2, 1);
    }
    serves_now(w, 1);
}

/* Goal: a leader confirms its leadership for each read (D 6.4). Method: the round trip follows the
 * read, is missing, precedes the read, or begins before it and ends after it. */
Test(read, leader_needs_a_round_trip) {
    PASSES(3, run_leader_read, TRIP_AFTER_READ);
    FAILS(3, run_leader_read, NO_TRIP, "read-quorum/leader-not-confirmed@replies-missing");
    FAILS(3, run_leader_read, TRIP_BEFORE_READ, "read-quorum/leader-not-confirmed@replies-missing");
    FAILS(3, run_leader_read, TRIP_BEGUN_BEFORE_READ,
          "read-quorum/leader-not-confirmed@old-replies");
}

enum { TWO_PEERS_REPLY, ONE_PEER_REPLIES_TWICE };
static void run_five_voters(struct world *w, uint32_t variant) {
    elects(w, 1, 1, three(1, 2, 3));
    asks(w, 1, READ);
    round_trip(w, 1, 2);
    round_trip(w, 1, variant == TWO_PEERS_REPLY ? 3 : 2);
    serves_now(w, 1);
}

/* Goal: the round trips reach a quorum. Method: two of five voters reply, or one replies twice. */
Test(read, round_trips_need_a_quorum) {
    PASSES(5, run_five_voters, TWO_PEERS_REPLY);
    FAILS(5, run_five_voters, ONE_PEER_REPLIES_TWICE,
          "read-quorum/leader-not-confirmed@replies-missing");
    cr_assert(strstr(verdict_text(&world), "only 2 of 5 voters") != nullptr, "%s",
              verdict_text(&world));
}

static void run_retried_read(struct world *w) {
    const uint32_t node_count = w->cluster->config.nodes;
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
    run_retried_read(begin_run(3, CHECK_ALL));
    EXPECT_PASS();
    run_retried_read(begin_run(1, CHECK_ALL));
    EXPECT_PASS();
}

enum { HEARS_CONFIRMED_LEADER, HEARS_UNCONFIRMED_LEADER, HEARS_NOTHING };
static void run_follower_read(struct world *w, uint32_t variant) {
    elects(w, 1, 1, three(1, 2, 3));
    asks(w, 3, READ);
    if (variant != HEARS_UNCONFIRMED_LEADER) round_trip(w, 1, 2);
    sends(w, 1, 3);
    if (variant != HEARS_NOTHING) delivers(w, 1, 3);
    serves_now(w, 3);
}

/* Goal: a follower serves a read only on the word of a confirmed leader. Method: the leader is not
 * confirmed, or its packet does not arrive. */
Test(read, follower_needs_a_confirmed_leader) {
    PASSES(3, run_follower_read, HEARS_CONFIRMED_LEADER);
    FAILS(3, run_follower_read, HEARS_UNCONFIRMED_LEADER,
          "read-quorum/follower-not-confirmed@leader-not-asked");
    FAILS(3, run_follower_read, HEARS_NOTHING,
          "read-quorum/follower-not-confirmed@leader-not-asked");
}

/* The heartbeat travels from n1 through n2 to n3, which replies for both. */
static void run_relayed_read(struct world *w) {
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
    run_relayed_read(begin_run(3, check_bit(CHECK_READ_QUORUM)));
    EXPECT_FINDING("read-quorum/leader-not-confirmed@old-replies");
    reader.supports |= NODE_RELAYS_HEARTBEATS;
    run_relayed_read(begin_run(3, CHECK_ALL));
    EXPECT_PASS();
}

enum { FROM_CHECKPOINT, FROM_START };
static void run_loaded_read(struct world *w, uint32_t variant) {
    static unsigned char data[1 << 16];
    elects(w, 1, 1, three(1, 2, 3));
    if (variant == FROM_CHECKPOINT) {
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
    PASSES(3, run_loaded_read, FROM_CHECKPOINT);
    FAILS(3, run_loaded_read, FROM_START, "read-quorum/leader-not-confirmed@replies-missing");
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

enum { AT_END_OF_LEASE, AFTER_LEASE, COUNTED_FROM_REPLY, DURING_TRANSFER, LEASES_ARE_OFF };
static void run_lease(struct world *w, uint32_t variant) {
    begin_lease(w);
    if (variant == COUNTED_FROM_REPLY) sends(w, 1, 2);
    w->cluster->clock_us += ELECTION_US + (variant == AFTER_LEASE || variant == COUNTED_FROM_REPLY);
    if (variant == COUNTED_FROM_REPLY) {
        replies(w, 2, 1);
        delivers(w, 2, 1);
    }
    if (variant == DURING_TRANSFER) stands_on_request(w, 3);
    if (variant == LEASES_ARE_OFF) w->cluster->config.lease_us = 0;
    reads_by_lease(w, READ);
}

/* Goal: a lease ends one election timeout after the round trip began (D 6.4.1). Method: the read comes
 * at that time or just after it, also after a late reply, during a transfer, or with leases off. */
Test(read, lease_needs_a_recent_round_trip) {
    PASSES(3, run_lease, AT_END_OF_LEASE);
    FAILS(3, run_lease, AFTER_LEASE, "leader-lease/expired");
    FAILS(3, run_lease, COUNTED_FROM_REPLY, "leader-lease/expired");
    FAILS(3, run_lease, DURING_TRANSFER, "leader-lease/used-after-transfer");
    FAILS(3, run_lease, LEASES_ARE_OFF, "leader-lease/leases-disabled");
}

enum { AT_END_BY_OWN_CLOCK, EXPIRED_BY_OWN_CLOCK };
static void run_slow_lease(struct world *w, uint32_t variant) {
    begin_lease(w);
    w->cluster->clocks[1].slowness = 100;
    w->cluster->clock_us += ELECTION_US + ELECTION_US / 10 + (variant == EXPIRED_BY_OWN_CLOCK);
    reads_by_lease(w, READ);
}

/* Goal: the leader's own clock counts. Method: it is 10 % slow. */
Test(read, lease_follows_the_leaders_clock) {
    PASSES(3, run_slow_lease, AT_END_BY_OWN_CLOCK);
    FAILS(3, run_slow_lease, EXPIRED_BY_OWN_CLOCK, "leader-lease/expired");
}

enum { VOTES_AFTER_LEASE, VOTES_EARLY, PRE_VOTES_EARLY, VOTES_EARLY_AFTER_RESTART };
/* n2 supports n3 for term 2, at the end of its promise to n1 or just before. */
static void run_promise(struct world *w, uint32_t variant) {
    begin_lease(w);
    reads_by_lease(w, READ);
    if (variant == VOTES_EARLY_AFTER_RESTART) {
        acts(w, (struct action){.type = ACTION_CRASH, .node = 2});
        acts(w, (struct action){.type = ACTION_RESTART, .node = 2});
    }
    w->cluster->clock_us += LEASE_US - (variant != VOTES_AFTER_LEASE);
    sends(w, 3, 2);
    if (variant == PRE_VOTES_EARLY) promises_prevote(w, 2, 3, 1);
    else saves_vote(w, 2, 2, 3);
    delivers(w, 3, 2);
}

/* Goal: a voter keeps its promise for the length of the lease (D 6.4.1). Method: it votes, grants a
 * pre-vote, or restarts and votes. */
Test(read, voter_keeps_its_promise) {
    PASSES(3, run_promise, VOTES_AFTER_LEASE);
    FAILS(3, run_promise, VOTES_EARLY, "lease-promise/vote-within-lease");
    FAILS(3, run_promise, PRE_VOTES_EARLY, "lease-promise/pre-vote-within-lease");
    FAILS(3, run_promise, VOTES_EARLY_AFTER_RESTART, "lease-promise/vote-within-lease");
}

enum { UNUSED_LEASE, TRANSFER, REQUESTED_ELECTION, STEPPED_DOWN, TIMEOUT, NOT_RELEASED };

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
    PASSES_WITH(check_bit(CHECK_LEASE_PROMISE), 3, run_released, UNUSED_LEASE);
    PASSES_WITH(check_bit(CHECK_LEASE_PROMISE), 3, run_released, TRANSFER);
    PASSES_WITH(check_bit(CHECK_LEASE_PROMISE), 3, run_released, REQUESTED_ELECTION);
    PASSES_WITH(check_bit(CHECK_LEASE_PROMISE), 3, run_released, STEPPED_DOWN);
    PASSES_WITH(check_bit(CHECK_LEASE_PROMISE), 3, run_released, TIMEOUT);
    FAILS_ALONE(3, run_released, NOT_RELEASED, "lease-promise/vote-within-lease");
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
    FAILS(3, run_completion, IS_PENDING, "read-completion/never-ends");
    PASSES(3, run_completion, IS_REFUSED);
    PASSES(3, run_completion, IS_RECENT);
    PASSES(3, run_completion, HAS_FAULTS);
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
    FAILS(3, run_early_read, IS_PENDING, "read-completion/dropped-by-new-leader");
    PASSES(3, run_early_read, IS_REFUSED);
    PASSES(3, run_early_read, IS_RECENT);
    PASSES(3, run_early_read, HAS_FAULTS);
    PASSES(3, run_early_read, IS_DEPOSED);
    PASSES(3, run_early_read, IS_REELECTED);
}
