/* explore_path.c - reconstructs a path. A state stores only its parent, so the transitions of the
 * parent are repeated until one leads to the state. */
#include <assert.h>

#include "explore.h"

/* True if the step of that node leads to the state `to`. `inbox` is the node's inbox after the
 * step. */
static bool leads_to(struct explorer *x, const struct state *from, uint32_t to, node_id id,
                     uint32_t inbox, const struct explore_step *step) {
    static uint32_t words[STEP_RESULT_SIZE_MAX];
    uint32_t candidate[1 + STATE_SIZE_MAX];
    struct step_result *o = (struct step_result *)(void *)words;
    struct state *state = candidate_state(candidate);
    (void)state_codec_perform(&x->cache.codec, from, id, step, o);
    if (o->scope == OUTCOME_NONE) return false;
    memcpy(state, from, x->states.state_size * sizeof candidate[0]);
    state->nodes[id - 1].inbox = inbox;
    if (step->is_duplicated) state->used += bound_units[BOUND_DUPLICATES];
    (void)successor_apply(&x->cache.codec, o, state);
    candidate_hash(&x->states, candidate);
    return state_set_find(&x->states, candidate) == to;
}

static bool find_own_transition(struct explorer *x, const struct state *from, uint32_t to,
                                node_id id, struct explore_step *step) {
    static struct transition transitions[TRANSITIONS_MAX];
    uint32_t count = state_codec_enabled(&x->cache.codec, from, id, transitions);
    for (uint32_t i = 0; i < count; i++) {
        *step = (struct explore_step){.transition = transitions[i]};
        if (leads_to(x, from, to, id, from->nodes[id - 1].inbox, step)) return true;
    }
    return false;
}

static bool find_delivery(struct explorer *x, const struct state *from, uint32_t to, node_id id,
                          struct explore_step *step) {
    struct inboxes *inboxes = &x->cache.codec.inboxes;
    uint32_t inbox = from->nodes[id - 1].inbox;
    const struct inbox_events *events = inbox_get_events(inboxes, inbox);
    for (uint32_t i = 0; i < 2 * events->count; i++) {
        bool is_duplicated = i % 2 != 0;
        *step = (struct explore_step){true, is_duplicated, .packet = events->items[i / 2].packet};
        if (leads_to(x, from, to, id, is_duplicated ? inbox : events->items[i / 2].rest, step))
            return true;
    }
    return false;
}

static bool find_step(struct explorer *x, const struct state *from, uint32_t to,
                      struct explore_step *step) {
    for (node_id id = 1; id <= x->cache.codec.nodes; id++)
        if (find_own_transition(x, from, to, id, step) || find_delivery(x, from, to, id, step))
            return true;
    return false;
}

uint32_t explore_path(struct explorer *x, uint32_t state, struct explore_step *steps) {
    const struct state_set *set = &x->states;
    uint32_t words[STATE_SIZE_MAX], count = 0;
    state_codec_invalidate(&x->cache.codec);
    for (uint32_t at = state; at != STATE_FIRST; at = state_get(set, at, words)->parent) count++;
    for (uint32_t i = count, to = state; i-- > 0;) {
        uint32_t parent = state_get(set, to, words)->parent;
        bool is_found = find_step(x, state_get(set, parent, words), to, &steps[i]);
        assert(is_found);
        to = parent;
    }
    return count;
}

struct transition explore_transition(const struct explorer *x, const struct explore_step *step) {
    const struct state_codec *s = &x->cache.codec;
    if (!step->is_delivery) return step->transition;
    struct transition transition = {.action.type = ACTION_DELIVER,
                                    .bound = step->is_duplicated ? BOUND_DUPLICATES : BOUND_COUNT};
    transition.action.slot = state_codec_find_packet(s, s->simulator->cluster, step->packet);
    assert(transition.action.slot != 0);
    return transition;
}
