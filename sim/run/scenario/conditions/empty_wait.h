/* empty_wait.h - finds the lines that wait for something that has always been true.
 *
 * `expect not committed "x=1" within 3s` reads like a ban for three seconds, but a wait ends as soon as its condition holds.
 * It tests something only if the condition was false before. So each line that waits is evaluated after every step from the
 * start of the run, until that has happened. Most lines need only the first evaluation. */
#ifndef EMPTY_WAIT_H
#define EMPTY_WAIT_H

#include "run/scenario/player.h"

/* Evaluates those lines before a statement. The first call also makes the player do so after each step.
 * REQUIRES: the statements of the head are done. */
void empty_waits_update(struct player *p);
/* Ends that for this run, because its further lines are replaced. */
void empty_waits_stop(struct player *p);
/* Returns nullptr, or a literal that says why the present line has had nothing to wait for. */
const char *empty_wait_problem(const struct player *p);

#endif
