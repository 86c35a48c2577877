/* state_set.h - the visited states, in the order of their discovery. States are compared in full,
 * so a hash collision cannot merge two.
 *
 * States are numbered from STATE_FIRST, and 0 means none. They are added as a list of candidates:
 *
 *     state_set_reserve       makes room for all candidates
 *     state_set_deduplicate   finds the new ones in one group of shards      several threads
 *     state_set_commit        numbers the new ones in the order of the list
 *
 * Equal states belong to the same shard, so the numbers do not depend on the threads. */
#ifndef STATE_SET_H
#define STATE_SET_H

#include <endian.h>

#include "raftsim/node.h"
#include "u32_table.h"

/* Parts and inboxes are numbers: see state_codec.h. */
constexpr int WORLD_MAX = (1 << 26) - 1;
struct state {
    uint32_t parent;      /* Its predecessor; 0 for the initial state. */
    uint32_t sleep_set;   /* Events that need not be explored: see sleep_set.h. */
    uint32_t used;        /* The bounded transitions used: see transition.h. */
    uint32_t touched : 6; /* For symmetry reduction: see state_codec.h. */
    uint32_t world : 26;
    struct state_node {
        uint32_t part, inbox;
    } nodes[]; /* By id, from 0. All states of a search have as many. */
};

/* Words. */
static inline size_t state_size(uint32_t nodes) {
    return (sizeof(struct state) + nodes * sizeof(struct state_node)) / sizeof(uint32_t);
}
constexpr int STATE_SIZE_MAX =
    (sizeof(struct state) + NODE_MAX * sizeof(struct state_node)) / sizeof(uint32_t);

/* The words from `used` on identify a state. Only they are hashed and compared. */
constexpr int STATE_CONTENT = offsetof(struct state, used) / sizeof(uint32_t);

/* A stored state is a row of bytes. It holds the words in reverse order, each with only as many
 * bytes as some state needs, because most numbers are small. The first two words keep all their
 * bytes, so that every word can be read and written with a 32-bit access inside the row. */
struct row_layout {
    size_t size;
    struct {
        uint32_t offset, mask;
    } words[STATE_SIZE_MAX];
};

/* The highest bits of a hash select its shard. One thread deduplicates one group of shards. Shards
 * and groups are aligned to prevent false sharing. */
constexpr int SHARD_BITS = 3;
constexpr int SHARD_COUNT = 1 << SHARD_BITS;
struct state_shard {
    /* Open addressing: the hash of a state, then its number; 0: free. */
    alignas(128) uint64_t *slots;
    size_t slot_count, count;
};
struct shard_group {
    /* The slots that new states have taken, in the order of their list: see state_set.c. */
    alignas(128) struct u32_list claims;
};

struct state_set {
    size_t count;
    size_t state_size;
    unsigned char *rows;
    size_t capacity; /* States for which there is room. */
    struct row_layout layout;
    struct state_shard shards[SHARD_COUNT];
    struct shard_group shard_groups[SHARD_COUNT];
    bool has_failed; /* Memory ran out, and no state of the last list was added. */
};
constexpr int STATE_FIRST = 1; /* The state that was added first. */

/* Returns false if memory runs out. */
[[nodiscard]] bool state_set_begin(struct state_set *s, uint32_t nodes);
void state_set_free(struct state_set *s);
size_t state_set_memory(const struct state_set *s); /* Bytes in use. */
/* The bytes by which the hash table may grow for a list of so many states. */
size_t state_set_growth(const struct state_set *s, size_t count);

/* A candidate is a hash followed by the words of a state. */
static inline struct state *candidate_state(uint32_t *candidate) { return (void *)(candidate + 1); }
static inline void candidate_hash(const struct state_set *s, uint32_t *candidate) {
    candidate[0] = u32_hash(candidate + 1 + STATE_CONTENT, s->state_size - STATE_CONTENT);
}
struct candidates {
    const uint32_t **items;
    size_t count;
};

/* Reserves room for that many more states, whose words are no greater than those of `most`. Until
 * that room is used up, other threads may read the existing states. */
void state_set_reserve(struct state_set *s, size_t count, const struct state *most);
/* Deduplicates one group of shards, numbered from 0. The number of groups is a power of two, and at
 * most SHARD_COUNT. */
void state_set_deduplicate(struct state_set *s, struct candidates list, uint32_t shard_group,
                           uint32_t shard_groups);
/* REQUIRES: every group has deduplicated this list. */
void state_set_commit(struct state_set *s, struct candidates list, uint32_t shard_groups);
/* Deduplicates and commits in this thread. */
void state_set_add(struct state_set *s, struct candidates list);

/* The number of an equal state; 0: there is none. */
uint32_t state_set_find(const struct state_set *s, const uint32_t *candidate);

constexpr int ROWS_AHEAD =
    1024; /* The prefetch distance in bytes. Rows are mostly used in order. */
static inline uint32_t row_word(const struct row_layout *l, const unsigned char *row, size_t i) {
    uint32_t word;
    memcpy(&word, row + l->words[i].offset, sizeof word);
    return le32toh(word) & l->words[i].mask;
}
/* Writes the words of the state, and returns it. */
static inline const struct state *state_get(const struct state_set *s, uint32_t number,
                                            uint32_t *words) {
    const unsigned char *row = &s->rows[(number - STATE_FIRST) * s->layout.size];
    __builtin_prefetch(row + ROWS_AHEAD);
    for (size_t i = 0; i < s->state_size; i += 2) {
        words[i] = row_word(&s->layout, row, i);
        words[i + 1] = row_word(&s->layout, row, i + 1);
    }
    return (const void *)words;
}

#endif
