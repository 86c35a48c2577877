/* sleep_set.h - partial-order reduction with sleep sets: the events that a state need not explore.
 *
 * An event is local if it changes only its own node and no check has read other nodes. Local events
 * of different nodes commute. If state p explores a before b, then a is in the sleep set of p-b:
 *
 *     p --a--> p-a --b--> x
 *     p --b--> p-b --a--> x         redundant
 *
 * A self-loop, which is an event that changes nothing, also sleeps. An event stays in the sleep set
 * as long as only local events of other nodes happen. Its outcome was checked in the state where it
 * entered the set, and the query (transition_cache.h) would be the same.
 *
 * A proposal or a read wakes the own transitions of all nodes, because the next one gets another
 * number. Other bounded transitions can only disable transitions. */
#ifndef SLEEP_SET_H
#define SLEEP_SET_H

#include "state_codec.h"

/* A set of events is one word with the same number of bits for each node, the first node lowest.
 * Within a node, the bit follows the number of the event (inbox.h). Events beyond the last bit
 * never sleep. */
struct sleep_bits {
    uint32_t own_events;                             /* The events with the number 0. */
    uint32_t first[NODE_MAX + 1], all[NODE_MAX + 1]; /* By node. */
};

static inline void sleep_bits_begin(struct sleep_bits *b, uint32_t nodes) {
    uint32_t each = 31 / nodes;
    b->own_events = 0;
    for (uint32_t id = 1; id <= nodes; id++) {
        b->own_events |= b->first[id] = (uint32_t)(each > 0) << (id - 1) * each;
        b->all[id] = ((1u << each) - 1) * b->first[id];
    }
}

/* The bit of the node's next event. */
static inline uint32_t sleep_next(const struct sleep_bits *b, uint32_t id, uint32_t bit) {
    return bit << 1 & b->all[id];
}

/* The sleep set after a transition. `self_loops` includes the sleep set before it. */
static inline uint32_t sleep_after(const struct sleep_bits *b, const struct step_result *o,
                                   uint32_t self_loops, uint32_t local) {
    uint32_t sleep_set = (self_loops | (local & (b->first[o->node] - 1))) & ~b->all[o->node];
    if (o->bound == BOUND_PROPOSALS || o->bound == BOUND_READS) sleep_set &= ~b->own_events;
    return sleep_set * (o->scope == OUTCOME_LOCAL);
}

/* Shifts the set for a new event of that node, which is awake. `event` is 0 if there is none. */
static inline uint32_t sleep_insert(const struct sleep_bits *b, uint32_t set, uint32_t id,
                                    uint32_t event) {
    uint32_t moved = b->all[id] & b->all[id] << (event - 1 < 31 ? event : 31);
    return (set & ~moved) | ((set & moved) << 1 & moved);
}

#endif
