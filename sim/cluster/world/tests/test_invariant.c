/* test_invariant.c - each invariant of the world is asserted. */
#include "cluster/engine/invariant.h"

#include <criterion/criterion.h>
#include <signal.h>

#include "cluster/world/schedule.h"
#include "short_actions.h"
#include "world_fixture.h"

/* Begins a run with a packet in flight from n1 to n2, a pending write of n1, and n3 down. */
static void begin(void) {
    begin_run(quiet(3));
    order_write(1, 1);
    order_packet(1, 2, 5, 0);
    poke(1);
    crash_now(3);
    invariant_assert(world);
}

Test(cluster, invariants_hold) { begin(); }

Test(cluster, a_node_that_is_down_has_no_timer, .signal = SIGABRT) {
    begin();
    schedule_event(world, 3, EVENT_TIMER, 1);
    invariant_assert(world);
}

Test(cluster, a_node_has_one_timer, .signal = SIGABRT) {
    begin();
    schedule_event(world, 1, EVENT_TIMER, 1);
    invariant_assert(world);
}

Test(cluster, a_sync_is_of_a_pending_write, .signal = SIGABRT) {
    begin();
    world->disks[1].pending = 0;
    invariant_assert(world);
}

Test(cluster, a_packet_in_flight_has_an_event, .signal = SIGABRT) {
    begin();
    network_drop_all(&world->network);
    invariant_assert(world);
}
