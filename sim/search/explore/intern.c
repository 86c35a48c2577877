/* intern.c - an open-addressing hash table over one array of bytes. */
#include "intern.h"

#include <stdlib.h>
#include <string.h>

#include "base/common/hash.h"
#include "base/os/large_memory.h"
#include "u32_table.h"

constexpr int INTERN_CAPACITY_FIRST = 1024;
constexpr int STRING_SIZE_GUESS = 64;

/* ---- memory ---- */

static bool grow_numbers(struct intern_table *s, size_t capacity) {
    uint64_t *offsets = realloc(s->offsets, (capacity + 1) * sizeof offsets[0]);
    if (offsets == nullptr) return false;
    s->offsets = offsets;
    s->capacity = capacity;
    return true;
}

static bool grow_bytes(struct intern_table *s, size_t capacity) {
    unsigned char *bytes = realloc(s->bytes, capacity);
    if (bytes == nullptr) return false;
    s->bytes = bytes;
    s->byte_capacity = capacity;
    return true;
}

bool intern_begin(struct intern_table *s) {
    *s = (struct intern_table){.slot_count = 2 * INTERN_CAPACITY_FIRST};
    s->slots = large_memory_new(s->slot_count * sizeof s->slots[0]);
    bool has_memory = s->slots != nullptr && grow_numbers(s, INTERN_CAPACITY_FIRST) &&
                      grow_bytes(s, (size_t)INTERN_CAPACITY_FIRST * STRING_SIZE_GUESS);
    if (has_memory) s->offsets[0] = 0;
    else intern_free(s);
    return has_memory;
}

void intern_free(struct intern_table *s) {
    free(s->offsets);
    free(s->bytes);
    large_memory_free(s->slots, s->slot_count * sizeof s->slots[0]);
    *s = (struct intern_table){0};
}

size_t intern_memory(const struct intern_table *s) {
    return s->count * sizeof s->offsets[0] + s->offsets[s->count] +
           s->slot_count * sizeof s->slots[0];
}

/* ---- the table ---- */

/* The stored hash locates a string, and avoids most comparisons with others. */
static uint32_t hash_of(uint64_t slot) { return (uint32_t)(slot >> 32); }
static uint32_t number_in_slot(uint64_t slot) { return (uint32_t)slot - 1; }

/* Room for one more string, and at most half of the slots in use. */
static bool make_room(struct intern_table *s, size_t size) {
    size_t needed = s->offsets[s->count] + size;
    if (s->count == UINT32_MAX - 1) return false;
    if (s->count == s->capacity && !grow_numbers(s, 2 * s->capacity)) return false;
    if (needed > s->byte_capacity && !grow_bytes(s, 2 * needed)) return false;
    return 2 * (size_t)s->count < s->slot_count || slots_double(&s->slots, &s->slot_count);
}

static bool is_at(const struct intern_table *s, uint64_t slot, uint32_t hash, const void *bytes,
                  size_t size) {
    uint32_t number = number_in_slot(slot);
    return hash_of(slot) == hash && intern_size(s, number) == size &&
           memcmp(intern_at(s, number), bytes, size) == 0;
}

uint32_t intern_add(struct intern_table *s, const void *bytes, size_t size) {
    if (!make_room(s, size)) {
        s->has_failed = true;
        return 0;
    }
    uint32_t hash = (uint32_t)XXH3_64bits(bytes, size);
    size_t position = hash & (s->slot_count - 1);
    for (; s->slots[position] != 0; position = (position + 1) & (s->slot_count - 1))
        if (is_at(s, s->slots[position], hash, bytes, size))
            return number_in_slot(s->slots[position]);
    uint32_t number = s->count++;
    if (size > 0) memcpy(s->bytes + s->offsets[number], bytes, size);
    s->offsets[number + 1] = s->offsets[number] + size;
    s->slots[position] = (uint64_t)hash << 32 | s->count;
    return number;
}
