/* enabled.c - goes through packets, nodes and links, and asks of each what can happen to it. */
#include "enabled.h"

#include <stdio.h>
#include <string.h>

#include "base/common/node_set.h"
#include "node/catalog/node_mixed.h"
#include "run/scenario/packets/packet_type.h"

struct list {
    const struct player *player;
    const struct cluster *cluster;
    struct scenario *out;
};

static void add_one(struct list *l, struct statement s) { scenario_add(l->out, &s); }

static void add_enabled_node(struct list *l, enum form form, node_id id) {
    add_one(l, (struct statement){.form = form, .node = id});
}

static void add_pair(struct list *l, enum form form, node_id source, node_id id) {
    add_one(l, (struct statement){.form = form, .source = source, .node = id});
}

static bool is_up(const struct list *l, node_id id) { return l->cluster->processes[id].is_alive; }

/* ---- packets ---- */

/* The names of the packets in flight, the oldest first. */
struct packets {
    uint32_t count;
    struct packet_name names[NETWORK_PACKETS_MAX];
};

/* The player counts a packet without a type among all packets of its link. */
static uint32_t count_older(const struct packets *p, const struct packet_name *name) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < p->count; i++)
        count += p->names[i].source == name->source && p->names[i].target == name->target &&
                 (name->type == 0 || p->names[i].type == name->type);
    return count;
}

static void name_packets(const struct cluster *c, struct packets *out) {
    uint32_t slot;
    out->count = 0;
    for (uint64_t order = 0; (slot = network_after(&c->network, order)) != 0;) {
        const struct packet *packet = &c->network.packets[slot];
        struct packet_name name = {packet->source, packet->target, packet_type(c, packet), 1};
        name.nth += count_older(out, &name);
        out->names[out->count++] = name;
        order = packet->order;
    }
}

/* A packet that would find its target down or its link cut can only be dropped. */
static bool can_arrive(const struct list *l, const struct packet_name *name) {
    return is_up(l, name->target) &&
           !network_is_cut(&l->cluster->network, name->source, name->target);
}

static void add_packets(struct list *l, enum form form, const struct packets *p) {
    for (uint32_t i = 0; i < p->count; i++) {
        const struct packet_name *name = &p->names[i];
        if (form == FORM_DELIVER && !can_arrive(l, name)) continue;
        add_one(l, (struct statement){.form = form,
                                      .source = name->source,
                                      .node = name->target,
                                      .word = name->type,
                                      .nth = name->nth == 1 ? 0 : name->nth});
    }
}

/* ---- nodes ---- */

static void add_timers(struct list *l) {
    for (node_id id = 1; id <= cluster_count(l->cluster); id++) {
        bool is_heartbeat = l->cluster->processes[id].timer == NODE_TIMER_HEARTBEAT;
        if (is_up(l, id)) add_enabled_node(l, is_heartbeat ? FORM_HEARTBEAT : FORM_TIMEOUT, id);
    }
}

/* All pending writes, or only the oldest ones. */
static void add_syncs(struct list *l) {
    const struct cluster *c = l->cluster;
    for (node_id id = 1; id <= cluster_count(c); id++) {
        bool is_hung = c->processes[id].hung_us > c->clock_us;
        if (!is_up(l, id) || is_hung || c->disks[id].pending == 0) continue;
        add_enabled_node(l, FORM_SYNC, id);
        add_enabled_node(l, FORM_SYNC_FAIL, id);
        for (uint32_t count = 1; count < c->disks[id].pending; count++)
            add_one(l, (struct statement){.form = FORM_SYNC, .node = id, .count = count});
    }
}

/* The last entry, which may not be committed yet, is what matters most. */
static void add_corruption(struct list *l, node_id id) {
    const struct disk *disk = &l->cluster->disks[id];
    if (!l->cluster->disk_driver->has_records) return;
    if (disk->entry_count == 0 || !node_has(l->cluster->impl, HOST_RECOVERY)) return;
    add_one(l, (struct statement){.form = FORM_CORRUPT, .node = id, .index = disk_last(disk)});
}

/* Each number of pending writes may survive. */
static void add_crashes(struct list *l) {
    for (node_id id = 1; id <= cluster_count(l->cluster); id++) {
        if (!is_up(l, id)) {
            if (node_has(l->cluster->impl, HAS_DURABLE_MACHINE))
                add_enabled_node(l, FORM_STORE, id);
            if (node_has(l->cluster->impl, HAS_TWO_BUILDS)) add_enabled_node(l, FORM_UPGRADE, id);
            if (!node_set_has(l->cluster->unrecoverable, id)) add_enabled_node(l, FORM_RESTART, id);
            add_corruption(l, id);
            continue;
        }
        if (node_has(l->cluster->impl, HAS_TORN_WRITES))
            for (uint32_t nth = 1; nth < l->cluster->disks[id].pending; nth++)
                add_one(l, (struct statement){.form = FORM_TEAR, .node = id, .nth = nth});
        for (uint32_t kept = 0; kept <= l->cluster->disks[id].pending; kept++)
            add_one(l, (struct statement){.form = FORM_CRASH, .node = id, .count = kept});
    }
}

/* Nodes that have asked for a step. */
static void add_continued(struct list *l) {
    for (node_id id = 1; id <= cluster_count(l->cluster); id++)
        if (l->cluster->processes[id].has_more) add_enabled_node(l, FORM_CONTINUE, id);
}

/* A node compacts what its state machine has applied since the last snapshot. */
static void add_snapshots(struct list *l) {
    const struct cluster *c = l->cluster;
    for (node_id id = 1; id <= cluster_count(c); id++) {
        const struct process *p = &c->processes[id];
        if (!is_up(l, id) || p->applied <= p->view.snapshot.index) continue;
        if (!cluster_may_compact(c, id)) continue;
        add_enabled_node(l, FORM_SNAPSHOT, id);
        if (p->taken.index != p->applied) add_enabled_node(l, FORM_SNAPSHOT_BEGIN, id);
    }
}

/* ---- links ---- */

static bool is_cut(const struct list *l, node_id a, node_id b) {
    return network_is_cut(&l->cluster->network, a, b) || network_is_cut(&l->cluster->network, b, a);
}

static void add_links(struct list *l) {
    uint32_t count = cluster_count(l->cluster), cut_count = 0;
    for (node_id id = 1; id <= count && count > 1; id++) {
        uint32_t own = 0;
        for (node_id other = 1; other <= count; other++) own += other != id && is_cut(l, id, other);
        if (own < count - 1) add_enabled_node(l, FORM_ISOLATE, id);
        cut_count += own;
    }
    if (cut_count > 0) add_enabled_node(l, FORM_HEAL, 0);
    for (node_id a = 1; a <= count; a++)
        for (node_id b = (node_id)(a + 1); b <= count; b++)
            add_pair(l, is_cut(l, a, b) ? FORM_HEAL_LINK : FORM_CUT, a, b);
}

/* ---- requests ---- */

/* Whether the run knows that name, of a command, a session or a read. */
static bool is_taken(const struct player *p, const char *name) {
    const struct client_history *l = &p->history;
    for (uint32_t i = 0; i < l->command_count; i++)
        if (strcmp(scenario_text(p->scenario, l->commands[i].name), name) == 0) return true;
    for (uint32_t i = 0; i < l->session_count; i++)
        if (strcmp(scenario_text(p->scenario, l->sessions[i].name), name) == 0) return true;
    for (uint32_t i = 0; i < l->read_count; i++)
        if (strcmp(scenario_text(p->scenario, l->reads[i].name), name) == 0) return true;
    return false;
}

/* The format has a place for a number. */
__attribute__((format(printf, 2, 0))) static text_id new_name(struct list *l, const char *format) {
    char name[24];
    int length;
    uint32_t number = 1;
    do length = snprintf(name, sizeof name, format, number++);
    while (is_taken(l->player, name));
    return scenario_add_text(l->out, name, (size_t)length);
}

/* Commands alone, and in each session that is open. */
static void add_proposals(struct list *l, node_id id) {
    const struct client_history *history = &l->player->history;
    text_id name = new_name(l, "\"x=%u\"");
    add_one(l, (struct statement){.form = FORM_PROPOSE, .node = id, .name = name});
    for (uint32_t i = 0; i < history->session_count; i++) {
        if (history->sessions[i].index == 0) continue;
        const char *session = scenario_text(l->player->scenario, history->sessions[i].name);
        char copy[200]; /* The text may move when another one is added. */
        int length = snprintf(copy, sizeof copy, "%s", session);
        if ((size_t)length >= sizeof copy) continue;
        add_one(l, (struct statement){.form = FORM_PROPOSE,
                                      .node = id,
                                      .name = name,
                                      .value = scenario_add_text(l->out, copy, (size_t)length)});
    }
}

static void add_transfers(struct list *l, node_id leader, const struct node_members *m) {
    for (node_id id = 1; id <= cluster_count(l->cluster); id++)
        if (id != leader && node_set_has(m->voters, id)) add_pair(l, FORM_TRANSFER, leader, id);
}

/* The leader of the highest term is asked unless the statement names another node. */
static void add_changes(struct list *l, node_id leader, const struct node_members *m) {
    node_id usual = cluster_leader(l->cluster, cluster_ids(l->cluster));
    node_id via = leader == usual ? 0 : leader;
    if (m->outgoing != 0) return; /* One change at a time. */
    for (node_id id = 1; id <= cluster_count(l->cluster); id++) {
        bool is_voter = node_set_has(m->voters, id), is_learner = node_set_has(m->learners, id);
        if (!is_voter && !is_learner) add_pair(l, FORM_ADD, via, id);
        if (!is_voter && !is_learner) add_pair(l, FORM_ADD_LEARNER, via, id);
        if (is_learner) add_pair(l, FORM_PROMOTE, via, id);
        if (is_learner || (m->voters & ~node_bit(id)) != 0) add_pair(l, FORM_REMOVE, via, id);
    }
}

static void add_leader_requests(struct list *l, node_id id) {
    const struct node_impl *impl = l->cluster->impl;
    struct node_members members = cluster_members(l->cluster, id);
    add_proposals(l, id);
    if (node_has(impl, HOST_SESSIONS))
        add_one(l, (struct statement){.form = FORM_OPEN, .node = id, .value = new_name(l, "s%u")});
    if (node_has(impl, HOST_TRANSFERS)) add_transfers(l, id, &members);
    if (node_has(impl, HOST_MEMBERSHIP)) add_changes(l, id, &members);
}

/* A follower passes reads on to its leader. */
static void add_requests(struct list *l) {
    const struct cluster *c = l->cluster;
    for (node_id id = 1; id <= cluster_count(c); id++) {
        const struct node_view *v = cluster_view(c, id);
        if (!is_up(l, id)) continue;
        if (v->role == NODE_LEADER) add_leader_requests(l, id);
        if (node_has(c->impl, HOST_READS) && (v->role == NODE_LEADER || v->leader != 0))
            add_one(l,
                    (struct statement){.form = FORM_READ, .node = id, .value = new_name(l, "r%u")});
    }
}

void enabled_list(const struct player *p, struct scenario *out) {
    struct list l = {.player = p, .cluster = p->simulator->cluster, .out = out};
    struct packets packets;
    if (p->has_ended || !l.cluster->is_manual) return;
    name_packets(l.cluster, &packets);
    add_packets(&l, FORM_DELIVER, &packets);
    add_syncs(&l);
    add_timers(&l);
    add_continued(&l);
    add_packets(&l, FORM_DROP, &packets);
    add_packets(&l, FORM_DUPLICATE, &packets);
    add_crashes(&l);
    add_snapshots(&l);
    add_links(&l);
    add_requests(&l);
}
