/* shrink_child.h - the child of shrink_driver.h: records the run, shrinks it within the budget, and
 * publishes the best scenario. */
#ifndef SHRINK_CHILD_H
#define SHRINK_CHILD_H

#include "shrink_state.h"

/* REQUIRES: this process is a child of supervisor_start(). */
void shrink_child_run(const struct shrink_input *input, struct shrink_state *state);

#endif
