/* process.h - the incarnations and steps of a node, with crashes between any two effects. Part of
 * the cluster: only its files use it. */
#ifndef PROCESS_H
#define PROCESS_H

#include "cluster.h"

/* Begins an incarnation of the node from what its disk holds. */
void process_start(struct cluster *c, node_id id) __attribute__((cold));
/* Ends the incarnation. The oldest `kept` pending writes become durable, the others are lost. The
 * node restarts after a time, unless it has stopped for good. */
void process_crash(struct cluster *c, node_id id, uint32_t kept) __attribute__((cold));
/* The process ends by itself, between two steps. A crash that was planned before the end of a step says
 * how many pending writes survive. */
void process_abort(struct cluster *c, node_id id) __attribute__((cold));
/* Chooses how many pending writes survive a crash. Only the files of a hosted node get tears. */
struct files_loss process_choose_loss(struct cluster *c, node_id id) __attribute__((cold));
/* The state machine of a node that is down is durable as it was when the node ended. */
void process_store(struct cluster *c, node_id id) __attribute__((cold));
/* Empties the disk of a node that is down. */
void process_wipe(struct cluster *c, node_id id) __attribute__((cold));
/* Chooses a corruption for the node of the action, which is down, with CHOICE_CORRUPT or
 * CHOICE_CORRUPT_AGAIN. Returns false if none was chosen, or if Raft would not survive it. */
bool process_choose_corruption(struct cluster *c, enum choice_label label,
                               struct action *corruption) __attribute__((cold));
/* The disk of a node that is down is corrupted as the action says. It loses entries, or the node is
 * gone for good; corruption to a sector may also cost nothing. */
void process_corrupt(struct cluster *c, const struct action *corruption) __attribute__((cold));
/* Lets the node take a step on the event, which gets the time of the node's own clock, and carries
 * out the effects until the node crashes. REQUIRES: the node is alive. */
void process_step(struct cluster *c, node_id id, struct node_event *event);

/* Lets the clock of the node jump ahead, and sets its slowness in per mille. */
void process_set_clock(struct cluster *c, node_id id, int32_t slowness, uint64_t jump_us);

#endif
