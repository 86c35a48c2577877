/* near_input.h - the inputs of fuzz_actions: a scenario, called the start, and a few edits of its run.
 *
 *     cluster 3                       the text of the start, unchanged
 *     ...
 *     # fuzz start tests/vote.scn     the file that it was read from
 *     # fuzz edit 4 2 delay 90210     a statement, a point within it, a kind, and a random number
 *
 * An edit names no node or packet. Its number selects one of those that exist at that point, so it stays
 * possible when an earlier edit changes the state. Both comments are optional. */
#ifndef NEAR_INPUT_H
#define NEAR_INPUT_H

#include <stdint.h>

#include "base/common/text.h"

#define NEAR_START_MARK "\n# fuzz start "

enum {
    NEAR_EDITS_MAX = 8,
    NEAR_EDITS_SIZE = 64 * NEAR_EDITS_MAX, /* Their lines. */
    NEAR_INPUT_MAX = 1 << 20
};

/* ROW(kind, name, weight): near_edit.c has a function for each name. */
#define NEAR_KINDS(ROW)                                                                            \
    ROW(DELAY, delay, 6)                                                                           \
    ROW(DUPLICATE, duplicate, 5)                                                                   \
    ROW(DROP, drop, 5)                                                                             \
    ROW(DELIVER, deliver, 3)                                                                       \
    ROW(SETTLE, settle, 3)                                                                         \
    ROW(TIMER, timer, 4)                                                                           \
    ROW(ELECT, elect, 6)                                                                           \
    ROW(CRASH, crash, 6)                                                                           \
    ROW(CUT, cut, 3)                                                                               \
    ROW(DISK, disk, 3)                                                                             \
    ROW(PROPOSE, propose, 4)                                                                       \
    ROW(REQUEST, request, 6)                                                                       \
    ROW(OMIT, omit, 2)                                                                             \
    ROW(POSTPONE, postpone, 2)                                                                     \
    ROW(REPEAT, repeat, 3)                                                                         \
    ROW(RESEED, reseed, 2)

#define NEAR_KIND_ID(kind, ...) NEAR_##kind,
enum near_kind { NEAR_KINDS(NEAR_KIND_ID) NEAR_KIND_COUNT };

struct near_edit {
    uint32_t statement; /* Of the start's body, from 0. Any higher number means its end. */
    uint32_t point;     /* 0: before that statement. One that is not reached means after it. */
    enum near_kind kind;
    uint32_t random;
};

/* They are sorted by statement and point. */
struct near_edits {
    uint32_t count;
    struct near_edit items[NEAR_EDITS_MAX];
};

/* Reads the edits at the end of an input, and returns the size of what precedes them. */
size_t near_input_split(const char *input, size_t size, struct near_edits *out);
void near_edits_print(const struct near_edits *edits, struct text *out);

/* The new edit follows others at the same point. REQUIRES: there is room. */
void near_edits_add(struct near_edits *edits, struct near_edit edit);
void near_edits_remove(struct near_edits *edits, uint32_t index);

#endif
