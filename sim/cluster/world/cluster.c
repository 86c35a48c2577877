/* cluster.c - questions about the state of a cluster, and the table of actions. */
#include "cluster.h"

#include <assert.h>

#include "command.h"
#include "node/catalog/declared_options.h"

#define ACTION_ROW(type, words, ...) {.text = (words), .operand = OPERAND_##__VA_ARGS__},
const struct action_row action_table[ACTION_TYPE_COUNT] = {ACTION_ROWS(ACTION_ROW)};

void cluster_stop_node(const struct cluster *c, node_id id) {
    if (id != 0) cluster_enter_node(c, CLUSTER_PLACE_STOP, id, 0);
    else if (c->before_call != nullptr) c->before_call();
    c->driver->stop(c, id);
}

void cluster_stop(struct cluster *c) {
    for (node_id id = 1; id <= NODE_MAX; id++) {
        struct process *p = &c->processes[id];
        if (p->has_memory) cluster_stop_node(c, id);
        p->has_memory = false;
        p->is_alive = false;
    }
}

/* When all nodes start, the record is of none. */
void cluster_abandon(struct cluster *c) {
    for (node_id id = 1; id <= NODE_MAX; id++)
        if (c->record.node == 0 || c->record.node == id) c->processes[id].has_memory = false;
}

node_id cluster_leader(const struct cluster *c, node_set among) {
    node_id leader = 0;
    FOR_EACH_NODE (id, among & cluster_ids(c)) {
        if (!c->processes[id].is_alive || cluster_view(c, id)->role != NODE_LEADER) continue;
        if (leader == 0 || cluster_view(c, id)->term > cluster_view(c, leader)->term) leader = id;
    }
    return leader;
}

bool cluster_reserves_log(const struct cluster *c, node_id id) {
    const struct node_view *v = cluster_view(c, id);
    if (c->is_liveness_phase || v->snapshot.index != 0 || v->last < c->log_max[id] / 4 * 3)
        return false;
    return c->config.liveness_load != 0 || node_facts(c->impl)->has_unbounded_log;
}

bool cluster_stops_clients(struct cluster *c, node_id id) {
    if (!cluster_reserves_log(c, id) || !node_facts(c->impl)->has_unbounded_log) return false;
    c->has_stopped_clients = true;
    return true;
}

void cluster_explain_stopped_clients(const struct cluster *c, struct text *out) {
    text_add(out,
             "raftsim stopped the clients at %u entries, because it holds at most %u of a log that "
             "is never compacted",
             c->impl->log_max / 4 * 3, c->impl->log_max);
}

bool cluster_may_drop_command(const struct cluster *c, uint64_t command) {
    return node_has(c->impl, HOST_SESSIONS) && client_of(command) != 0;
}

uint64_t cluster_commit_bound(const struct cluster *c, node_id id) {
    const struct node_view *v = cluster_view(c, id);
    uint64_t index = v->commit;
    for (; index < v->last && !node_knows_commit(c->impl); index++) {
        struct node_entry next = c->impl->entry(cluster_node(c, id), index + 1);
        if (next.type == NODE_COMMAND && !cluster_may_drop_command(c, next.command)) break;
    }
    return index;
}

void cluster_add_side_action(struct cluster *c, struct action side_action,
                             const struct packet *packet) {
    assert(c->action.side_count < CLUSTER_SIDE_ACTIONS_MAX);
    side_action.at_us = c->clock_us;
    if (packet != nullptr) packet_keep(packet, &c->action.side_packets[c->action.side_count]);
    c->action.sides[c->action.side_count++] = side_action;
}

/* ---- circumstances ---- */

static void publish_circumstances(const struct cluster *c) {
    if (c->place != nullptr) c->place->circumstances = c->circumstances;
}

void cluster_begin_circumstances(struct cluster *c) {
    c->circumstances = (struct circumstances){.config = c->config,
                                              .voter_counts = (uint64_t)1 << c->config.nodes,
                                              .voters = cluster_voters(c)};
    const struct node_facts *f = node_facts(c->impl);
    for (uint32_t i = 0; i < f->option_count; i++)
        option_values_set(&c->circumstances.defaults, f->options[i].name, f->options[i].values[0]);
    publish_circumstances(c);
}

void cluster_meet(struct cluster *c, enum met_event event, node_set nodes) {
    c->circumstances.met[event] |= nodes;
    if (c->place != nullptr) c->place->circumstances.met[event] |= nodes;
}

void cluster_meet_members(struct cluster *c, const struct node_members *m, bool is_joint) {
    struct circumstances *run = &c->circumstances;
    node_set voters = m->voters & cluster_ids(c);
    run->met[MET_REMOVAL] |= run->voters & ~voters;
    run->met[MET_LEARNER] |= m->learners & cluster_ids(c);
    if (is_joint) run->met[MET_JOINT] = cluster_ids(c);
    run->voters |= voters;
    if (voters != 0) run->voter_counts |= (uint64_t)1 << node_set_count(voters);
    publish_circumstances(c);
}
