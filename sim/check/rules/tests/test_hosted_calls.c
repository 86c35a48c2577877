/* The world carries out the calls of a host.h node in order, holds them back after a blocking sync,
 * and may crash the node between any two. */
#include <criterion/criterion.h>

#include "node/catalog/node_hosted.h"
#include "scripted.h"

static void begin_at(uint32_t level) {
    declare(level);
    begin(3);
}

Test(sync, holds_back_later_calls_and_events) {
    begin_at(1);
    EVENT(3, SEND(1));
    node(1)->status.term = 1;
    EVENT(1, SEND(2), SAVE, SYNC, SEND(3));
    cr_assert(deliver(1, 2));
    cr_assert_not(deliver(1, 3));
    cr_assert(deliver(3, 1));
    cr_assert_eq(received.packets, 1);
    cr_assert_eq(cluster_view(cluster, 1)->term, 0);
    complete(1);
    cr_assert_eq(cluster_view(cluster, 1)->term, 1);
    cr_assert(deliver(1, 3));
    cr_assert(ACT(CONTINUE, 1, NOTHING));
    cr_assert_eq(received.packets, 3);
    cr_assert_not(ACT(CONTINUE, 1, NOTHING));
}

Test(sync, an_asynchronous_one_holds_back_nothing) {
    begin_at(0);
    EVENT(1, SAVE, SYNC_ASYNC(7), SEND(2), SAVE, SYNC_ASYNC(8));
    cr_assert(deliver(1, 2));
    cr_assert_eq(received.token, 0);
    complete(1);
    cr_assert_eq(received.token, 7);
    complete(1);
    cr_assert_eq(received.token, 8);
}

static void save_term(uint64_t term) {
    node(1)->status.term = term;
    EVENT(1, SAVE);
}

static uint64_t term_after_crash(uint32_t kept) {
    crash(1, kept);
    uint64_t predicted = cluster->disks[1].term;
    restart(1);
    cr_assert_eq(node(1)->status.term, predicted);
    return predicted;
}

Test(crash, a_power_loss_keeps_a_prefix_of_the_unsynced_writes) {
    for (uint32_t kept = 0; kept <= 2; kept++) {
        begin_at(1);
        node(1)->status.term = 1;
        store(1);
        save_term(2);
        save_term(3);
        cr_assert_eq(term_after_crash(kept), 1 + kept);
    }
}

Test(crash, writes_that_survive_a_process_crash_are_still_unsynced) {
    begin_at(1);
    store(1);
    save_term(2);
    cr_assert_eq(term_after_crash(100), 2);
    cr_assert_eq(term_after_crash(0), 0);
}

Test(crash, calls_after_a_pending_sync_never_happen) {
    declare(1)->requirements = HOST_NO_POWER_LOSS;
    begin(3);
    EVENT(1, SAVE, SYNC, SEND(2), APPLY(1, 1));
    crash(1, 0);
    cr_assert_not(deliver(1, 2));
    cr_assert_eq(cluster->processes[1].applied, 0);
}

Test(crash, comes_between_a_packet_and_a_later_write) {
    declare(1)->requirements = HOST_NO_POWER_LOSS;
    begin(3);
    struct action plan = {.type = ACTION_CRASH_BEFORE, .node = 1, .nth = 1};
    plan.u.crash.point = CRASH_SAVE;
    perform_with(plan, nullptr);
    node(1)->status.term = 1;
    EVENT(1, SEND(2), SAVE, SEND(3));
    cr_assert_not(cluster->processes[1].is_alive);
    cr_assert(deliver(1, 2));
    cr_assert_not(deliver(1, 3));
    cr_assert_eq(cluster->disks[1].term, 0);
}

Test(crash, a_node_exits_at_the_end_of_its_event) {
    begin_at(0);
    EVENT(1, EXIT, SAVE, SYNC, SEND(2));
    cr_assert(cluster->processes[1].is_alive);
    complete(1);
    cr_assert_not(cluster->processes[1].is_alive);
    cr_assert(deliver(1, 2));
}

Test(packets, of_any_size_arrive_whole_even_as_copies) {
    const size_t sizes[] = {0, 1, 4088, 4089, 70000, HOST_BYTES_MAX};
    begin_at(0);
    for (size_t i = 0; i < sizeof sizes / sizeof sizes[0]; i++) {
        EVENT(1, SEND_BYTES(2, sizes[i]));
        perform_with((struct action){.type = ACTION_DUPLICATE, .source = 1, .node = 2, .nth = 1},
                     nullptr);
        for (int copy = 0; copy < 2; copy++) {
            received.size = SIZE_MAX;
            cr_assert(deliver(1, 2));
            cr_assert_eq(received.size, sizes[i]);
        }
    }
    cr_assert_eq(cluster->network.large_size, 0);
}

Test(packets, more_than_fit_a_step_take_several) {
    static struct op ops[NODE_PACKETS_MAX + 2];
    for (size_t i = 0; i <= NODE_PACKETS_MAX; i++) ops[i] = (struct op)SEND(2);
    begin_at(0);
    perform_with((struct action){.type = ACTION_SNAPSHOT, .node = 1}, ops);
    cr_assert(ACT(CONTINUE, 1, NOTHING));
    while (deliver(1, 2)) continue;
    cr_assert_eq(received.packets, NODE_PACKETS_MAX + 1);
}

Test(timers, fire_in_order_and_move_the_clock) {
    begin_at(0);
    EVENT(1, TIMER(1, 1000), TIMER(2, 3000), TIMER(1, 5000));
    ACT(TIMER, 1, NOTHING);
    cr_assert(received.timer == 2 && received.now_us == 3000);
    ACT(TIMER, 1, NOTHING);
    cr_assert(received.timer == 1 && received.now_us == 5000);
    ACT(TIMER, 1, NOTHING);
    cr_assert_eq(received.timers, 2);
    cr_assert_eq(cluster->idle_steps, 3);
}

Test(timers, a_timeout_fires_them_until_the_node_sends) {
    begin_at(0);
    EVENT(1, TIMER(1, 1000), TIMER(2, 2000), TIMER(3, 3000));
    ACT(TIMEOUT, 1, SEND(2));
    cr_assert_eq(received.timers, 1);
    ACT(TIMEOUT, 1, NOTHING);
    cr_assert_eq(received.timers, 3);
}

Test(declarations, that_cannot_work_are_refused) {
    struct node_impl impl;
    struct host_impl *h = declare(1);
    cr_assert_null(node_hosted_make(h, &impl));
    h->capabilities = HOST_TRANSFERS;
    cr_assert_not_null(node_hosted_make(h, &impl));
    declare(2)->entry = nullptr;
    cr_assert_not_null(node_hosted_make(h, &impl));
    declare(4);
    cr_assert_not_null(node_hosted_make(h, &impl));
    declare(0)->variations = 1 << 20;
    cr_assert_not_null(node_hosted_make(h, &impl));
    declare(0)->commit_quorum[5] = 2;
    cr_assert_not_null(node_hosted_make(h, &impl));
    h->election_quorum[5] = 4;
    cr_assert_null(node_hosted_make(h, &impl));
    h->election_min_us = 1000;
    cr_assert_not_null(node_hosted_make(h, &impl));
}

static void set_schedule(node_id id) {
    struct action shuffle = {.type = ACTION_SHUFFLE, .node = id, .u.count = 42};
    struct action stall = {.type = ACTION_STALL, .node = id, .nth = 3, .u.stall_us = 500};
    cr_assert(perform_with(shuffle, nullptr) && perform_with(stall, nullptr));
}

static bool has_schedule(node_id id) {
    EVENT(id, NOTHING);
    struct host_schedule s = received.schedule;
    cr_assert(s.seed == 42 ? s.stall_point == 3 && s.stall_us == 500 : !s.seed && !s.stall_point);
    return s.seed != 0;
}

Test(schedule, applies_to_one_event_of_one_node_with_tasks) {
    declare(0)->variations = HOST_TASKS;
    begin(3);
    set_schedule(1);
    cr_assert_not(has_schedule(2));
    cr_assert(has_schedule(1));
    cr_assert_not(has_schedule(1));
    begin_at(0);
    set_schedule(1);
    cr_assert_not(has_schedule(1));
}

Test(schedule, ends_with_a_crash_or_the_fault_phase) {
    declare(0)->variations = HOST_TASKS;
    begin(3);
    set_schedule(1);
    crash(1, 0);
    restart(1);
    cr_assert_not(has_schedule(1));
    set_schedule(1);
    ACT(END_FAULTS, 0, NOTHING);
    cr_assert_not(has_schedule(1));
}
