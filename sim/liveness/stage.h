/* stage.h - the functions of the stages, for the table in goal.c. Only this module includes it. */
#ifndef STAGE_H
#define STAGE_H

#include "cluster.h"

/* Missing heartbeats show after one election timeout, and a faulty check-quorum after two. A read has
 * half of this time to complete (the check `read-completion`). */
enum { STAY_ELECTIONS = 8 };

/* ---- goal.c ---- */

/* That many of the longest election timeouts, on the slowest clock. */
uint64_t stage_elections_us(const struct cluster *c, uint32_t count);
/* Ends the present stage, and begins the next one. */
void stage_end(struct cluster *c);
/* Gives the present stage its full time again. */
void stage_extend(struct cluster *c);
/* True if the plan has a part that has yet to begin. */
bool stage_has_more(const struct cluster *c);

/* ---- stage_read.c ---- */

bool stage_has_reads(const struct cluster *c);
/* Sends a read to the first node of goal.unread. */
void stage_send_read(struct cluster *c);
/* Lets the stage wait for a read until the check `read-completion` has had its time. */
void stage_allow_read(struct cluster *c);
void stage_observe_read(struct cluster *c);
bool stage_awaits_read(const struct cluster *c);

/* ---- stage_burst.c ---- */

/* Each of these nodes gets a burst of requests in the next ticks. */
void burst_begin(struct cluster *c, node_set targets);
/* Sends the next request, and schedules another tick. False: no burst is in progress. */
bool burst_tick(struct cluster *c);
/* The target of a transfer that the node is asked for in a round. */
node_id burst_find_successor(const struct cluster *c, node_id id);

/* ---- stage_limits.c ---- */

/* The time that remains of the shortest election timeout if a follower has to wait for that many
 * heartbeat intervals; 0: none does. */
uint64_t stage_spare_us(const struct cluster *c, uint32_t heartbeats);
/* True if all nodes have pre-vote and check-quorum. A node that times out alone then gets no pre-votes
 * from those that hear their leader (D 9.6). */
bool stage_has_sticky_leader(const struct cluster *c);
/* True if a running node outside the live quorum has a link to one of these nodes. */
bool stage_hears_outside(const struct cluster *c, node_set nodes);
/* Returns the wanted follower, or another one if the leader needs it; 0: none can be spared. */
node_id stage_find_spare(const struct cluster *c, node_id wanted);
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

/* Makes the leader of the live quorum goal.leader. */
void stage_note_leader(struct cluster *c);
/* Those of the nodes whose last configuration is not in force yet, because they have not applied it. */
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

/* True if the plan still has its transfer, and some node can be required to win. */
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
/* Called when the operator would shut the node down. True if it keeps running instead. */
bool removal_keeps_node(struct cluster *c, node_id id);
/* Forbids further elections, if that is sound, once a leader that has removed itself has a successor. */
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
/* True if the round has ended with a new leader whose voters have its log. */
bool round_has_equal_logs(const struct cluster *c);

/* ---- stage_replies.c ---- */

bool stage_awaits_replies(const struct cluster *c);
bool replies_is_done(const struct cluster *c);
void replies_end(struct cluster *c);

#endif
