/* check_match.c - a leader's match and next of a peer against the peer's durable log. */
#include "rules.h"

#include "durable.h"
#include "provenance.h"

typedef unsigned long long ull; /* For printf. */

/* ---- reports ---- */

/* The step in which the leader raised its match index to the one that the shadow has; 0: unknown. */
static uint64_t match_step(const struct checks *k, node_id id, node_id peer) {
    const struct provenance *p = &k->nodes[id].provenance;
    return node_set_has(p->matched, peer) && k->nodes[id].match[peer] != 0 ? p->matches[peer].step
                                                                           : 0;
}

static void cite_match(struct checks *k, node_id id, node_id peer) {
    if (match_step(k, id, peer) != 0)
        cite_origin(k, k->nodes[id].provenance.matches[peer], "set its match index for n%u to %llu",
                    peer, (ull)k->nodes[id].match[peer]);
}

/* The peer's acknowledgements show whether it has promised too much, or the leader has assumed it. */
REPORTER void report_untrue_match(struct checks *k, node_id id, node_id peer) {
    const struct acknowledgement *ack = &k->nodes[peer].provenance.acknowledged;
    uint64_t match = k->nodes[id].match[peer], term = cluster_view(k->cluster, id)->term;
    tree_id record = chain_record_in(&k->chain, &k->nodes[id].memory, match);
    uint64_t set_step = match_step(k, id, peer);
    check_fail(
        &k->found, MESSAGE_MATCH_NOT_DURABLE, .node = id, .term = term, .peer = peer,
        .index = match, .node_step = set_step != k->found.step ? set_step : 0,
        .last = k->nodes[id].memory.last, .entry = record != 0 ? record_text(k, record).text : NULL,
        .reason = record != 0 ? missing_copies_text(k, node_bit(peer), match, record).text : NULL);
    check_variant(&k->found, missing_copy_variant(k, peer, match, record));
    cite_created(k, record);
    if (record != 0) cite_missing_copy(k, peer, match, record);
    if (ack->term != 0)
        check_cite(&k->found, ack->step, peer,
                   "n%u sent its highest acknowledgement so far: index %llu, in term %llu", peer,
                   (ull)ack->index, (ull)ack->term);
    cite_match(k, id, peer);
}

REPORTER void report_lowered(struct checks *k, const struct observation *o, node_id peer,
                             uint64_t match) {
    check_fail(&k->found, MESSAGE_MATCH_DECREASED, .node = o->node, .peer = peer,
               .previous = k->nodes[o->node].match[peer], .node_step = match_step(k, o->node, peer),
               .value = match);
    cite_match(k, o->node, peer);
    cite_origin(k, origin_now(k, o), "lowered its match index for n%u to %llu", peer, (ull)match);
}

REPORTER void report_next(struct checks *k, const struct observation *o, node_id peer,
                          struct node_progress p) {
    bool is_old_match = p.match == k->nodes[o->node].match[peer];
    check_fail(&k->found, MESSAGE_NEXT_TOO_LOW, .node = o->node, .next = p.next, .peer = peer,
               .match = p.match, .node_step = is_old_match ? match_step(k, o->node, peer) : 0);
    if (is_old_match) cite_match(k, o->node, peer);
    cite_origin(k, origin_now(k, o), "has next index %llu and match index %llu for n%u",
                (ull)p.next, (ull)p.match, peer);
}

/* ---- rules ---- */

static bool is_probed_match(struct checks *k, const struct cluster *c, node_id id, node_id peer,
                            uint64_t match) {
    if (node_set_has(c->unrecoverable, peer) || match <= k->tree.base) return true;
    tree_id record = chain_record_in(&k->chain, &k->nodes[id].memory, match);
    if (record != 0 && durable_has_entry(k, c, peer, match, record_of(k, record)->term, PROOF_ANY))
        return true;
    return durable_has_term(k, c, peer, cluster_view(c, id)->term + 1);
}

/* The match index of a peer never exceeds the durable prefix that the peer's log shares with the
 * leader's. A peer that has reached a later term is not checked: it may have replaced what it
 * acknowledged to the old leader. Nor is a peer that has lost what it acknowledged in this term. */
static void check_match(struct checks *k, const struct cluster *c, node_id id, node_id peer) {
    const struct node_shadow *leader = &k->nodes[id], *n = &k->nodes[peer];
    uint64_t match = leader->match[peer];
    k->found.reach |= REACH_PROJECTIONS;
    if (peer > k->node_count || n->term > cluster_view(c, id)->term) return;
    if (!sees(k, SEES_DISK) && is_probed_match(k, c, id, peer, match)) return;
    if (n->is_recovering && n->corrupted_in == cluster_view(c, id)->term) return;
    if (match <= n->disk.last && match <= k->tree.base) return; /* All have compacted it. */
    tree_id record = chain_record_in(&k->chain, &n->disk, match);
    if (record != 0 && record == chain_record_in(&k->chain, &leader->memory, match)) return;
    report_untrue_match(k, id, peer);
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
    struct node_members acting;
    o->cluster->impl->members(observed_node(o), &acting);
    return node_members_all(&acting) >> peer & 1;
}

/* A leader that has heard of a corruption of the peer's disk forgets what the peer had acknowledged. */
static void check_lowered(struct checks *k, const struct observation *o, node_id peer,
                          uint64_t match) {
    k->found.reach |= REACH_PROJECTIONS;
    if (k->nodes[peer].corrupted_in < o->after->term) report_lowered(k, o, peer, match);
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
    if (is_next_too_low(k, p)) report_next(k, o, peer, p);
    if (p.match == previous) return;
    if (p.match < previous) check_lowered(k, o, peer, p.match);
    n->match[peer] = p.match;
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
