/* match_report.c - builds the findings of match indexes and next indexes, with their evidence. */
#include "match_report.h"

#include "base/common/clue.h"
#include "check/rules/evidence/history_cite.h"
#include "check/rules/evidence/provenance.h"
#include "check/rules/leaders.h"
#include "check/rules/shadow_members.h"

typedef unsigned long long ull; /* For printf. */

/* The step in which the leader raised its match index to the one that the shadow has; 0: unknown. */
static uint64_t match_step(const struct checks *k, node_id id, node_id peer) {
    const struct provenance *p = &k->nodes[id].provenance;
    return node_set_has(p->matched, peer) && k->nodes[id].match[peer] != 0 ? p->matches[peer].step
                                                                           : 0;
}

static void cite_match(struct checks *k, node_id id, node_id peer) {
    if (match_step(k, id, peer) != 0)
        cite_origin(k, k->nodes[id].provenance.matches[peer], "set its match index for n%u to %llu",
                    peer, (ull)cluster_own_index(k->cluster, k->nodes[id].match[peer]));
}

/* Such a match index is untrue, but can commit nothing. */
static bool starts_at_commit(const struct checks *k, node_id id, node_id peer) {
    const struct cluster *c = k->cluster;
    const struct node_view *v = cluster_view(c, id);
    if (!leaders_has(k, v->term, id) || leader_of(k, v->term)->step != k->found.step) return false;
    FOR_EACH_NODE (other, members_voting(shadow_acting(k, id)) & cluster_ids(c) & ~node_bit(id))
        if (c->impl->progress(cluster_node(c, id), other).match < v->commit) return false;
    return k->nodes[id].match[peer] == v->commit;
}

static enum variant_id classify(const struct checks *k, node_id id, node_id peer, tree_id record) {
    if (starts_at_commit(k, id, peer)) return VARIANT_MATCH_AT_COMMIT;
    const enum variant_id copy = missing_copy_variant(k, peer, k->nodes[id].match[peer], record);
    if (copy == VARIANT_COPIES_CRASHED) return VARIANT_MATCH_CRASHED;
    if (copy == VARIANT_COPIES_DELETED) return VARIANT_MATCH_DELETED;
    return copy == VARIANT_COPIES_UNSYNCED ? VARIANT_MATCH_UNSYNCED : VARIANT_MATCH_ABSENT;
}

/* The peer's acknowledgements show whether it has promised too much, or the leader has assumed it. */
void match_report_untrue(struct checks *k, node_id id, node_id peer) {
    const struct acknowledgement *ack = &k->nodes[peer].provenance.acknowledged;
    uint64_t match = k->nodes[id].match[peer], term = cluster_view(k->cluster, id)->term;
    tree_id record = chain_record_in(&k->chain, &k->nodes[id].memory, match);
    uint64_t set_step = match_step(k, id, peer);
    check_fail(&k->found, MESSAGE_MATCH_NOT_DURABLE, .node = id, .term = term, .peer = peer,
               .index = match, .node_step = set_step != k->found.step ? set_step : 0,
               .last = k->nodes[id].memory.last,
               .entry = record != 0 ? record_text(k, record).text : nullptr,
               .reason = record != 0 ? missing_copies_text(k, node_bit(peer), match, record).text
                                     : nullptr);
    const enum variant_id variant = classify(k, id, peer, record);
    check_variant(&k->found, variant);
    cite_created(k, record);
    if (record != 0) cite_missing_copy(k, peer, match, record);
    if (ack->term != 0)
        check_cite(&k->found, ack->step, peer,
                   "n%u sent its highest acknowledgement so far: index %llu, in term %llu", peer,
                   (ull)cluster_own_index(k->cluster, ack->index), (ull)ack->term);
    cite_match(k, id, peer);
    if (variant != VARIANT_MATCH_AT_COMMIT && history_cite_reelection(k, id, term))
        check_clue(&k->found, CLUE_KEPT_MATCH,
                   leader_of(k, term)->step == k->found.step && match != leader_of(k, term)->last &&
                       match != k->nodes[id].memory.last);
}

void match_report_lowered(struct checks *k, const struct observation *o, node_id peer,
                          uint64_t match) {
    check_fail(&k->found, MESSAGE_MATCH_DECREASED, .node = o->node, .peer = peer,
               .previous = k->nodes[o->node].match[peer], .node_step = match_step(k, o->node, peer),
               .value = match);
    cite_match(k, o->node, peer);
    cite_origin(k, origin_now(k, o), "lowered its match index for n%u to %llu", peer,
                (ull)cluster_own_index(k->cluster, match));
}

void match_report_next(struct checks *k, const struct observation *o, node_id peer,
                       struct node_progress p) {
    bool is_old_match = p.match == k->nodes[o->node].match[peer];
    check_fail(&k->found, MESSAGE_NEXT_TOO_LOW, .node = o->node, .next = p.next, .peer = peer,
               .match = p.match, .node_step = is_old_match ? match_step(k, o->node, peer) : 0);
    if (is_old_match) cite_match(k, o->node, peer);
    cite_origin(k, origin_now(k, o), "has next index %llu and match index %llu for n%u",
                (ull)cluster_own_index(k->cluster, p.next),
                (ull)cluster_own_index(k->cluster, p.match), peer);
}
