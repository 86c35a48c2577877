/* engine.h - drives a cluster: takes the next event from the queue, lets the file that it belongs
 * to decide (client.c, operator.c, fault.c ...), and performs the actions that follow.
 *
 *     choices --> cluster_step() --> step record: what happened, as facts, for whoever watches
 *
 * One step is one event: a packet arrives, a timer fires, a sync ends, a process starts, a client
 * or the operator asks for something, a fault begins. It makes one node take one step at most. */
#ifndef ENGINE_H
#define ENGINE_H

#include "lifetime.h"

/* Begins a run: the voters start as the first members, the spares with empty disks. The step record
 * holds their starts. REQUIRES: the config is valid (config.h). */
const struct step_record *cluster_reset(struct cluster *c, const struct cluster_config *config,
                                        struct choices *choices);

/* Handles the next event. There always is one, because each client has one. The step record is
 * valid until the next call. */
const struct step_record *cluster_step(struct cluster *c);

/* fault_keep_follower_away() between two events. The checks must observe the record. */
const struct step_record *cluster_remove_follower(struct cluster *c);
const struct step_record *cluster_crash_leader(struct cluster *c);
/* May begin a shutdown, whose end the liveness phase then requires. */
const struct step_record *cluster_shut_down_last(struct cluster *c);

/* Calls one of these two while every choice has its default: there is no fault, and clients only write. */
typedef const struct step_record *cluster_act(struct cluster *c);
const struct step_record *cluster_without_faults(struct cluster *c, cluster_act *act);

/* Ends the faults: links heal, and nodes resume and restart. Some choices about the liveness phase are
 * taken; every later choice has its default answer. Chosen nodes stay outside; the others, the
 * live quorum, hold a quorum of every configuration that is still in any log. A node outside is cut off
 * from all others. If all nodes have pre-vote and check-quorum, it may keep a link to one node of
 * the live quorum; if all nodes have check-quorum, it may keep its links, but its disk then hangs for
 * ever. Nodes may crash first, so the checks must observe c->record. */
void cluster_begin_liveness(struct cluster *c);

/* ---- Scripts ---- */

/* Begins a run that is driven by actions alone: there is no queue, no choice and no client. */
const struct step_record *cluster_reset_manual(struct cluster *c,
                                               const struct cluster_config *config);
/* The same, but each node starts with its wall clock ahead by so much, as in a random run. The skew
 * ends with the start: the script has the action that sets it for the rest of the run. */
struct wall_skews {
    int64_t ahead_us[NODE_MAX + 1];
};
const struct step_record *cluster_reset_skewed(struct cluster *c,
                                               const struct cluster_config *config,
                                               const struct wall_skews *skews);
/* Fills the disk of a node with that term, vote and log, and starts the node from there. REQUIRES:
 * the node has not taken a step; the terms of the entries never fall, and none is above `term`. */
const struct step_record *cluster_fill(struct cluster *c, node_id id, uint64_t term, node_id vote,
                                       const struct node_entry *entries, uint32_t count);
/* Performs the action at the time that it names, whatever the queue holds; the step record is in
 * `c->record`. If the state does not allow the action, only the clock has changed; if it names an
 * unknown node or a time in the past, nothing has changed. */
enum action_status cluster_perform(struct cluster *c, const struct action *action);
/* Handles the next event if it is due until that time; the step record is in `c->record`. False: no
 * event is, and the clock shows that time now. */
bool cluster_run(struct cluster *c, uint64_t until_us);
/* Gives a manual cluster a queue and choices: it goes on by itself. */
void cluster_release(struct cluster *c, struct choices *choices);

#endif
