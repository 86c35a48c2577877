/* inbox.h - the multiset of packets in flight to one node. Inboxes are interned, so equal inboxes
 * of a node have the same number.
 *
 * The events of a node are numbered, too. Event 0 stands for its own transitions, and each further
 * event is the delivery of one distinct packet. */
#ifndef INBOX_H
#define INBOX_H

#include "intern.h"
#include "raftsim/node.h"
#include "u32_table.h"

struct inboxes {
    struct intern_table lists; /* The id of the node, then its packets in ascending order. */
    struct u32_map insertions; /* Maps insertion_key to inbox_insertion. */
    struct u32_list events;    /* The struct inbox_events computed so far. */
    struct u32_list positions; /* By inbox, 1 + its position in `events`; 0: not computed. */
};

/* Creates an empty inbox for each node. Returns false if memory runs out. */
[[nodiscard]] bool inboxes_begin(struct inboxes *b, uint32_t nodes);
void inboxes_free(struct inboxes *b);
size_t inboxes_memory(const struct inboxes *b);    /* Bytes in use. */
bool inboxes_have_failed(const struct inboxes *b); /* No memory. */

static inline uint32_t inbox_empty(node_id id) { return id - 1u; }
static inline uint32_t inbox_size(const struct inboxes *b, uint32_t inbox) {
    return (uint32_t)(intern_size(&b->lists, inbox) / sizeof(uint32_t)) - 1;
}
static inline uint32_t inbox_packet(const struct inboxes *b, uint32_t inbox, uint32_t position) {
    return ((const uint32_t *)intern_at(&b->lists, inbox))[1 + position];
}
/* Returns the position of the next packet that differs from the one at `position`. */
uint32_t inbox_next(const struct inboxes *b, uint32_t inbox, uint32_t position);

/* The result of adding a packet to an inbox. */
struct inbox_insertion {
    uint32_t inbox;
    uint32_t event; /* The new event, which shifts later ones up; 0: none. */
};
struct insertion_key {
    uint32_t inbox, packet;
};
constexpr int INSERTION_KEY_SIZE = sizeof(struct insertion_key) / sizeof(uint32_t);
/* Adds a packet, and caches the result in `insertions`. The result is valid until the next call.
 * Returns nullptr if memory runs out. */
const struct inbox_insertion *inbox_add(struct inboxes *b, uint32_t inbox, uint32_t packet);

/* The deliveries of an inbox, from event 1 on. */
struct inbox_events {
    uint32_t count;
    struct inbox_event {
        uint32_t packet, rest; /* `rest` is the inbox without it. */
    } items[];
};
/* Computes and caches the events. The result is valid until the next call. Returns nullptr if memory
 * runs out. */
const struct inbox_events *inbox_get_events(struct inboxes *b, uint32_t inbox);
/* Returns nullptr if the events are not computed yet. Safe for concurrent readers. */
static inline const struct inbox_events *inbox_find_events(const struct inboxes *b,
                                                           uint32_t inbox) {
    if (inbox >= b->positions.capacity) return nullptr;
    uint32_t position = __atomic_load_n(&b->positions.items[inbox], __ATOMIC_ACQUIRE);
    return position != 0 ? (const void *)&b->events.items[position - 1] : nullptr;
}

#endif
