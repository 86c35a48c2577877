/* condition.h - the conditions that follow `expect` and `run until`. */
#ifndef CONDITION_H
#define CONDITION_H

#include "base/common/text.h"
#include "run/scenario/player.h"

/* Evaluates the condition, with any `not`. If it is not true, `is` gets the reason, unless it is nullptr. */
enum truth condition_evaluate(struct player *p, const struct statement *written, struct text *is);
static inline bool condition_holds(struct player *p, const struct statement *written) {
    return condition_evaluate(p, written, nullptr) == TRUTH_TRUE;
}

/* Sends the local gets that the condition needs on a store, if it needs any. */
void condition_poll(struct player *p, const struct statement *written);

/* True if the line says that something has not happened or is absent, as `not committed`, `no leader` and `commit n1 < 5` do. */
bool condition_denies(const struct scenario *scenario, const struct statement *s);

#endif
