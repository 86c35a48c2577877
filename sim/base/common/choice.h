/* choice.h - the only way in which nondeterminism enters a run.
 *
 * The engine says what can happen; the source of choices says what does happen. A run is its list
 * of choices: the same answers lead to the same run. */
#ifndef CHOICE_H
#define CHOICE_H

#include <assert.h>
#include <stddef.h>
#include <stdint.h>

#include "choice_table.h"

const char *choice_label_name(enum choice_label label);
/* Returns CHOICE_LABEL_COUNT if no label has that name. */
enum choice_label choice_label_find(const char *name);

/* The subject is the node that the choice is about, or the link, as choice_link(). */
struct choice {
    uint16_t label, subject;
    uint32_t bound, value;
};
static inline uint16_t choice_link(uint8_t source, uint8_t target) {
    return (uint16_t)(source << 8 | target);
}

/* Choices in the order in which they were taken. The array belongs to the caller. Choices beyond
 * its capacity are counted but not recorded. */
struct choice_list {
    struct choice *items;
    size_t count, capacity;
};

/* The probability, as a fraction of 2^32 for each label, that a random source gives an answer
 * other than 0. */
constexpr int CHOICE_NEVER = 0;
#define CHOICE_UNIFORM UINT32_MAX /* All answers, including 0, are equally likely. */

/* Converts a percentage. 100 % is not UINT32_MAX, which has the meaning above. */
static inline uint32_t choice_percent(uint32_t percent) {
    return percent < 100 ? (uint32_t)(((uint64_t)percent << 32) / 100) : UINT32_MAX - 1;
}

/* A phase of a random source begins once the nodes have taken `step` steps. The source then restarts
 * from the phase's seed, and the listed probabilities replace the earlier ones. Nothing before that
 * step depends on the phase. */
constexpr int CHOICE_PHASES_MAX = 24;
constexpr int CHOICE_PHASE_CHANGES_MAX = 6;
struct choice_phase {
    uint32_t step, seed, change_count;
    struct choice_change {
        uint32_t label, probability;
    } changes[CHOICE_PHASE_CHANGES_MAX];
};

struct choice_probabilities {
    uint32_t by_label[CHOICE_LABEL_COUNT]; /* At the start of the run. */
    uint32_t phase_count;
    struct choice_phase phases[CHOICE_PHASES_MAX]; /* They are entered in this order. */
};

constexpr int CHOICE_WORDS = (CHOICE_LABEL_COUNT + 63) / 64; /* Of a set of labels. */

/* A source of answers. It is a plain value; the arrays that it points to must outlive it. */
struct choices {
    uint32_t (*next)(struct choices *, enum choice_label, uint16_t subject, uint32_t bound);
    uint64_t asked[CHOICE_WORDS];     /* The other labels have the answer 0. */
    uint32_t phases_left, phase_step; /* Random: the phases to come; the step of the first one. */
    uint32_t step_origin;             /* Random: the step from which the phases count. */
    bool is_exhausted; /* Replay, bytes: the source has run out; its answers are 0. */
    bool has_diverged; /* Replay: the run asked for another choice than the recorded one. */
    struct choice_list *record; /* The list that records each choice; nullptr: none. */
    union {
        struct {
            uint64_t state;
            struct choice_probabilities probabilities;
        } random;
        struct {
            const struct choice *items;
            size_t count, position;
        } replay;
        struct {
            const uint8_t *data;
            size_t size, position;
        } bytes;
    } u;
};

/* The initialiser of a source whose every answer is 0. */
#define CHOICES_NONE {0}

/* From here on every answer is 0. */
static inline void choice_end_faults(struct choices *c) {
    for (int i = 0; i < CHOICE_WORDS; i++) c->asked[i] = 0;
    c->phases_left = 0;
}

/* Undoes choice_end_faults(): the source is asked about every label. */
static inline void choice_ask_all(struct choices *c) {
    for (int i = 0; i < CHOICE_WORDS; i++) c->asked[i] = UINT64_MAX;
}

/* Lets the remaining phases count from `steps`, because the source was not asked until then. */
void choices_postpone(struct choices *c, uint32_t steps);

void choices_enter_phase(struct choices *c);

/* Enters the phases that begin at this number of steps or earlier. */
static inline void choices_reach(struct choices *c, uint64_t steps) {
    while (c->phases_left != 0 && steps >= c->phase_step) choices_enter_phase(c);
}

/* True if all these labels have the answer 0, for which the source is not asked and nothing is
 * recorded. For a constant list, this compiles to a comparison for each word that it uses. */
static inline bool choices_are_off(const struct choices *c, const enum choice_label *labels,
                                   size_t count) {
    uint64_t set[CHOICE_WORDS] = {0}, asked = 0;
#pragma GCC unroll 16
    for (size_t i = 0; i < count; i++) set[labels[i] / 64] |= (uint64_t)1 << labels[i] % 64;
#pragma GCC unroll 16
    for (int i = 0; i < CHOICE_WORDS; i++) asked |= set[i] & c->asked[i];
    return asked == 0;
}

/* Answers in [0, bound). If only one answer is possible, the source is not asked and nothing is
 * recorded. */
static inline uint32_t choice_take(struct choices *c, enum choice_label label, uint16_t subject,
                                   uint32_t bound) {
    if (bound <= 1 || !(c->asked[label / 64] >> label % 64 & 1)) return 0;
    uint32_t value = c->next(c, label, subject, bound);
    if (c->record != nullptr) {
        if (c->record->count < c->record->capacity)
            c->record->items[c->record->count] =
                (struct choice){(uint16_t)label, subject, bound, value};
        c->record->count++;
    }
    return value;
}

/* A seeded source; the probabilities are copied. Labels without probabilities take their default
 * answer without asking the source, unless a record is kept: a replay must find every choice there
 * is. */
void choices_random(struct choices *c, uint64_t seed,
                    const struct choice_probabilities *probabilities, struct choice_list *record);
/* A recorded list. The run must ask for the same labels, subjects and bounds; otherwise it has
 * diverged. */
void choices_replay(struct choices *c, const struct choice *items, size_t count);
/* Takes each answer from the next one or two bytes. For labels of faults most bytes mean 0. */
void choices_bytes(struct choices *c, const uint8_t *data, size_t size);

/* A stream of random numbers, for values that are drawn before a run begins. SplitMix64 (Steele, Lea,
 * Flood 2014) passes BigCrush, and any state is a valid start. */
static inline uint64_t random_next(uint64_t *state) {
    uint64_t z = *state += 0x9e3779b97f4a7c15u;
    z = (z ^ z >> 30) * 0xbf58476d1ce4e5b9u;
    z = (z ^ z >> 27) * 0x94d049bb133111ebu;
    return z ^ z >> 31;
}
/* The next number of the stream, reduced to [0, bound). REQUIRES: the bound is at most 2^32. */
static inline uint32_t random_below(uint64_t *state, uint64_t bound) {
    return (uint32_t)((random_next(state) >> 32) * bound >> 32);
}

#endif
