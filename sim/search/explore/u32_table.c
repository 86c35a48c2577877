/* u32_table.c - a list that doubles, and linear probing with at most half of the slots in use. */
#include "u32_table.h"

#include "base/os/large_memory.h"
#include "base/os/thread_pool.h"

/* The free slot where something with that hash belongs. */
static uint64_t *free_slot(uint64_t *slots, size_t slot_count, uint32_t hash) {
    size_t position = hash & (slot_count - 1);
    while (slots[position] != 0) position = (position + 1) & (slot_count - 1);
    return &slots[position];
}

bool slots_double(uint64_t **slots, size_t *slot_count) {
    size_t count = 2 * *slot_count;
    uint64_t *doubled = large_memory_new(count * sizeof doubled[0]);
    if (doubled == nullptr) return false;
    for (size_t i = 0; i < *slot_count; i++) {
        uint64_t slot = (*slots)[i];
        if (slot != 0) *free_slot(doubled, count, (uint32_t)(slot >> 32)) = slot;
    }
    large_memory_free(*slots, *slot_count * sizeof doubled[0]);
    *slots = doubled;
    *slot_count = count;
    return true;
}

/* ---- the list ---- */

void u32_list_grow(struct u32_list *l, size_t count) {
    constexpr int CAPACITY_FIRST = 1024;
    if (l->readers != nullptr) thread_pool_finish(l->readers);
    size_t capacity = l->capacity > 0 ? l->capacity : CAPACITY_FIRST, size = sizeof l->items[0];
    while (capacity - l->count < count) capacity *= 2;
    uint32_t *items = l->items == nullptr
                          ? large_memory_new(capacity * size)
                          : large_memory_grow(l->items, l->capacity * size, capacity * size);
    if (items == nullptr) {
        l->has_failed = true;
        return;
    }
    l->items = items;
    l->capacity = capacity;
}

void u32_list_free(struct u32_list *l) {
    large_memory_free(l->items, l->capacity * sizeof l->items[0]);
    *l = (struct u32_list){0};
}

/* ---- the map ---- */

bool u32_map_begin(struct u32_map *m, size_t key_size) {
    constexpr int SLOTS_FIRST = 4096;
    static const uint32_t nothing = 0;
    *m = (struct u32_map){.key_size = key_size, .slot_count = SLOTS_FIRST};
    m->slots = large_memory_new(m->slot_count * sizeof m->slots[0]);
    u32_list_add(&m->entries, &nothing, 1); /* Place 0 means none. */
    return m->slots != nullptr && !m->entries.has_failed;
}

void u32_map_free(struct u32_map *m) {
    large_memory_free(m->slots, m->slot_count * sizeof m->slots[0]);
    u32_list_free(&m->entries);
    *m = (struct u32_map){0};
}

size_t u32_map_memory(const struct u32_map *m) {
    return m->slot_count * sizeof m->slots[0] + m->entries.count * sizeof m->entries.items[0];
}

/* At most half of the slots are in use. */
static bool has_free_slot(struct u32_map *m) {
    if (2 * m->count < m->slot_count) return true;
    if (m->entries.readers != nullptr) thread_pool_finish(m->entries.readers);
    return slots_double(&m->slots, &m->slot_count);
}

void u32_map_add(struct u32_map *m, const void *key, const void *value, size_t value_size) {
    uint32_t hash = u32_hash(key, m->key_size);
    size_t position = m->entries.count;
    u32_list_add(&m->entries, key, m->key_size);
    u32_list_add(&m->entries, value, value_size);
    m->has_failed |= !has_free_slot(m) || m->entries.has_failed || position > UINT32_MAX;
    if (m->has_failed) return;
    __atomic_store_n(free_slot(m->slots, m->slot_count, hash), (uint64_t)hash << 32 | position,
                     __ATOMIC_RELEASE);
    m->count++;
}
