/* test_corruption.c - a crash may corrupt one record of the disk, and only as long as the nodes that
 * still take part in elections are a quorum. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#include "base/common/tests/all_choices.h"
#include "cluster/world/downtime.h"
#include "node/catalog/nodes.h"
#include "short_actions.h"
#include "world_fixture.h"

/* What CHOICE_CORRUPT asks for; from ENTRY on, the last entry, the one before it, and so on. */
enum { NOTHING, VOTE, ENTRY };

static struct node_impl able; /* The scripted nodes, with NODE_HAS_RECOVERY. */

/* Node 1 has a snapshot at 2 and the entries 3 to 6 on its disk. */
static void begin(struct cluster_config config, bool can_recover) {
    begin_run(config);
    able = *world->impl;
    able.supports &= ~(uint32_t)NODE_HAS_RECOVERY;
    if (can_recover) able.supports |= NODE_HAS_RECOVERY;
    world->impl = &able;
    struct script *s = &scripts[1];
    order_write(1, 1);
    s->view.last = 6;
    s->view.commit = 3;
    s->view.snapshot = (struct node_snapshot){.index = 2, .term = 7, .state = 55};
    s->effects.save_snapshot = true;
    s->effects.save_from = 3;
    poke(1);
    run_for(SYNC_US);
    cr_assert(disk_last(&world->disks[1]) == 6);
}

static const char *crash_with(uint32_t corruption) {
    forced[CHOICE_CORRUPT] = corruption;
    crash_now(1);
    return facts(&world->record);
}

/* Goal: a corrupted entry is lost with those above it, and the node starts from the rest. The disk
 * says so until the log is written again. Method: each entry is corrupted, and then the snapshot, with
 * which all is lost but the first configuration. */
Test(cluster, corrupted_entry_ends_the_log) {
    for (uint32_t nth = 0; nth <= 4; nth++) {
        begin(quiet(3), true);
        const struct disk *disk = &world->disks[1];
        uint32_t lost = nth < 4 ? 6 - nth : 1;
        char expected[32];
        snprintf(expected, sizeof expected, "crash damage:%u", lost);
        cr_assert_str_eq(crash_with(ENTRY + nth), expected);
        cr_assert(disk_last(disk) == lost - 1 && disk->is_damaged);
        cr_assert(disk->snapshot.index == (nth < 4 ? 2 : 0));
        if (nth == 4) cr_assert(disk->image.members.voters == node_set_up_to(3));
        run_for(DOWN_US);
        cr_assert(world->processes[1].is_alive && scripts[1].view.last == disk_last(disk));
        cr_assert(cluster_electors(world) == node_set_up_to(3) - node_bit(1));
        order_write(1, 1);
        poke(1);
        run_for(SYNC_US);
        cr_assert(disk->is_damaged, "only a write to the log removes the entry");
        order_write(1, 2);
        scripts[1].effects.save_from = disk_last(disk) + 1;
        poke(1);
        run_for(SYNC_US);
        cr_assert(!disk->is_damaged);
        cr_assert(cluster_electors(world) == node_set_up_to(3), "the node does not say otherwise");
    }
}

/* Goal: a node that has lost its term and vote never starts again, and neither does one that has
 * lost entries and cannot recover. Only another disk brings the machine back. */
Test(cluster, unrecoverable_node_never_starts) {
    for (uint32_t corruption = VOTE; corruption <= ENTRY; corruption++) {
        begin(quiet(3), corruption == VOTE);
        cr_assert_str_eq(crash_with(corruption), "crash damage");
        cr_assert(pending(EVENT_RESTART, 1) == 0);
        cr_assert(world->gone == node_bit(1) && world->unrecoverable == node_bit(1));
        struct action restart = {.type = ACTION_RESTART, .node = 1, .at_us = world->clock_us};
        cr_assert(cluster_perform(world, &restart) == ACTION_UNRECOVERABLE);
        do_action(world, ACTION_WIPE, 1);
        cr_assert(cluster_perform(world, &restart) == ACTION_OK);
    }
}

/* Goal: corruption stays within what Raft survives, unless the configuration says otherwise. Method:
 * node 2 is gone, or is recovering, too. Then nobody can be elected, and the liveness phase demands
 * nothing. */
Test(cluster, corruption_leaves_a_quorum) {
    for (uint32_t way = 0; way < 4; way++) {
        struct cluster_config config = quiet(3);
        config.excess_corruption = way & 1;
        begin(config, true);
        if (way < 2) fault_stop(world, 2);
        else world->disks[2].is_recovering = true;
        cr_assert_str_eq(crash_with(ENTRY), config.excess_corruption ? "crash damage:6" : "crash");
        cluster_begin_liveness(world);
        bool checks_contract = way != 3; /* A node that is gone starts again if it is needed. */
        cr_assert((world->goal.stage == GOAL_REACHED) != checks_contract, "way %u", way);
    }
}

/* Goal: without a snapshot and entries there is nothing to corrupt. A state machine that is durable by
 * itself survives the loss of a snapshot only if it is ahead of it. */
Test(cluster, corrupted_snapshot_is_lost_alone) {
    struct cluster_config config = quiet(3);
    begin(config, true);
    disk_bootstrap(&world->disks[1], node_set_up_to(3));
    cr_assert_str_eq(crash_with(ENTRY), "crash");
    for (uint64_t applied = 2; applied <= 3; applied++) {
        begin(config, true);
        struct disk *disk = &world->disks[1];
        disk->applied = applied;
        disk_damage(disk, disk->snapshot.index);
        cr_assert(disk->applied == (applied == 3 ? 3 : 0));
    }
}

/* Goal: a node that says it is recovering is excused by the checks, and so it must not vote. Method:
 * the node sends a vote after it has lost an entry, and says that it recovers, or not. */
Test(cluster, recovering_node_promises_no_vote) {
    for (uint32_t admits = 0; admits <= 1; admits++) {
        begin(quiet(3), true);
        crash_with(ENTRY);
        scripts[1].forgets = !admits;
        run_for(DOWN_US);
        cr_assert(world->processes[1].view.is_recovering == admits);
        order_packet(1, 2, 1, 0);
        const struct step_record *record = poke(1);
        cr_assert_str_eq(facts(record), admits ? "step contract" : "step leave:1");
        if (admits) cr_assert_str_eq(record->facts[1].u.breach.field, "promise.type");
    }
}

/* Goal: a further corruption spares the last record if its mark is torn, because the node would lose a
 * term that the first corruption had left readable. Method: every answer, on a disk of three records. */
Test(further_corruption, spares_a_record_whose_mark_is_torn) {
    struct cluster *c = cluster_new(&node_raft);
    struct cluster_config config = quiet(3);
    config.disk = DISK_SECTORS;
    config.excess_corruption = 1;
    for (uint32_t is_torn = 0; is_torn <= 1; is_torn++) {
        struct all_choices all;
        cluster_reset_manual(c, &config);
        for (int term = 1; term <= 2; term++)
            cr_assert(cluster_perform(c, &(struct action){.type = ACTION_TIMEOUT, .node = 1}) ==
                      ACTION_OK);
        if (is_torn) cluster_perform(c, &(struct action){.type = ACTION_TEAR, .node = 1, .nth = 2});
        cluster_perform(c, &(struct action){.type = ACTION_CRASH, .node = 1, .u.crash.kept = 2});
        uint32_t hit = 0;                  /* Bit i: sector i, where the marks are the first two. */
        c->processes[1].is_corrupt = true; /* Only a corrupt disk is corrupted again. */
        c->choices = &all.source;
        all_choices_begin(&all, 1);
        do {
            struct action corruption = {.type = ACTION_CORRUPT, .node = 1};
            if (downtime_choose_corruption(c, &corruption, true)) hit |= 1u << corruption.nth;
        } while (all_choices_next(&all));
        cr_expect_eq(hit, is_torn ? 0x18 : 0x38);
    }
    cluster_free(c);
}
