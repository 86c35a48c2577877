/* test_needs.c - what libraries need of their world, by the flags of node.h. */
#include <criterion/criterion.h>

#include "node/catalog/file_disk.h"
#include "node/catalog/needs.h"
#include "short_actions.h"
#include "world_fixture.h"

static struct node_impl needy;
static const struct node_impl *plain;

static void write_nothing(struct file_disk *files, node_id self, const struct disk *d) {
    (void)files, (void)self, (void)d;
}

/* The scripted nodes get those flags, too. */
static void declare(uint32_t flags) {
    static const struct node_format format = {.start = write_nothing};
    if (world->impl != &needy) needy = *(plain = world->impl);
    needy.supports = NODE_HAS_ALL | NODE_HAS_FORMAT | flags;
    needy.format = &format;
    world->impl = &needy;
}

/* Goal: each need raises its setting, and no other one; a higher value stays. */
Test(cluster, needs_are_settings) {
    static const uint32_t flags[] = {NODE_NEEDS_TCP, NODE_NEEDS_NEW_IDS, NODE_NEEDS_TWO_VOTERS,
                                     NODE_NEEDS_EQUAL_OPTIONS};
    for (const struct node_need *need = node_needs; need->field != nullptr; need++) {
        const struct config_field *field = config_find(need->field);
        declare(flags[need - node_needs]);
        struct cluster_config config = quiet(3), expected = config;
        begin_run(config);
        config_set(&expected, field, need->value);
        cr_expect_arr_eq(&world->config, &expected, sizeof expected, "%s", need->field);
        if (need->value == field->max) continue;
        config_set(&config, field, field->max);
        needs_apply(world->impl, &config);
        cr_expect_eq(config_get(&config, field), field->max);
    }
}

/* ---- the operator ---- */

constexpr int VOTER = 1;
constexpr int REMOVE = 3;
constexpr int TICK_US = 1000;

/* n2 leads the voters n1 and n2. Returns the events that it gets when the operator chooses that kind
 * of change for n3, a spare node; `used` holds ids that earlier configurations have named. */
static const char *ask_for(uint32_t kind, node_id node, node_set used, uint32_t ids,
                           uint32_t voters_min) {
    struct cluster_config config = quiet(2);
    config.spares = 1;
    config.operator_us = TICK_US;
    config.ids = ids;
    config.voters_min = voters_min;
    begin_run(config);
    scripts[2].view.role = NODE_LEADER;
    poke(2);
    run_for(TICK_US);
    world->used_ids = used;
    forced[CHOICE_CHANGE] = kind;
    forced[CHOICE_CHANGE_NODE] = node - 1u;
    heard_count = 0;
    happen_now(EVENT_OPERATOR, 0);
    return heard_by(2);
}

/* Goal: the settings `ids` and `voters-min` keep the operator from what they forbid, and from nothing
 * else. Method: a node that was a member before, and the last voter but one. */
Test(cluster, operator_keeps_to_what_is_needed) {
    cr_expect_str_eq(ask_for(VOTER, 3, node_bit(3), IDS_AGAIN, 0), "change:14");
    cr_expect_str_eq(ask_for(VOTER, 3, node_bit(3), IDS_ONCE, 0), "");
    cr_expect_str_eq(ask_for(VOTER, 3, 0, IDS_ONCE, 0), "change:14");
    cr_expect_str_eq(ask_for(REMOVE, 1, 0, IDS_ONCE, 0), "change:4");
    cr_expect_str_eq(ask_for(REMOVE, 1, 0, IDS_ONCE, 2), "");
}

/* Goal: an id counts as used even if its node has never heard of the cluster. Method: the leader
 * appends a configuration with n3, which gets no packet, and then one without it. */
Test(cluster, operator_remembers_every_member) {
    cr_assert_str_eq(ask_for(VOTER, 3, 0, IDS_ONCE, 0), "change:14");
    order_change(2, 1, (struct node_members){.voters = 0x6, .learners = node_bit(3)});
    poke(2);
    order_change(2, 2, (struct node_members){.voters = 0x6});
    poke(2);
    heard_count = 0;
    happen_now(EVENT_OPERATOR, 0);
    cr_expect(world->disks[3].term == 0 && (world->used_ids & node_bit(3)));
    cr_expect_str_eq(heard_by(2), "");
}

/* ---- disks, snapshots and starts ---- */

/* Goal: the first configuration is also an entry of the log, if the node says so. */
Test(cluster, first_members_are_logged) {
    declare(NODE_LOGS_FIRST_MEMBERS);
    struct cluster_config config = quiet(3);
    config.spares = 1;
    begin_run(config);
    for (node_id id = 1; id <= 4; id++) {
        const struct disk *disk = &world->disks[id];
        bool is_member = id <= 3;
        cr_assert(disk->term == is_member && disk->entry_count == is_member);
        if (!is_member) continue;
        cr_expect(disk->entries[0].term == 1 && disk->entries[0].type == NODE_MEMBERS);
        cr_expect(disk->entries[0].members.voters == cluster_voters(world));
    }
}

static void want_snapshot(void *node, const struct node_event *event, struct node_effects *out) {
    plain->step(node, event, out);
    out->wants_snapshot = true;
}

/* Goal: a library that wants a snapshot gets that of the moment when it said so. Method: more is
 * applied before the offer comes; the next offer is of all that was applied. */
Test(cluster, wanted_snapshots_are_of_their_moment) {
    struct cluster_config config = quiet(1);
    config.compact_after = 1;
    begin_run(config);
    run_for(1); /* poke() comes before all that is due now. */
    order_apply(1, 1, 3);
    declare(0);
    needy.step = want_snapshot;
    poke(1);
    needy.step = plain->step;
    uint64_t state = world->processes[1].state;
    order_apply(1, 4, 5);
    poke(1);
    heard_count = 0;
    run_for(0);
    cr_expect_str_eq(heard_by(1), "compact:3");
    cr_expect_eq(scripts[1].event.u.compact.state, state);
    order_apply(1, 6, 6);
    poke(1);
    heard_count = 0;
    run_for(0);
    cr_expect_str_eq(heard_by(1), "compact:6");
}

/* Goal: a node learns how often it has started. */
Test(cluster, starts_are_counted) {
    for (uint32_t run = 0; run < 2; run++) {
        begin_run(quiet(2));
        for (uint32_t count = 1; count <= 3; count++) {
            cr_expect_eq(scripts[2].config.start_count, count);
            crash_now(2);
            run_for(DOWN_US);
        }
        cr_expect_eq(scripts[1].config.start_count, 1);
    }
}

/* Goal: clients let a log without limit rest while much of it is not committed. */
Test(cluster, clients_spare_logs_without_limit) {
    static const uint32_t flags[] = {0, NODE_LOGS_WITHOUT_LIMIT};
    for (uint32_t i = 0; i < 2; i++) {
        declare(flags[i]);
        begin_run(quiet(1));
        scripts[1].view.role = NODE_LEADER;
        scripts[1].view.last = world->log_max[1] / 4;
        poke(1);
        cr_expect_str_neq(ask_client(1), "");
        scripts[1].view.last++;
        poke(1);
        cr_expect_eq(*ask_client(1) == 0, i == 1);
    }
}
