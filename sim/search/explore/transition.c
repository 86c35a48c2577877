/* transition.c - enumerates the enabled transitions of a node, and performs them as actions. */
#include "transition.h"

#include <assert.h>

#include "cluster/engine/engine.h"
#include "cluster/world/command.h"
#include "cluster/world/guarantee.h"
#include "node/catalog/node_mixed.h"

const struct bound_name bound_names[BOUND_COUNT] = {
    [BOUND_TIMEOUTS] = {"timeout", "timeouts", "timeouts"},
    [BOUND_HEARTBEATS] = {"heartbeat", "heartbeats", "heartbeats"},
    [BOUND_PROPOSALS] = {"proposal", "proposals", "proposals"},
    [BOUND_READS] = {"read", "reads", "reads"},
    [BOUND_CHANGES] = {"membership change", "membership changes", "changes"},
    [BOUND_TRANSFERS] = {"leadership transfer", "leadership transfers", "transfers"},
    [BOUND_SNAPSHOTS] = {"snapshot", "snapshots", "snapshots"},
    [BOUND_CRASHES] = {"crash", "crashes", "crashes"},
    [BOUND_CORRUPTIONS] = {"corruption", "corruptions", "damaged entries"},
    [BOUND_DUPLICATES] = {"duplicate", "duplicates", "duplicates"},
};

static_assert(BOUND_MAX == 8 && BOUND_COUNT == 10, "ten digits of base 9 fit into 32 bits");
const uint32_t bound_units[BOUND_COUNT + 1] = {
    /* Most searches have only the first three, and few of each: one byte is enough. */
    [BOUND_TIMEOUTS] = 1,          [BOUND_PROPOSALS] = 9,
    [BOUND_CRASHES] = 81,          [BOUND_READS] = 729,
    [BOUND_CHANGES] = 6561,        [BOUND_SNAPSHOTS] = 59049,
    [BOUND_DUPLICATES] = 531441,   [BOUND_TRANSFERS] = 4782969,
    [BOUND_HEARTBEATS] = 43046721, [BOUND_CORRUPTIONS] = 387420489};

struct list {
    const struct cluster *cluster;
    const struct bounds *bounds;
    uint32_t used;
    struct transition *transitions;
    uint32_t count;
};

static void add_transition(struct list *l, enum bound bound, struct action action) {
    if (bound != BOUND_COUNT && bound_used(l->used, bound) >= l->bounds->most[bound]) return;
    assert(l->count < TRANSITIONS_MAX);
    l->transitions[l->count++] = (struct transition){.action = action, .bound = bound};
}

/* ---- nodes ---- */

static void add_timer(struct list *l, node_id id) {
    if (l->cluster->processes[id].timer == NODE_TIMER_HEARTBEAT)
        add_transition(l, BOUND_HEARTBEATS, (struct action){.type = ACTION_HEARTBEAT, .node = id});
    else add_transition(l, BOUND_TIMEOUTS, (struct action){.type = ACTION_TIMEOUT, .node = id});
}

static void add_writes(struct list *l, node_id id) {
    uint32_t pending = l->cluster->disks[id].pending;
    for (uint32_t count = 1; count <= pending; count++)
        add_transition(l, BOUND_COUNT,
                       (struct action){.type = ACTION_SYNC, .node = id, .u.count = count});
    for (uint32_t kept = 0; kept <= pending; kept++)
        add_transition(l, BOUND_CRASHES,
                       (struct action){.type = ACTION_CRASH, .node = id, .u.crash.kept = kept});
    if (node_has(l->cluster->impl, HAS_TWO_BUILDS))
        add_transition(l, BOUND_CRASHES, (struct action){.type = ACTION_UPGRADE, .node = id});
    if (!node_has(l->cluster->impl, HAS_TORN_WRITES)) return;
    for (uint32_t nth = 1; nth < pending;
         nth++) { /* One write is lost, and those after it survive. */
        struct action tear = {.type = ACTION_TEAR, .node = id, .nth = nth};
        tear.u.crash.kept = pending;
        add_transition(l, BOUND_CRASHES, tear);
    }
}

/* Corrupting the last entry of the snapshot loses the snapshot. */
static void add_corruptions(struct list *l, node_id id) {
    const struct disk *disk = &l->cluster->disks[id];
    if (!node_has(l->cluster->impl, HOST_RECOVERY)) return;
    if (!l->cluster->disk_driver->has_records) return;
    uint64_t first = disk->snapshot.index > 0 ? disk->snapshot.index : 1;
    for (uint64_t index = first; index <= disk_last(disk); index++)
        add_transition(l, BOUND_CORRUPTIONS,
                       (struct action){.type = ACTION_CORRUPT, .node = id, .u.index = index});
}

static void add_continuation(struct list *l, node_id id) {
    if (l->cluster->processes[id].has_more)
        add_transition(l, BOUND_COUNT, (struct action){.type = ACTION_CONTINUE, .node = id});
}

/* A snapshot is complete at once, or later: then more may be applied until it is offered. */
static void add_snapshot(struct list *l, node_id id) {
    const struct process *p = &l->cluster->processes[id];
    bool is_begun = p->taken.index != 0;
    if (p->applied <= p->view.snapshot.index) return;
    add_transition(l, is_begun ? BOUND_COUNT : BOUND_SNAPSHOTS,
                   (struct action){.type = ACTION_SNAPSHOT, .node = id});
    if (!is_begun)
        add_transition(l, BOUND_SNAPSHOTS,
                       (struct action){.type = ACTION_SNAPSHOT_BEGIN, .node = id});
}

/* ---- requests ---- */

static void add_read(struct list *l, node_id id) {
    const struct node_view *v = cluster_view(l->cluster, id);
    struct action read = {.type = ACTION_READ, .node = id};
    if (!node_has(l->cluster->impl, HOST_READS)) return;
    if (v->role != NODE_LEADER && v->leader == 0) return; /* It could only refuse. */
    read.u.request.command = command_of(bound_used(l->used, BOUND_READS) + 1, 1);
    add_transition(l, BOUND_READS, read);
}

static void add_proposal(struct list *l, node_id id) {
    struct action propose = {.type = ACTION_PROPOSE, .node = id};
    propose.u.request.command =
        command_of(0, l->bounds->command_first + bound_used(l->used, BOUND_PROPOSALS));
    add_transition(l, BOUND_PROPOSALS, propose);
}

/* One change at a time: a leader refuses others. */
static void add_changes(struct list *l, node_id leader) {
    const struct cluster *c = l->cluster;
    struct node_members m = cluster_members(c, leader);
    for (node_id id = 1; id <= cluster_count(c) && m.outgoing == 0; id++) {
        struct action change = {.type = ACTION_RECONFIGURE, .node = leader};
        change.u.wanted.voters = m.voters ^ node_bit(id);
        change.u.wanted.learners = m.learners & ~node_bit(id);
        if (change.u.wanted.voters != 0 && guarantees_broken_by(c, &change) == 0)
            add_transition(l, BOUND_CHANGES, change);
    }
}

static void add_transfers(struct list *l, node_id leader) {
    for (node_id id = 1; id <= cluster_count(l->cluster); id++)
        if (id != leader)
            add_transition(l, BOUND_TRANSFERS,
                           (struct action){.type = ACTION_TRANSFER, .source = leader, .node = id});
}

static void add_requests(struct list *l, node_id id) {
    add_read(l, id);
    if (cluster_view(l->cluster, id)->role != NODE_LEADER) return;
    add_proposal(l, id);
    if (node_has(l->cluster->impl, HOST_MEMBERSHIP)) add_changes(l, id);
    if (node_has(l->cluster->impl, HOST_TRANSFERS)) add_transfers(l, id);
}

uint32_t transitions_enabled(const struct cluster *c, node_id id, const struct bounds *bounds,
                             uint32_t used, struct transition transitions[TRANSITIONS_MAX]) {
    struct list l = {.cluster = c, .bounds = bounds, .used = used, .transitions = transitions};
    if (!c->processes[id].is_alive) {
        add_transition(&l, BOUND_COUNT, (struct action){.type = ACTION_RESTART, .node = id});
        return l.count;
    }
    add_writes(&l, id);
    add_corruptions(&l, id);
    add_continuation(&l, id);
    add_timer(&l, id);
    add_snapshot(&l, id);
    add_requests(&l, id);
    return l.count;
}

/* ---- performing ---- */

uint32_t transition_actions(const struct transition *transition,
                            struct action out[TRANSITION_ACTIONS_MAX]) {
    struct action copy = transition->action;
    node_id id = copy.node;
    uint32_t count = 0;
    copy.type = ACTION_DUPLICATE;
    if (transition->bound == BOUND_DUPLICATES) out[count++] = copy;
    if (transition->bound == BOUND_CORRUPTIONS || transition->action.type == ACTION_UPGRADE)
        out[count++] = (struct action){ACTION_CRASH, .node = id};
    out[count++] = transition->action;
    copy.type = ACTION_CRASH;
    if (transition->action.type == ACTION_TEAR) out[count++] = copy;
    if (transition->bound == BOUND_CRASHES || transition->bound == BOUND_CORRUPTIONS)
        out[count++] = (struct action){ACTION_RESTART, .node = id};
    return count;
}

static bool act(struct simulator *s, struct action action) {
    action.at_us = s->cluster->clock_us;
    if (cluster_perform(s->cluster, &action) != ACTION_OK) return false;
    checks_observe(s->checks, s->cluster, &s->cluster->record);
    return checks_violation(s->checks) == nullptr;
}

bool transition_perform(struct simulator *s, const struct transition *transition) {
    struct action actions[TRANSITION_ACTIONS_MAX];
    uint32_t count = transition_actions(transition, actions);
    for (uint32_t i = 0; i < count; i++)
        if (!act(s, actions[i])) return false;
    return true;
}
