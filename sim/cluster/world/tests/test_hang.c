/* test_hang.c - disks that hang, nodes that stop for good, and wiped disks, with actors that write,
 * send and receive meanwhile. */
#include <criterion/criterion.h>
#include <string.h>

#include "cluster/world/downtime.h"
#include "short_actions.h"
#include "world_fixture.h"

enum { HANG_US = 5000, HELD_MAX = 64 };

/* Begins a run with two nodes, in which the disk of node 1 hangs for that time. */
static void begin(uint64_t us) {
    begin_run(quiet(2));
    do_hang(world, 1, us == UINT64_MAX ? us : world->clock_us + us);
}

/* Node 1 issues a write, and sends a packet to node 2 that waits for it. */
static const char *write_one(uint64_t sequence) {
    order_write(1, sequence);
    order_packet(1, 2, 100 + sequence, sequence);
    return facts(poke(1));
}

/* Issues the writes `first` to `last`, each with its packet. */
static void write_all(uint64_t first, uint64_t last) {
    for (uint64_t i = first; i <= last; i++) write_one(i);
}

/* ---- a hang with an end ---- */

/* Goal: a disk that hangs completes no write until the hang ends, and then all of them in order.
 * Method: a sync that began before the hang, or during it; three writes with packets that wait; the
 * last microsecond of the hang, and the next one. */
Test(cluster, hung_disk_completes_nothing_until_its_time) {
    for (uint32_t is_early = 0; is_early < 2; is_early++) {
        begin_run(quiet(2));
        if (is_early) write_one(1);
        do_hang(world, 1, HANG_US);
        write_all(is_early ? 2 : 1, 3);
        heard_count = 0;
        run_for(HANG_US - 1);
        cr_assert(world->disks[1].pending == 3 && world->disks[1].term == 0);
        cr_assert_str_eq(heard_by(1), "");
        cr_assert(slots_in_use(&world->network) == 3 && world->network.held_count[1] == 3);
        cr_assert(pending(EVENT_SYNC, 1) == HANG_US);
        cr_assert_str_eq(facts(cluster_step(world)),
                         "durable:1 leave:101 durable:2 leave:102 durable:3 leave:103 step");
        cr_assert(world->clock_us == HANG_US);
        cr_assert_str_eq(heard_by(1), "saved:3");
        run_for(LATENCY_US);
        cr_assert_str_eq(heard_by(2), "receive:101 receive:102 receive:103");
        cr_assert(world->counts[COVERAGE_HANG] == 1);
        cr_assert_str_eq(write_one(4), "step write:4");
        run_for(SYNC_US);
        cr_assert(world->disks[1].pending == 0);
    }
}

/* Goal: a hang that ends before the sync has no effect. Method: a hang that ends with the sync, or
 * a microsecond later. */
Test(cluster, short_hang_is_none) {
    for (uint64_t us = SYNC_US; us <= SYNC_US + 1; us++) {
        begin(us);
        write_one(1);
        run_for(SYNC_US);
        cr_assert(world->disks[1].pending == (us > SYNC_US));
        run_for(1);
        cr_assert(world->disks[1].pending == 0);
    }
}

/* Goal: a node whose disk hangs goes on, and packets that wait for no write leave at once. Method:
 * packets and a request during the hang. */
Test(cluster, messages_of_a_hung_disk_go_on) {
    begin(HANG_US);
    write_one(1);
    order_packet(1, 2, 7, 0);
    cr_assert_str_eq(facts(poke(1)), "step leave:7");
    order_packet(1, 2, 8, 1);
    cr_assert_str_eq(facts(poke(1)), "step");
    cr_assert_str_eq(ask_client(1), "propose:1");
    order_packet(2, 1, 9, 0);
    poke(2);
    heard_count = 0;
    run_for(LATENCY_US);
    cr_assert_str_eq(heard_by(1), "receive:9");
    cr_assert_str_eq(heard_by(2), "receive:7");
}

/* Goal: a hang is not prolonged, because it could otherwise last for ever. Method: the same disk is
 * chosen again during the hang, and after it. */
Test(cluster, hang_is_not_prolonged) {
    begin_run(quiet(2));
    forced[CHOICE_HANG] = 1;
    forced[CHOICE_HANG_TIME] = 99;
    fault_now();
    run_for(50);
    fault_now();
    cr_assert(world->processes[1].hung_us == 100 && world->counts[COVERAGE_HANG] == 1);
    run_for(50);
    fault_now();
    cr_assert(world->processes[1].hung_us == 200 && world->counts[COVERAGE_HANG] == 2);
}

/* ---- writes that fail ---- */

/* Goal: the process ends in which a write fails, and a planned crash says what survives. Method: three
 * pending writes, of which none or two are on the disk; the node is not told, and starts again. */
Test(cluster, a_failed_write_ends_the_node) {
    for (uint32_t kept = 0; kept <= 2; kept += 2) {
        begin_run(quiet(2));
        write_all(1, 3);
        struct action plan = {.type = ACTION_CRASH_BEFORE, .node = 1, .nth = 1};
        plan.u.crash.point = CRASH_END;
        plan.u.crash.kept = kept;
        action_perform(world, &plan);
        heard_count = 0;
        cr_assert(do_action(world, ACTION_FAIL, 1));
        cr_assert(!world->processes[1].is_alive && world->disks[1].term == kept);
        cr_assert_str_eq(heard_by(1), "");
        cr_assert(!do_action(world, ACTION_FAIL, 1), "the node is down");
        run_for(DOWN_US);
        cr_assert(world->processes[1].is_alive);
        cr_assert(!do_action(world, ACTION_FAIL, 1), "no write is pending");
    }
}

/* Goal: a node that is told, and goes on, is misled: a later sync reports all writes, and the disk has
 * only those that were issued after the failure. Method: two writes before it and one after it. */
Test(cluster, a_sync_that_is_repeated_brings_nothing_back) {
    begin_run(quiet(2));
    struct node_impl told = *world->impl;
    const struct node_impl *impl = world->impl;
    told.supports |= NODE_HEARS_FAILURES;
    world->impl = &told;
    write_all(1, 2);
    heard_count = 0;
    cr_assert(do_action(world, ACTION_FAIL, 1));
    write_one(3);
    cr_assert(world->processes[1].is_alive && world->disks[1].pending == 3);
    cr_assert_str_eq(facts(cluster_step(world)),
                     "gone:1 leave:101 gone:2 leave:102 durable:3 leave:103 step");
    cr_assert_str_eq(heard_by(1), "failed:1 timeout saved:3");
    cr_assert(world->disks[1].term == 3);
    crash_now(1);
    world->impl = impl;
}

/* Goal: a full disk lets every write fail until it has room again, in later incarnations, too. Method:
 * syncs before and after that time; the beginning of the calm phase. */
Test(cluster, a_full_disk_has_room_again) {
    for (uint32_t is_liveness_phase = 0; is_liveness_phase < 2; is_liveness_phase++) {
        begin_run(quiet(2));
        uint64_t until_us = 3 * DOWN_US;
        action_perform(world,
                       &(struct action){.type = ACTION_FULL, .node = 1, .u.until_us = until_us});
        for (uint32_t i = 1; i <= 2; i++) {
            write_one(1);
            run_for(SYNC_US);
            cr_assert(!world->processes[1].is_alive && world->disks[1].term == 0);
            run_for(DOWN_US);
            cr_assert(world->processes[1].is_alive);
        }
        cr_assert(world->counts[COVERAGE_WRITE_FAILED] == 2);
        if (is_liveness_phase) do_action(world, ACTION_END_FAULTS, 0);
        else run_for(until_us);
        write_one(1);
        run_for(SYNC_US);
        cr_assert(world->processes[1].is_alive && world->disks[1].term == 1);
    }
}

/* Goal: a sync fails as it was chosen to. Method: each answer, at the end of a sync. */
Test(cluster, syncs_fail_as_chosen) {
    for (uint32_t answer = 0; answer <= 2; answer++) {
        begin_run(quiet(2));
        forced[CHOICE_FAIL] = answer;
        forced[CHOICE_FULL_TIME] = 99;
        write_one(1);
        run_for(SYNC_US);
        cr_assert(world->processes[1].is_alive == (answer == 0));
        cr_assert(world->processes[1].full_us == (answer == 2 ? SYNC_US + 100 : 0));
    }
}

/* Goal: any of the pending writes may survive a crash, if the node can cope with that. Method: a vote,
 * an entry, a vote and an entry are pending, each set of them is torn; the disk and the facts. */
Test(cluster, any_writes_survive_a_crash) {
    for (uint32_t torn = 0; torn < 16; torn++) {
        begin_run(quiet(2));
        const struct node_impl *impl = world->impl;
        struct node_impl able = *impl;
        cr_assert(
            action_perform(world, &(struct action){.type = ACTION_TEAR, .node = 1, .nth = 1}) !=
            ACTION_OK);
        able.supports |= NODE_SURVIVES_TEARS;
        world->impl = &able;
        for (uint32_t i = 1; i <= 4; i++) {
            order_write(1, i);
            if (i % 2 == 0) script_set_entry(&scripts[1], i / 2, default_entry(i / 2));
            if (i % 2 == 0) scripts[1].effects.save_from = i / 2;
            poke(1);
            struct action tear = {.type = ACTION_TEAR, .node = 1, .nth = i};
            if (torn >> (i - 1) & 1) cr_assert(action_perform(world, &tear) == ACTION_OK);
        }
        world->record.fact_count = 0;
        struct action crash = {.type = ACTION_CRASH, .node = 1, .u.crash.kept = 4};
        cr_assert(action_perform(world, &crash) == ACTION_OK);
        struct words expected = {0};
        uint64_t term = 0, last = 0;
        for (uint32_t i = 1; i <= 4; i++) {
            bool is_torn = torn >> (i - 1) & 1;
            if (torn != 0) add_word(&expected, is_torn ? "gone" : "durable", i);
            if (!is_torn) term = i;
            if (!is_torn && i % 2 == 0 && last + 1 == i / 2) last++;
        }
        add_word(&expected, "crash", 0);
        cr_assert_str_eq(facts(&world->record), expected.line);
        cr_assert(world->disks[1].term == term && disk_last(&world->disks[1]) == last);
        cr_assert(world->disks[1].torn_to == ((torn >> 1 & 1) && !(torn >> 3 & 1) ? 2 : 0));
        world->impl = impl;
    }
}

/* ---- a state machine with a disk of its own ---- */

/* Goal: a state machine that is durable begins where it was when its node ended, or where it was found
 * before; that of a node without this ability begins at the snapshot. Method: crashes after three and
 * after five applied entries, of which the first or both find it durable. */
Test(cluster, a_store_begins_where_it_was) {
    for (uint32_t way = 0; way < 3; way++) {
        begin_run(quiet(2));
        const struct node_impl *impl = world->impl;
        struct node_impl able = *impl;
        if (way > 0) able.supports |= NODE_HAS_STORE;
        world->impl = &able;
        forced[CHOICE_STORE] = 1;
        order_apply(1, 1, 3);
        poke(1);
        uint64_t state = world->processes[1].state;
        crash_now(1);
        run_for(DOWN_US);
        cr_assert(world->processes[1].applied == (way > 0 ? 3 : 0));
        cr_assert(world->processes[1].state == (way > 0 ? state : 0));
        forced[CHOICE_STORE] = way > 1;
        order_apply(1, way > 0 ? 4 : 1, 5);
        poke(1);
        crash_now(1);
        run_for(DOWN_US);
        cr_assert(world->processes[1].applied == (way == 0 ? 0 : way == 1 ? 3 : 5));
        crash_now(1);
        downtime_wipe(world, 1);
        run_for(DOWN_US);
        cr_assert(world->processes[1].applied == 0);
        world->impl = impl;
    }
}

/* ---- a full disk ---- */

/* Goal: a node is blocked while its disk hangs and has no room for another write, and gets the
 * missed events afterwards. Method: the disk becomes full during the hang, or is full when the hang
 * begins; with one write less, nothing is blocked. A packet arrives meanwhile. */
Test(cluster, full_disk_blocks_its_node) {
    for (uint32_t bits = 0; bits < 4; bits++) {
        bool is_full = bits & 1, is_late = bits & 2;
        begin_run(quiet(2));
        if (!is_late) do_hang(world, 1, HANG_US);
        write_all(1, is_full ? DISK_WRITES_MAX : DISK_WRITES_MAX - 1);
        if (is_late) do_hang(world, 1, HANG_US);
        cr_assert(world->processes[1].resume_us == (is_full ? HANG_US : 0));
        order_packet(2, 1, 9, 0);
        poke(2);
        cr_assert(cluster_listens(world, 1) == !is_full);
        heard_count = 0;
        run_for(HANG_US - 1);
        cr_assert_str_eq(heard_by(1), is_full ? "" : "receive:9");
        cr_assert(world->processes[1].durable == 0);
        run_for(1);
        cr_assert_str_eq(heard_by(1), is_full ? "saved:256 receive:9" : "receive:9 saved:255");
        cr_assert(cluster_listens(world, 1));
    }
}

/* Goal: a full disk that hangs does not shorten a pause. Method: a pause that is longer or shorter
 * than the hang. */
Test(cluster, block_does_not_shorten_a_pause) {
    for (uint32_t is_longer = 0; is_longer < 2; is_longer++) {
        begin_run(quiet(2));
        write_all(1, DISK_WRITES_MAX);
        uint64_t pause_us = is_longer ? HANG_US + 7 : HANG_US - 7;
        world->processes[1].resume_us = pause_us;
        do_hang(world, 1, HANG_US);
        cr_assert(world->processes[1].resume_us == (is_longer ? pause_us : HANG_US));
    }
}

/* ---- a hang without an end ---- */

/* Goal: a disk that hangs for ever leaks no slots and no events. Method: its node writes until it
 * is blocked, and other nodes send to it for long. The node gets no events, packets to it are
 * freed, and none of its events is pending. */
Test(cluster, hang_for_ever_leaks_nothing) {
    begin(UINT64_MAX);
    write_all(1, DISK_WRITES_MAX);
    cr_assert(world->processes[1].resume_us == UINT64_MAX);
    heard_count = 0;
    for (uint32_t i = 1; i <= 100; i++) {
        order_packet(2, 1, i, 0);
        poke(2);
        run_for(2 * LATENCY_US);
        cr_assert(slots_in_use(&world->network) == HELD_MAX);
    }
    run_for(3 * QUIET_US); /* The timer of node 1 fires. */
    cr_assert_str_eq(heard_by(1), "");
    cr_assert(world->processes[1].is_alive && world->disks[1].pending == DISK_WRITES_MAX);
    for (enum event_type type = EVENT_PACKET; type <= EVENT_COMPACT; type++)
        cr_assert(pending(type, 1) == 0, "event %u", type);
    crash_now(1);
    cr_assert(slots_in_use(&world->network) == 0);
}

/* Goal: packets that wait for a disk that hangs do not fill the network. Method: more packets than
 * the limit. Those above it are lost, the others leave in order after the hang. Without a hang
 * there is no limit. */
Test(cluster, few_packets_wait_for_a_hung_disk) {
    for (uint32_t is_hung = 0; is_hung < 2; is_hung++) {
        begin_run(quiet(2));
        if (is_hung) do_hang(world, 1, HANG_US);
        order_write(1, 1);
        poke(1);
        for (uint64_t i = 1; i <= HELD_MAX + 6; i++) {
            order_packet(1, 2, i, 1);
            poke(1);
        }
        uint32_t count = is_hung ? HELD_MAX : HELD_MAX + 6;
        cr_assert(world->network.held_count[1] == count);
        cr_assert(slots_in_use(&world->network) == count);
        cr_assert(world->counts[COVERAGE_LOSS] == (is_hung ? 6 : 0));
        heard_count = 0;
        run_for(HANG_US + LATENCY_US);
        struct words expected = {0};
        for (uint64_t i = 1; i <= count; i++) add_word(&expected, "receive", i);
        cr_assert_str_eq(heard_by(2), expected.line);
        order_packet(1, 2, 1, 2);
        order_write(1, 2);
        poke(1);
        cr_assert(world->network.held_count[1] == 1, "there is room again");
    }
}

/* ---- other ends of a hang ---- */

/* Goal: a crash ends a hang. Method: a hang with or without an end, and a disk with or without
 * room. The next incarnation receives packets, and its writes become durable. */
Test(cluster, crash_ends_a_hang) {
    for (uint32_t bits = 0; bits < 4; bits++) {
        begin(bits & 1 ? UINT64_MAX : QUIET_US);
        write_all(1, bits & 2 ? DISK_WRITES_MAX : 1);
        run_for(2 * SYNC_US);
        crash_now(1);
        cr_assert(world->processes[1].hung_us == 0 && world->processes[1].resume_us == 0);
        cr_assert(slots_in_use(&world->network) == 0 && pending(EVENT_SYNC, 1) == 0);
        run_for(DOWN_US);
        cr_assert(world->processes[1].is_alive);
        heard_count = 0;
        cr_assert_str_eq(write_one(1), "step write:1");
        run_for(SYNC_US);
        cr_assert_str_eq(heard_by(1), "timeout saved:1");
    }
}

/* Goal: a node that stops for good does not restart. Method: the node is alive, paused, down, or
 * its disk hangs. For comparison, a node that only crashes restarts. */
Test(cluster, stopped_node_stays_away) {
    enum { ALIVE, PAUSED, HUNG, DOWN, CONTROL, WAYS };
    for (uint32_t way = ALIVE; way < WAYS; way++) {
        begin_run(quiet(3));
        if (way == PAUSED) world->processes[1].resume_us = HANG_US;
        if (way == HUNG) do_hang(world, 1, UINT64_MAX);
        if (way == HUNG) write_all(1, DISK_WRITES_MAX);
        if (way == DOWN || way == CONTROL) crash_now(1);
        cr_assert(pending(EVENT_RESTART, 1) == (way >= DOWN ? DOWN_US : 0));
        if (way != CONTROL) fault_stop(world, 1);
        cr_assert(world->gone == (way == CONTROL ? 0 : node_bit(1)));
        cr_assert(asked[CHOICE_DOWN_TIME] == (way >= DOWN), "how long is chosen if it comes back");
        cr_assert(!world->processes[1].is_alive && world->counts[COVERAGE_CRASH] == 1);
        run_for(QUIET_US / 2);
        cr_assert(world->processes[1].is_alive == (way == CONTROL));
        for (enum event_type type = EVENT_PACKET; type <= EVENT_COMPACT; type++)
            cr_assert(way == CONTROL || pending(type, 1) == 0, "event %u", type);
    }
}

/* ---- wiped disks ---- */

/* Gives node 1 a vote, entries and a snapshot on its disk, and more of each in pending writes. */
static void write_state(void) {
    struct script *s = &scripts[1];
    order_write(1, 1);
    s->view.vote = 2;
    s->view.last = 6;
    s->view.commit = 3;
    s->view.snapshot = (struct node_snapshot){.index = 2, .term = 7, .state = 55};
    s->effects.save_snapshot = true;
    s->effects.save_from = 3;
    poke(1);
    run_for(SYNC_US);
    order_write(1, 2);
    poke(1);
    const struct disk *d = &world->disks[1];
    cr_assert(d->term == 1 && d->vote == 2 && disk_last(d) == 6 && d->pending == 1);
}

static void check_empty(const struct disk *d) {
    static struct disk empty;
    disk_clear(&empty);
    cr_assert(d->term == 0 && d->vote == 0 && d->pending == 0 && d->entry_count == 0);
    cr_assert(memcmp(&d->snapshot, &empty.snapshot, sizeof d->snapshot) == 0);
    cr_assert(memcmp(&d->image, &empty.image, sizeof d->image) == 0);
}

/* Goal: a wiped disk equals that of a node that never ran. Method: a disk with a vote, entries and
 * a snapshot is wiped, by an action or by a choice before the restart; the next incarnation starts from an
 * empty disk. If the wipe is not chosen, or not allowed by the configuration, the disk survives. */
Test(cluster, wiped_disk_is_empty) {
    enum { BY_HAND, BY_CRASH, NOT_CHOSEN, NOT_ALLOWED, WAYS };
    for (uint32_t way = BY_HAND; way < WAYS; way++) {
        struct cluster_config config = quiet(3);
        config.wipe_same_id = way == BY_CRASH || way == NOT_CHOSEN;
        begin_run(config);
        write_state();
        forced[CHOICE_WIPE] = way == BY_CRASH || way == NOT_ALLOWED;
        crash_now(1);
        if (way == BY_HAND) do_action(world, ACTION_WIPE, 1);
        else cr_assert(fault_wipe(world, 1) == (way == BY_CRASH));
        cr_assert(asked[CHOICE_WIPE] == config.wipe_same_id);
        forced[CHOICE_WIPE] = 0;
        bool is_kept = way >= NOT_CHOSEN;
        if (!is_kept) check_empty(&world->disks[1]);
        run_for(DOWN_US);
        const struct node_view *v = &scripts[1].view;
        cr_assert(v->term == is_kept && v->last == (is_kept ? 6 : 0), "%u", way);
        cr_assert((scripts[1].image.members.voters != 0) == is_kept);
    }
}
