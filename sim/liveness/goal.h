/* goal.h - the stages of the liveness phase, each of which has a goal and a deadline (goal_state.h).
 * The checks report a broken invariant, and a goal that is missed.
 *
 * Each seed chooses whether it has the load, the stay, the transfer, removals and rounds, which come in
 * this order. The live quorum converges after each of them, and the goal is reached when none is left.
 * The stage `replies` precedes each round and the end, if a node owes a reply. The table
 * `transitions` in goal.c has the exact order. */
#ifndef GOAL_H
#define GOAL_H

#include "cluster.h"

/* The default limits, in election timeouts. The setting `stall-limit` scales both. */
enum {
    /* The time without progress under a stable leader. The runs of the dialects and of nine libraries
     * that pass need at most 6 more than goal_stable_limit_us() adds (35,000 runs). */
    GOAL_STABLE_ELECTIONS = 60,
    /* The deadline of a stage. A node with an outdated configuration and no pre-vote may start elections
     * again and again, and depose the only node that can win. In the worst run measured, the latter had
     * a chance of 7 % per timeout. It then needs more than 120 timeouts in 2 of 10^4 runs, and more than
     * 360 in 5 of 10^12. */
    GOAL_ELECTIONS = 360
};
uint32_t goal_stable_elections(const struct cluster *c);
uint32_t goal_deadline_elections(const struct cluster *c);
/* The first limit, with the time that clients, late events and snapshots may add to it. */
uint64_t goal_stable_limit_us(const struct cluster *c);

/* The units of the time limit: the longest election timeout, and the time that clients get for their
 * retries and for two searches of the leader. */
uint64_t goal_election_us(const struct cluster *c);
uint64_t goal_clients_us(const struct cluster *c);

/* Chooses the stages, and begins the first one. REQUIRES: choices are still taken. */
void goal_begin(struct cluster *c);
/* Adds the disturbances and the removals to the plan, and may change its transfer. REQUIRES: the live quorum is chosen, and choices are
 * still taken. */
void goal_plan_maintenance(struct cluster *c);
/* Begins the next stage if the goal of this one is reached. It is called after each step. */
void goal_advance(struct cluster *c);
/* These handle EVENT_OPERATOR and EVENT_FAULT in the liveness phase. */
void goal_operator_tick(struct cluster *c);
void goal_fault_tick(struct cluster *c);
/* The message for this stage if its deadline passes. A report may replace MESSAGE_NOT_CONVERGED by one
 * that names the obstacle. */
enum message_id goal_overdue_message(const struct cluster *c);
/* True if the live quorum has converged, but its leader has not removed the voter that it should. */
bool goal_awaits_only_removal(const struct cluster *c);
/* The oldest request to which the node must reply, and has not; NULL: there is none. */
const struct open_request *goal_find_unanswered(const struct cluster *c, node_id id);

#endif
