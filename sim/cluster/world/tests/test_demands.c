/* test_demands.c - effects for nodes that work in other ways than ours: a timer of the node's own
 * length, one more step, an end, and a write in parts. */
#include <criterion/criterion.h>

#include "world_fixture.h"

static struct node_effects *next_effects(node_id id) { return &scripts[id].effects; }

/* Goal: the timer fires after the time that the node has chosen, on its own clock, and nobody draws
 * another one. */
Test(cluster, timer_of_own_length) {
    enum { OWN_US = 7000, SLOW = 100 };
    begin_run(quiet(3));
    for (int32_t slow = 0; slow <= SLOW; slow += SLOW) {
        uint32_t drawn = asked[CHOICE_TIMEOUT];
        world->clocks[1].slowness = slow;
        next_effects(1)->timer = NODE_TIMER_ELECTION;
        next_effects(1)->timer_us = OWN_US;
        poke(1);
        uint64_t length_us = OWN_US + (uint64_t)slow * OWN_US / 1000;
        cr_assert(pending(EVENT_TIMER, 1) == world->clock_us + length_us);
        cr_assert(asked[CHOICE_TIMEOUT] == drawn);
    }
}

/* Goal: a node that has more to do gets one step for that, at once, unless it crashes. */
Test(cluster, node_with_more_to_do) {
    begin_run(quiet(3));
    run_for(10); /* Later than the time for which poke() schedules its event. */
    next_effects(1)->has_more = true;
    poke(1);
    next_effects(1)->has_more = true;
    poke(1);
    cr_assert(pending(EVENT_CONTINUE, 1) == world->clock_us);
    heard_count = 0;
    run_for(1);
    cr_assert_str_eq(heard_by(1), "continue");
    next_effects(1)->has_more = true;
    poke(1);
    crash_now(1);
    cr_assert(pending(EVENT_CONTINUE, 1) == 0 && !world->processes[1].has_more);
}

/* Goal: a node that shuts down does so after all other effects; its disk keeps some writes, and it
 * is started again. */
Test(cluster, node_that_shuts_down) {
    for (uint32_t kept = 0; kept <= 1; kept++) {
        begin_run(quiet(3));
        forced[CHOICE_CRASH_KEEP] = kept;
        order_write(1, 1);
        order_packet(1, 2, 5, 0);
        next_effects(1)->shut_down = true;
        cr_assert_str_eq(facts(poke(1)), "step write:1 leave:5 crash");
        cr_assert(world->disks[1].term == kept);
        run_for(2 * DOWN_US);
        cr_assert(world->processes[1].is_alive);
        cr_assert_str_eq(facts(poke(1)), "step");
    }
}

/* The node persists its new term, then its vote, then two entries: one write of three parts. */
static void write_in_parts(void) {
    struct node_effects *e = next_effects(1);
    scripts[1].view.term = 9;
    scripts[1].view.vote = 2;
    scripts[1].view.last = 2;
    e->write = 3;
    e->save_vote = true;
    e->save_from = 1;
    e->part_count = 2;
    e->parts[0] = (struct node_part){.save_vote = true, .term = 9};
    e->parts[1] =
        (struct node_part){.save_vote = true, .term = 9, .vote = 2, .save_from = 1, .save_to = 1};
    order_packet(1, 2, 5, 2);
}

/* Goal: a crash may come between the parts of a write, and a packet may wait for one of them. */
Test(cluster, write_in_parts) {
    static const struct {
        uint64_t term, last;
        node_id vote;
    } disks[] = {{0, 0, 0}, {9, 0, 0}, {9, 1, 2}, {9, 2, 2}};
    for (uint32_t kept = 0; kept <= 3; kept++) {
        begin_run(quiet(3));
        write_in_parts();
        cr_assert_str_eq(facts(poke(1)), "step write:1 write:2 write:3");
        forced[CHOICE_CRASH_KEEP] = kept;
        crash_now(1);
        const struct disk *disk = &world->disks[1];
        cr_assert(disk->term == disks[kept].term && disk->vote == disks[kept].vote);
        cr_assert(disk_last(disk) == disks[kept].last);
    }
    begin_run(quiet(3));
    write_in_parts();
    poke(1);
    forced[CHOICE_SYNC_LEFT] = 1;
    cr_assert_str_eq(facts(happen_now(EVENT_SYNC, 1)), "durable:1 durable:2 leave:5 step");
    cr_assert_str_eq(facts(happen_now(EVENT_SYNC, 1)), "durable:3 step");
}
