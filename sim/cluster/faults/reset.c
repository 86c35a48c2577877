/* reset.c - resets or silences a connection between two nodes that both stay up. */
#include "fault.h"

#include "cluster/world/connection.h"
#include "cluster/world/perform.h"

void fault_drop_between(struct cluster *c, node_id a, node_id b) {
    for (uint32_t position = c->queue.count; position-- > 0;) {
        struct event event = queue_at(&c->queue, position);
        if (event_type(event) != EVENT_PACKET) continue;
        const struct packet *p = network_packet(&c->network, event.item);
        if ((node_bit(p->source) | node_bit(p->target)) != (node_bit(a) | node_bit(b))) continue;
        queue_take(&c->queue, position);
        cluster_cover(c, COVERAGE_LOSS);
        action_perform(c, &(struct action){.type = ACTION_DROP, .slot = event.item});
    }
}

/* A sender cannot know how much has arrived, and the other end may never notice the reset. */
void fault_reset(struct cluster *c, node_id id) {
    node_id peer = (node_id)(1 + choice_take(c->choices, CHOICE_RESET_PEER, id, cluster_count(c)));
    if (!node_set_has(c->processes[id].connected, peer)) return;
    uint16_t link = choice_link(id, peer);
    if (choice_take(c->choices, CHOICE_RESET_LOSS, link, 2) != 0) fault_drop_between(c, id, peer);
    connection_reset(c, id, peer);
    if (choice_take(c->choices, CHOICE_RESET_BOTH, link, 2) != 0) connection_reset(c, peer, id);
}

bool fault_silence(struct cluster *c, node_id id) {
    constexpr int CONNECTIONS_MAX = 4;
    constexpr int LENGTHS = 4;
    struct action a = {.type = ACTION_SILENCE, .node = id};
    a.source = (node_id)(1 + choice_take(c->choices, CHOICE_RESET_PEER, id, cluster_count(c)));
    if (!cluster_listens(c, id) || !node_set_has(c->processes[id].connected, a.source))
        return false;
    const uint16_t link = choice_link(id, a.source);
    const uint32_t length = choice_take(c->choices, CHOICE_SILENCE_TIME, link, 1 + LENGTHS);
    a.nth = 1 + choice_take(c->choices, CHOICE_SILENCE_NTH, link, CONNECTIONS_MAX);
    a.u.silence_us = length == 0 ? 0 : (uint64_t)c->config.election_us_min << (length - 1);
    if (action_perform(c, &a) == ACTION_OK) cluster_cover(c, COVERAGE_SILENCE);
    return true;
}
