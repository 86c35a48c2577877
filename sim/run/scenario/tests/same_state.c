/* same_state.c - compares a node of two clusters. */
#include "same_state.h"

#include <string.h>

static const char *compare_logs(const struct cluster *a, const struct cluster *b, node_id id) {
    const struct node_view *v = cluster_view(a, id);
    for (uint64_t i = v->snapshot.index + 1; i <= v->last; i++) {
        struct node_entry e = a->impl->entry(cluster_node(a, id), i);
        struct node_entry f = b->impl->entry(cluster_node(b, id), i);
        if (memcmp(&e, &f, sizeof e) != 0) return "log";
    }
    return nullptr;
}

static bool same_snapshot(const struct node_snapshot *a, const struct node_snapshot *b) {
    return a->index == b->index && a->term == b->term && a->state == b->state;
}

static bool same_view(const struct node_view *a, const struct node_view *b) {
    return a->role == b->role && a->vote == b->vote && a->leader == b->leader &&
           a->transfer == b->transfer && a->term == b->term && a->commit == b->commit &&
           a->last == b->last && a->last_term == b->last_term &&
           same_snapshot(&a->snapshot, &b->snapshot);
}

static bool same_disk(const struct disk *a, const struct disk *b) {
    return a->term == b->term && a->vote == b->vote && same_snapshot(&a->snapshot, &b->snapshot) &&
           a->pending == b->pending && a->entry_count == b->entry_count &&
           memcmp(a->entries, b->entries, a->entry_count * sizeof a->entries[0]) == 0 &&
           memcmp(&a->image.members, &b->image.members, sizeof a->image.members) == 0;
}

const char *same_state_difference(const struct cluster *a, const struct cluster *b, node_id id) {
    const struct process *p = &a->processes[id], *q = &b->processes[id];
    if (p->is_alive != q->is_alive) return "being alive";
    if (!same_disk(&a->disks[id], &b->disks[id])) return "disk";
    if (!p->is_alive) return nullptr;
    if (!same_view(&p->view, &q->view)) return "view";
    if (p->applied != q->applied || p->state != q->state) return "state machine";
    if (p->durable != q->durable) return "durable writes";
    return compare_logs(a, b, id);
}
