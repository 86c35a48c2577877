/* test_fault.c - faults follow their choices, and the calm phase ends all of them. Choices are
 * random or forced, and a naive twin predicts their faults. */
#include <criterion/criterion.h>
#include <string.h>

#include "cluster/faults/fault.h"
#include "cluster/liveness/liveness.h"
#include "short_actions.h"
#include "world_fixture.h"

/* ---- faults ---- */

/* The naive twin of fault.c: reads the choices of one EVENT_FAULT in order and predicts the faults.
 */
struct twin {
    const struct choice_list *list;
    size_t position;
    node_id leader; /* 0: no node leads. */
    node_set cut[NODE_MAX + 1], gone;
    uint32_t paused, hung, crashed, crash_point;
    uint64_t pause_us, hang_us;
};

/* Reads the next choice, which must have that label. */
static uint32_t answer(struct twin *t, enum choice_label label) {
    cr_assert(t->position < t->list->count);
    const struct choice *item = &t->list->items[t->position++];
    cr_assert(item->label == label, "%s, not %s", choice_label_name((enum choice_label)item->label),
              choice_label_name(label));
    return item->value;
}

static node_id aimed(struct twin *t, uint32_t chosen) {
    bool means_leader = t->leader != 0 && answer(t, CHOICE_VICTIM) != 0;
    return means_leader ? t->leader : (node_id)chosen;
}

/* The node that the fault hits; 0: none. */
static uint32_t victim(struct twin *t, enum choice_label label) {
    uint32_t chosen = answer(t, label);
    uint32_t id = chosen != 0 ? aimed(t, chosen) : 0;
    if (id == 0 || !world->processes[id].is_alive) return 0;
    return answer(t, CHOICE_ONE_FOLLOWER) != 0 && id == t->leader ? 0 : id;
}

static void read_partition(struct twin *t) {
    static struct network network;
    uint32_t n = cluster_count(world);
    if (answer(t, CHOICE_HEAL) != 0) memset(t->cut, 0, sizeof t->cut);
    uint32_t shape = answer(t, CHOICE_PARTITION);
    if (shape == 0) return;
    memcpy(network.cut, t->cut, sizeof t->cut);
    node_id first = aimed(t, 1 + answer(t, CHOICE_PARTITION_NODE));
    node_id second = (node_id)(1 + answer(t, CHOICE_PARTITION_NODE));
    node_set side = 0;
    if (shape == PARTITION_HALVES + 1 || shape == PARTITION_BRIDGE + 1)
        for (uint32_t id = 1; id <= n; id++)
            if (answer(t, CHOICE_PARTITION_SIDE) != 0) side |= node_bit((node_id)id);
    cut_shape(&network, (enum partition_shape)(shape - 1), (node_id)n, first, second, side);
    memcpy(t->cut, network.cut, sizeof t->cut);
}

/* True if the node may stop for good: the remaining voters must be a majority; spare nodes do not
 * count. */
static bool may_stop(const struct twin *t, uint32_t id) {
    node_set voters = cluster_voters(world);
    return node_is_majority(voters, voters & ~t->gone & ~node_bit((node_id)id));
}

/* Reads all choices of one EVENT_FAULT. REQUIRES: all nodes were alive before it. */
static void read_occasion(struct twin *t) {
    read_partition(t);
    cr_assert(answer(t, CHOICE_ISOLATION) == 0);
    t->paused = victim(t, CHOICE_PAUSE);
    if (t->paused != 0) t->pause_us = 1 + answer(t, CHOICE_PAUSE_TIME);
    t->hung = victim(t, CHOICE_HANG);
    if (t->hung != 0) t->hang_us = 1 + answer(t, CHOICE_HANG_TIME);
    t->crashed = victim(t, CHOICE_CRASH);
    if (t->crashed != 0) t->crash_point = answer(t, CHOICE_CRASH_POINT);
}

static bool crashes_now(const struct twin *t, uint32_t id) {
    return id != 0 && id == t->crashed && t->crash_point == 0;
}

static void check_process(const struct twin *t, uint32_t id) {
    const struct process *p = &world->processes[id];
    bool is_dead = crashes_now(t, id);
    cr_assert(p->is_alive == !is_dead);
    if (is_dead) return;
    cr_assert(p->crash_before == (id == t->crashed ? t->crash_point : 0));
    cr_assert(p->resume_us == (id == t->paused ? world->clock_us + t->pause_us : 0));
    cr_assert(p->hung_us == (id == t->hung ? world->clock_us + t->hang_us : 0));
}

/* Makes all nodes alive and nothing else due; for some seeds there is a leader. */
static void begin_occasion(struct twin *t, uint64_t seed) {
    memset(world->counts, 0, sizeof world->counts);
    world->queue.count = 0;
    t->position = 0;
    t->leader = seed % 2 == 0 ? 0 : (node_id)(1 + seed / 2 % cluster_count(world));
    t->crashed = t->crash_point = 0;
    for (uint32_t id = 1; id <= cluster_count(world); id++) {
        struct process *p = &world->processes[id];
        p->is_alive = true;
        p->crash_before = 0;
        p->resume_us = p->hung_us = 0;
        p->view.role = id == t->leader ? NODE_LEADER : NODE_FOLLOWER;
    }
}

/* Goal: faults are exactly those that were chosen. Method: random choices, whose record the twin
 * reads in order. It predicts which links are cut, which nodes pause or crash and when, and which
 * disks hang. If there is a leader, half of the faults are aimed at it. */
Test(cluster, faults_hit_as_chosen) {
    struct choice items[128];
    struct choice_probabilities odds = {0};
    for (uint32_t i = 0; i < CHOICE_LABEL_COUNT; i++) odds.by_label[i] = CHOICE_UNIFORM;
    odds.by_label[CHOICE_STOP] = odds.by_label[CHOICE_CORRUPT] = CHOICE_NEVER;
    odds.by_label[CHOICE_ISOLATION] = CHOICE_NEVER;
    for (uint64_t seed = 0; seed < 3000; seed++) {
        struct cluster_config config = quiet(3 + (uint32_t)(seed % 7));
        config.spares = (uint32_t)(seed / 7 % 3);
        begin_run(config);
        struct choice_list list = {.items = items, .capacity = 128};
        choices_random(&forced_choices, seed, &odds, &list);
        struct twin twin = {.list = &list};
        for (uint32_t occasion = 0; occasion < 3; occasion++) {
            list.count = 0;
            begin_occasion(&twin, seed);
            bool is_alive[NODE_MAX + 1];
            const char *what = facts(fault_now());
            for (uint32_t id = 1; id <= cluster_count(world); id++) {
                is_alive[id] = world->processes[id].is_alive;
                world->processes[id].is_alive =
                    true; /* The state in which the choices were taken. */
            }
            read_occasion(&twin);
            for (uint32_t id = 1; id <= cluster_count(world); id++)
                world->processes[id].is_alive = is_alive[id];
            cr_assert_str_eq(what, crashes_now(&twin, twin.crashed) ? "crash" : "");
            cr_assert(memcmp(twin.cut, world->network.cut, sizeof twin.cut) == 0);
            for (uint32_t id = 1; id <= cluster_count(world); id++) check_process(&twin, id);
        }
    }
}

/* Goal: nodes stop for good, but a quorum remains. Method: one node after the other is chosen to
 * stop. It does, and does not restart, as long as the remaining nodes are a majority of the voters.
 */
Test(cluster, nodes_stop_for_good) {
    for (uint32_t n = 1; n <= 9; n++) {
        struct cluster_config config = quiet(n);
        config.spares = 1;
        begin_run(config);
        struct twin twin = {0};
        for (uint32_t id = 1; id <= n + 1; id++) {
            forced[CHOICE_STOP] = id;
            bool may = may_stop(&twin, id);
            cr_assert_str_eq(facts(fault_now()), may ? "crash" : "", "n%u of %u", id, n);
            if (may) twin.gone |= node_bit((node_id)id);
            cr_assert(world->gone == twin.gone);
            cr_assert(pending(EVENT_RESTART, id) == 0);
        }
        run_for(QUIET_US / 2);
        for (uint32_t id = 1; id <= n + 1; id++)
            cr_assert(world->processes[id].is_alive == !(twin.gone >> id & 1));
    }
}

/* Goal: a node that has stopped for good may start again, but not a live node or an unused id.
 * Method: n1 has stopped, and n4 was never started. Each node is chosen in turn. The choice is
 * taken only while there is a node that can start again. */
Test(cluster, stopped_nodes_start_again) {
    struct cluster_config config = quiet(3);
    config.spares = config.reserve = 1;
    begin_run(config);
    forced[CHOICE_RETURN] = 1;
    fault_now();
    cr_assert(asked[CHOICE_RETURN] == 0);
    forced[CHOICE_STOP] = 1;
    cr_assert_str_eq(facts(fault_now()), "crash");
    forced[CHOICE_STOP] = 0;
    for (uint32_t id = 2; id <= 4; id++) {
        forced[CHOICE_RETURN] = id;
        cr_assert_str_eq(facts(fault_now()), "");
        cr_assert(world->gone == (node_bit(1) | node_bit(4)));
    }
    forced[CHOICE_RETURN] = 1;
    cr_assert_str_eq(facts(fault_now()), "start");
    cr_assert(world->gone == node_bit(4) && world->processes[1].is_alive);
    cr_assert(world->counts[COVERAGE_RETURNED] == 1);
}

/* Goal: a pause is not prolonged. Method: a second pause before the end of the first one, and
 * another at its end. */
Test(cluster, a_pause_is_not_prolonged) {
    begin_run(quiet(3));
    fault_pause(world, 1);
    uint64_t end_us = world->processes[1].resume_us;
    cr_assert(end_us > world->clock_us && world->counts[COVERAGE_PAUSE] == 1);
    world->clock_us = end_us - 1;
    fault_pause(world, 1);
    cr_assert(world->processes[1].resume_us == end_us && world->counts[COVERAGE_PAUSE] == 1);
    world->clock_us = end_us;
    fault_pause(world, 1);
    cr_assert(world->processes[1].resume_us > end_us && world->counts[COVERAGE_PAUSE] == 2);
}

/* Goal: a crash and a pause of a node that is down have no effect. Method: the state before and
 * after. */
Test(cluster, faults_spare_the_dead) {
    begin_run(quiet(3));
    crash_now(2);
    forced[CHOICE_CRASH] = 2;
    forced[CHOICE_CRASH_POINT] = 3;
    forced[CHOICE_PAUSE] = 2;
    cr_assert_str_eq(facts(fault_now()), "");
    cr_assert(world->processes[2].crash_before == 0 && world->processes[2].resume_us == 0);
    cr_assert(pending(EVENT_RESTART, 2) == DOWN_US);
}

/* ---- the calm phase ---- */

/* The expected core: the lowest nodes of `outside` stay out of it, as long as the others are a
 * quorum. */
static node_set expected_core(uint32_t nodes) {
    node_set core = cluster_voters(world);
    for (uint32_t id = 1; id <= nodes; id++)
        if ((outside >> id & 1) && (uint32_t)__builtin_popcountll(core) * 2 - 2 > nodes)
            core &= ~node_bit((node_id)id);
    return core;
}

static void check_core(uint32_t nodes, node_set core) {
    cr_assert(world->live_quorum == core && (uint32_t)__builtin_popcountll(core) * 2 > nodes);
    for (uint32_t s = 1; s <= nodes; s++)
        for (uint32_t t = 1; t <= nodes; t++) {
            bool is_linked = s == t || ((core >> s & 1) && (core >> t & 1));
            cr_assert(network_is_cut(&world->network, (node_id)s, (node_id)t) == !is_linked,
                      "%u to %u of %u", s, t, nodes);
        }
}

/* Causes faults of all kinds: a partition, one node down, one paused, one with a planned crash. */
static void harm(uint32_t nodes) {
    cut_shape(&world->network, PARTITION_MUTE, (node_id)nodes, (node_id)nodes, 1, 0);
    cut_shape(&world->network, PARTITION_RING, (node_id)nodes, 1, 1, 0);
    forced[CHOICE_DOWN_TIME] = 9000;
    crash_now(1);
    forced[CHOICE_PAUSE] = nodes;
    forced[CHOICE_PAUSE_TIME] = 9000;
    forced[CHOICE_CRASH] = nodes;
    forced[CHOICE_CRASH_POINT] = 4;
    if (nodes > 1) fault_now();
}

/* Goal: the calm phase ends the faults for at least a quorum, and no choice can cause new ones.
 * Method: each number of nodes, after faults of all kinds; no node, each node or every other node
 * is chosen to stay outside. Each node of the core receives a packet exactly once, although all
 * choices have answers that would lose or duplicate it. */
Test(cluster, calm_ends_all_faults) {
    for (uint32_t n = 1; n <= NODE_MAX; n++)
        for (uint32_t kind = 0; kind < 3; kind++) {
            begin_run(quiet(n));
            harm(n);
            outside = kind == 0 ? 0 : kind == 1 ? ~(node_set)0 : (node_set)0xaaaaaaaaaaaaaaaa;
            for (uint32_t i = 0; i < CHOICE_LABEL_COUNT; i++) forced[i] = i != CHOICE_ONE_FOLLOWER;
            cluster_begin_liveness(world);
            check_core(n, expected_core(n));
            memset(asked, 0, sizeof asked);
            run_for(0);
            heard_count = 0;
            for (node_id target = 1; target < n; target++) order_packet((node_id)n, target, 1, 0);
            order_write((node_id)n, 1);
            poke((node_id)n);
            run_for(QUIET_US / 2);
            for (uint32_t id = 1; id < n; id++) {
                bool is_linked = (world->live_quorum >> n & 1) && (world->live_quorum >> id & 1);
                cr_assert_str_eq(heard_by((node_id)id), is_linked ? "receive:1" : "");
            }
            for (uint32_t id = 1; id <= n; id++) cr_assert(world->processes[id].is_alive);
            for (uint32_t i = 0; i < CHOICE_LABEL_COUNT; i++) cr_assert(asked[i] == 0);
            cr_assert(pending(EVENT_FAULT, 0) == 0);
        }
}

/* Goal: a run whose faults hit one follower keeps that follower and its leader in the live quorum.
 * Method: every node is chosen to stay outside, which otherwise leaves out the lowest ones. */
Test(cluster, calm_keeps_one_follower_and_its_leader) {
    begin_run(quiet(3));
    world->processes[1].view.role = NODE_LEADER;
    crash_now(2);
    outside = ~(node_set)0;
    forced[CHOICE_ONE_FOLLOWER] = 1;
    cluster_begin_liveness(world);
    check_core(3, node_bit(1) | node_bit(2));
}

/* Makes a core of all three nodes settle. */
static void settle(void) {
    begin_run(quiet(3));
    cluster_begin_liveness(world);
    world->clients[0].has_written = true;
    for (uint32_t id = 1; id <= 3; id++) {
        struct process *p = &world->processes[id];
        p->applied = 8;
        p->view = (struct node_view){.term = 5, .last = 8, .last_term = 5, .commit = 8};
        if (id == 2) p->view.role = NODE_LEADER;
    }
}

/* Goal: the core has settled only if every condition holds. Method: a settled cluster with one
 * wrong value at a time, at each node of the core. Values of a node outside, or of a learner
 * outside, do not matter; a transfer and the configuration matter at the leader only. */
Test(cluster, settled_needs_every_part_of_the_goal) {
    settle();
    cr_assert(liveness_has_converged(world));
    world->clients[0].has_written = false;
    cr_assert(!liveness_has_converged(world));
    for (uint32_t id = 1; id <= 3; id++)
        for (uint32_t wrong = 0; wrong < 11; wrong++) {
            settle();
            struct process *p = &world->processes[id];
            struct node_view *v = &p->view;
            if (wrong == 0) p->is_alive = false;
            if (wrong == 1) p->applied--;
            if (wrong == 2) v->term--;
            if (wrong == 3) v->last++;
            if (wrong == 4) v->last_term--;
            if (wrong == 5) v->commit--;
            if (wrong == 6) v->role = NODE_FOLLOWER;
            if (wrong == 7) v->transfer = 1;
            if (wrong == 8) scripts[id].image.members.outgoing = node_bit(1);
            if (wrong == 9) scripts[id].image.members.voters &= ~node_bit(id);
            if (wrong == 10) scripts[id].image.members.learners = node_bit(4);
            bool is_fine = wrong == 10 || (wrong >= 6 && id != 2);
            cr_assert(liveness_has_converged(world) == is_fine, "n%u, %u", id, wrong);
            world->live_quorum &= ~node_bit((node_id)id);
            cr_assert(liveness_has_converged(world) == (id != 2), "n%u, %u", id, wrong);
        }
}

/* Goal: entries of an old term stay uncommitted only if nobody can commit them: the leader appends
 * no entry by itself, and there are no clients. Then a follower may keep a longer log, too. Method:
 * entry 8 is of term 4, the leader of term 5. */
Test(cluster, settled_without_an_entry_of_the_term) {
    for (uint32_t bits = 0; bits < 4; bits++) {
        bool has_noop = bits & 1, has_clients = bits & 2;
        settle();
        struct node_impl impl = *world->impl;
        const struct node_impl *whole = world->impl;
        if (!has_noop) impl.supports &= ~(uint32_t)NODE_HAS_NOOP;
        if (!has_clients) world->config.client_us = 0;
        for (node_id id = 1; id <= 3; id++) {
            world->processes[id].view.last_term = 4;
            world->processes[id].view.commit = world->processes[id].applied = 7;
        }
        world->impl = &impl;
        cr_assert(liveness_has_converged(world) == (!has_noop && !has_clients), "%u", bits);
        world->processes[3].view.last = 9;
        world->processes[3].view.last_term = 3;
        cr_assert(liveness_has_converged(world) == (!has_noop && !has_clients), "%u, longer log",
                  bits);
        world->impl = whole;
    }
}

/* Goal: after an answer in the calm phase client 0 is done. Method: an answer before the calm phase
 * does not count. After one in it, the client proposes nothing more. */
Test(cluster, calm_client_wants_one_answer) {
    begin_run(quiet(1));
    for (uint32_t i = 0; i < 2; i++) {
        order_apply(1, i + 1, i + 1);
        scripts[1].effects.answer_from = i + 1;
        poke(1);
        cr_assert(world->counts[COVERAGE_ACKNOWLEDGED] == i + 1);
        cr_assert(world->clients[0].has_written == (i == 1));
        cr_assert_str_eq(ask_client(1), i == 0 ? "propose:1" : "");
        if (i == 0) cluster_begin_liveness(world);
    }
}

/* Goal: an action that the state does not allow is refused. Method: unknown nodes, a time in the
 * past, missing packets and writes, a node that is up or down. A planned crash that would keep more
 * writes than are pending keeps all of them. */
Test(cluster, actions_that_do_not_fit_are_refused) {
    struct cluster_config config = quiet(3);
    cluster_reset_manual(world, &config);
    const struct action wrong[] = {
        {.type = ACTION_TIMEOUT, .node = 4},
        {.type = ACTION_TRANSFER, .source = 9, .node = 1},
        {.type = ACTION_DELIVER, .source = 1, .node = 2, .nth = 1},
        {.type = ACTION_DUPLICATE, .source = 1, .node = 2, .nth = 1},
        {.type = ACTION_DROP, .source = 1, .node = 2, .nth = 1},
        {.type = ACTION_SYNC, .node = 1, .u.count = 1},
        {.type = ACTION_CRASH, .node = 1, .u.crash.kept = 1},
        {.type = ACTION_RESTART, .node = 1},
        {.type = ACTION_WIPE, .node = 1},
    };
    for (size_t i = 0; i < sizeof wrong / sizeof wrong[0]; i++)
        cr_assert(cluster_perform(world, &wrong[i]) != ACTION_OK, "action %zu", i);
    struct action late = {.type = ACTION_TIMEOUT, .node = 1, .at_us = 10};
    cr_assert(cluster_perform(world, &late) == ACTION_OK);
    late.at_us = 9;
    cr_assert(cluster_perform(world, &late) != ACTION_OK && world->clock_us == 10);
    struct action plan = {.type = ACTION_CRASH_BEFORE, .node = 1, .nth = 1, .at_us = 10};
    plan.u.crash.point = CRASH_END;
    plan.u.crash.kept = 7;
    cr_assert(cluster_perform(world, &plan) == ACTION_OK);
    late.at_us = 10;
    order_write(1, 1);
    cr_assert(cluster_perform(world, &late) == ACTION_OK);
    cr_assert(!world->processes[1].is_alive && world->disks[1].term == 1);
    cr_assert(cluster_perform(world, &late) != ACTION_OK, "it is down");
}
