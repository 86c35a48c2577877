/* timed_variant.h - edits of a timed candidate that keep its faults, but change their times or their nodes.
 *
 * Each removal changes the timing of what follows, and may let another node win an election. A candidate that
 * passes is therefore tried again in variants. */
#ifndef TIMED_VARIANT_H
#define TIMED_VARIANT_H

#include "shrinker.h"

static inline bool timed_is_crash(const struct statement *s) {
    return s->form == FORM_CRASH || s->form == FORM_CRASH_BEFORE || s->form == FORM_STOP ||
           s->form == FORM_SYNC_FAIL || s->form == FORM_SHUTDOWN;
}
static inline bool timed_is_cut(const struct statement *s) {
    return s->form == FORM_PARTITION || s->form == FORM_CUT_SETS || s->form == FORM_HEAL_LINK;
}
/* True for a statement whose event would also happen by itself, but later. */
static inline bool timed_is_event(const struct statement *s) {
    return s->form == FORM_DELIVER || s->form == FORM_CONTINUE || s->form == FORM_SYNC ||
           s->form == FORM_TIMER;
}
/* True for a fault that ends at the time `time_us`. */
bool timed_has_end(const struct statement *s);
/* Gives the statement that time. A fault that ends by itself keeps its length. */
void timed_move(struct statement *s, uint64_t at_us);

/* Lets a stall name its place instead of the number of its preemption point. It may then hit an earlier task. */
void timed_name_place(struct statement *stall);
/* It does nothing if a node is 0. */
void timed_swap_nodes(struct statement *first, const struct statement *end, node_id a, node_id b);

/* The next two edit a copy of the scenario (shrink_copy()), from the statement `first` on. This one takes the
 * time before `until_us` out of it. */
void timed_skip(struct shrinker *k, size_t first, uint64_t saved_us, uint64_t until_us);
/* It removes what only fits the exact times of the recording: the order of simultaneous events, and the numbers of
 * preemption points. */
void timed_loosen(struct shrinker *k, size_t first);

/* Closes the gaps of that copy, and returns its length. Each variant but 0 also loosens the statements from
 * `first` on, and moves them slightly. The run before that statement stays as it is. */
size_t timed_vary(struct shrinker *k, size_t first, size_t variant);

#endif
