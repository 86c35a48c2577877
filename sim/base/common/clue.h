/* clue.h - facts of a run that select the cause of its violation (sim/app/output/cause_table.c).
 *
 * Unlike a variant, a clue is no part of the signature, so it may differ between runs of one bug. The
 * evidence states each clue in words. */
#ifndef CLUE_H
#define CLUE_H

#include "violation.h"

enum clue {
    CLUE_NONE,

    /* Only an observed run has these. */
    CLUE_FAILED_WRITE,    /* A cited node has continued after a write or a sync failed. */
    CLUE_WALL_JUMP,       /* The wall clock of the failing node has just jumped. */
    CLUE_OLD_INCARNATION, /* The last packet was sent before its target restarted. */
    CLUE_COUNT
};
static_assert(CLUE_COUNT <= 64, "a violation has a bit for each clue");

static inline void clue_add(struct violation *v, enum clue clue) {
    v->clues |= (uint64_t)1 << clue;
}
static inline bool clue_is_in(const struct violation *v, enum clue clue) {
    return v->clues >> clue & 1;
}

#endif
