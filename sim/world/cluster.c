/* cluster.c - questions about the state of a cluster, and the table of actions. */
#include "cluster.h"

#include <assert.h>

#include "command.h"
#include "instance.h"

#define ACTION_ROW(type, words, ...) {.text = (words), .operand = OPERAND_##__VA_ARGS__},
const struct action_row action_table[ACTION_TYPE_COUNT] = {ACTION_ROWS(ACTION_ROW)};

void cluster_stop(struct cluster *c) {
    for (node_id id = 1; id <= NODE_MAX; id++) {
        struct process *p = &c->processes[id];
        if (p->has_memory) c->impl->stop(cluster_node(c, id));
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

node_id cluster_presumed_leader(const struct cluster *c, node_set among) {
    if (c->level >= LEVEL_ROLE) return cluster_leader(c, among);
    return (among >> c->answerer & 1) && c->processes[c->answerer].is_alive ? c->answerer : 0;
}

/* A node that can change its members reveals them, even if the checks are limited to less. */
node_set cluster_live_members(const struct cluster *c) {
    if (c->level == LEVEL_CALLS && !c->has_changed) return c->live_quorum & cluster_voters(c);
    node_id leader = cluster_leader(c, c->live_quorum);
    if (leader == 0) return 0;
    struct node_members members;
    c->impl->members(cluster_node_const(c, leader), &members);
    return (c->live_quorum & node_members_all(&members)) | node_bit(leader);
}

uint64_t cluster_progress(const struct cluster *c, node_id id) {
    return c->level >= LEVEL_LOG ? cluster_view(c, id)->commit : c->processes[id].applied;
}

bool cluster_may_drop_command(const struct cluster *c, uint64_t command) {
    return (c->impl->supports & NODE_HAS_SESSIONS) != 0 && client_of(command) != 0;
}

uint32_t cluster_backlog(const struct cluster *c, node_id id) {
    const struct instance *in = c->disks[id].instance;
    return in != NULL && c->processes[id].is_alive ? in->is_in_event + in->inbox_count : 0;
}

bool cluster_may_stall(const struct cluster *c, node_id id) {
    const struct instance *in = c->disks[id].instance;
    return in != NULL && in->calls.host.now_us < in->stall_end_us;
}

uint32_t cluster_unsynced(const struct cluster *c, node_id id) {
    const struct instance *in = c->disks[id].instance;
    return in != NULL ? files_unsynced(in->calls.files, in->issued) : c->disks[id].pending;
}

struct files *cluster_files(const struct cluster *c, node_id id) {
    const struct instance *in = c->disks[id].instance;
    if (in != NULL) return in->calls.files;
    return c->config.disk != DISK_RECORDS ? c->file_disks[id].files : NULL;
}

uint32_t cluster_file_sectors(const struct cluster *c, node_id id, uint32_t file) {
    return files_sector_count(c->file_disks[id].files, c->impl->format->paths[file]);
}

uint32_t cluster_sector_count(const struct cluster *c, node_id id) {
    if (c->impl->host != NULL) return files_sector_count(cluster_files(c, id), NULL);
    uint32_t count = 0;
    for (uint32_t file = 0; file < FILE_DISK_FILES; file++)
        count += cluster_file_sectors(c, id, file);
    return count;
}

struct files_place cluster_sector(const struct cluster *c, node_id id, uint32_t nth) {
    if (c->impl->host != NULL) return files_sector(cluster_files(c, id), NULL, nth - 1);
    const uint32_t log = c->file_disks[id].log, order[FILE_DISK_FILES] = {0, log, 3 - log};
    uint32_t place = 0;
    for (; place + 1 < FILE_DISK_FILES && nth > cluster_file_sectors(c, id, order[place]); place++)
        nth -= cluster_file_sectors(c, id, order[place]);
    return files_sector(cluster_files(c, id), c->impl->format->paths[order[place]], nth - 1);
}

void cluster_add_side_action(struct cluster *c, struct action side_action,
                             const struct packet *packet) {
    assert(c->side_action_count < CLUSTER_SIDE_ACTIONS_MAX);
    side_action.at_us = c->clock_us;
    if (packet != NULL) packet_keep(packet, &c->side_action_packets[c->side_action_count]);
    c->side_actions[c->side_action_count++] = side_action;
}

uint32_t cluster_sent(const struct cluster *c) {
    if (c->impl->host != NULL) return c->effects.packet_count;
    switch (c->crashed.u.crash.point) {
    case CRASH_SAVE: return 0;
    case CRASH_SEND: return c->crashed.nth - 1;
    case CRASH_NONE:
    case CRASH_APPLY:
    case CRASH_ANSWER:
    case CRASH_END: return c->effects.packet_count;
    }
    assert(false);
    return 0;
}

bool cluster_has_new_entry(const struct cluster *c, const struct node_view *leader) {
    return leader->last_term == leader->term || (c->impl->supports & NODE_HAS_NOOP) != 0 ||
           c->config.client_us > 0;
}

uint64_t cluster_final_commit(const struct cluster *c, const struct node_view *leader) {
    return cluster_has_new_entry(c, leader) ? leader->last : leader->commit;
}

node_set cluster_behind_load(const struct cluster *c, node_set members) {
    for (node_set rest = members; rest != 0; rest &= rest - 1)
        if (cluster_progress(c, node_set_first(rest)) >= c->goal.load_index)
            members &= ~(rest & -rest);
    return members;
}
