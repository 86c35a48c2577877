/* check_catch_up.c - a leader that declares prompt replication does not let a follower wait for its
 * heartbeats (5.3).
 *
 * "If last log index >= nextIndex for a follower: send AppendEntries RPC" (figure 2). A leader that
 * forgets this after an acknowledgement still converges, at one batch for each heartbeat. Only the
 * liveness phase shows that, because no packet is lost there unless a node starts or a round cuts a link.
 *
 * A heartbeat is late if the follower still lacks an entry that the leader had at the heartbeat before,
 * although nothing is left to do: no packet travels between the two, and neither waits for its disk.
 * A prompt leader would have sent that entry in reply to the follower's last packet.
 *
 * A follower that will never catch up looks the same at first, so these messages are minor. */
#include "check/rules/rules.h"

#include "replication_report.h"

/* Packets that were lost before the liveness phase may fill the leader's window, and it may take
 * this many heartbeats to send them again. */
constexpr int LATE_HEARTBEATS_MAX = 3;

/* A node that starts has lost what was sent to it. */
void check_catch_up_start(struct checks *k, const struct observation *o) {
    for (node_id leader = 1; leader <= k->node_count; leader++)
        k->nodes[leader].catch_up.replied &= ~node_bit(o->node);
}

static bool is_at_rest(const struct cluster *c, node_id id) {
    const struct process *p = &c->processes[id];
    return p->is_alive && p->resume_us <= c->clock_us && c->disks[id].pending == 0 &&
           cluster_backlog(c, id) == 0 && !cluster_may_have_delayed_task(c, id);
}

/* The packets of the present step do not count. */
static bool has_traffic(const struct network *n, node_id a, node_id b) {
    for (uint32_t slot = 1; slot <= n->used; slot++) {
        const struct packet *p = &n->packets[slot];
        if (p->order == 0 || p->order >> 32 == n->action_count) continue;
        if ((p->source == a && p->target == b) || (p->source == b && p->target == a)) return true;
    }
    return false;
}

static bool lacks_entry(const struct checks *k, node_id leader, node_id peer, uint64_t index) {
    const struct log_shadow *log = &k->nodes[peer].memory;
    count_case(k, CASE_HEARTBEAT);
    if (index <= log->base || chain_record_in(&k->chain, log, index) ==
                                  chain_record_in(&k->chain, &k->nodes[leader].memory, index))
        return false;
    return !is_exempt(k, EXEMPTION_FULL_LOG, MESSAGE_SLOW_CATCH_UP,
                      log->last - log->base > k->cluster->log_max[peer] / 4 * 3);
}

/* Only a reply to an append obliges the leader. Packets are opaque, so until the follower's log changes,
 * it may only be answering pings, while a lost append waits for its timeout. */
static bool may_await_resend(const struct checks *k, const struct catch_up *u, node_id peer) {
    constexpr int RESEND_ELECTIONS = 2;
    const struct cluster *c = k->cluster;
    const struct node_view *v = cluster_view(c, peer);
    const struct first_reply *first = &u->first[peer];
    return !sees(k, SEES_EFFECTS) && v->last_term == first->last_term && v->last == first->last &&
           c->clock_us - first->at_us < (uint64_t)RESEND_ELECTIONS * c->config.election_us_max;
}

static void check_heartbeat(struct checks *k, const struct observation *o, node_id peer) {
    const struct cluster *c = o->cluster;
    struct catch_up *u = &k->nodes[o->node].catch_up;
    uint64_t due = u->due[peer];
    u->due[peer] = o->after->last;
    if (!lacks_entry(k, o->node, peer, due) || cluster_view(c, peer)->term != u->term) {
        u->late_heartbeats[peer] = 0;
        return;
    }
    if (!is_at_rest(c, o->node) || !is_at_rest(c, peer) || has_traffic(&c->network, o->node, peer))
        return;
    if (may_await_resend(k, u, peer)) return;
    if (u->late_heartbeats[peer] == 0) u->late_step[peer] = k->found.step;
    if (++u->late_heartbeats[peer] > LATE_HEARTBEATS_MAX) replication_report_slow(k, o, peer, due);
}

/* A leader may have several timers, and one that is only a tick sends nothing. A timer counts only
 * after half a heartbeat interval without another one, because a follower may do its own work only at
 * its next tick. It must also come that long after the follower's last packet: a prompt leader may
 * reply from a short timer, as when it yields between the chunks of a snapshot. */
static bool is_heartbeat(struct catch_up *u, const struct cluster *c, node_id peer) {
    if (c->clock_us - u->contact_us[peer] < c->config.heartbeat_us / 2) return false;
    u->contact_us[peer] = c->clock_us;
    return true;
}

static void note_catch_up_packet(struct catch_up *u, const struct cluster *c, node_id peer) {
    const struct node_view *v = cluster_view(c, peer);
    const bool is_first = !node_set_has(u->replied, peer);
    if (is_first) u->due[peer] = u->late_heartbeats[peer] = 0;
    if (is_first || u->first[peer].term != u->term)
        u->first[peer] = (struct first_reply){v->term, v->last_term, v->last, c->clock_us};
    u->replied |= node_bit(peer);
    u->contact_us[peer] = c->clock_us;
}

void check_catch_up_step(struct checks *k, const struct observation *o) {
    const struct cluster *c = o->cluster;
    struct catch_up *u = &k->nodes[o->node].catch_up;
    if (!node_set_has(c->live_quorum, o->node)) return;
    if (u->term != o->after->term) u->replied = 0;
    u->term = o->after->term;
    if (o->step->source != 0) note_catch_up_packet(u, c, o->step->source);
    FOR_EACH_NODE (peer, u->replied)
        if (network_is_cut(&c->network, o->node, peer)) u->replied &= ~node_bit(peer);
    if (o->step->event != NODE_TIMEOUT) return;
    node_set peers = u->replied & c->live_quorum & node_members_all(shadow_acting(k, o->node));
    const struct node_effects *e = o->step->effects;
    for (uint32_t i = 0; i < e->packet_count; i++) {
        node_id peer = e->packets[i].target;
        if (node_set_has(peers, peer) && is_heartbeat(u, c, peer)) check_heartbeat(k, o, peer);
    }
}
