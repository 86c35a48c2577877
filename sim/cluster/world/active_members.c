/* active_members.c - reads the logs of all nodes for the configurations that still matter. */
#include "active_members.h"

/* ---- the log of a node: in memory, or what it will start from ---- */

/* The view of a node that is still starting is empty, whatever its files hold. */
static bool is_in_memory(const struct cluster *c, node_id id) {
    return c->processes[id].is_alive && !c->processes[id].lacks_view;
}

static uint64_t base_of(const struct cluster *c, node_id id) {
    return is_in_memory(c, id) ? cluster_view(c, id)->snapshot.index : c->disks[id].snapshot.index;
}

static uint64_t last_of(const struct cluster *c, node_id id) {
    return is_in_memory(c, id) ? cluster_view(c, id)->last : disk_last(&c->disks[id]);
}

static uint64_t commit_of(const struct cluster *c, node_id id) {
    return is_in_memory(c, id) ? cluster_view(c, id)->commit : base_of(c, id);
}

static struct node_entry entry_of(const struct cluster *c, node_id id, uint64_t index) {
    if (is_in_memory(c, id)) return c->impl->entry(cluster_node(c, id), index);
    return c->disks[id].entries[index - base_of(c, id) - 1];
}

/* The configuration at the snapshot. A node that has joined may have no snapshot, but the log from
 * its beginning; it then starts from the first configuration. */
static struct node_members base_members(const struct cluster *c, node_id id) {
    struct node_members members = c->disks[id].image.members;
    if (is_in_memory(c, id)) {
        struct node_image image;
        c->impl->image(cluster_node(c, id), &image);
        members = image.members;
    }
    if (node_facts(c->impl)->has_own_snapshots && !node_varies(c->impl, HOST_MEMBERS_ON_APPLY))
        members = c->reports.committed_members;
    if (members.voters == 0) members.voters = cluster_voters(c);
    return members;
}

static struct node_members members_at(const struct cluster *c, node_id id, uint64_t index) {
    for (; index > base_of(c, id); index--) {
        struct node_entry entry = entry_of(c, id, index);
        if (entry.type == NODE_MEMBERS) return entry.members;
    }
    return base_members(c, id);
}

struct node_members active_members_latest(const struct cluster *c, node_id id) {
    return members_at(c, id, last_of(c, id));
}

/* A hidden commit index is known only up to the last applied command, and a configuration may follow that. */
struct node_members active_members_committed(const struct cluster *c, node_id id) {
    if (c->processes[id].is_alive && !node_knows_commit(c->impl)) return cluster_members(c, id);
    return members_at(c, id, commit_of(c, id));
}

/* ---- all nodes ---- */

static bool can_act(const struct cluster *c, const struct node_members *m, node_set set) {
    return cluster_is_quorum(c, QUORUM_ELECTION, m, set) ||
           cluster_is_quorum(c, QUORUM_COMMIT, m, set);
}

static void include_members(const struct cluster *c, struct active_members *s,
                            const struct node_members *m) {
    s->named |= node_members_all(m);
    s->is_quorum = s->is_quorum && cluster_is_working_quorum(c, m, s->set);
    struct node_members next = *m; /* The leader may leave a joint configuration at any time. */
    next.outgoing = 0;
    s->is_any_quorum = s->is_any_quorum || can_act(c, &next, s->set);
}

/* A hosted node that is busy may hold a configuration that its view does not show yet. One with
 * tasks may be busy at any time. */
static void include_unreported(const struct cluster *c, struct active_members *s) {
    include_members(c, s, &c->reports.committed_members);
    s->logged = s->named;
    if (node_has_tasks(c->impl)) include_members(c, s, &c->reports.requested_members);
    for (node_id id = 1; id <= cluster_count(c); id++)
        if (cluster_backlog(c, id) > 0) include_members(c, s, &c->reports.requested_members);
}

/* A node that applies configurations campaigns by an earlier one until it knows that the last one is
 * committed. It may win if its log holds all that is. */
static void include_acting(const struct cluster *c, uint64_t commit, struct active_members *s) {
    for (node_id id = 1; id <= cluster_count(c); id++) {
        if (last_of(c, id) < commit) continue;
        struct node_members acting = active_members_committed(c, id);
        include_members(c, s, &acting);
    }
}

/* Includes the last committed configuration, and returns the commit index. Restarts may have made all
 * nodes forget that index, so that an earlier configuration seems to be active. This is harmless while
 * its voters can return. If a node never can, the highest index that was ever reported counts. */
static uint64_t include_committed(const struct cluster *c, struct active_members *s) {
    node_id ahead = 1;
    for (node_id id = 2; id <= cluster_count(c); id++)
        if (commit_of(c, id) > commit_of(c, ahead)) ahead = id;
    uint64_t commit = commit_of(c, ahead);
    node_set holders = 0;
    if (c->unrecoverable != 0 && c->reports.commit_max > commit)
        FOR_EACH_NODE (id, cluster_ids(c))
            if (last_of(c, id) >= c->reports.commit_max) holders |= node_bit(id);
    if (holders != 0) commit = c->reports.commit_max;
    else holders = node_bit(ahead);
    FOR_EACH_NODE (id, holders) {
        struct node_members committed = members_at(c, id, commit);
        include_members(c, s, &committed);
    }
    return commit;
}

struct active_members active_members_find(const struct cluster *c, node_set set) {
    struct active_members s = {.set = set, .is_quorum = true};
    const uint64_t commit = include_committed(c, &s);
    for (node_id id = 1; id <= cluster_count(c); id++)
        for (uint64_t i = commit + 1; i <= last_of(c, id); i++) {
            struct node_entry entry = entry_of(c, id, i);
            if (entry.type == NODE_MEMBERS) include_members(c, &s, &entry.members);
        }
    if (node_varies(c->impl, HOST_MEMBERS_ON_APPLY)) include_acting(c, commit, &s);
    if (node_facts(c->impl)->has_long_events) include_unreported(c, &s);
    else s.logged = s.named;
    return s;
}
