/* check_pace.c - a leader sends what a follower lacks without waiting for its next heartbeat (5.3).
 *
 * "If last log index >= nextIndex for a follower: send AppendEntries RPC" (figure 2). A leader that
 * forgets this after an acknowledgement still converges, one batch a heartbeat. An example:
 *
 *     n1 --entries 1..8--> n2 --acknowledges 8--> n1, whose log ends at 20, sends nothing
 *     n1's heartbeat: n2 lacks entries, has answered, and nothing is in flight between the two.
 *
 * Only the liveness phase shows this, since no packet is lost there but those for a node that starts. A
 * leader may need some heartbeats to notice such a loss: the live quorum takes entries for lost after a
 * heartbeat interval without an acknowledgement. They count from when nothing from before is on its
 * way any more, and the leader knows what its peers hold: an acknowledgement that was lost before is
 * made up for by the answer to a heartbeat. A node that its last configuration removes gets nothing
 * more, though it is needed until that configuration is committed. */
#include "rules.h"

enum { HEARTBEATS_FIRST = 3 }; /* Those that a leader may use for entries that were lost. */

/* A packet between the node and one of its peers left before this step, or waits for a disk. */
static bool is_busy(const struct cluster *c, node_id id, node_set peers) {
    const struct network *n = &c->network;
    FOR_EACH_NODE (node, peers | node_bit(id))
        if (n->held_count[node] > 0) return true;
    for (uint32_t slot = network_after(n, 0); slot != 0;
         slot = network_after(n, n->packets[slot].order)) {
        const struct packet *p = &n->packets[slot];
        if (p->order >> 32 == n->action_count) return false;
        if (p->source == id && (peers >> p->target & 1)) return true;
        if (p->target == id && (peers >> p->source & 1)) return true;
    }
    return false;
}

/* A peer holds more than the leader knows of. */
static bool has_unheard(const struct observation *o, node_set peers) {
    const struct cluster *c = o->cluster;
    FOR_EACH_NODE (peer, peers) {
        if (cluster_view(c, peer)->last > c->impl->progress(observed_node(o), peer).match)
            return true;
    }
    return false;
}

/* The log of the peer has room for another message, apart from its last eighth, which a bounded log
 * may reserve for no-ops. */
static bool has_room(const struct cluster *c, node_id peer) {
    const struct node_view *v = cluster_view(c, peer);
    return v->last - v->snapshot.index + c->config.batch_max <=
           c->log_max[peer] - c->log_max[peer] / 8;
}

void check_pace_start(struct checks *k) {
    for (node_id id = 1; id <= k->node_count; id++) k->nodes[id].liveness_heartbeats = 0;
}

void check_pace_step(struct checks *k, const struct observation *o) {
    const struct cluster *c = o->cluster;
    if (!c->is_liveness_phase || o->after->role != NODE_LEADER ||
        !node_set_has(c->live_quorum, o->node))
        return;
    bool is_heartbeat = o->step->source == 0 && o->step->effects->timer != NODE_TIMER_KEEP;
    if (o->before->role != NODE_LEADER) k->nodes[o->node].liveness_heartbeats = 0;
    if (!is_heartbeat) return;
    node_set peers =
        node_members_all(shadow_acting(k, o->node)) & c->live_quorum & ~node_bit(o->node);
    uint32_t *heartbeats = &k->nodes[o->node].liveness_heartbeats;
    if (*heartbeats < HEARTBEATS_FIRST) {
        bool is_settled = !is_busy(c, o->node, peers) && !has_unheard(o, peers);
        *heartbeats = is_settled ? *heartbeats + 1 : 0;
        return;
    }
    FOR_EACH_NODE (peer, k->nodes[o->node].answered & peers) {
        uint64_t match = c->impl->progress(observed_node(o), peer).match;
        if (match >= o->before->last || !has_room(c, peer) || is_busy(c, o->node, node_bit(peer)))
            continue;
        check_fail(&k->found, MESSAGE_REPLICATION_IDLE, .node = o->node, .term = o->after->term,
                   .last = o->before->last, .target = peer, .match = match);
    }
}
