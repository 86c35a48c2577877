/* list_condition.h - the conditions that apply to each command of a list, for libraries and for stores.
 *
 * A line that waits or lasts is evaluated after every event, which must not cost the length of its list. So the result for a
 * node is kept until its state changes, and the search for an unmet command resumes where it has last found one.
 *
 * A line that is evaluated or polled is resolved, and its node is up if it has one. */
#ifndef LIST_CONDITION_H
#define LIST_CONDITION_H

#include "base/common/text.h"
#include "run/scenario/player.h"

/* Evaluates the line, with any `not`. If it is not true, `is` describes the first command that fails it, unless it is nullptr. */
enum truth list_condition_evaluate(struct player *p, const struct statement *s, struct text *is);
/* Sends the local gets that the line needs. REQUIRES: kv_commands_needs_polls(). */
void list_condition_poll(struct player *p, const struct statement *s);
/* Follows any condition that has passed. After `refused`, the author knows that the last proposal has had no effect, so the
 * further lines are about the earlier ones. */
void list_condition_note_met(struct player *p, const struct statement *s);
/* Returns how often a node has got the line's first command. */
uint32_t list_condition_count(const struct player *p, const struct statement *s);

#endif
