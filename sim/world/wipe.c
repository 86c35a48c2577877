/* wipe.c - tests the conditions of wipe.h, by probes where the views do not rule a wipe out. */
#include "wipe.h"

#include "probe.h"

node_set wipe_candidates(const struct cluster *c) {
    if (!wipe_is_declared(c) || c->level < LEVEL_LOG || !node_may_crash(c->impl)) return 0;
    node_set candidates = cluster_voters(c);
    FOR_EACH_NODE (id, candidates)
        if (c->processes[id].is_spared) candidates &= ~node_bit(id);
    return candidates;
}

/* The node's disk may have entries that its view never showed, and may have given up others for a
 * snapshot that it has not stored. */
static struct wipe describe_loss(const struct cluster *c, node_id id, node_id leader) {
    uint64_t shown = cluster_view(c, id)->last, stored = disk_last(&c->disks[id]);
    return (struct wipe){.node = id,
                         .term = cluster_view(c, leader)->term,
                         .index = shown > stored ? shown : stored};
}

/* A log that ends with an entry of a term is a prefix of the log of that term's leader. */
static bool covers(const struct node_view *v, const struct wipe *w) {
    return v->term >= w->term && v->last_term == w->term && v->last >= w->index;
}

static bool do_all_cover(const struct cluster *c, node_set voters, const struct wipe *w) {
    FOR_EACH_NODE (id, voters) {
        bool is_corrupt = c->processes[id].is_corrupt || c->disks[id].is_recovering;
        if (is_corrupt || node_set_has(c->unrecoverable, id)) return false;
        bool is_held_up = c->processes[id].resume_us > c->clock_us || cluster_may_stall(c, id);
        if (is_held_up || !covers(cluster_view(c, id), w)) return false;
    }
    FOR_EACH_NODE (id, voters) {
        const struct probe *p = probe_durable(c, id);
        if (p->has_exited || p->view.is_recovering || !covers(&p->view, w)) return false;
    }
    return true;
}

/* A lease is shorter than an election timeout, even on the slowest clock. */
static bool may_have_promised_lease(const struct cluster *c, node_id id) {
    const struct process *p = &c->processes[id];
    return c->config.lease_us > 0 &&
           (p->is_alive || c->clock_us - p->crashed_us < c->config.election_us_max);
}

bool wipe_is_safe(const struct cluster *c, node_id id) {
    if (!node_set_has(wipe_candidates(c), id)) return false;
    const struct node_members members = {.voters = cluster_voters(c)};
    const node_set others = members.voters & ~node_bit(id);
    const node_id leader = cluster_leader(c, others);
    if (leader == 0 || !cluster_is_working_quorum(c, &members, others)) return false;
    const struct wipe w = describe_loss(c, id, leader);
    if (c->disks[id].term > w.term || c->processes[id].stood_term >= w.term) return false;
    if (may_have_promised_lease(c, id)) return false;
    return do_all_cover(c, others, &w) && (c->wipe.node == id || !wipe_is_unrepaired(c));
}

/* Packets are opaque, and need not declare their promises. */
bool wipe_has_old_votes(const struct cluster *c, node_id id) {
    const struct network *n = &c->network;
    if (c->processes[id].stood_term == 0) return false;
    for (uint32_t slot = 1; slot <= n->used; slot++)
        if (n->packets[slot].order != 0 && n->packets[slot].target == id) return true;
    return false;
}

/* A node that is wiped again may have acknowledged more before its first wipe than since. */
void wipe_note(struct cluster *c, node_id id) {
    if (!wipe_is_safe(c, id) || wipe_has_old_votes(c, id)) return;
    uint64_t earlier = c->wipe.node == id ? c->wipe.index : 0;
    c->wipe = describe_loss(c, id, cluster_leader(c, cluster_voters(c)));
    if (c->wipe.index < earlier) c->wipe.index = earlier;
}

/* Every later leader has the entries that the wipe has taken. */
bool wipe_is_unrepaired(const struct cluster *c) {
    const struct wipe *w = &c->wipe;
    if (w->node == 0) return false;
    const struct node_view *v = &probe_durable(c, w->node)->view;
    return v->last_term < w->term || v->last < w->index;
}
