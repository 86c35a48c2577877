/* link_quality.c - sets and restores the loss and the latency of links. */
#include "link_quality.h"

#include <assert.h>

void link_quality_set_loss(struct cluster *c, node_set sources, node_set targets,
                           uint32_t percent) {
    FOR_EACH_NODE (source, sources) {
        c->network.has_loss[source] |= targets & ~node_bit(source);
        FOR_EACH_NODE (target, targets) c->network.loss_percents[source][target] = (uint8_t)percent;
    }
}

void link_quality_set_latency(struct cluster *c, node_set sources, node_set targets,
                              struct latency_range latency) {
    FOR_EACH_NODE (source, sources) {
        c->network.has_latency[source] |= targets & ~node_bit(source);
        FOR_EACH_NODE (target, targets) c->network.latencies[source][target] = latency;
    }
}

/* A packet only moves towards the front of the queue, so the loop sees each event once, and the packets
 * keep their order. */
uint32_t link_quality_hasten(struct cluster *c, node_set sources, node_set targets) {
    const uint64_t due_us = c->clock_us + c->config.latency_us_max;
    uint32_t count = 0;
    for (uint32_t position = 0; position < c->queue.count; position++) {
        struct event event = queue_at(&c->queue, position);
        if (event_type(event) != EVENT_PACKET || event.due_us <= due_us) continue;
        const struct packet *p = &c->network.packets[event.item];
        if (!node_set_has(sources, p->source) || !node_set_has(targets, p->target)) continue;
        queue_take(&c->queue, position);
        event.due_us = due_us;
        const bool has_room = queue_push(&c->queue, event);
        assert(has_room);
        count++;
    }
    return count;
}

void link_quality_restore(struct cluster *c, node_set sources, node_set targets) {
    FOR_EACH_NODE (source, sources) {
        const node_set slow = c->network.has_latency[source] & targets;
        if (slow != 0) link_quality_hasten(c, node_bit(source), slow);
        c->network.has_latency[source] &= ~targets;
        c->network.has_loss[source] &= ~targets;
    }
}
