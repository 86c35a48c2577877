/* shrink_session.h - the child of shrink_driver.h: records the run, shrinks it within the budget, and
 * publishes the best scenario. */
#ifndef SHRINK_SESSION_H
#define SHRINK_SESSION_H

#include "shrink_driver.h"

/* REQUIRES: this process is a child of supervisor_start(). */
void shrink_session_run(const struct shrink_input *input, struct shrink_state *state);

#endif
