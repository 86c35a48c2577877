/* network.c - packet slots, held packets, cut links. See transport.c for the loss of packets. */
#include "network.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/common/node_set.h"
#include "base/common/shortage.h"

static void __attribute__((cold)) free_large(struct network *n, struct packet *p) {
    free(n->large_bytes[p - n->packets]);
    n->large_size -= p->whole_size;
    p->whole_size = 0;
}

void network_clear(struct network *n) {
    for (uint32_t i = 1; i <= n->used && n->large_size > 0; i++)
        if (n->packets[i].whole_size > NODE_PACKET_MAX) free_large(n, &n->packets[i]);
    memset(n, 0, offsetof(struct network, packets));
}

void network_cut(struct network *n, node_set side, node_set other) {
    FOR_EACH_NODE (node, side) n->cut[node] |= other;
}

void network_join(struct network *n, node_id a, node_id b) {
    n->cut[a] &= ~node_bit(b);
    n->cut[b] &= ~node_bit(a);
}

void network_heal(struct network *n) { memset(n->cut, 0, sizeof n->cut); }

static uint32_t take_slot(struct network *n) {
    uint32_t slot = n->free_first;
    if (slot != 0) {
        n->free_first = n->packets[slot].next;
        return slot;
    }
    return n->used < NETWORK_PACKETS_MAX ? ++n->used : 0;
}

/* False: the large packets in flight take too much memory, and the slot is free again. */
static bool __attribute__((cold)) take_large(struct network *n, uint32_t slot, uint32_t size) {
    constexpr int LARGE_SIZE_MAX = 256 << 20;
    if (n->large_size + size <= LARGE_SIZE_MAX) {
        n->large_bytes[slot] = shortage_realloc(nullptr, size, "store a packet");
        n->large_size += size;
        return true;
    }
    n->large_bytes[slot] = nullptr;
    n->packets[slot].whole_size = 0;
    network_free(n, slot);
    return false;
}

uint32_t network_put(struct network *n, node_id source, node_id target, const void *bytes,
                     uint32_t size) {
    assert(size % 8 == 0);
    n->sent_count++;
    n->sent_size += size;
    uint32_t slot = take_slot(n);
    if (slot == 0 || (size > NODE_PACKET_MAX && !take_large(n, slot, size))) return 0;
    struct packet *p = &n->packets[slot];
    unsigned char *room = size <= NETWORK_SHORT_MAX ? n->short_bytes[slot]
                          : size <= NODE_PACKET_MAX ? n->long_bytes[slot]
                                                    : n->large_bytes[slot];
    uint32_t odd = size % 16; /* 0 or 8. Packets are short: one memcpy for all would be slower. */
    if (odd != 0) memcpy(room, bytes, 8);
    for (uint32_t i = odd; i < size; i += 16)
        memcpy(room + i, (const unsigned char *)bytes + i, 16);
    p->bytes = room;
    p->size = size < NODE_PACKET_MAX ? (uint16_t)size : NODE_PACKET_MAX;
    p->whole_size = size;
    p->source = source;
    p->target = target;
    p->is_copy = false;
    p->messages.count = 0;
    p->withheld = WITHHELD_NO;
    p->next = 0;
    p->after = 0;
    p->order = 0;
    p->is_late = false;
    p->led_term = p->answered_term = p->stamp = p->echo = p->sent_step = p->echo_step = 0;
    p->term_max = UINT64_MAX;
    return slot;
}

void packet_keep(const struct packet *p, struct kept_packet *out) {
    out->packet = *p;
    out->packet.bytes = memcpy(out->bytes, p->bytes, p->size);
}

void network_free(struct network *n, uint32_t slot) {
    assert(slot >= 1 && slot <= n->used);
    if (n->packets[slot].whole_size > NODE_PACKET_MAX) free_large(n, &n->packets[slot]);
    n->packets[slot].order = 0;
    n->packets[slot].next = n->free_first;
    n->free_first = slot;
}

void network_hold(struct network *n, uint32_t slot, uint64_t after_write) {
    struct packet *p = &n->packets[slot];
    p->after = after_write;
    p->next = 0;
    if (n->held_first[p->source] == 0) n->held_first[p->source] = slot;
    else n->packets[n->held_last[p->source]].next = slot;
    n->held_last[p->source] = slot;
    n->held_count[p->source]++;
}

uint32_t network_release(struct network *n, node_id source, uint64_t durable) {
    uint32_t slot = n->held_first[source];
    if (slot == 0 || n->packets[slot].after > durable) return 0;
    n->held_first[source] = n->packets[slot].next;
    n->held_count[source]--;
    return slot;
}

uint32_t network_forget(struct network *n, node_id source) {
    uint32_t count = 0;
    while (n->held_first[source] != 0) {
        network_free(n, network_release(n, source, UINT64_MAX));
        count++;
    }
    return count;
}

/* ---- packets in flight ---- */

/* A bit in the low part of `order`: the copies of an action are its youngest packets. */
static const uint64_t COPY = 1u << 31;

uint32_t network_copy(struct network *n, uint32_t slot) {
    const struct packet *p = &n->packets[slot];
    assert(p->order != 0);
    uint32_t copy = network_put(n, p->source, p->target, p->bytes, p->whole_size);
    if (copy == 0) return 0;
    n->packets[copy].has_promise = p->has_promise;
    n->packets[copy].promise = p->promise;
    n->packets[copy].led_term = p->led_term;
    n->packets[copy].answered_term = p->answered_term;
    n->packets[copy].stamp = p->stamp;
    n->packets[copy].echo = p->echo;
    n->packets[copy].term_max = p->term_max;
    n->packets[copy].sent_step = p->sent_step;
    n->packets[copy].echo_step = p->echo_step;
    n->packets[copy].is_of_timer = p->is_of_timer;
    n->packets[copy].is_segment = p->is_segment;
    n->packets[copy].messages = p->messages;
    n->packets[copy].is_copy = true;
    network_fly(n, copy);
    n->packets[copy].order |= COPY;
    return copy;
}

static bool is_on_link(const struct packet *p, node_id source, node_id target) {
    return p->order != 0 && p->source == source && p->target == target;
}

uint32_t network_age(const struct network *n, uint32_t slot) {
    const struct packet *p = &n->packets[slot];
    uint32_t age = 1;
    for (uint32_t i = 1; i <= n->used; i++)
        if (is_on_link(&n->packets[i], p->source, p->target) && n->packets[i].order < p->order)
            age++;
    return age;
}

uint32_t network_find(const struct network *n, node_id source, node_id target, uint32_t age) {
    for (uint32_t i = 1; i <= n->used; i++)
        if (is_on_link(&n->packets[i], source, target) && network_age(n, i) == age) return i;
    return 0;
}

uint32_t network_after(const struct network *n, uint64_t order) {
    uint64_t least = UINT64_MAX;
    uint32_t found = 0;
    for (uint32_t i = 1; i <= n->used; i++) {
        if (n->packets[i].order <= order || n->packets[i].order >= least) continue;
        least = n->packets[i].order;
        found = i;
    }
    return found;
}

void network_drop_all(struct network *n) {
    for (uint32_t i = 1; i <= n->used; i++)
        if (n->packets[i].order != 0) network_free(n, i);
}
