/* goal.h - the goals of the liveness phase. Part of the cluster: it goes through the stages of struct
 * goal, and the checks judge whether each is reached in time.
 *
 *     settle --> stay (chosen) --> transfer leadership (chosen) --> settle again --> reached */
#ifndef GOAL_H
#define GOAL_H

#include "cluster.h"

/* Begins the liveness phase's goals; some are chosen. REQUIRES: choices are still taken. */
void goal_begin(struct cluster *c);
/* Goes on to the next goal if this one is reached. Called after each step of the liveness phase. */
void goal_advance(struct cluster *c);
/* The operator's part in the goals: shuts down removed nodes once the live quorum has settled, and
 * later asks the leader to transfer leadership as soon as the target has all entries. */
void goal_occasion(struct cluster *c);
/* Handles EVENT_FAULT in the liveness phase: wall clocks jump while the leader must stay. */
void goal_tick(struct cluster *c);

#endif
