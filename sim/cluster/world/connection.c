/* connection.c - keeps one EVENT_DISCONNECT in the queue for each node that has resets to learn of. */
#include "connection.h"

#include "schedule.h"

/* A node may answer each failure with another send, which would fail again for as long as the peer is
 * away. A send in the event of a reset is therefore never reported. */
void connection_send(struct cluster *c, node_id id, node_id peer) {
    c->processes[id].connected |= node_bit(peer);
    if (c->processes[peer].is_alive && !network_is_cut(&c->network, id, peer)) return;
    if (c->record.cause.event == HOSTED_DISCONNECTED) return;
    if (choice_take(c->choices, CHOICE_FAILED_SEND, choice_link(id, peer), 2) != 0)
        connection_reset(c, id, peer);
}

void connection_receive(struct cluster *c, node_id id, node_id peer) {
    c->processes[id].connected |= node_bit(peer);
}

void connection_reset(struct cluster *c, node_id id, node_id peer) {
    struct process *p = &c->processes[id];
    if (id == peer || !p->is_alive || !node_set_has(p->connected, peer)) return;
    if (p->resets == 0) {
        uint32_t range = c->config.latency_us_max - c->config.latency_us_min + 1;
        uint32_t latency = choice_take(c->choices, CHOICE_LATENCY, choice_link(peer, id), range);
        schedule_event(c, id, EVENT_DISCONNECT, c->config.latency_us_min + latency);
    }
    p->resets |= node_bit(peer);
}

void connection_reset_all(struct cluster *c, node_id peer) {
    FOR_EACH_NODE (id, cluster_ids(c)) connection_reset(c, id, peer);
}

void connection_forget(struct cluster *c, node_id id, node_id peer) {
    struct process *p = &c->processes[id];
    p->connected &= ~node_bit(peer);
    p->resets &= ~node_bit(peer);
    if (p->resets == 0) queue_remove(&c->queue, event_key(EVENT_DISCONNECT, id));
}
