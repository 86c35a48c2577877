/* moment.c - recognizes critical moments by the changes in a step, and chooses faults for them. */
#include "moment.h"

#include <assert.h>

#include "cluster/workload/client.h"
#include "cluster/world/perform.h"
#include "cluster/world/presumed_leader.h"
#include "cluster/world/schedule.h"
#include "fault.h"
#include "isolation.h"

/* ---- faults that aim at reads ---- */

/* A voter must keep its promise to the leader across a restart (D 6.4.1). A broken promise shows only
 * if the voter is asked for its vote before the leader's next heartbeat arrives, so the voters that
 * both nodes reach restart while the requests are in flight. */
static void handle_election(struct cluster *c, node_id id) {
    enum node_role role = cluster_view(c, id)->role;
    if (role != NODE_PRECANDIDATE && role != NODE_CANDIDATE) return;
    node_id leader = cluster_leader(c, cluster_ids(c));
    if (leader == 0 || choice_take(c->choices, CHOICE_RESTART_VOTERS, id, 2) == 0) return;
    FOR_EACH_NODE (voter, cluster_ids(c) & ~node_bit(id) & ~node_bit(leader)) {
        if (!c->processes[voter].is_alive) continue;
        if (network_is_cut(&c->network, leader, voter) || network_is_cut(&c->network, id, voter))
            continue;
        cluster_cover(c, COVERAGE_RESTART_VOTERS);
        fault_crash(c, voter);
        if (!node_set_has(c->gone, voter)) schedule_again(c, voter, EVENT_RESTART, 0);
    }
}

/* The reply to a packet of an earlier term must not confirm a read. A late packet arrives only once,
 * and seldom in the round of heartbeats that has its number. Copies of it arrive in many rounds. The
 * late packet may be the leader's, or the reply to it. */
static void echo_old_packets(struct cluster *c, node_id id) {
    constexpr int COPIES_MAX = 8;
    const struct node_view *v = cluster_view(c, id);
    uint32_t slots[2 * COPIES_MAX], count = 0, by_direction[2] = {0};
    for (uint32_t position = 0; position < c->queue.count; position++) {
        struct event event = queue_at(&c->queue, position);
        if (event_type(event) != EVENT_PACKET) continue;
        const struct packet *p = network_packet(&c->network, event.item);
        uint64_t term = p->source == id ? p->led_term : p->target == id ? p->answered_term : 0;
        if (term == 0 || term >= v->term || p->is_copy) continue;
        if (by_direction[p->source == id]++ < COPIES_MAX) slots[count++] = event.item;
    }
    if (count == 0 || choice_take(c->choices, CHOICE_ECHO, id, 2) == 0) return;
    cluster_cover(c, COVERAGE_ECHO);
    for (uint32_t i = 0; i < count; i++)
        action_perform(c, &(struct action){.type = ACTION_DUPLICATE, .slot = slots[i]});
}

/* A late request of a follower, or a late reply, is dangerous only while a newer read is waiting for
 * its round of heartbeats. */
static void handle_read(struct cluster *c, node_id id) {
    if (cluster_view(c, id)->role != NODE_LEADER) return;
    if (c->config.links != LINKS_TCP) echo_old_packets(c, id);
    if (choice_take(c->choices, CHOICE_LATE_AT_READ, id, 2) != 0) fault_expedite(c, id);
}

/* ---- faults that aim at compaction ---- */

/* Compaction is where a log and a snapshot must agree on the disk. While the write of the snapshot is
 * pending on a hung disk, later writes pile up, and a crash may keep them without it. A node that
 * crashes at once may restart with a much longer log than its peers. */
static void handle_snapshot(struct cluster *c, node_id id) {
    enum { NO_FAULT, HANG, CRASH, MOMENT_KIND_COUNT };
    uint32_t fault = choice_take(c->choices, CHOICE_SNAPSHOT_FAULT, id, MOMENT_KIND_COUNT);
    if (fault == CRASH) fault_crash(c, id);
    if (fault != HANG) return;
    fault_hang(c, id);
    if (!node_has(c->impl, HAS_TORN_WRITES) || !c->disk_driver->has_records) return;
    struct action tear = {.type = ACTION_TEAR, .node = id, .nth = c->disks[id].pending};
    action_perform(c, &tear);
}

/* True if the last step shows that a snapshot has replaced the whole log of a follower. That may be
 * long after its packet has arrived. */
static bool has_installed(const struct cluster *c, node_id id) {
    const struct node_view *v = cluster_view(c, id);
    return v->role != NODE_LEADER && v->snapshot.index > c->record.before->last;
}

/* ---- moments at which any node may crash, pause or be isolated ---- */

/* A moment is about one node, and may involve another one. */
enum moment {
    MOMENT_OFFICE,   /* A node becomes leader; the other one is an older leader that still leads. */
    MOMENT_TRANSFER, /* A leader begins to transfer leadership to the other one. */
    MOMENT_CHANGE,   /* A leader has appended a configuration, in which the other one is new. */
    MOMENT_INSTALL,  /* A node receives a snapshot from the other one. */
    MOMENT_MINORITY, /* A leader has appended an entry that no other node has. */
    MOMENT_SYNCED,   /* A follower has made entries durable, which the leader does not know yet. */
    MOMENT_NONE
};

static_assert((int)COVERAGE_MOMENT_SYNCED - (int)COVERAGE_MOMENT_OFFICE == (int)MOMENT_SYNCED,
              "the coverage points are in the order of the moments");

/* Returns a node that is in the leader's configuration, but not in the one before it; 0: none. */
static node_id newcomer(struct cluster *c, node_id id) {
    struct node_members m = cluster_members(c, id);
    node_set added = node_members_all(&m) & ~c->processes[id].members_before;
    return added != 0 ? node_set_first(added) : 0;
}

static enum moment moment_of_leader(const struct cluster *c, node_id id) {
    const struct node_view *before = c->record.before, *after = cluster_view(c, id);
    if (before->role != NODE_LEADER) return MOMENT_OFFICE;
    if (before->transfer != after->transfer && after->transfer != 0) return MOMENT_TRANSFER;
    uint64_t from = c->effects.save_from;
    if (from == 0) return MOMENT_NONE;
    return c->processes[id].members_index < from ? MOMENT_MINORITY : MOMENT_CHANGE;
}

/* A node that only reports may not reveal its role or its log, but a request that it writes is a new
 * entry. */
static enum moment moment_of(const struct cluster *c, node_id id, enum event_type type) {
    if (type == EVENT_CLIENT && c->effects.write != 0 && cluster_hides_writes(c))
        return MOMENT_MINORITY;
    const struct named_leader named = leader_named_by(c, id);
    if (named.id == id && named.step == c->record.number) return MOMENT_OFFICE;
    if (c->level == LEVEL_CALLS) return type == EVENT_SYNC ? MOMENT_SYNCED : MOMENT_NONE;
    if (cluster_view(c, id)->role == NODE_LEADER) return moment_of_leader(c, id);
    if (c->driver->has_received_snapshot(c, id) || has_installed(c, id)) return MOMENT_INSTALL;
    return type == EVENT_SYNC ? MOMENT_SYNCED : MOMENT_NONE;
}

/* The other node that the moment concerns; 0: none. */
static node_id other_node(struct cluster *c, enum moment moment, node_id id) {
    switch (moment) {
    case MOMENT_OFFICE:
    case MOMENT_INSTALL:
    case MOMENT_SYNCED: return leader_presumed(c, cluster_ids(c) & ~node_bit(id));
    case MOMENT_TRANSFER: return cluster_view(c, id)->transfer;
    case MOMENT_CHANGE: return newcomer(c, id);
    case MOMENT_MINORITY:
    case MOMENT_NONE: return 0;
    }
    assert(false);
    return 0;
}

enum hit { HIT_NONE, HIT_CRASH, HIT_ISOLATE, HIT_PAUSE, HIT_COUNT };

static void inject(struct cluster *c, enum moment moment, enum hit fault, node_id victim) {
    cluster_cover(c, (enum coverage_point)((int)COVERAGE_MOMENT_OFFICE + (int)moment));
    if (victim == 0) return;
    if (fault == HIT_CRASH) fault_crash(c, victim);
    if (fault == HIT_ISOLATE) fault_isolate(c, victim);
    if (fault == HIT_PAUSE) fault_pause(c, victim);
}

static void choose_fault(struct cluster *c, enum moment moment, node_id id) {
    enum hit fault = (enum hit)choice_take(c->choices, CHOICE_MOMENT, (uint16_t)moment, HIT_COUNT);
    if (fault == HIT_NONE) return;
    bool hits_other = choice_take(c->choices, CHOICE_MOMENT_VICTIM, (uint16_t)moment, 2) != 0;
    /* The node then times out while its log is gone and the snapshot is not stored yet. */
    if (moment == MOMENT_INSTALL && fault == HIT_ISOLATE && !hits_other) fault_hang(c, id);
    inject(c, moment, fault, hits_other ? other_node(c, moment, id) : id);
}

/* Returns true if the new leader crashes. */
static bool handle_new_leader(struct cluster *c, node_id id) {
    /* Its first entry is on its way to the followers, but it cannot commit it. */
    if (choice_take(c->choices, CHOICE_CRASH_NEW_LEADER, id, 2) != 0) {
        inject(c, MOMENT_OFFICE, HIT_CRASH, id);
        return true;
    }
    /* Until its first commit, a leader does not know what is committed (D 6.4). Clients that search
     * for it seldom arrive that early. */
    if (choice_take(c->choices, CHOICE_REDIRECT, id, 2) != 0) {
        cluster_cover(c, COVERAGE_REDIRECT);
        client_redirect_all(c, id);
    }
    return false;
}

/* ---- a step ---- */

__attribute__((noinline)) static void examine_step(struct cluster *c, enum event_type type) {
    node_id id = c->record.node;
    if (!c->processes[id].is_alive) return;
    if (c->level >= LEVEL_ROLE) {
        if (type == EVENT_TIMER && c->config.lease_us > 0) handle_election(c, id);
        if (c->record.facts[0].type == FACT_READ) handle_read(c, id);
    }
    if (c->effects.save_snapshot) handle_snapshot(c, id);
    if (!c->processes[id].is_alive) return;
    enum moment moment = moment_of(c, id, type);
    if (moment == MOMENT_NONE || (moment == MOMENT_OFFICE && handle_new_leader(c, id))) return;
    choose_fault(c, moment, id);
}

/* Many runs have none of these faults, and need not look for moments. The list must name the first
 * choice of every fault in this file. */
void moment_inject_faults(struct cluster *c, enum event_type type) {
    static const enum choice_label labels[] = {
        CHOICE_RESTART_VOTERS,   CHOICE_ECHO,     CHOICE_LATE_AT_READ, CHOICE_SNAPSHOT_FAULT,
        CHOICE_CRASH_NEW_LEADER, CHOICE_REDIRECT, CHOICE_MOMENT};
    if (c->isolation.node != 0) isolation_after_step(c);
    if (!choices_are_off(c->choices, labels, sizeof labels / sizeof labels[0]))
        examine_step(c, type);
}
