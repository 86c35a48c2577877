/* key_map.c - open addressing with linear probing, in a table that is at most half full. */
#include "key_map.h"

#include <assert.h>
#include <stdlib.h>

#include "base/common/hash.h"

/* Returns the slot of the key, or the empty one in which it belongs. */
static uint32_t *slot_of(const struct key_map *map, const struct map_key *key) {
    const struct map_key *keys = map->keys.items;
    uint32_t *slots = map->slots.items;
    const uint32_t mask = map->slots.count - 1;
    assert(map->keys.count < map->slots.count);
    uint32_t at = (uint32_t)XXH3_64bits(key, sizeof *key) & mask;
    while (slots[at] != 0 && memcmp(&keys[slots[at] - 1], key, sizeof *key) != 0)
        at = (at + 1) & mask;
    return &slots[at];
}

constexpr int SLOTS_MIN = 64;

static void grow(struct key_map *map) {
    const uint32_t count = map->slots.count == 0 ? SLOTS_MIN : 2 * map->slots.count;
    map->slots.count = 0;
    sparse_array_at(&map->slots, count - 1, sizeof(uint32_t));
    for (uint32_t i = 0; i < map->keys.count; i++)
        *slot_of(map, (const struct map_key *)map->keys.items + i) = i + 1;
}

void *key_map_find(const struct key_map *map, struct map_key key, size_t size) {
    const uint32_t slot = map->keys.count > 0 ? *slot_of(map, &key) : 0;
    return slot != 0 ? (char *)map->records.items + (slot - 1) * size : nullptr;
}

void *key_map_at(struct key_map *map, struct map_key key, size_t size) {
    if (2 * map->keys.count >= map->slots.count) grow(map);
    uint32_t *slot = slot_of(map, &key);
    if (*slot == 0) {
        *(struct map_key *)sparse_array_at(&map->keys, map->keys.count, sizeof key) = key;
        *slot = map->keys.count;
    }
    return sparse_array_at(&map->records, *slot - 1, size);
}

void key_map_clear(struct key_map *map) {
    map->keys.count = map->records.count = map->slots.count = 0;
}

void key_map_free(struct key_map *map) {
    free(map->keys.items);
    free(map->records.items);
    free(map->slots.items);
}
