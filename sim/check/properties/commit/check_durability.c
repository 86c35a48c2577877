/* check_durability.c - elections that the durable logs would allow. */
#include "check/rules/rules.h"

#include "check/rules/durable.h"
#include "check/rules/witness_search.h"
#include "durability_report.h"

/* The least up-to-date log for which a majority of those voters would vote, judged by their durable
 * logs: the key of the majority-th voter in order (5.4.1). A voter that does not exist, or that has
 * lost entries, votes for nobody. REQUIRES: there are voters. */
static struct log_key electable_by(const struct checks *k, node_set voters) {
    struct log_key keys[NODE_MAX];
    uint32_t count = 0;
    FOR_EACH_NODE (id, voters) {
        struct log_key key = {UINT64_MAX, UINT64_MAX};
        const struct log_shadow *log = id <= k->node_count ? durable_log_of_voter(k, id) : nullptr;
        if (log != nullptr) key = shadow_key(&k->tree, log);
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

/* No node whose log lacks a committed entry may be electable by the voters of its own
 * configuration, even if that configuration is outdated or does not contain the node. */
static void check_candidate(struct checks *k, node_id id, const struct log_shadow *log) {
    if (k->nodes[id].is_recovering || chain_is_held(&k->chain, log, k->chain.last)) return;
    struct log_key key = shadow_key(&k->tree, log);
    count_case(k, CASE_INCOMPLETE_LOG);
    if (!is_electable(k, shadow_members(k, id, log), key)) return;
    if (is_exempt(k, EXEMPTION_APPLIED_CONFIGURATION, MESSAGE_ELECTABLE,
                  shadow_acts_on_apply(&k->nodes[id]) &&
                      !is_electable(k, shadow_applied_members(k, id, log), key)))
        return;
    durability_report_electable(k, id, log);
}

void check_durability_memory(struct checks *k, const struct observation *o) {
    check_candidate(k, o->node, &k->nodes[o->node].memory);
}

void check_durability_all(struct checks *k) {
    k->found.reach |= REACH_PROJECTIONS;
    k->electable_in = (struct node_members){0}; /* None: `electable` may be too high now. */
    for (node_id id = 1; id <= k->node_count; id++) {
        if (sees(k, SEES_DISK)) check_candidate(k, id, &k->nodes[id].disk);
        if (unseen_has_view(k, id)) check_candidate(k, id, &k->nodes[id].memory);
    }
}

void check_durability_probed(struct checks *k) {
    if (k->chain.last <= k->tree.base || !k->has_history) return;
    if (findings_have_passed(&k->found) ||
        ignored_covers(&k->found.ignored, MESSAGE_ELECTABLE, VARIANT_NONE))
        return; /* Probes are slow. */
    const struct witness_query query = {.voters = cluster_ids(k->cluster),
                                        .entry = chain_at(&k->chain, k->chain.last)->record};
    count_case(k, CASE_INCOMPLETE_LOG);
    const struct witness w = witness_find(k, query);
    if (w.node != 0) durability_report_witness(k, w);
}

/* A voter whose log has become less up-to-date votes for more candidates than before. */
void check_durability_disk(struct checks *k, const struct observation *o, struct log_key before) {
    const struct log_shadow *disk = &k->nodes[o->node].disk;
    if (is_below(shadow_key(&k->tree, disk), before)) check_durability_all(k);
    else check_candidate(k, o->node, disk);
}
