/* connection.c - keeps one EVENT_DISCONNECT in the queue for each node that has resets to learn of. */
#include "connection.h"

#include "schedule.h"

static bool has_linux_tcp(const struct cluster *c, node_id id) {
    return c->config.tcp_model != TCP_SIMPLE && c->processes[id].has_tcp;
}

static bool hears_kernel(const struct cluster *c, node_id id, node_id peer) {
    return has_linux_tcp(c, id) && c->processes[peer].has_kernel &&
           !network_is_cut(&c->network, peer, id);
}

/* A node that dials again without a pause would use up the steps of the run. After a few attempts, it
 * therefore gets the refusal only for a retransmission. */
static void refuse(struct cluster *c, node_id id, node_id peer) {
    constexpr int REFUSALS_MAX = 4;
    struct process *p = &c->processes[id];
    if (c->record.cause.event != HOSTED_DISCONNECTED) p->refusals = 0;
    if (p->refusals == REFUSALS_MAX || node_set_has(p->resets, peer)) return;
    p->refusals++;
    connection_reset(c, id, peer);
}

/* A node may answer each failure with another send, which would fail again for as long as the peer is
 * away. A send in the event of a reset is therefore never reported. */
void connection_send(struct cluster *c, node_id id, node_id peer) {
    c->processes[id].connected |= node_bit(peer);
    if (c->processes[peer].is_alive && !network_is_cut(&c->network, id, peer)) return;
    if (hears_kernel(c, id, peer) && !network_is_cut(&c->network, id, peer)) {
        refuse(c, id, peer);
        return;
    }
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
        /* The end of a stream follows the bytes that are in flight. */
        if (hears_kernel(c, id, peer)) latency = range;
        schedule_event(c, id, EVENT_DISCONNECT, c->config.latency_us_min + latency);
    }
    p->resets |= node_bit(peer);
}

void connection_start(struct cluster *c, node_id peer) {
    FOR_EACH_NODE (id, cluster_ids(c))
        if (!has_linux_tcp(c, id)) connection_reset(c, id, peer);
}

void connection_crash(struct cluster *c, node_id peer, bool has_lost_writes) {
    const bool is_kill = c->config.tcp_model == TCP_LINUX && !has_lost_writes;
    if (c->config.tcp_model != TCP_SIMPLE)
        c->processes[peer].has_kernel = is_kill || record_is_exit(&c->record, peer) ||
                                        node_requires(c->impl, HOST_NO_POWER_LOSS);
    FOR_EACH_NODE (id, cluster_ids(c))
        if (!has_linux_tcp(c, id) || hears_kernel(c, id, peer)) connection_reset(c, id, peer);
        else c->has_silence = true;
}

/* A peer that is back may have new connections, which must not seem to end in order. */
enum host_tcp_fault_type connection_forget(struct cluster *c, node_id id, node_id peer) {
    struct process *p = &c->processes[id];
    p->connected &= ~node_bit(peer);
    p->resets &= ~node_bit(peer);
    if (p->resets == 0) queue_remove(&c->queue, event_key(EVENT_DISCONNECT, id));
    return hears_kernel(c, id, peer) ? HOST_TCP_CLOSE : HOST_TCP_RESET;
}
