/* stage.h - the functions of the stages, for the table in goal.c. Only this module includes it. */
#ifndef STAGE_H
#define STAGE_H

#include "cluster/world/cluster.h"

/* The length of GOAL_STAY, in election timeouts. A leader that sends no heartbeats is deposed after
 * one timeout, and one with a faulty check-quorum steps down after two. A read must complete within
 * half of the stage (the check `read-completion`). */
constexpr int STAY_ELECTIONS = 8;

/* ---- goal.c ---- */

/* The duration of `count` of the longest election timeouts, on the slowest clock. */
uint64_t stage_elections_us(const struct cluster *c, uint32_t count);
/* Ends the present stage, and begins the next one. */
void stage_end(struct cluster *c);
/* Sets the deadline of the present stage as if the stage began now. */
void stage_extend(struct cluster *c);
/* The time since that deadline was set. */
uint64_t stage_elapsed_us(const struct cluster *c);
/* True if more than convergence remains: a planned stage, or the quiet time that ends a ban on
 * elections (goal.no_election_us). */
bool stage_has_more(const struct cluster *c);

/* ---- stage_read.c ---- */

bool stage_has_reads(const struct cluster *c);
/* Sends a read to the first node of goal.unread. */
void stage_send_read(struct cluster *c);
/* Lets the stage wait for its read, for long enough that the check `read-completion` can fire. */
void stage_allow_read(struct cluster *c);
void stage_observe_read(struct cluster *c);
[[nodiscard]] bool stage_awaits_read(const struct cluster *c);

/* ---- stage_burst.c ---- */

/* Each of these nodes gets a burst of requests in the next ticks. */
void burst_begin(struct cluster *c, node_set targets);
/* True if the node may get another request that it would append. */
bool burst_has_room(const struct cluster *c, node_id id);
/* Sends the next request, and schedules another tick. False: no burst is in progress. */
[[nodiscard]] bool burst_tick(struct cluster *c);
/* The node to which `id` is asked to transfer leadership in a round. */
node_id burst_find_successor(const struct cluster *c, node_id id);

/* ---- stage_limits.c ---- */

/* How much more delay a follower tolerates without timing out, if it already has to wait for that
 * many heartbeat intervals; 0: none. */
uint64_t stage_slack_us(const struct cluster *c, uint32_t heartbeats);
/* True if all nodes have pre-vote and check-quorum. A node that times out alone then gets no pre-votes
 * from those that hear their leader (D 9.6). */
bool stage_has_sticky_leader(const struct cluster *c);
/* True if a running node outside the live quorum has a link to one of these nodes. */
bool stage_hears_outside(const struct cluster *c, node_set nodes);
/* Returns a follower without which the cluster keeps working, preferably `wanted`; 0: every
 * follower is needed. */
node_id stage_find_dispensable(const struct cluster *c, node_id wanted);
/* The disk completes no sync for that time. */
void stage_slow_disk(struct cluster *c, node_id id, uint64_t delay_us);

/* ---- stage_settle.c ---- */

void load_observe(struct cluster *c);
bool load_is_done(const struct cluster *c);

void settle_observe(struct cluster *c);
void settle_tick(struct cluster *c);
bool settle_is_done(const struct cluster *c);

void quiet_begin(struct cluster *c);
void quiet_observe(struct cluster *c);
void quiet_tick(struct cluster *c);
bool quiet_is_done(const struct cluster *c);
void quiet_end(struct cluster *c);

/* Records the leader of the live quorum and its term in goal.leader and goal.term. */
void stage_note_leader(struct cluster *c);
/* Returns those of `nodes` that do not act on their last configuration yet, because they have not
 * applied it. */
node_set stage_find_unapplied(const struct cluster *c, node_set nodes);
/* True if the leader's log is at most half full, so that the nodes can append what the stage needs. */
bool stage_has_log_space(const struct cluster *c);

/* ---- stage_stay.c ---- */

void stay_begin(struct cluster *c);
void stay_tick(struct cluster *c);
bool stay_is_done(const struct cluster *c);
void stay_end(struct cluster *c);
bool stay_has_disturbance(const struct cluster *c);

/* ---- stage_transfer.c ---- */

/* True if the planned transfer has yet to begin, and there is a target that has to win its election
 * in any correct Raft. */
bool transfer_is_possible(const struct cluster *c);

void match_begin(struct cluster *c);
void match_tick(struct cluster *c);

void transfer_begin(struct cluster *c);
void transfer_tick(struct cluster *c);
bool transfer_is_done(const struct cluster *c);
void transfer_end(struct cluster *c);

void new_leader_begin(struct cluster *c);

/* ---- stage_removal.c ---- */

void removal_begin(struct cluster *c);
void removal_observe(struct cluster *c);
void removal_tick(struct cluster *c);
/* True if the voter is still in the configuration of the live quorum's leader. */
bool removal_is_outstanding(const struct cluster *c);
bool removal_is_done(const struct cluster *c);
/* Called before the operator shuts down a removed node. Returns true if the node must keep running
 * instead. */
bool removal_keeps_node(struct cluster *c, node_id id);
/* If the leader has removed itself and has a successor, this forbids further elections, unless a
 * correct Raft could need one. */
void removal_end(struct cluster *c);

/* ---- stage_round.c ---- */

/* The members outside the live quorum that can return to it. */
node_set return_find_outside(const struct cluster *c);
void return_begin(struct cluster *c);
void return_tick(struct cluster *c);
bool return_is_done(const struct cluster *c);

void round_begin(struct cluster *c);
void round_observe(struct cluster *c);
void round_tick(struct cluster *c);
bool round_is_done(const struct cluster *c);
/* True if the round has ended with a new leader, and the nodes that elected it have the same
 * log. */
bool round_has_equal_logs(const struct cluster *c);

/* ---- stage_replies.c ---- */

bool stage_awaits_replies(const struct cluster *c);
bool replies_is_done(const struct cluster *c);
void replies_end(struct cluster *c);

#endif
