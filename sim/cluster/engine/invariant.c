/* invariant.c - the invariants of the world. */
#include "invariant.h"

#include <assert.h>

static uint32_t count_events(const struct cluster *c, enum event_type type, node_id id) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < c->queue.count; i++)
        count += queue_at(&c->queue, i).key == event_key(type, id);
    return count;
}

static void assert_node(const struct cluster *c, node_id id) {
    const struct process *p = &c->processes[id];
    uint32_t timers = count_events(c, EVENT_TIMER, id), syncs = count_events(c, EVENT_SYNC, id);
    if (p->is_alive) {
        assert(p->has_memory);
        assert(timers <= 1); /* 0: the node was paused for ever when its timer fired. */
        assert(syncs <= (p->is_syncing ? 1u : 0u));
        if (p->is_syncing) assert(c->disks[id].pending > 0);
        return;
    }
    assert(timers == 0);
    assert(syncs == 0);
    assert(count_events(c, EVENT_COMPACT, id) == 0);
    assert(count_events(c, EVENT_CONTINUE, id) == 0);
    assert(count_events(c, EVENT_DISCONNECT, id) == 0);
    assert(count_events(c, EVENT_SHUTDOWN, id) == 0);
    assert(c->network.held_count[id] == 0);
    assert(p->crash_before == 0);
    assert(c->disks[id].pending == 0);
}

static void assert_packets(const struct cluster *c) {
    uint32_t events = 0, in_flight = 0;
    for (uint32_t i = 0; i < c->queue.count; i++) {
        struct event event = queue_at(&c->queue, i);
        if (event_type(event) != EVENT_PACKET) continue;
        const struct packet *p = &c->network.packets[event.item];
        assert(p->order != 0);
        assert(p->target == event_node(event));
        events++;
    }
    for (uint32_t i = 1; i <= c->network.used; i++) in_flight += c->network.packets[i].order != 0;
    assert(events == in_flight);
}

void invariant_assert(const struct cluster *c) {
    for (node_id id = 1; id <= cluster_count(c); id++) assert_node(c, id);
    assert_packets(c);
}
