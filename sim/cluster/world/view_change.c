/* view_change.c - compares the views before and after a step. */
#include "view_change.h"

static uint32_t role_changes(const struct node_view *before, const struct node_view *after) {
    uint32_t changes = 0;
    if (before->role != NODE_LEADER && after->role == NODE_LEADER) changes |= VIEW_ELECTED;
    if (before->role == NODE_LEADER && after->role != NODE_LEADER) changes |= VIEW_DEPOSED;
    const bool is_new_vote = after->vote != before->vote || after->term != before->term;
    if (after->role == NODE_FOLLOWER && after->vote != 0 && is_new_vote) changes |= VIEW_VOTED;
    return changes;
}

static uint32_t snapshot_changes(const struct node_view *before, const struct node_view *after) {
    if (after->role == NODE_LEADER || after->snapshot.index <= before->commit)
        return VIEW_COMPACTED;
    const bool has_lost_tail =
        after->snapshot.index <= before->last && after->last_term != before->last_term;
    return VIEW_INSTALLED | (has_lost_tail ? VIEW_TRUNCATED : 0);
}

uint32_t view_changes(const struct cluster *c) {
    const struct process *p = &c->processes[c->record.node];
    if (c->record.effects == nullptr || !p->is_alive) return 0;
    const struct node_view *before = c->record.before, *after = &p->view;
    /* The first view of an incarnation shows only what it has recovered. */
    if (before->term == 0 && p->start_count > 1) return 0;
    const uint64_t written = c->effects.save_from;
    uint32_t changes = role_changes(before, after);
    if (after->snapshot.index > before->snapshot.index) changes |= snapshot_changes(before, after);
    else if (written != 0 && written <= before->last) changes |= VIEW_TRUNCATED;
    if (written != 0 && written <= p->members_index) changes |= VIEW_MEMBERS_APPENDED;
    if (after->role != NODE_LEADER && after->last > before->last) changes |= VIEW_APPENDED;
    if (after->commit > before->commit) changes |= VIEW_COMMITTED;
    if (before->commit < p->members_index && p->members_index <= after->commit)
        changes |= VIEW_MEMBERS_COMMITTED;
    return changes;
}
