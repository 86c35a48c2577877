/* leaders.c - keeps the table of leaders. */
#include "leaders.h"

#include "shadow_members.h"

/* ---- the oldest term that matters ---- */

/* A node without a configuration cannot lead, and adopts the term of the leader that sends it one. */
uint64_t leaders_oldest_term_of(const struct checks *k, node_id id) {
    const struct node_shadow *n = &k->nodes[id];
    bool has_stored = shadow_members(k, id, &n->disk)->voters != 0;
    bool has_in_memory = n->is_alive && shadow_acting(k, id)->voters != 0;
    return has_stored || has_in_memory ? n->term : UINT64_MAX;
}

uint64_t leaders_oldest_term(const struct checks *k) {
    uint64_t oldest = UINT64_MAX;
    for (node_id id = 1; id <= k->node_count; id++) {
        uint64_t term = leaders_oldest_term_of(k, id);
        if (term < oldest) oldest = term;
    }
    return oldest;
}

/* ---- new leaders ----
 *
 * A sole voter needs no packet to win, so it may lead and append before its term is durable. Such a
 * leadership is tentative: a crash that loses the term undoes it, and the term may be used again, with
 * other entries. Without this exemption, election-safety and log-matching would compare the second use
 * with the first. It hides no bug, because the first use is forgotten only if nothing is left of it:
 * the leader, if no packet has left since the election; its entries, if they are uncommitted and no
 * log has them. */

static void begin_tentative(struct checks *k, const struct observation *o) {
    struct node_shadow *n = &k->nodes[o->node];
    const struct node_members *m = shadow_acting(k, o->node);
    bool is_sole_voter = m->voters == node_bit(o->node) && m->outgoing == 0;
    bool is_durable = n->term >= o->after->term; /* Without SEES_DISK, only a crash shows that. */
    bool continues_series = n->tentative.term > n->term;
    n->tentative.term = is_sole_voter && !is_durable ? o->after->term : 0;
    n->tentative.revealing_write = UINT64_MAX;
    if (!continues_series) n->first_tentative = n->tentative;
}

void leaders_add(struct checks *k, const struct observation *o) {
    uint64_t term = o->after->term;
    struct leader_record *slot = &k->leaders[term % CHECK_TERMS_MAX];
    const struct log_shadow *log = &k->nodes[o->node].memory;
    k->nodes[o->node].commit_count = 0;
    begin_tentative(k, o);
    if (leader_of(k, term) != NULL) return;
    if (slot->leader != 0 && slot->term >= leaders_oldest_term(k)) {
        findings_reach_limit(&k->found, "the table of leaders is full");
        return;
    }
    *slot =
        (struct leader_record){term, log->last, shadow_at(log, log->last), o->node, k->found.step};
    if (k->term_max < term) k->term_max = term;
}

static void note_packets(struct tentative_leadership *t, const struct node_effects *e) {
    for (uint32_t i = 0; i < e->packet_count; i++)
        if (e->packets[i].after < t->revealing_write) t->revealing_write = e->packets[i].after;
}

void leaders_note_packets(struct checks *k, const struct observation *o) {
    note_packets(&k->nodes[o->node].tentative, o->step->effects);
    note_packets(&k->nodes[o->node].first_tentative, o->step->effects);
}

/* ---- crashes ---- */

/* True if another node has reached the term, or may have in an event that its view does not show. */
static bool has_reached_others(const struct checks *k, const struct observation *o, uint64_t term) {
    for (node_id id = 1; id <= k->node_count; id++) {
        if (id == o->node) continue;
        if (cluster_view(o->cluster, id)->term >= term || shadow_is_behind(k, id)) return true;
    }
    return false;
}

/* A node that declares its writes must keep a packet until its term is durable, so any packet that has
 * left counts against it. One that reports may send at once, so its entries count only once they have
 * arrived. If they arrive later, they enter the tree again, and log-matching compares them then. */
static bool have_entries_survived(const struct checks *k, const struct observation *o,
                                  uint64_t term, bool is_revealed) {
    const struct disk *disk = &o->cluster->disks[o->node];
    if (disk->entry_count > 0 && disk->entries[disk->entry_count - 1].term >= term) return true;
    return sees(k, SEES_DISK) ? is_revealed : has_reached_others(k, o, term);
}

static void undo_term(struct checks *k, const struct observation *o, uint64_t term,
                      uint64_t revealing_write) {
    bool is_revealed = revealing_write <= o->cluster->processes[o->node].durable;
    if (!is_revealed && leaders_has(k, term, o->node))
        k->leaders[term % CHECK_TERMS_MAX] = (struct leader_record){0};
    if (!have_entries_survived(k, o, term, is_revealed))
        tree_retract(&k->tree, k->chain.last, term);
}

void leaders_crash(struct checks *k, const struct observation *o) {
    struct node_shadow *n = &k->nodes[o->node];
    uint64_t disk_term = o->cluster->disks[o->node].term;
    if (disk_term >= n->tentative.term) {
        /* Files may keep an unsynced term through one crash, and lose it in the next. */
        if (sees(k, SEES_DISK)) n->tentative.term = 0;
        return;
    }
    for (uint64_t term = n->first_tentative.term; term < n->tentative.term; term++)
        if (term > disk_term && leaders_has(k, term, o->node))
            undo_term(k, o, term, n->first_tentative.revealing_write);
    undo_term(k, o, n->tentative.term, n->tentative.revealing_write);
    n->tentative.term = 0;
}

/* ---- commits that no leader's view shows ----
 *
 * There are two kinds. A library may create a cluster with committed entries, which only the first
 * view of a node can show, and only before any election. And a leader may announce a commit in the
 * middle of an event; the driver bounds that commit by the leader's status. Neither lets a follower
 * commit on its own, and all other nodes must agree with the entries that enter the chain this way.
 * Only commit-quorum misses such a commit.
 *
 * A leader that defers its status gives no bound, so any node may be the first to show a commit, which
 * is of its own term or an earlier one. committed-durability still requires that no node without the
 * entry can be elected. */
bool leaders_may_have_committed(const struct checks *k, const struct observation *o, uint64_t index,
                                uint64_t *term) {
    if (o->is_first_of_run && k->term_max == 0) {
        *term = 0;
        return true;
    }
    if (!sees(k, SEES_EVERY_EVENT)) {
        *term = o->after->term;
        return true;
    }
    *term = o->cluster->reports.unreported_term;
    return index <= o->cluster->reports.unreported_commit;
}
