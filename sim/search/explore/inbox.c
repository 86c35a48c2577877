/* inbox.c - sorted lists of packets, with memoised insertion and removal. Word 0 of a list is the node's
 * id, so the packet at `position` is word 1 + position. Events number the distinct packets from 1. */
#include "inbox.h"

#include <assert.h>

#include "cluster/world/network.h"

/* ---- memory ---- */

bool inboxes_begin(struct inboxes *b, uint32_t nodes) {
    if (!intern_begin(&b->lists) || !u32_map_begin(&b->insertions, INSERTION_KEY_SIZE))
        return false;
    for (uint32_t id = 1; id <= nodes; id++) intern_add(&b->lists, &id, sizeof id);
    return !inboxes_have_failed(b);
}

void inboxes_free(struct inboxes *b) {
    intern_free(&b->lists);
    u32_map_free(&b->insertions);
    u32_list_free(&b->events);
    u32_list_free(&b->positions);
}

size_t inboxes_memory(const struct inboxes *b) {
    return intern_memory(&b->lists) + u32_map_memory(&b->insertions) +
           (b->events.count + b->positions.count) * sizeof(uint32_t);
}

bool inboxes_have_failed(const struct inboxes *b) {
    return b->lists.has_failed || b->insertions.has_failed || b->events.has_failed ||
           b->positions.has_failed;
}

/* ---- packets ---- */

uint32_t inbox_next(const struct inboxes *b, uint32_t inbox, uint32_t position) {
    uint32_t next = position + 1, size = inbox_size(b, inbox);
    while (next < size && inbox_packet(b, inbox, next) == inbox_packet(b, inbox, position)) next++;
    return next;
}

const struct inbox_insertion *inbox_add(struct inboxes *b, uint32_t inbox, uint32_t packet) {
    const struct insertion_key key = {inbox, packet};
    const struct inbox_insertion *known =
        (const void *)u32_map_find(&b->insertions, &key, INSERTION_KEY_SIZE);
    if (known != nullptr) return known;
    uint32_t list[1 + NETWORK_PACKETS_MAX], size = inbox_size(b, inbox), position = 0;
    struct inbox_insertion insertion = {.event = 1};
    assert(size < NETWORK_PACKETS_MAX);
    for (; position < size && inbox_packet(b, inbox, position) < packet; insertion.event++)
        position = inbox_next(b, inbox, position);
    if (position < size && inbox_packet(b, inbox, position) == packet) insertion.event = 0;
    const uint32_t *old = intern_at(&b->lists, inbox);
    memcpy(list, old, (1 + position) * sizeof list[0]);
    list[1 + position] = packet;
    memcpy(&list[2 + position], &old[1 + position], (size - position) * sizeof list[0]);
    insertion.inbox = intern_add(&b->lists, list, (2 + size) * sizeof list[0]);
    u32_map_add(&b->insertions, &key, &insertion, sizeof insertion / sizeof(uint32_t));
    return inboxes_have_failed(b)
               ? nullptr
               : (const void *)u32_map_find(&b->insertions, &key, INSERTION_KEY_SIZE);
}

static uint32_t inbox_remove(struct inboxes *b, uint32_t inbox, uint32_t position) {
    uint32_t list[1 + NETWORK_PACKETS_MAX], size = inbox_size(b, inbox);
    const uint32_t *old = intern_at(&b->lists, inbox);
    memcpy(list, old, (1 + position) * sizeof list[0]);
    memcpy(&list[1 + position], &old[2 + position], (size - 1 - position) * sizeof list[0]);
    return intern_add(&b->lists, list, size * sizeof list[0]);
}

const struct inbox_events *inbox_get_events(struct inboxes *b, uint32_t inbox) {
    const struct inbox_events *known = inbox_find_events(b, inbox);
    if (known != nullptr) return known;
    size_t position = b->events.count;
    uint32_t count = 0;
    u32_list_next(&b->events, 1);
    for (uint32_t i = 0; i < inbox_size(b, inbox); i = inbox_next(b, inbox, i), count++) {
        struct inbox_event event = {.packet = inbox_packet(b, inbox, i)};
        event.rest = inbox_remove(b, inbox, i);
        u32_list_add(&b->events, &event, sizeof event / sizeof count);
    }
    u32_list_next(&b->positions, b->lists.count - b->positions.count); /* New memory is 0. */
    b->events.has_failed |= position >= UINT32_MAX;
    if (inboxes_have_failed(b)) return nullptr;
    b->events.items[position] = count;
    __atomic_store_n(&b->positions.items[inbox], (uint32_t)position + 1, __ATOMIC_RELEASE);
    return inbox_find_events(b, inbox);
}
