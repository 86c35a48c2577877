/* condition.h - the conditions that follow `expect` and `run until`. */
#ifndef CONDITION_H
#define CONDITION_H

#include "base/common/text.h"
#include "player.h"

/* Whether the condition holds now. `is`, unless NULL, gets what is the case instead, in words. */
bool condition_holds(const struct player *p, const struct statement *written, struct text *is);

#endif
