/* round_trips.c - follows the stamps of packets. */
#include "round_trips.h"

#include "check/rules/hosted/unseen.h"
#include "shadow_members.h"

/* The sender's `confirmed_stamp` may have grown since it sent the packet, but not beyond the stamp
 * that the packet can vouch for. */
static void note_packet(struct checks *k, const struct observation *o) {
    struct read_shadow *r = &k->nodes[o->node].read;
    node_id source = o->step->source;
    if (o->step->echo > r->echo[source]) {
        r->echo[source] = o->step->echo;
        if (o->step->echo > r->confirmed) r->ahead |= node_bit(source);
    }
    uint64_t confirmed_stamp = k->nodes[source].read.confirmed_stamp;
    if (confirmed_stamp > o->step->stamp) confirmed_stamp = o->step->stamp;
    if (confirmed_stamp > r->confirmed_stamp) r->confirmed_stamp = confirmed_stamp;
}

/* Raises `confirmed` to the newest stamp that a quorum has echoed. This cannot wait for a read,
 * because the configuration may change in between. */
static void confirm(struct checks *k, const struct observation *o, uint64_t now) {
    struct read_shadow *r = &k->nodes[o->node].read;
    const struct node_effects *e = o->step->effects;
    node_set self = node_bit(o->node);
    bool has_same_members = o->is_quiet && e->apply_to == 0 && !e->apply_snapshot;
    if (!has_same_members) r->no_quorum = 0;
    if (r->confirmed == now || r->no_quorum == (r->ahead | self)) return;
    while (shadow_is_quorum_since(k, o->node, o->previous_config_index, QUORUM_COMMIT,
                                  r->ahead | self)) {
        uint64_t oldest = now;
        node_set at_oldest = 0;
        FOR_EACH_NODE (peer, r->ahead) {
            uint64_t echo = r->echo[peer];
            if (echo < oldest) at_oldest = 0;
            if (echo <= oldest) at_oldest |= node_bit(peer);
            if (echo < oldest) oldest = echo;
        }
        r->confirmed = oldest;
        if (r->ahead == 0) return; /* The leader is a quorum by itself. */
        r->ahead &= ~at_oldest;
    }
    r->no_quorum = r->ahead | self;
}

/* No other leader is elected within the shortest election timeout after a round trip began (D 6.4.1).
 * The leader can only measure that time with its own clock. */
static bool is_within_lease(const struct cluster *c, node_id leader, uint64_t stamp,
                            uint64_t at_us) {
    constexpr int PER_MILLE = 1000;
    if (c->config.lease_us == 0 || stamp == 0) return false;
    uint64_t timeout_us = (uint64_t)c->config.election_us_min *
                          (uint64_t)(PER_MILLE + c->clocks[leader].slowness) / PER_MILLE;
    return at_us <= stamp_us(stamp) + timeout_us;
}

static void note_leader(struct checks *k, const struct observation *o) {
    struct read_shadow *r = &k->nodes[o->node].read;
    uint64_t now = cluster_stamp(o->cluster);
    r->led_stamp = now;
    confirm(k, o, now);
    if (r->confirmed_stamp < r->confirmed) r->confirmed_stamp = r->confirmed;
    if (is_within_lease(o->cluster, o->node, r->confirmed, o->cluster->clock_us))
        r->confirmed_stamp = now;
    if (o->after->transfer != 0) r->transfer_term = o->after->term;
}

void round_trips_step(struct checks *k, const struct observation *o) {
    if (o->step->source != 0) note_packet(k, o);
    if (o->before->role == NODE_LEADER || unseen_may_lead(k, o->node) ||
        unseen_spans_events(k, o->node))
        note_leader(k, o);
}

/* Returns the node, and each peer that has replied to a packet which the node sent at `stamp` or later.
 * With `may_have_lease`, a peer also counts if its lease for the node was still valid at `stamp`. */
static node_set confirming_of(const struct checks *k, node_id id, uint64_t stamp,
                              bool may_have_lease) {
    node_set set = shadow_replied_since(k, id, stamp);
    if (!may_have_lease) return set;
    FOR_EACH_NODE (peer, cluster_ids(k->cluster) & ~set)
        if (is_within_lease(k->cluster, id, k->nodes[id].read.echo[peer], stamp_us(stamp)))
            set |= node_bit(peer);
    return set;
}

node_set round_trips_confirming(const struct checks *k, const struct observation *o,
                                uint64_t stamp) {
    const node_set peers = shadow_replied_since(k, o->node, stamp) & ~node_bit(o->node);
    node_set set = confirming_of(k, o->node, stamp, unseen_may_lead(k, o->node));
    if (unseen_still_leads(k, o->node, o->after->term)) return set;
    FOR_EACH_NODE (peer, peers)
        if (unseen_may_lead(k, peer) || k->nodes[peer].read.led_stamp >= stamp)
            set |= confirming_of(k, peer, stamp, true);
    return set;
}
