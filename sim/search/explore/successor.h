/* successor.h - generates the successors of states from the transition cache. */
#ifndef SUCCESSOR_H
#define SUCCESSOR_H

#include "transition_cache.h"

/* The range of a state's successors in a list of candidates (state_set.h). */
struct successor_list {
    uint32_t begin, count;
};
#define SUCCESSORS_UNKNOWN UINT32_MAX

/* `lists` belongs to the states from `first` on. Appends to `out` the successors of each state
 * whose `begin` is SUCCESSORS_UNKNOWN. That value remains after a cache miss. Safe for concurrent
 * callers. `out` records an allocation failure. */
void successors_look_up(const struct transition_cache *p, const struct state_set *set,
                        uint32_t first, uint32_t count, struct u32_list *out,
                        struct successor_list *lists);

/* Performs and caches the missing transitions of a state. Returns false if a check has fired or is
 * undecided, or if memory runs out. */
[[nodiscard]] bool successors_compute(struct transition_cache *p, const struct state *s);

/* Applies the outcome to the state, except for the delivered packet and the sleep set. Returns
 * false if memory runs out. */
[[nodiscard]] bool successor_apply(struct state_codec *codec, const struct step_result *o,
                                   struct state *to);

#endif
