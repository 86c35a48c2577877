/* transition_cache.h - memoises transitions, so that the real node performs each only once.
 *
 * The behaviour of a node depends only on its own state and the event. Most checks read only these
 * and the world (state_codec.h). A query is therefore a few words, and recurs in many states:
 *
 *     node part, world, event --> outcomes
 *
 * Some checks read other nodes, for example when a leader commits what a quorum has stored, and
 * they report that they did (enum check_reach). The cached outcome is then a numbered placeholder,
 * called dependent, which a second query resolves:
 *
 *     number, projections or parts of all nodes --> outcome */
#ifndef TRANSITION_CACHE_H
#define TRANSITION_CACHE_H

#include "state_codec.h"

struct transition_cache {
    struct state_codec codec;
    struct u32_map known, dependent; /* The results of the first and the second query. */
    uint32_t dependent_count;
    struct u32_list value;    /* Scratch space for the outcomes being computed. */
    struct explore_step step; /* The transition that was performed last. */
};

/* As state_codec_begin(). */
[[nodiscard]] bool transition_cache_begin(struct transition_cache *p, struct simulator *simulator,
                                          const struct bounds *bounds, bool is_symmetric,
                                          struct state *out);
void transition_cache_free(struct transition_cache *p);
size_t transition_cache_memory(const struct transition_cache *p);   /* Bytes. */
bool transition_cache_has_failed(const struct transition_cache *p); /* There was no memory. */

/* Allows the threads of this pool to read the cache while one thread adds to it. nullptr ends that. */
void transition_cache_share(struct transition_cache *p, struct thread_pool *readers);

/* A query is about the own transitions of a node, or about the delivery of a packet. */
struct query {
    uint32_t part, world;
    uint32_t node;   /* 0 for a delivery, whose packet implies the node. */
    uint32_t detail; /* The packet, or the bounded transitions used so far. */
};
constexpr int QUERY_SIZE = sizeof(struct query) / sizeof(uint32_t);
static inline struct query query_of_node(const struct state *s, uint32_t id) {
    return (struct query){s->nodes[id - 1].part, s->world, id, s->used};
}
static inline struct query query_of_packet(const struct state *s, uint32_t id, uint32_t packet) {
    return (struct query){s->nodes[id - 1].part, s->world, 0, packet};
}

/* The result of a query: its outcomes, stored contiguously. */
struct outcomes {
    uint16_t count; /* Self-loops have no outcome. */
    bool is_local;  /* Each of them is an OUTCOME_LOCAL. */
    uint32_t words[];
};

/* Returns the outcomes of the node's own transitions, or of the delivery of `packet` if that is not
 * 0, and performs them on a cache miss. The result is valid until the next call. Returns nullptr if a
 * check has fired or is undecided, or if memory runs out. */
const struct outcomes *transition_cache_get(struct transition_cache *p, const struct state *s,
                                            node_id id, uint32_t packet);

static inline bool outcome_is_dependent(const struct step_result *o) {
    return o->scope >= OUTCOME_BY_PROJECTIONS;
}
/* Writes the key of a dependent outcome in that state: its number, the projection or the part of
 * each node, and a 0 as padding to an even size. */
constexpr int DEPENDENT_KEY_MAX = 2 + NODE_MAX;
static inline void transition_cache_dependent_key(const struct transition_cache *p,
                                                  const struct state *s,
                                                  const struct step_result *dependent,
                                                  uint32_t *key) {
    bool by_parts = dependent->scope == OUTCOME_BY_PARTS;
    key[0] = dependent->world;
    key[p->dependent.key_size - 1] = 0;
    for (size_t i = 0, nodes = p->codec.nodes; i < nodes; i++)
        key[1 + i] =
            by_parts ? s->nodes[i].part : part_info(&p->codec, s->nodes[i].part)->projection;
}
/* Looks up a dependent outcome in that state, and returns nullptr on a miss. The result is dependent,
 * too, if the transition reads more than projections there. Safe for concurrent readers. */
const struct step_result *transition_cache_find_dependent(const struct transition_cache *p,
                                                          const struct state *s,
                                                          const struct step_result *dependent);
/* Resolves a dependent outcome fully, and performs it on a cache miss. Returns nullptr as
 * transition_cache_get() does. */
const struct step_result *transition_cache_resolve(struct transition_cache *p,
                                                   const struct state *s,
                                                   const struct step_result *dependent);

#endif
