/* feedback.h - reports to the fuzzer what a run has shown that the coverage of code does not show.
 *
 *     feedback_state(hash)       the run has been in this abstract state
 *     feedback_max(id, value)    the run has reached this value of a quantity
 *
 * An input that shows something new joins the corpus, and others are made of it. The hash must
 * therefore be of few bits of selected fields: if it has a field that each run gives another value,
 * every input is new, and the search is lost among them.
 *
 * The engine is chosen when compiling: AFL++ with AFL_LLVM_IJON=1 defines _USE_IJON, and Centipede
 * needs FEEDBACK_CENTIPEDE. Otherwise the marks are extra counters of libFuzzer, which other
 * engines ignore. One file of a target may include this header. */
#ifndef FEEDBACK_H
#define FEEDBACK_H

#include <stdint.h>

/* libFuzzer reads and clears all marks after each run: a target that reports few states is built with fewer. */
#ifndef FEEDBACK_STATES
#define FEEDBACK_STATES (1 << 14)
#endif

enum {
    FEEDBACK_IDS = 160,   /* Quantities. */
    FEEDBACK_VALUES = 32, /* Values of a quantity that are distinguished. */
    FEEDBACK_MARKS = FEEDBACK_STATES + FEEDBACK_IDS * FEEDBACK_VALUES
};

#if defined(_USE_IJON)
void ijon_set(uint32_t address, uint32_t value);
static inline void feedback_mark(uint32_t mark) { ijon_set(mark, 0); }

#elif defined(FEEDBACK_CENTIPEDE)
/* The upper half of a feature is its domain. */
__attribute__((
    used, retain,
    section("__centipede_extra_features"))) static volatile uint64_t feedback_marks[FEEDBACK_MARKS];
static inline void feedback_mark(uint32_t mark) { feedback_marks[mark] = (uint64_t)1 << 32 | mark; }

#else
/* The compiler would leave out an array that is only written, were it not volatile. */
__attribute__((
    used,
    section("__libfuzzer_extra_counters"))) static volatile uint8_t feedback_marks[FEEDBACK_MARKS];
static inline void feedback_mark(uint32_t mark) { feedback_marks[mark] = 1; }
#endif

static inline void feedback_state(uint64_t hash) {
    feedback_mark((uint32_t)((hash * 0x9e3779b97f4a7c15) >> 32) % FEEDBACK_STATES);
}

/* Values from 16 on are distinguished by their number of bits. */
static inline void feedback_max(uint32_t id, uint64_t value) {
    uint32_t rank = value < 16 ? (uint32_t)value : 75 - (uint32_t)__builtin_clzll(value);
    if (rank >= FEEDBACK_VALUES) rank = FEEDBACK_VALUES - 1;
    feedback_mark(FEEDBACK_STATES + id % FEEDBACK_IDS * FEEDBACK_VALUES + rank);
}

#endif
