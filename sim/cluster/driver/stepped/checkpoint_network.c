/* checkpoint_network.c - packets and cut links as bytes. */
#include "checkpoint_network.h"

#include <string.h>

#include "cluster/world/transport.h"

/* ---- the order of the packets in flight ---- */

/* Packets are compared by link first. Slots and `order` alone would show in which order packets of
 * different links left, and no later event depends on that. */
static bool is_before(const struct packet *a, const struct packet *b) {
    if (a->source != b->source) return a->source < b->source;
    if (a->target != b->target) return a->target < b->target;
    return a->order < b->order;
}

/* Shell's sort (1959) is short, needs no memory, and is fast enough for some 2,000 packets. */
static void sort_slots(const struct network *n, uint16_t *slots, uint32_t count) {
    static const uint32_t gaps[] = {701, 301, 132, 57, 23, 10, 4, 1};
    for (size_t g = 0; g < sizeof gaps / sizeof gaps[0]; g++)
        for (uint32_t i = gaps[g]; i < count; i++) {
            uint16_t slot = slots[i];
            uint32_t j = i;
            for (; j >= gaps[g]; j -= gaps[g]) {
                if (!is_before(&n->packets[slot], &n->packets[slots[j - gaps[g]]])) break;
                slots[j] = slots[j - gaps[g]];
            }
            slots[j] = slot;
        }
}

static void find_order(const struct network *n, struct packet_order *order) {
    order->count = 0;
    for (uint32_t slot = 1; slot <= n->used; slot++)
        if (n->packets[slot].order != 0) order->slots[++order->count] = (uint16_t)slot;
    sort_slots(n, order->slots + 1, order->count);
    for (uint32_t i = 1; i <= order->count; i++) order->places[order->slots[i]] = (uint16_t)i;
}

/* ---- a packet ---- */

/* Random faults look for the packets of former leaders (moment.c). A manual cluster has no such
 * faults, and the model checker must not tell its states apart by those fields. */
static void save_packet(const struct cluster *c, const struct packet *p, struct bytes_writer *w) {
    bytes_put(w, p->target);
    bytes_put(w, p->size / 8u);
    for (uint32_t i = 0; i < p->size; i += 8) {
        uint64_t word;
        memcpy(&word, p->bytes + i, sizeof word);
        bytes_put(w, word);
    }
    if (c->is_manual) return;
    bytes_put(w, p->led_term);
    bytes_put(w, p->answered_term);
    bytes_put(w, p->is_copy);
}

static bool is_node(const struct cluster *c, uint64_t id) {
    return id >= 1 && id <= cluster_count(c);
}

/* Returns the slot of the packet; 0: the reader has failed. The promise is not in the bytes: the
 * implementation states it again. */
static uint32_t load_packet(struct cluster *c, uint64_t source, struct bytes_reader *r) {
    uint64_t words[NODE_PACKET_MAX / 8];
    uint64_t target = bytes_get(r, NODE_MAX), count = bytes_get(r, NODE_PACKET_MAX / 8);
    for (uint64_t i = 0; i < count; i++) words[i] = bytes_get(r, UINT64_MAX);
    if (r->has_failed || count == 0 || !is_node(c, source) || !is_node(c, target) ||
        source == target)
        return (uint32_t)bytes_fail(r);
    uint32_t slot =
        network_put(&c->network, (node_id)source, (node_id)target, words, (uint16_t)(count * 8));
    if (slot == 0) return (uint32_t)bytes_fail(r);
    struct packet *p = network_packet(&c->network, slot);
    if (!c->is_manual) {
        p->led_term = bytes_get(r, UINT64_MAX);
        p->answered_term = bytes_get(r, UINT64_MAX);
        p->is_copy = bytes_get(r, 1) != 0;
    }
    struct contract_breach breach;
    p->has_promise = c->impl->promise(p->bytes, p->size, &p->promise);
    if (p->has_promise && !transport_is_valid_promise(c, &p->promise, &breach)) bytes_fail(r);
    return slot;
}

/* ---- packets in flight ---- */

void network_save_flying(const struct cluster *c, struct packet_order *order,
                         struct bytes_writer *w) {
    const struct network *n = &c->network;
    find_order(n, order);
    bytes_put(w, order->count);
    for (uint32_t i = 1; i <= order->count; i++) {
        const struct packet *p = &n->packets[order->slots[i]];
        bytes_put(w, p->source);
        save_packet(c, p, w);
    }
}

/* The packets that are loaded count as having left in action 0, in the order of the bytes. */
void network_load_flying(struct cluster *c, struct packet_order *order, struct bytes_reader *r) {
    struct network *n = &c->network;
    order->count = 0;
    uint32_t count = (uint32_t)bytes_get(r, NETWORK_PACKETS_MAX);
    for (uint32_t i = 1; i <= count; i++) {
        uint32_t slot = load_packet(c, bytes_get(r, NODE_MAX), r);
        if (r->has_failed) return;
        network_fly(n, slot);
        order->slots[++order->count] = (uint16_t)slot;
        order->places[slot] = (uint16_t)i;
    }
}

/* ---- packets that are held back ---- */

void network_save_held(const struct cluster *c, node_id id, struct bytes_writer *w) {
    const struct network *n = &c->network;
    bytes_put(w, n->held_count[id]);
    uint32_t slot = n->held_first[id];
    for (uint32_t i = 0; i < n->held_count[id]; i++, slot = n->packets[slot].next) {
        bytes_put(w, n->packets[slot].after - c->processes[id].reported);
        save_packet(c, &n->packets[slot], w);
    }
}

void network_load_held(struct cluster *c, node_id id, struct bytes_reader *r) {
    uint64_t count = bytes_get(r, NETWORK_PACKETS_MAX);
    for (uint64_t i = 0; i < count; i++) {
        uint64_t after = bytes_get(r, UINT64_MAX);
        uint32_t slot = load_packet(c, id, r);
        if (r->has_failed) return;
        network_hold(&c->network, slot, after);
    }
}

/* ---- cut links ---- */

void network_save_cuts(const struct cluster *c, struct bytes_writer *w) {
    for (node_id id = 1; id <= cluster_count(c); id++)
        bytes_put(w, c->network.cut[id] & cluster_ids(c) & ~node_bit(id));
}

void network_load_cuts(struct cluster *c, struct bytes_reader *r) {
    for (node_id id = 1; id <= cluster_count(c); id++)
        c->network.cut[id] = bytes_get(r, UINT64_MAX);
}
