/* sparse_array.h - an array whose elements are 0 until they are written. Clearing keeps the memory, so
 * that a run which needs no more than the runs before it allocates nothing. */
#ifndef SPARSE_ARRAY_H
#define SPARSE_ARRAY_H

#include <stdint.h>
#include <string.h>

#include "shortage.h"

struct sparse_array {
    void *items;
    uint32_t count, capacity; /* Setting the count to 0 clears the array. */
};

/* Returns an element of `size` bytes. If it is a new one, the others may move. */
static inline void *sparse_array_at(struct sparse_array *a, uint32_t index, size_t size) {
    if (index >= a->capacity) {
        a->capacity = 2 * index + 64;
        a->items = shortage_realloc(a->items, a->capacity * size, "store the history of a run");
    }
    char *bytes = a->items;
    if (index >= a->count) {
        memset(bytes + a->count * size, 0, (index + 1 - a->count) * size);
        a->count = index + 1;
    }
    return bytes + index * size;
}

#endif
