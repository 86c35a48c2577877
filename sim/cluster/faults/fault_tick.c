/* fault_tick.c - gives every fault one chance at each tick, and chooses the node that it hits. */
#include "fault.h"

#include <assert.h>

#include "cluster/workload/client.h"
#include "cluster/world/active_members.h"
#include "cluster/world/command.h"
#include "cluster/world/perform.h"
#include "cluster/world/presumed_leader.h"
#include "isolation.h"
#include "node/catalog/node_mixed.h"

/* ---- the node that a fault hits ---- */

static node_id choose_fault_target(struct cluster *c, enum choice_label label, uint16_t subject) {
    return (node_id)(1 + choice_take(c->choices, label, subject, cluster_count(c)));
}

/* Faults that hit the newest leader find more bugs than those that hit any node. */
static node_id aim(struct cluster *c, node_id chosen) {
    node_id leader = leader_presumed(c, cluster_ids(c));
    if (leader == 0 || choice_take(c->choices, CHOICE_VICTIM, chosen, 2) == 0) return chosen;
    return leader;
}

static bool is_spared(struct cluster *c, node_id id) {
    if (choice_take(c->choices, CHOICE_ONE_FOLLOWER, id, 2) == 0) return false;
    FOR_EACH_NODE (other, cluster_ids(c) & ~c->gone)
        if (!c->processes[other].is_alive) return true;
    return id == leader_presumed(c, cluster_ids(c));
}

/* The node that the fault hits; 0: no fault was chosen, or the chosen node is down. */
static node_id choose_victim(struct cluster *c, enum choice_label label) {
    node_id id = (node_id)choice_take(c->choices, label, 0, cluster_count(c) + 1);
    if (id != 0) id = aim(c, id);
    return id != 0 && c->processes[id].is_alive && !is_spared(c, id) ? id : 0;
}

/* ---- links ---- */

static bool has_cut(const struct cluster *c) {
    FOR_EACH_NODE (id, cluster_ids(c))
        if (c->network.cut[id] != 0) return true;
    return false;
}

static void heal_partition(struct cluster *c) {
    if (choice_take(c->choices, CHOICE_HEAL, 0, 2) == 0) return;
    cluster_cover(c, COVERAGE_HEAL);
    action_perform(c, &(struct action){.type = ACTION_HEAL});
}

static void partition(struct cluster *c) {
    static_assert((int)COVERAGE_ONE_WAY - (int)COVERAGE_HALVES == (int)PARTITION_ONE_WAY,
                  "the coverage points are in the order of the shapes");
    enum { FIRST, SECOND }; /* The subjects of the choices. */
    uint32_t chosen = choice_take(c->choices, CHOICE_PARTITION, 0, PARTITION_SHAPE_COUNT + 1);
    if (chosen == 0) return;
    struct partition p = {.shape = (enum partition_shape)(chosen - 1)};
    p.first = aim(c, choose_fault_target(c, CHOICE_PARTITION_NODE, FIRST));
    p.second = choose_fault_target(c, CHOICE_PARTITION_NODE, SECOND);
    bool has_sides = p.shape == PARTITION_HALVES || p.shape == PARTITION_BRIDGE;
    FOR_EACH_NODE (id, has_sides ? cluster_ids(c) : 0)
        if (choice_take(c->choices, CHOICE_PARTITION_SIDE, id, 2) != 0) p.side |= node_bit(id);
    fault_partition(c, &p);
    cluster_cover(c, (enum coverage_point)((int)COVERAGE_HALVES + (int)p.shape));
}

static void reset(struct cluster *c) {
    if (!node_has(c->impl, HOST_DISCONNECTS)) return;
    node_id id = choose_victim(c, CHOICE_RESET);
    if (id != 0) fault_reset(c, id);
}

/* Returns true if such a fault takes the whole tick. */
static bool disturb_tcp(struct cluster *c) {
    if (!node_facts(c->impl)->has_tcp) return false;
    if (c->long_outage.node != 0) {
        fault_continue_outage(c);
        return true;
    }
    node_id id = c->clock_us < c->aftermath_us ? 0 : choose_victim(c, CHOICE_LONG_OUTAGE);
    if (id != 0) {
        fault_begin_outage(c, id);
        return true;
    }
    id = choose_victim(c, CHOICE_SILENCE);
    return id != 0 && fault_silence(c, id);
}

/* ---- nodes ---- */

static void pause(struct cluster *c) {
    node_id id = choose_victim(c, CHOICE_PAUSE);
    if (id != 0) fault_pause(c, id);
}

static void hang(struct cluster *c) {
    node_id id = choose_victim(c, CHOICE_HANG);
    if (id != 0) fault_hang(c, id);
}

/* A crash happens at once, or before a chosen effect of the node's next step, for example between
 * its write and its packets: see crash_point.h. */
static void crash(struct cluster *c) {
    node_id id = choose_victim(c, CHOICE_CRASH);
    if (id == 0 || fault_shut_down(c, id)) return;
    c->processes[id].crash_before =
        choice_take(c->choices, CHOICE_CRASH_POINT, id, FAULT_CRASH_POINTS);
    if (c->processes[id].crash_before == 0) fault_crash(c, id);
    else c->disk_driver->plan_tears(c, id);
}

/* The operator stops a node, and starts it as its other build, which may be the older one. */
static void upgrade(struct cluster *c) {
    if (!node_has(c->impl, HAS_TWO_BUILDS)) return;
    struct action upgrade = {.type = ACTION_UPGRADE, .node = choose_victim(c, CHOICE_UPGRADE)};
    if (upgrade.node == 0) return;
    upgrade.u.option =
        (enum node_option)choice_take(c->choices, CHOICE_OPTION, upgrade.node, OPTION_COUNT);
    fault_crash(c, upgrade.node);
    action_perform(c, &upgrade);
}

/* A node that had stopped permanently starts again with its old disk. Without this, a long run would
 * end with a bare quorum of live nodes, and the checks would have to remember all that has happened
 * since the other nodes stopped. Ids that were never used stay unused. */
static void start_again(struct cluster *c) {
    node_set stopped = 0;
    FOR_EACH_NODE (id, c->gone)
        if (c->processes[id].has_memory) stopped |= node_bit(id);
    if ((stopped & ~c->unrecoverable) == 0) return;
    node_id id = (node_id)choice_take(c->choices, CHOICE_RETURN, 0, cluster_count(c) + 1);
    if (!node_set_has(stopped, id)) return;
    cluster_cover(c, COVERAGE_RETURNED);
    action_perform(c, &(struct action){.type = ACTION_RESTART, .node = id});
}

/* A node stops permanently only if the others hold a quorum of every active configuration. */
static void stop(struct cluster *c) {
    node_id id = choose_victim(c, CHOICE_STOP);
    if (id == 0) return;
    node_set others = cluster_electors(c) & ~node_bit(id);
    if (!active_members_find(c, others).is_quorum) return;
    cluster_cover(c, COVERAGE_STOPPED);
    fault_stop(c, id);
}

static void replace(struct cluster *c) {
    const node_id id = fault_may_replace(c) ? choose_victim(c, CHOICE_REPLACE) : 0;
    if (id != 0) fault_begin_replacement(c, id);
    fault_continue_replacement(c);
}

/* ---- clients ---- */

/* A client that waits for a read asks for it again, under the same number and at any node. */
static void repeat_read(struct cluster *c) {
    if (!node_has(c->impl, HOST_REPEATED_READS)) return;
    bool is_alone = client_last(c) == 0; /* Client 0 reads only if it is the only client. */
    uint32_t readers = is_alone ? 1 : client_last(c);
    uint32_t chosen = choice_take(c->choices, CHOICE_REPEAT, 0, 1 + readers);
    uint32_t number = is_alone ? 0 : chosen;
    const struct client *client = &c->clients[number];
    if (chosen == 0 || client->wait != CLIENT_READ || client->retry_us == 0) return;
    struct action read = {.type = ACTION_READ,
                          .node = choose_fault_target(c, CHOICE_REPEAT_NODE, 0)};
    read.u.request.command = command_of(number, client->number);
    if (!cluster_listens(c, read.node)) return;
    cluster_cover(c, COVERAGE_READ_REPEATED);
    action_perform(c, &read);
}

void fault_tick(struct cluster *c) {
    assert(!c->is_liveness_phase);
    if (fault_replacement_is_overdue(c)) {
        if (has_cut(c)) action_perform(c, &(struct action){.type = ACTION_HEAL});
        fault_continue_replacement(c);
        return;
    }
    if (disturb_tcp(c)) return;
    fault_move_wall(c);
    heal_partition(c);
    partition(c);
    reset(c);
    isolation_tick(c);
    pause(c);
    hang(c);
    if (node_may_crash(c->impl)) {
        crash(c);
        fault_roll(c);
        c->disk_driver->interrupt_starts(c);
        upgrade(c);
        start_again(c);
        stop(c);
        replace(c);
    }
    repeat_read(c); /* It comes last, because it makes a node take a step. */
}
