/* tentative.c - follows the leaderships of sole voters, and undoes those that a crash has lost. */
#include "tentative.h"

#include "check/rules/hosted/unseen.h"
#include "shadow_members.h"

void tentative_begin(struct checks *k, const struct observation *o) {
    struct node_shadow *n = &k->nodes[o->node];
    bool may_be_sole_voter =
        !shadow_knows_voters(k) || shadow_is_sole_voter(shadow_acting(k, o->node), o->node);
    bool is_durable = n->term >= o->after->term; /* Without SEES_DISK, only a crash shows that. */
    bool continues_series = n->tentative.term > n->term;
    n->tentative.term = may_be_sole_voter && !is_durable ? o->after->term : 0;
    n->tentative.revealing_write = UINT64_MAX;
    if (!continues_series) n->first_tentative = n->tentative;
}

static void note_packets(struct tentative_leadership *t, const struct node_effects *e) {
    for (uint32_t i = 0; i < e->packet_count; i++)
        if (e->packets[i].after < t->revealing_write) t->revealing_write = e->packets[i].after;
}

void tentative_note_packets(struct checks *k, const struct observation *o) {
    note_packets(&k->nodes[o->node].tentative, o->step->effects);
    note_packets(&k->nodes[o->node].first_tentative, o->step->effects);
}

/* True if another node has reached the term, or may have in an event that its view does not show. */
static bool has_reached_others(const struct checks *k, const struct observation *o, uint64_t term) {
    for (node_id id = 1; id <= k->node_count; id++) {
        if (id == o->node) continue;
        if (cluster_view(o->cluster, id)->term >= term || unseen_is_behind(k, id)) return true;
    }
    return false;
}

/* A stepped node must keep a packet until its term is durable, so any packet that has
 * left counts against it. One that reports may send at once, so its entries count only once they have
 * arrived. If they arrive later, they enter the tree again, and log-matching compares them then. */
static bool have_entries_survived(const struct checks *k, const struct observation *o,
                                  uint64_t term, bool is_revealed) {
    const struct disk *disk = &o->cluster->disks[o->node];
    if (disk->entry_count > 0 && disk->entries[disk->entry_count - 1].term >= term) return true;
    return sees(k, SEES_DISK) ? is_revealed : has_reached_others(k, o, term);
}

/* The leader is forgotten if no packet has left since its election. Its entries are forgotten if they
 * are uncommitted, and no log has them. */
static void undo_term(struct checks *k, const struct observation *o, uint64_t term,
                      const struct tentative_leadership *t) {
    bool is_revealed = t->revealing_write <= o->cluster->processes[o->node].durable;
    if (!is_revealed && leaders_has(k, term, o->node))
        k->leaders[term % CHECK_TERMS_MAX] = (struct leader_record){0};
    if (!have_entries_survived(k, o, term, is_revealed))
        tree_retract(&k->tree, k->chain.last, term);
}

void tentative_crash(struct checks *k, const struct observation *o) {
    struct node_shadow *n = &k->nodes[o->node];
    uint64_t disk_term = o->cluster->disks[o->node].term;
    bool is_lost = disk_term < n->tentative.term;
    if (is_exempt(k, EXEMPTION_LOST_LEADERSHIP, MESSAGE_LOGS_DIFFER, is_lost)) {
        for (uint64_t term = n->first_tentative.term; term < n->tentative.term; term++)
            if (term > disk_term && leaders_has(k, term, o->node))
                undo_term(k, o, term, &n->first_tentative);
        undo_term(k, o, n->tentative.term, &n->tentative);
    }
    /* Files may keep an unsynced term through one crash, and lose it in the next. */
    if (is_lost || sees(k, SEES_DISK)) n->tentative.term = 0;
}
