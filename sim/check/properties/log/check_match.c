/* check_match.c - a leader's match and next of a peer against the peer's durable log. */
#include "check/rules/rules.h"

#include "check/properties/contract/unset_fields.h"
#include "check/rules/durable.h"
#include "check/rules/evidence/provenance.h"
#include "cluster/world/wipe.h"
#include "match_report.h"

static bool is_durable_match(struct checks *k, node_id id, node_id peer, uint64_t match) {
    const struct log_shadow *disk = &k->nodes[peer].disk;
    if (match <= k->tree.base) return !sees(k, SEES_DISK) || match <= disk->last;
    tree_id record = chain_record_in(&k->chain, &k->nodes[id].memory, match);
    if (record == 0) return false;
    if (sees(k, SEES_DISK)) return record == chain_record_in(&k->chain, disk, match);
    return durable_has_entry(k, k->cluster, peer, match, record_of(k, record)->term, PROOF_ANY);
}

/* The match index of a peer never exceeds the durable prefix that its log shares with the leader's. */
static void check_match(struct checks *k, const struct cluster *c, node_id id, node_id peer) {
    const struct node_shadow *n = &k->nodes[peer];
    uint64_t term = cluster_view(c, id)->term;
    k->found.reach |= REACH_PROJECTIONS;
    count_case(k, CASE_MATCH);
    bool is_gone = !sees(k, SEES_DISK) && node_set_has(c->unrecoverable, peer);
    if (is_exempt(k, EXEMPTION_CORRUPTED_PEER, MESSAGE_MATCH_NOT_DURABLE,
                  is_gone || (n->is_recovering && n->corrupted_in == term)))
        return;
    if (is_durable_match(k, id, peer, k->nodes[id].match[peer])) return;
    /* A torn write may replace the entries, and lose the term in which it does so. */
    if (is_exempt(k, EXEMPTION_PEER_IN_LATER_TERM, MESSAGE_MATCH_NOT_DURABLE,
                  n->torn_term > term || durable_has_term(k, c, peer, term + 1)))
        return;
    bool is_from_before_wipe = c->wipe.node == peer && k->nodes[id].match[peer] <= c->wipe.index;
    if (is_exempt(k, EXEMPTION_WIPED_PEER, MESSAGE_MATCH_NOT_DURABLE, is_from_before_wipe)) return;
    match_report_untrue(k, id, peer);
}

void check_match_rewritten(struct checks *k, const struct observation *o) {
    const struct cluster *c = o->cluster;
    k->found.reach |= REACH_PROJECTIONS;
    for (node_id id = 1; id <= k->node_count; id++) {
        if (id == o->node || !k->nodes[id].is_alive) continue;
        if (cluster_view(c, id)->role != NODE_LEADER) continue;
        if (k->nodes[id].match[o->node] > 0) check_match(k, c, id, o->node);
    }
}

void check_match_reset(struct checks *k, const struct observation *o) {
    for (node_id peer = 1; peer <= k->node_count; peer++) k->nodes[o->node].match[peer] = 0;
}

/* The peers of a leader are the members of the configuration that it acts on. A leader that acts on
 * another configuration than its log says is found by the check `configuration`, and need not know
 * anything of the members in its log. */
static bool is_peer(const struct checks *k, const struct observation *o, node_id peer) {
    const struct log_shadow *log = &k->nodes[o->node].memory;
    if (!(node_members_all(shadow_members(k, o->node, log)) >> peer & 1)) return false;
    struct node_members acting = cluster_members(o->cluster, o->node);
    return node_members_all(&acting) >> peer & 1;
}

/* A leader cannot distinguish the rejection of a wiped peer from a late one, nor the reset that a wipe
 * causes from another. A rejection promises nothing. */
void check_match_note_doubt(struct checks *k, const struct observation *o) {
    node_set *doubted = &k->nodes[o->node].doubted;
    if (o->step->event == HOSTED_DISCONNECTED) *doubted = cluster_ids(o->cluster);
    if (o->step->source != 0 && o->step->received == nullptr) *doubted |= node_bit(o->step->source);
}

static void check_lowered(struct checks *k, const struct observation *o, node_id peer,
                          uint64_t match) {
    k->found.reach |= REACH_PROJECTIONS;
    if (is_exempt(k, EXEMPTION_CORRUPTED_PEER, MESSAGE_MATCH_DECREASED,
                  k->nodes[peer].corrupted_in >= o->after->term))
        return;
    bool is_doubted =
        node_set_has(k->nodes[o->node].doubted, peer) || o->cluster->wipe.node == peer;
    if (is_exempt(k, EXEMPTION_WIPED_PEER, MESSAGE_MATCH_DECREASED,
                  is_doubted && wipe_is_declared(o->cluster)))
        return;
    match_report_lowered(k, o, peer, match);
}

static bool is_next_too_low(const struct checks *k, struct node_progress p) {
    return p.next <= p.match && sees(k, SEES_NEXT);
}

static void check_peer(struct checks *k, const struct observation *o, node_id peer) {
    const struct node_impl *impl = o->cluster->impl;
    node_id id = o->node;
    struct node_progress p = impl->progress(observed_node(o), peer);
    struct node_shadow *n = &k->nodes[id];
    uint64_t previous = n->match[peer];
    count_case(k, CASE_PROGRESS_OF_PEER);
    if (is_next_too_low(k, p)) match_report_next(k, o, peer, p);
    if (p.match == previous) return;
    if (previous > 0) count_case(k, CASE_CHANGED_MATCH);
    if (p.match < previous) check_lowered(k, o, peer, p.match);
    n->match[peer] = p.match;
    unset_fields_note_match(k);
    n->provenance.matched |= node_bit(peer);
    n->provenance.matches[peer] = origin_now(k, o);
    if (p.match > previous) check_match(k, o->cluster, id, peer);
}

/* The progress of a peer changes when the leader handles a packet of that peer. A view that covers
 * several decisions may show such a change later, for example after a stalled task has resumed. */
void check_match_step(struct checks *k, const struct observation *o) {
    if (sees(k, SEES_EVERY_STEP)) {
        if (o->step->source != 0 && is_peer(k, o, o->step->source))
            check_peer(k, o, o->step->source);
        return;
    }
    const uint64_t *known = k->nodes[o->node].match;
    for (node_id peer = 1; peer <= k->node_count; peer++) {
        if (peer == o->node) continue;
        struct node_progress p = o->cluster->impl->progress(observed_node(o), peer);
        if ((p.match != known[peer] || is_next_too_low(k, p)) && is_peer(k, o, peer))
            check_peer(k, o, peer);
    }
}
