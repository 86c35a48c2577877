/* near_play.h - runs a start with its edits, and then the liveness phase. */
#ifndef NEAR_PLAY_H
#define NEAR_PLAY_H

#include "near_run.h"

/* The start's scenario is then that of this run. A run that breaks a requirement of the node ends there,
 * and is undecided. */
void near_play(struct near_run *r);

#endif
