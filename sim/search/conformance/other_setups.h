/* other_setups.h - the set-ups that a conformance test gets if its own fails.
 *
 * A set-up steers elections by firing timers and dropping packets. Some correct nodes cannot be steered
 * that way: they prefer another leader, or wait for the replies to the dropped requests. So a timed test
 * lets the cluster elect any leader, which takes the place of n1, and a test of votes does without loss.
 * Each result is an ordinary scenario, so its trace agrees with its saved file. */
#ifndef OTHER_SETUPS_H
#define OTHER_SETUPS_H

#include "base/common/text.h"
#include "run/scenario/scenario.h"

/* Returns the number of other set-ups for a test that has ended at the statement `failed`. */
uint32_t other_setups_count(const struct scenario *s, size_t failed, bool sees_roles);
/* Adds the text of the test with one of them, counted from 0. */
void other_setups_write(struct text *out, const char *test, uint32_t number, bool sees_roles);

#endif
