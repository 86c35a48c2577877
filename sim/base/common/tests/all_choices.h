/* all_choices.h - a source that gives every sequence of answers to the first choices of a run, in
 * order, like the digits of an odometer. After those it is exhausted.
 *
 *     all_choices_begin(&all, depth);
 *     do { run with &all.source } while (all_choices_next(&all)); */
#ifndef ALL_CHOICES_H
#define ALL_CHOICES_H

#include "base/common/choice.h"

constexpr int ALL_CHOICES_DEPTH_MAX = 64;

struct all_choices {
    struct choices source; /* First, because the function that answers receives this member. */
    uint32_t depth, used, depth_max;
    uint32_t bounds[ALL_CHOICES_DEPTH_MAX], values[ALL_CHOICES_DEPTH_MAX];
};

static inline uint32_t all_choices_answer(struct choices *source, enum choice_label label,
                                          uint16_t subject, uint32_t bound) {
    (void)label, (void)subject;
    struct all_choices *all = (struct all_choices *)source;
    source->is_exhausted = all->used == all->depth_max;
    if (source->is_exhausted) return 0;
    if (all->used == all->depth) all->values[all->depth++] = 0;
    all->bounds[all->used] = bound;
    return all->values[all->used++];
}

static inline void all_choices_begin(struct all_choices *all, uint32_t depth_max) {
    assert(depth_max >= 1 && depth_max <= ALL_CHOICES_DEPTH_MAX);
    *all = (struct all_choices){.source.next = all_choices_answer, .depth_max = depth_max};
    choice_ask_all(&all->source);
}

/* Prepares the next sequence. False: the last run had the last one. */
static inline bool all_choices_next(struct all_choices *all) {
    uint32_t i = all->used;
    assert(i == all->depth); /* The same answers lead to the same choices. */
    while (i > 0 && all->values[i - 1] + 1 == all->bounds[i - 1]) i--;
    if (i == 0) return false;
    all->values[i - 1]++;
    all->depth = i;
    all->used = 0;
    choice_ask_all(&all->source);
    all->source.is_exhausted = false;
    return true;
}

#endif
