/* state_set.c - open-addressing hash tables over one array of rows, one row for each state.
 *
 * During deduplication, a new state claims a slot with the number that it would get if all
 * candidates were new. With 100 states in the set, the slot of the fifth candidate says 105, and a
 * later candidate with the same hash is compared with that element of the list. If two of the four
 * before it were new, the commit writes row 103 and corrects the slot. */
#include "state_set.h"

#include <assert.h>

#include "base/os/large_memory.h"

/* ---- rows ---- */

static unsigned char *row_at(const struct state_set *s, size_t number) {
    return &s->rows[(number - STATE_FIRST) * s->layout.size];
}

/* Each word is written with 32 bits, and the next one overwrites its unused bytes. */
static void write_row(const struct row_layout *l, const uint32_t *state, size_t size,
                      unsigned char *row) {
    for (size_t i = size; i > 0; i -= 2) {
        const uint32_t pair[2] = {htole32(state[i - 2]), htole32(state[i - 1])};
        memcpy(row + l->words[i - 1].offset, &pair[1], sizeof pair[1]);
        memcpy(row + l->words[i - 2].offset, &pair[0], sizeof pair[0]);
    }
}

static bool row_equals(const struct state_set *s, size_t number, const uint32_t *state) {
    const unsigned char *row = row_at(s, number);
    for (size_t i = STATE_CONTENT; i < s->state_size; i++)
        if (row_word(&s->layout, row, i) != state[i]) return false;
    return true;
}

/* Each word gets the bytes that it has, or that `most` needs. */
static void widen_layout(struct row_layout *l, const uint32_t *most, size_t size) {
    l->size = 0;
    for (size_t i = size; i-- > 0;) {
        uint32_t needed = i < STATE_CONTENT ? UINT32_MAX : most[i] | l->words[i].mask;
        l->words[i].offset = (uint32_t)l->size;
        for (l->words[i].mask = 0; l->words[i].mask < needed; l->size++)
            l->words[i].mask = l->words[i].mask << 8 | UINT8_MAX;
    }
}

/* ---- memory ---- */

bool state_set_begin(struct state_set *s, uint32_t nodes) {
    constexpr int SET_CAPACITY_FIRST = 1 << 10;
    constexpr int SLOTS_FIRST = 1 << 9;
    static const uint32_t zeros[STATE_SIZE_MAX];
    *s = (struct state_set){.state_size = state_size(nodes), .capacity = SET_CAPACITY_FIRST};
    widen_layout(&s->layout, zeros, s->state_size);
    s->rows = large_memory_new(s->capacity * s->layout.size);
    s->has_failed = s->rows == nullptr;
    for (struct state_shard *shard = s->shards; shard < s->shards + SHARD_COUNT; shard++) {
        shard->slot_count = SLOTS_FIRST;
        shard->slots = large_memory_new(SLOTS_FIRST * sizeof shard->slots[0]);
        s->has_failed |= shard->slots == nullptr;
    }
    return !s->has_failed;
}

void state_set_free(struct state_set *s) {
    large_memory_free(s->rows, s->capacity * s->layout.size);
    for (size_t i = 0; i < SHARD_COUNT; i++) {
        large_memory_free(s->shards[i].slots, s->shards[i].slot_count * sizeof(uint64_t));
        u32_list_free(&s->shard_groups[i].claims);
    }
    *s = (struct state_set){0};
}

size_t state_set_memory(const struct state_set *s) {
    size_t slots = 0;
    for (size_t i = 0; i < SHARD_COUNT; i++) slots += s->shards[i].slot_count;
    return s->count * s->layout.size + slots * sizeof(uint64_t);
}

/* Three quarters of the slots may be in use. All of a list may belong to one shard. */
static bool shard_is_full(const struct state_shard *shard, size_t more) {
    return 4 * (shard->count + more) >= 3 * shard->slot_count;
}

/* A shard keeps its old slots while it doubles. */
size_t state_set_growth(const struct state_set *s, size_t count) {
    size_t slots = 0;
    for (size_t i = 0; i < SHARD_COUNT; i++)
        if (shard_is_full(&s->shards[i], count)) slots += 2 * s->shards[i].slot_count;
    return slots * sizeof(uint64_t);
}

/* Rows are widened from back to front, which is safe because none becomes shorter. */
void state_set_reserve(struct state_set *s, size_t count, const struct state *most) {
    struct row_layout wide = s->layout;
    size_t capacity = s->capacity;
    widen_layout(&wide, (const void *)most, s->state_size);
    while (s->count + count > capacity) capacity *= 2;
    s->has_failed |= s->count + count >= UINT32_MAX; /* A number has 32 bits. */
    if (s->has_failed || (capacity == s->capacity && wide.size == s->layout.size)) return;
    unsigned char *rows =
        large_memory_grow(s->rows, s->capacity * s->layout.size, capacity * wide.size);
    s->has_failed = rows == nullptr;
    if (s->has_failed) return;
    s->rows = rows;
    for (size_t i = wide.size != s->layout.size ? s->count : 0; i-- > 0;) {
        uint32_t words[STATE_SIZE_MAX];
        state_get(s, (uint32_t)(STATE_FIRST + i), words);
        write_row(&wide, words, s->state_size, &rows[i * wide.size]);
    }
    s->capacity = capacity;
    s->layout = wide;
}

/* ---- slots ---- */

static uint32_t shard_of(uint32_t hash) { return hash >> (32 - SHARD_BITS); }

/* The first slot from that position on that has the hash, or is free. */
static uint64_t *seek_slot(const struct state_set *s, uint32_t hash, size_t position) {
    const struct state_shard *shard = &s->shards[shard_of(hash)];
    return &shard->slots[slot_seek(shard->slots, shard->slot_count, position, hash)];
}

static inline bool slot_holds(const struct state_set *s, struct candidates list, uint64_t slot,
                              const uint32_t *candidate) {
    size_t number = (uint32_t)slot, end = STATE_FIRST + s->count, skip = 1 + STATE_CONTENT;
    if (number < end) return row_equals(s, number, candidate + 1);
    if (number - end >= list.count) return false; /* There was no memory for its list. */
    return u32_equal(list.items[number - end] + skip, candidate + skip, 1 + s->state_size - skip);
}

/* Probes from `slot` on. Returns the slot of the state, or the free slot where it belongs. */
static inline uint64_t *find_slot(const struct state_set *s, struct candidates list,
                                  const uint32_t *candidate, uint64_t *slot) {
    while (*slot != 0 && !slot_holds(s, list, *slot, candidate))
        slot = seek_slot(s, candidate[0],
                         (size_t)(slot - s->shards[shard_of(candidate[0])].slots) + 1);
    return slot;
}

uint32_t state_set_find(const struct state_set *s, const uint32_t *candidate) {
    uint64_t *slot = seek_slot(s, candidate[0], candidate[0]);
    return (uint32_t)*find_slot(s, (struct candidates){nullptr, 0}, candidate, slot);
}

/* ---- deduplication ---- */

/* A block of candidates passes each stage together, so that their cache misses overlap. */
constexpr int BLOCK_STATES = 512;
constexpr int AHEAD = 32;
struct claim {
    uint32_t hash, position; /* In the list of candidates. */
    uint64_t *slot;          /* nullptr: the state is not new. */
};
constexpr int CLAIM_SIZE = sizeof(struct claim) / sizeof(uint32_t);

/* Probing often continues into the next cache line. */
static void prefetch_slot(const struct state_set *s, uint32_t hash) {
    const struct state_shard *shard = &s->shards[shard_of(hash)];
    __builtin_prefetch(&shard->slots[hash & (shard->slot_count - 1)]);
    __builtin_prefetch(&shard->slots[(hash + 4) & (shard->slot_count - 1)]);
}

static void claim_slot(struct state_set *s, const struct claim *c) {
    *c->slot = (uint64_t)c->hash << 32 | (STATE_FIRST + s->count + c->position);
    s->shards[shard_of(c->hash)].count++;
}

/* A state whose hash is new takes its slot at once. The others are compared later, and nearly always
 * equal. */
static void deduplicate_block(struct state_set *s, struct candidates list, struct claim *block,
                              size_t count) {
    struct claim *collisions[BLOCK_STATES];
    size_t collision_count = 0;
    for (size_t i = 0; i < count && i < AHEAD; i++) prefetch_slot(s, block[i].hash);
    for (size_t i = 0; i < count; i++) {
        struct claim *c = &block[i];
        if (i + AHEAD < count) prefetch_slot(s, block[i + AHEAD].hash);
        c->slot = seek_slot(s, c->hash, c->hash);
        if (*c->slot == 0) {
            claim_slot(s, c);
            continue;
        }
        __builtin_prefetch(row_at(s, (uint32_t)*c->slot));
        collisions[collision_count++] = c;
    }
    for (size_t i = 0; i < collision_count; i++) {
        struct claim *c = collisions[i];
        c->slot = find_slot(s, list, list.items[c->position], c->slot);
        if (*c->slot == 0) claim_slot(s, c);
        else c->slot = nullptr;
    }
}

void state_set_deduplicate(struct state_set *s, struct candidates list, uint32_t shard_group,
                           uint32_t shard_groups) {
    static const struct claim end[AHEAD] = {{.position = UINT32_MAX}}; /* The commit looks ahead. */
    struct u32_list *claims = &s->shard_groups[shard_group].claims;
    if (s->has_failed) return;
    assert(s->count + list.count <= s->capacity);
    claims->count = 0;
    for (uint32_t i = shard_group; i < SHARD_COUNT; i += shard_groups)
        while (!claims->has_failed && shard_is_full(&s->shards[i], list.count))
            claims->has_failed = !slots_double(&s->shards[i].slots, &s->shards[i].slot_count);
    for (uint32_t position = 0; position < list.count && !claims->has_failed;) {
        struct claim block[BLOCK_STATES];
        size_t count = 0, new_count = 0;
        for (; position < list.count && count < BLOCK_STATES; position++) {
            block[count].hash = list.items[position][0];
            block[count].position = position;
            count += (shard_of(block[count].hash) & (shard_groups - 1)) == shard_group;
        }
        deduplicate_block(s, list, block, count);
        for (size_t i = 0; i < count; i++) {
            block[new_count] = block[i];
            new_count += block[i].slot != nullptr;
        }
        u32_list_add(claims, block, new_count * CLAIM_SIZE);
    }
    u32_list_add(claims, end, (size_t)AHEAD * CLAIM_SIZE);
}

/* ---- numbers ---- */

/* Merges the claims of all groups. Other threads read the set, so its fields change only once. */
void state_set_commit(struct state_set *s, struct candidates list, uint32_t shard_groups) {
    const struct claim *next[SHARD_COUNT];
    size_t number = STATE_FIRST + s->count;
    assert(shard_groups > 0);
    for (uint32_t i = 0; i < shard_groups; i++) {
        next[i] = (const void *)s->shard_groups[i].claims.items;
        s->has_failed |= s->shard_groups[i].claims.has_failed;
    }
    if (s->has_failed) return;
    for (;; number++) {
        uint32_t first = 0;
        for (uint32_t i = 1; i < shard_groups; i++)
            if (next[i]->position < next[first]->position) first = i;
        const struct claim *c = next[first]++;
        if (c->slot == nullptr) break;
        __builtin_prefetch(row_at(s, number) + ROWS_AHEAD);
        __builtin_prefetch(c[AHEAD].slot);
        *c->slot = (uint64_t)c->hash << 32 | number;
        write_row(&s->layout, list.items[c->position] + 1, s->state_size, row_at(s, number));
    }
    s->count = number - STATE_FIRST;
}

void state_set_add(struct state_set *s, struct candidates list) {
    state_set_deduplicate(s, list, 0, 1);
    state_set_commit(s, list, 1);
}
