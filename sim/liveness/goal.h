/* goal.h - the stages of the liveness phase, each of which has a goal and a time limit. The checks
 * report a goal that is missed (check_goal.c).
 *
 *     settle --> stay --> transfer leadership --> remove voters --> reached
 *
 * Each seed chooses which of the three stages it has. The live quorum settles again after a transfer,
 * after each removal, and after a stay in which a follower has restarted (maintenance.h). */
#ifndef GOAL_H
#define GOAL_H

#include "cluster.h"

/* The units of the time limit: the longest election timeout, and the time that clients get for their
 * retries and for two searches of the leader. */
uint64_t goal_election_us(const struct cluster *c);
uint64_t goal_clients_us(const struct cluster *c);

/* Chooses the stages, and begins the first one. REQUIRES: choices are still taken. */
void goal_begin(struct cluster *c);
/* Begins the next stage if the goal of this one is reached. It is called after each step. */
void goal_advance(struct cluster *c);
/* These handle EVENT_OPERATOR and EVENT_FAULT in the liveness phase. */
void goal_operator_tick(struct cluster *c);
void goal_fault_tick(struct cluster *c);

#endif
