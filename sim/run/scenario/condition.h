/* condition.h - the conditions that follow `expect` and `run until`. */
#ifndef CONDITION_H
#define CONDITION_H

#include "base/common/text.h"
#include "player.h"

/* Whether the condition, with any `not`, holds now. If it does not, `is` gets the reason, unless it is NULL. */
bool condition_holds(const struct player *p, const struct statement *written, struct text *is);

#endif
