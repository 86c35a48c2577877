/* log_members.c - follows the configurations that a node appends and truncates. */
#include "log_members.h"

#include "count.h"
#include "guarantee.h"

static void find_members(struct cluster *c, node_id id, uint64_t last) {
    uint64_t base = cluster_view(c, id)->snapshot.index;
    while (last > base && c->impl->entry(cluster_node(c, id), last).type != NODE_MEMBERS) last--;
    c->processes[id].members_index = last;
}

void log_members_find(struct cluster *c, node_id id) {
    find_members(c, id, cluster_view(c, id)->last);
}

/* The last configuration of the log before the entries that are being written. */
static struct node_members last_members(struct cluster *c, node_id id) {
    uint64_t index = c->processes[id].members_index;
    if (index > cluster_view(c, id)->snapshot.index)
        return c->impl->entry(cluster_node(c, id), index).members;
    struct node_image image;
    c->impl->image(cluster_node(c, id), &image);
    return image.members;
}

void log_members_add(struct cluster *c, node_id id, uint64_t index,
                     const struct node_members *members) {
    struct node_members before = last_members(c, id);
    count_members(c, id, &before, members);
    c->has_changed = true;
    guarantee_note_members(c, &before);
    guarantee_note_members(c, members);
    c->processes[id].members_before = node_members_all(&before);
    c->processes[id].members_index = index;
}

void log_members_truncate(struct cluster *c, node_id id, uint64_t from) {
    if (from > c->processes[id].members_index) return;
    cluster_cover(c, COVERAGE_CHANGE_ROLLED_BACK);
    find_members(c, id, from - 1);
}

void log_members_update(struct cluster *c, node_id id, uint64_t from) {
    if (!node_has(c->impl, HOST_MEMBERSHIP)) return;
    log_members_truncate(c, id, from);
    for (uint64_t i = from; i <= cluster_view(c, id)->last; i++) {
        struct node_entry entry = c->impl->entry(cluster_node(c, id), i);
        if (entry.type == NODE_MEMBERS) log_members_add(c, id, i, &entry.members);
    }
}
