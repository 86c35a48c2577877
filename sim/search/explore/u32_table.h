/* u32_table.h - growable tables of 32-bit words: a list, and a map with keys of several words.
 *
 * The threads of a pool may read a table while one thread adds to it. The writer waits for them to
 * finish before it reallocates the table. */
#ifndef U32_TABLE_H
#define U32_TABLE_H

#include <stddef.h>
#include <stdint.h>
#include <string.h>

struct thread_pool; /* thread_pool.h */

/* Hashes an even number of words. Keys are short, and XXH3 takes twice the instructions for them. A
 * multiplication mixes bits only upwards, so the halves are swapped before each one. */
static inline uint32_t u32_hash(const void *words, size_t count) {
    const uint64_t golden = 0x9e3779b97f4a7c15;
    uint64_t hash = 0;
    for (size_t i = 0; i < count; i += 2) {
        uint64_t pair;
        memcpy(&pair, (const uint32_t *)words + i, sizeof pair);
        hash = (hash ^ pair) * golden;
        hash = hash << 32 | hash >> 32;
    }
    return (uint32_t)(hash * golden >> 32);
}

/* Compares an even number of words, without a call. */
static inline bool u32_equal(const void *a, const void *b, size_t count) {
    for (size_t i = 0; i < count; i += 2)
        if (memcmp((const uint32_t *)a + i, (const uint32_t *)b + i, sizeof(uint64_t)) != 0)
            return false;
    return true;
}

/* Doubles an open-addressing hash table. A slot has the hash of its key in the upper 32 bits, and
 * is 0 if free. Returns false, and leaves the table unchanged, if memory runs out. */
[[nodiscard]] bool slots_double(uint64_t **slots, size_t *slot_count);

/* The acquire load ensures that a thread which sees a slot in use also sees its entry. */
static inline uint64_t slot_load(const uint64_t *slots, size_t slot_count, size_t position) {
    return __atomic_load_n(&slots[position & (slot_count - 1)], __ATOMIC_ACQUIRE);
}

/* Probes from `position`, which may be the hash itself, to the first slot that is free or has this
 * hash. */
static inline size_t slot_seek(const uint64_t *slots, size_t slot_count, size_t position,
                               uint32_t hash) {
    for (;; position++) {
        uint64_t slot = slot_load(slots, slot_count, position);
        if (slot == 0 || slot >> 32 == hash) return position & (slot_count - 1);
    }
}

struct u32_list {
    size_t count, capacity;
    uint32_t *items;
    struct thread_pool *readers; /* nullptr: there are none. */
    bool has_failed; /* There was no memory for some words, which are not in the list. */
};

void u32_list_grow(struct u32_list *l, size_t count);
static inline void u32_list_add(struct u32_list *l, const void *words, size_t count) {
    if (l->capacity - l->count < count) u32_list_grow(l, count);
    if (l->has_failed || count == 0) return; /* An empty list has no array yet. */
    memcpy(&l->items[l->count], words, count * sizeof l->items[0]);
    l->count += count;
}
/* Appends `count` words for the caller to fill. Returns nullptr if memory runs out. */
static inline uint32_t *u32_list_next(struct u32_list *l, size_t count) {
    if (l->capacity - l->count < count) u32_list_grow(l, count);
    if (l->has_failed) return nullptr;
    l->count += count;
    return &l->items[l->count - count];
}
void u32_list_free(struct u32_list *l);

struct u32_map {
    size_t key_size; /* An even number of words. */
    size_t count;
    struct u32_list entries; /* Each is a key, and then its value. */
    uint64_t *slots;         /* The hash of a key, then the position of its entry; 0: free. */
    size_t slot_count;
    bool has_failed; /* There was no memory for a key, which is not in the map. */
};

/* Returns false if memory runs out. */
[[nodiscard]] bool u32_map_begin(struct u32_map *m, size_t key_size);
void u32_map_free(struct u32_map *m);
size_t u32_map_memory(const struct u32_map *m); /* Bytes in use. */

/* Returns the value of the key, valid until another one is added, or nullptr. The caller repeats the
 * key size so that the compiler can specialise the code. */
static inline const uint32_t *u32_map_find(const struct u32_map *m, const void *key,
                                           size_t key_size) {
    uint32_t hash = u32_hash(key, key_size);
    for (size_t position = hash;; position++) {
        uint64_t slot = slot_load(m->slots, m->slot_count, position);
        if (slot == 0) return nullptr;
        const uint32_t *entry = &m->entries.items[(uint32_t)slot];
        if (slot >> 32 == hash && u32_equal(entry, key, key_size)) return entry + key_size;
    }
}

/* Looks up at most FIND_MAX contiguous keys at once, so that their cache misses overlap. */
constexpr int FIND_MAX = 128;
__attribute__((always_inline)) static inline void u32_map_find_all(const struct u32_map *m,
                                                                   const void *keys,
                                                                   size_t key_size, size_t count,
                                                                   const void **values) {
    const uint64_t *slots = m->slots;
    const uint32_t *words = keys, *entries = m->entries.items;
    size_t slot_count = m->slot_count;
    uint32_t hashes[FIND_MAX], positions[FIND_MAX];
    for (size_t i = 0; i < count; i++) {
        hashes[i] = u32_hash(&words[i * key_size], key_size);
        __builtin_prefetch(&slots[hashes[i] & (slot_count - 1)]);
    }
    for (size_t i = 0; i < count; i++) {
        /* A third of the keys are not in their first slot, which costs no branch here. */
        size_t position = hashes[i] + (slot_load(slots, slot_count, hashes[i]) >> 32 != hashes[i]);
        positions[i] = (uint32_t)slot_load(slots, slot_count,
                                           slot_seek(slots, slot_count, position, hashes[i]));
        __builtin_prefetch(&entries[positions[i]]);
        __builtin_prefetch(&entries[positions[i]] + 2 * key_size);
    }
    for (size_t i = 0; i < count; i++) {
        const uint32_t *key = &words[i * key_size], *entry = &entries[positions[i]];
        if (positions[i] == 0) values[i] = nullptr;
        else if (u32_equal(entry, key, key_size)) values[i] = entry + key_size;
        else values[i] = u32_map_find(m, key, key_size);
    }
}

/* REQUIRES: the map does not have the key. */
void u32_map_add(struct u32_map *m, const void *key, const void *value, size_t value_size);

#endif
