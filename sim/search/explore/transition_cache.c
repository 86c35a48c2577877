/* transition_cache.c - looks up queries, and performs the transitions that miss the cache. */
#include "transition_cache.h"

#include <assert.h>

/* ---- performing ---- */

/* Delivers the packet or, if that is 0, performs the transition at that position of the node's
 * list. Returns nullptr if a check has fired. */
static const struct step_result *perform(struct transition_cache *p, const struct state *s,
                                         node_id id, uint32_t packet, uint32_t position) {
    static struct transition transitions[TRANSITIONS_MAX];
    static uint32_t words[STEP_RESULT_SIZE_MAX];
    struct step_result *out = (struct step_result *)(void *)words;
    if (packet == 0) state_codec_enabled(&p->codec, s, id, transitions);
    if (packet != 0) p->step = (struct explore_step){true, .packet = packet};
    else p->step = (struct explore_step){.transition = transitions[position]};
    return state_codec_perform(&p->codec, s, id, &p->step, out) ? out : nullptr;
}

/* ---- transitions that depend on other nodes ---- */

/* A dependent outcome stores its number in `world`. Its words are the packet and the position of
 * the transition. */
constexpr int DEPENDENT_SIZE = STEP_RESULT_SIZE_MIN + 2;
static struct step_result *dependent_outcome(struct transition_cache *p, node_id id,
                                             uint32_t packet, uint32_t position,
                                             uint32_t words[DEPENDENT_SIZE]) {
    struct step_result *dependent = (struct step_result *)(void *)words;
    bool is_wide = p->codec.reach == REACH_PARTS;
    *dependent = (struct step_result){.scope = is_wide ? OUTCOME_BY_PARTS : OUTCOME_BY_PROJECTIONS,
                                      .node = id,
                                      .sent_count = 2,
                                      .world = ++p->dependent_count};
    dependent->words[0] = packet;
    dependent->words[1] = position;
    return dependent;
}

const struct step_result *transition_cache_find_dependent(const struct transition_cache *p,
                                                          const struct state *s,
                                                          const struct step_result *dependent) {
    uint32_t key[DEPENDENT_KEY_MAX];
    transition_cache_dependent_key(p, s, dependent, key);
    return (const void *)u32_map_find(&p->dependent, key, p->dependent.key_size);
}

/* Some transitions read more than projections only in some states. */
static void store_dependent(struct transition_cache *p, const struct state *s,
                            const struct step_result *dependent, const struct step_result *o) {
    uint32_t words[DEPENDENT_SIZE], key[DEPENDENT_KEY_MAX];
    transition_cache_dependent_key(p, s, dependent, key);
    if (dependent->scope == OUTCOME_BY_PROJECTIONS && p->codec.reach == REACH_PARTS) {
        dependent =
            dependent_outcome(p, dependent->node, dependent->words[0], dependent->words[1], words);
        store_dependent(p, s, dependent, o);
        o = dependent;
    }
    u32_map_add(&p->dependent, key, o, step_result_size(o, p->codec.nodes));
}

const struct step_result *transition_cache_resolve(struct transition_cache *p,
                                                   const struct state *s,
                                                   const struct step_result *dependent) {
    const struct step_result *o = transition_cache_find_dependent(p, s, dependent);
    if (o != nullptr) return outcome_is_dependent(o) ? transition_cache_resolve(p, s, o) : o;
    o = perform(p, s, dependent->node, dependent->words[0], dependent->words[1]);
    if (o != nullptr) store_dependent(p, s, dependent, o);
    return o;
}

/* ---- queries ---- */

static_assert(TRANSITIONS_MAX <= UINT16_MAX, "struct outcomes has room");

static bool compute_outcomes(struct transition_cache *p, const struct state *s, node_id id,
                             const struct query *q) {
    static struct transition transitions[TRANSITIONS_MAX];
    struct u32_list *value = &p->value;
    uint32_t packet = q->node == 0 ? q->detail : 0;
    uint32_t count = packet != 0 ? 1 : state_codec_enabled(&p->codec, s, id, transitions);
    struct outcomes answer = {.is_local = true};
    value->count = 0;
    if (u32_list_next(value, sizeof answer / sizeof(uint32_t)) == nullptr) return false;
    for (uint32_t i = 0; i < count; i++) {
        uint32_t words[DEPENDENT_SIZE];
        const struct step_result *o = perform(p, s, id, packet, i);
        if (o == nullptr) return false;
        if (p->codec.reach != REACH_NODE) {
            const struct step_result *dependent = dependent_outcome(p, id, packet, i, words);
            store_dependent(p, s, dependent, o);
            o = dependent;
        }
        if (o->scope == OUTCOME_NONE) continue;
        answer.count++;
        answer.is_local &= o->scope == OUTCOME_LOCAL;
        u32_list_add(value, o, step_result_size(o, p->codec.nodes));
    }
    memcpy(value->items, &answer, sizeof answer);
    u32_map_add(&p->known, q, value->items, value->count);
    return !transition_cache_has_failed(p);
}

const struct outcomes *transition_cache_get(struct transition_cache *p, const struct state *s,
                                            node_id id, uint32_t packet) {
    struct query q = packet != 0 ? query_of_packet(s, id, packet) : query_of_node(s, id);
    const uint32_t *known = u32_map_find(&p->known, &q, QUERY_SIZE);
    if (known == nullptr && compute_outcomes(p, s, id, &q))
        known = u32_map_find(&p->known, &q, QUERY_SIZE);
    return (const void *)known;
}

/* ---- memory ---- */

bool transition_cache_begin(struct transition_cache *p, struct simulator *simulator,
                            const struct bounds *bounds, bool is_symmetric, struct state *out) {
    return state_codec_begin(&p->codec, simulator, bounds, is_symmetric, out) &&
           u32_map_begin(&p->known, QUERY_SIZE) &&
           u32_map_begin(&p->dependent, (2 + p->codec.nodes) & ~1u);
}

void transition_cache_free(struct transition_cache *p) {
    state_codec_free(&p->codec);
    u32_map_free(&p->known);
    u32_map_free(&p->dependent);
    u32_list_free(&p->value);
}

void transition_cache_share(struct transition_cache *p, struct thread_pool *readers) {
    struct inboxes *inboxes = &p->codec.inboxes;
    p->known.entries.readers = p->dependent.entries.readers = p->codec.part_infos.readers = readers;
    inboxes->insertions.entries.readers = inboxes->events.readers = inboxes->positions.readers =
        readers;
}

size_t transition_cache_memory(const struct transition_cache *p) {
    return state_codec_memory(&p->codec) + u32_map_memory(&p->known) +
           u32_map_memory(&p->dependent);
}

bool transition_cache_has_failed(const struct transition_cache *p) {
    return state_codec_has_failed(&p->codec) || p->known.has_failed || p->dependent.has_failed ||
           p->value.has_failed;
}
