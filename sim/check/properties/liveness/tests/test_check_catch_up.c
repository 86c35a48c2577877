/* test_check_catch_up.c - a leader sends what a follower lacks before its next heartbeat (variants.h). */
#include <criterion/criterion.h>

#include "check/rules/tests/variants.h"

TestSuite(catch_up, .init = open_world, .fini = close_world);

/* The reason why n1 sends nothing to n2. */
enum {
    NO_REASON,
    LACKS_NOTHING,
    NO_ANSWER,
    IN_FLIGHT,
    ACKNOWLEDGEMENT_LOST,
    LOG_IS_FULL,
    OUTSIDE_LIVE_QUORUM,
    REMOVED,
    DURING_FAULTS
};

/* The heartbeat for n2 is lost, so it does not stay in flight. */
static void beat(struct world *w) {
    static const uint64_t nothing;
    w->cluster->clock_us += w->cluster->config.heartbeat_us;
    scripts[1].effects.packets[scripts[1].effects.packet_count++] =
        (struct node_packet){.bytes = &nothing, .size = sizeof nothing, .target = 2};
    scripts[1].effects.timer = NODE_TIMER_HEARTBEAT;
    steps(w, 1);
    scripts[1].effects.timer = NODE_TIMER_KEEP;
}

/* n1 leads term 1 with two entries, and n2 has acknowledged the first one. */
static void run_heartbeats(struct world *w, uint32_t reason) {
    constexpr int HEARTBEATS =
        5; /* The first makes the entry due, and the next three may be late. */
    share(w, reason == LACKS_NOTHING || reason == ACKNOWLEDGEMENT_LOST ? 2 : 1);
    if (scripts[1].view.last == 1) replicates(w, nodes(1, 1), 2, 1);
    learns(w, 1, 2, reason == LACKS_NOTHING ? 2 : 1);
    if (reason == REMOVED) commits(w, 1, 1);
    w->cluster->is_liveness_phase = reason != DURING_FAULTS;
    if (reason == OUTSIDE_LIVE_QUORUM) w->cluster->live_quorum &= ~node_bit(2);
    w->cluster->log_max[2] = reason == LOG_IS_FULL ? 1 : NODE_LOG_MAX;
    struct network *n = &w->cluster->network;
    network_drop_all(n); /* The votes. */
    if (reason == IN_FLIGHT) network_fly(n, network_put(n, 2, 1, &(uint64_t){0}, 8));
    for (int i = 1; i <= HEARTBEATS; i++) {
        if (reason != NO_ANSWER) hears_answer(w, 1, 2, 1);
        if (reason == REMOVED && i == HEARTBEATS) reconfigures(w, 1, 3, 1, voters(nodes(1, 3)));
        beat(w);
    }
    checks_conclude(w->checks, w->cluster);
}

/* Goal: in the liveness phase a leader does not wait for its next heartbeat (5.3). Method: n2 has
 * answered and lacks an entry; or there is a reason why nothing is in flight. */
Test(catch_up, leader_sends_what_is_lacking) {
    FAILS(3, run_heartbeats, NO_REASON, "progress/replication-waits-for-heartbeat");
    PASSES(3, run_heartbeats, LACKS_NOTHING);
    PASSES(3, run_heartbeats, NO_ANSWER);
    PASSES(3, run_heartbeats, IN_FLIGHT);
    PASSES(3, run_heartbeats, ACKNOWLEDGEMENT_LOST);
    PASSES(3, run_heartbeats, LOG_IS_FULL);
    PASSES(3, run_heartbeats, OUTSIDE_LIVE_QUORUM);
    PASSES(3, run_heartbeats, REMOVED);
    PASSES(3, run_heartbeats, DURING_FAULTS);
}
