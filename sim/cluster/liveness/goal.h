/* goal.h - the stages of the liveness phase, each of which has a goal and a deadline
 * (goal_state.h). The checks report a stage whose invariant is broken, or whose goal is missed.
 *
 * Besides the wait for convergence, a seed may choose these stages, in this order: a load of
 * writes, a time in which the leader must stay in office, a leadership transfer, removals of
 * voters, and rounds that each disturb the leader. The live quorum must converge after each of
 * them, and the goal is reached when none is left. Before each round and before the end,
 * GOAL_REPLIES waits for any replies that the nodes owe. The table `transitions` in goal.c has the
 * exact order. Last, the live quorum converges once more, with the final requests (client.h). */
#ifndef GOAL_H
#define GOAL_H

#include "cluster/world/cluster.h"

/* The default limits, in election timeouts. The setting `stall-limit` scales both. */
enum {
    /* The time without progress under a stable leader. In 35,000 passing runs of the dialects and
     * of nine libraries, no run needed more than 6 timeouts beyond the allowances that
     * goal_stable_limit_us() adds. */
    GOAL_STABLE_ELECTIONS = 60,
    /* The deadline of a stage. A node with an outdated configuration and no pre-vote may start
     * elections again and again, and depose the only node that can win. In the worst run measured,
     * that node had a chance of 7 % per timeout to be elected. At that rate it needs more than 120
     * timeouts in 2 of 10^4 runs, and more than 360 in 5 of 10^12. */
    GOAL_ELECTIONS = 360
};
uint32_t goal_stable_elections(const struct cluster *c);
uint32_t goal_deadline_elections(const struct cluster *c);
/* The longest time without progress under a stable leader: goal_stable_elections(), plus allowances
 * for clients, late events and snapshots. */
uint64_t goal_stable_limit_us(const struct cluster *c);

/* The time limits are built from these: the longest election timeout, and the time that clients get
 * for their retries and for searching twice for the leader. */
uint64_t goal_election_us(const struct cluster *c);
uint64_t goal_clients_us(const struct cluster *c);

/* Chooses the stages, and begins the first one. REQUIRES: choice_end_faults() has not been
 * called. */
void goal_begin(struct cluster *c);
/* Chooses the rest of the agenda: a restart or a slow disk in GOAL_STAY, the removals, and the
 * rounds. REQUIRES: the live quorum is chosen, and choice_end_faults() has not been called. */
void goal_choose_maintenance(struct cluster *c);
/* Begins the next stage if the goal of this one is reached. It is called after each step. */
void goal_advance(struct cluster *c);
/* Abandons the stages, and begins the final requests. The caller then awaits client_all_are_done(), and no
 * longer calls goal_advance(). */
void goal_skip_stages(struct cluster *c);
/* Follows one event. It extends the deadline while the final requests of a store advance, and counts the commands
 * that were applied but not acknowledged. The operator intervenes as in the stages, so that a stall is the fault of the
 * nodes. */
void goal_observe_clients(struct cluster *c);
/* These handle EVENT_OPERATOR and EVENT_FAULT in the liveness phase. */
void goal_operator_tick(struct cluster *c);
void goal_fault_tick(struct cluster *c);
/* The message for this stage if its deadline passes. A report may replace MESSAGE_NOT_CONVERGED by one
 * that names the obstacle. */
enum message_id goal_overdue_message(const struct cluster *c);
/* True if the live quorum has converged, but its leader has yet to remove the voter as
 * requested. */
bool goal_awaits_only_removal(const struct cluster *c);
/* The oldest request to which the node still owes a reply; nullptr: there is none. */
const struct open_request *goal_find_unanswered(const struct cluster *c, node_id id);

#endif
