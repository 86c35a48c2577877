/* arena.h - bytes that grow at their end. Clearing keeps the memory, so that a run which needs no
 * more than the runs before it allocates nothing. */
#ifndef ARENA_H
#define ARENA_H

#include <stdlib.h>

#include "base/common/shortage.h"

constexpr int ARENA_ALIGNMENT = 8;
constexpr int ARENA_BYTES_MAX = 128 << 20;

struct arena {
    unsigned char *bytes;
    size_t size, capacity;
};

static inline size_t arena_aligned(size_t size) {
    return (size + ARENA_ALIGNMENT - 1) / ARENA_ALIGNMENT * ARENA_ALIGNMENT;
}

/* Adds room for `size` bytes, rounded up to the alignment, which may move all earlier bytes. nullptr:
 * the arena is full. */
static inline void *arena_add(struct arena *a, size_t size) {
    if (size > ARENA_BYTES_MAX - a->size) return nullptr;
    size_t end = a->size + arena_aligned(size);
    if (end > a->capacity || a->bytes == nullptr) {
        size_t capacity = a->capacity == 0 ? 4096 : a->capacity;
        while (capacity < end) capacity *= 2;
        a->bytes = shortage_realloc(a->bytes, capacity, "store the data of a simulated event");
        a->capacity = capacity;
    }
    void *room = a->bytes + a->size;
    a->size = end;
    return room;
}

#endif
