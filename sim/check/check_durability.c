/* check_durability.c - elections that the durable logs would allow. */
#include "rules.h"

#include "history_cite.h"
#include "provenance.h"
#include "text.h"

/* The disk of a node that reports is unknown, but it votes by the log of a current view. */
static const struct log_shadow *log_of_voter(const struct checks *k, node_id id) {
    const struct node_shadow *n = &k->nodes[id];
    if (n->is_recovering) return NULL;
    if (sees(k, SEES_DISK)) return &n->disk;
    return n->is_current ? &n->memory : NULL;
}

/* The least up-to-date log for which a majority of those voters would vote, judged by their durable
 * logs: the key of the majority-th voter in order (5.4.1). A voter that does not exist, or that has
 * lost entries, votes for nobody. REQUIRES: there are voters. */
static struct log_key electable_by(const struct checks *k, node_set voters) {
    struct log_key keys[NODE_MAX];
    uint32_t count = 0;
    FOR_EACH_NODE (id, voters) {
        struct log_key key = {UINT64_MAX, UINT64_MAX};
        const struct log_shadow *log = id <= k->node_count ? log_of_voter(k, id) : NULL;
        if (log != NULL) key = shadow_key(&k->tree, log);
        uint32_t i = count++;
        for (; i > 0 && is_below(key, keys[i - 1]); i--) keys[i] = keys[i - 1];
        keys[i] = key;
    }
    return keys[cluster_quorum_size(k->cluster, QUORUM_ELECTION, voters) - 1];
}

/* The least up-to-date log that could win: a joint configuration needs both majorities (D 4.3). */
static struct log_key electable_in(const struct checks *k, const struct node_members *members) {
    struct log_key key = electable_by(k, members->voters);
    if (members->outgoing == 0) return key;
    struct log_key old = electable_by(k, members->outgoing);
    return is_below(key, old) ? old : key;
}

static bool is_electable(struct checks *k, const struct node_members *members, struct log_key key) {
    if (members->voters == 0) return false; /* Nobody can be elected. */
    k->found.reach |= REACH_PROJECTIONS;
    if (same_members(members, &k->electable_in) && is_below(key, k->electable)) return false;
    k->electable_in = *members;
    k->electable = electable_in(k, members);
    return !is_below(key, k->electable);
}

/* The last configuration of that log which the node applies before it starts an election. It stores
 * its commit index: after a start it applies again what it had applied. */
static const struct node_members *applied_members(const struct checks *k, node_id id,
                                                  const struct log_shadow *log) {
    uint64_t index = k->nodes[id].applies_to;
    if (index > log->last) index = log->last;
    return shadow_members_at(k, id, log, index > log->base ? index : log->base);
}

/* One lost copy may be all that the node needs, so a loss comes before any other kind. */
static enum variant_id classify_copies(const struct checks *k, node_set missing, uint64_t index) {
    enum variant_id first = VARIANT_COPIES_ABSENT;
    FOR_EACH_NODE (id, missing) {
        enum variant_id kind =
            missing_copy_variant(k, id, index, chain_at(&k->chain, index)->record);
        if (kind < first) first = kind;
    }
    return first;
}

/* The electable node has done nothing wrong by lacking the entry. The fault is with a voter that has
 * lost it, or with the leader that committed it, so the evidence follows each voter's copy. */
REPORTER void report_electable(struct checks *k, node_id id, const struct log_shadow *log) {
    uint64_t index = k->chain.last;
    const struct chain_entry *e = chain_at(&k->chain, index);
    const struct node_members *members = shadow_members(k, id, log);
    struct log_key key = shadow_key(&k->tree, log);
    node_set voters = (members->voters | members->outgoing) & cluster_ids(k->cluster);
    node_set supporters = 0, missing = 0, losers = 0;
    FOR_EACH_NODE (voter, voters) {
        const struct log_shadow *its = log_of_voter(k, voter);
        if (its == NULL || is_below(key, shadow_key(&k->tree, its))) continue;
        supporters |= node_bit(voter);
        if (chain_is_held(&k->chain, its, index)) continue;
        missing |= node_bit(voter);
        if (provenance_loss(k, voter, index, e->record) != NULL) losers |= node_bit(voter);
    }
    struct node_text lacking = missing_copies_text(k, missing, index, e->record);
    char reason[2 * sizeof lacking.text];
    struct text t = text_begin(reason, sizeof reason);
    text_add(&t, "%s", lacking.text);
    if (supporters != missing)
        text_add(&t, "%s%s %s it, but no entry of so late a term", missing != 0 ? "; " : "",
                 nodes_text(supporters & ~missing).text,
                 node_set_count(supporters & ~missing) == 1 ? "has" : "have");
    check_fail(&k->found, MESSAGE_ELECTABLE, .node = id, .index = index, .last = key.index,
               .last_term = key.term, .entry = record_text(k, e->record).text,
               .other = e->committed.node, .other_step = e->committed.step, .reason = reason);
    check_variant(&k->found, classify_copies(k, missing, index));
    cite_created(k, e->record);
    cite_committed(k, index);
    check_cite(&k->found, 0, id, "%s could vote for n%u, whose configuration is %s",
               nodes_text(supporters).text, id, members_text(members).text);
    if (supporters != missing && leader_of(k, key.term) != NULL) {
        history_cite_victory(k, leader_of(k, key.term)->leader, key.term);
        history_cite_voters(k, leader_of(k, key.term)->leader, key.term);
    }
    if (supporters != missing) cite_created(k, shadow_at(log, log->last));
    FOR_EACH_NODE (voter, losers) cite_missing_copy(k, voter, index, e->record);
    FOR_EACH_NODE (voter, missing & ~losers) cite_missing_copy(k, voter, index, e->record);
    if (!node_set_has(missing, id)) cite_copy(k, id, index, e->record);
}

/* No node whose log lacks a committed entry may be electable by the voters of its own
 * configuration, even if that configuration is outdated or does not contain the node. */
static void check_candidate(struct checks *k, node_id id, const struct log_shadow *log) {
    if (k->nodes[id].is_recovering || chain_is_held(&k->chain, log, k->chain.last)) return;
    struct log_key key = shadow_key(&k->tree, log);
    if (!is_electable(k, shadow_members(k, id, log), key)) return;
    /* With NODE_APPLIES_MEMBERS the node campaigns by the last configuration only if it has applied
     * it, and by an earlier one only if it does not know that a later one is committed. */
    if (shadow_acts_on_apply(&k->nodes[id]) && !is_electable(k, applied_members(k, id, log), key))
        return;
    report_electable(k, id, log);
}

void check_durability_memory(struct checks *k, const struct observation *o) {
    check_candidate(k, o->node, &k->nodes[o->node].memory);
}

void check_durability_all(struct checks *k) {
    k->found.reach |= REACH_PROJECTIONS;
    k->electable_in = (struct node_members){0}; /* None: `electable` may be too high now. */
    for (node_id id = 1; id <= k->node_count; id++) {
        if (sees(k, SEES_DISK)) check_candidate(k, id, &k->nodes[id].disk);
        if (k->nodes[id].is_current) check_candidate(k, id, &k->nodes[id].memory);
    }
}

/* A voter whose log has become less up-to-date votes for more candidates than before. */
void check_durability_disk(struct checks *k, const struct observation *o, struct log_key before) {
    const struct log_shadow *disk = &k->nodes[o->node].disk;
    if (is_below(shadow_key(&k->tree, disk), before)) check_durability_all(k);
    else check_candidate(k, o->node, disk);
}
