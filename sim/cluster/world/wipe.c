/* wipe.c - tests the conditions of wipe.h, by probes where the views do not rule a wipe out. */
#include "wipe.h"

#include "probe.h"

node_set wipe_candidates(const struct cluster *c) {
    if (!wipe_is_declared(c) || c->level < LEVEL_LOG || !node_may_crash(c->impl)) return 0;
    node_set candidates = cluster_voters(c);
    FOR_EACH_NODE (id, candidates)
        if (c->processes[id].is_never_wiped) candidates &= ~node_bit(id);
    return candidates;
}

/* ---- before a wipe ---- */

struct loss {
    uint64_t term;  /* T of wipe.h. */
    uint64_t index; /* The node has acknowledged no later entry. */
};

static node_set other_voters(const struct cluster *c, node_id id) {
    return cluster_voters(c) & ~node_bit(id);
}

/* The node's disk may have entries that its view never showed, and may have given up others for a
 * snapshot that it has not stored. */
static struct loss describe_loss(const struct cluster *c, node_id id) {
    uint64_t shown = cluster_view(c, id)->last, stored = disk_last(&c->disks[id]);
    struct loss loss = {.index = shown > stored ? shown : stored};
    FOR_EACH_NODE (other, other_voters(c, id))
        if (loss.term < cluster_view(c, other)->last_term)
            loss.term = cluster_view(c, other)->last_term;
    return loss;
}

typedef bool voter_condition(const struct node_view *v, struct loss loss);

static bool has_term(const struct node_view *v, struct loss loss) { return v->term >= loss.term; }

/* A log that ends with an entry of a term is a prefix of the log of that term's leader. */
static bool has_entries(const struct node_view *v, struct loss loss) {
    return has_term(v, loss) && v->last_term == loss.term && v->last >= loss.index;
}

static bool is_reliable(const struct cluster *c, node_id id) {
    bool has_lost_entries = c->processes[id].is_corrupt || c->disks[id].is_recovering ||
                            wipe_is_behind(c, id) || node_set_has(c->unrecoverable, id);
    bool is_held_up =
        c->processes[id].resume_us > c->clock_us || cluster_may_have_delayed_task(c, id);
    return !has_lost_entries && !is_held_up;
}

static bool holds_durably(const struct cluster *c, node_set voters, voter_condition *condition,
                          struct loss loss) {
    FOR_EACH_NODE (id, voters)
        if (!is_reliable(c, id) || !condition(cluster_view(c, id), loss)) return false;
    FOR_EACH_NODE (id, voters) {
        const struct probe *p = probe_durable(c, id);
        if (p->has_exited || p->view.is_recovering || !condition(&p->view, loss)) return false;
    }
    return true;
}

static bool takes_only_redundant_copies(const struct cluster *c, node_set others,
                                        struct loss loss) {
    const node_id leader = cluster_leader(c, others);
    return leader != 0 && cluster_view(c, leader)->term == loss.term &&
           holds_durably(c, others, has_entries, loss);
}

/* A node may skip its test for a wipe in a probe, so an earlier wipe of this run is proof, too. */
static bool will_report(const struct cluster *c, node_id id) {
    return wipe_may_be_reported(c) &&
           (c->wipe.is_noticed || probe_empty(c, id)->view.is_recovering);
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
    const node_set others = other_voters(c, id);
    if (!cluster_is_working_quorum(c, &members, others)) return false;
    const struct loss loss = describe_loss(c, id);
    if (c->disks[id].term > loss.term || c->processes[id].stood_term >= loss.term) return false;
    if (may_have_promised_lease(c, id)) return false;
    bool keeps_entries = takes_only_redundant_copies(c, others, loss) ||
                         (will_report(c, id) && holds_durably(c, others, has_term, loss));
    return keeps_entries && (c->wipe.node == id || !wipe_is_unrepaired(c));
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
static void note_safe_wipe(struct cluster *c, node_id id) {
    struct wipe *w = &c->wipe;
    const struct loss loss = describe_loss(c, id);
    if (w->node != id || w->index < loss.index) w->index = loss.index;
    w->node = id;
    w->term = loss.term;
}

void wipe_note(struct cluster *c, node_id id) {
    if (!wipe_is_declared(c) || c->level < LEVEL_LOG) return;
    if (wipe_is_safe(c, id) && !wipe_has_old_votes(c, id)) note_safe_wipe(c, id);
    c->wipe.behind |= node_bit(id);
    c->clocks[id].ahead_us += wipe_clock_jump_us(c, id);
}

/* ---- after a wipe ---- */

static uint64_t term_of_commit(const struct cluster *c, node_id id) {
    const struct node_view *v = cluster_view(c, id);
    if (v->commit <= v->snapshot.index) return v->snapshot.term;
    return v->commit <= v->last ? c->impl->entry(cluster_node(c, id), v->commit).term : 0;
}

/* Only a commit in the leader's own term shows that its commit index is complete (5.4.2). The node must
 * have heard that from the leader, and have stored whatever it concludes. */
static bool has_caught_up(const struct cluster *c, node_id id) {
    const struct node_view *v = cluster_view(c, id);
    const node_id leader = cluster_leader(c, cluster_ids(c));
    if (leader == 0 || (leader != id && leader != c->record.cause.source)) return false;
    return v->commit >= cluster_view(c, leader)->commit &&
           term_of_commit(c, id) == cluster_view(c, leader)->term &&
           c->disk_driver->unsynced(c, id) == 0;
}

/* A node that is never wiped may be recovering from a corruption instead. */
void wipe_follow(struct cluster *c, node_id id) {
    const struct process *p = &c->processes[id];
    if (p->is_behind) return;
    if (p->view.is_recovering) c->wipe.is_noticed = c->wipe.is_noticed || !p->is_never_wiped;
    else if (has_caught_up(c, id)) c->wipe.behind &= ~node_bit(id);
}

/* Every later leader has the entries that the wipe has taken. */
bool wipe_is_unrepaired(const struct cluster *c) {
    const struct wipe *w = &c->wipe;
    if (w->node == 0) return false;
    const struct node_view *v = &probe_durable(c, w->node)->view;
    return v->last_term < w->term || v->last < w->index;
}
