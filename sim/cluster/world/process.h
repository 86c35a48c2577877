/* process.h - the life of a node: its starts, steps and crashes. */
#ifndef PROCESS_H
#define PROCESS_H

#include "cluster.h"

/* Begins an incarnation of the node from what its disk holds. */
void process_start(struct cluster *c, node_id id) __attribute__((cold));
/* Lets the node take a step on the event, which gets the time of the node's own clock.
 * REQUIRES: the node is alive. */
void process_step(struct cluster *c, node_id id, struct node_event *event);
/* The node asks for another step, on NODE_CONTINUE. */
void process_continue_later(struct cluster *c, node_id id);
/* Ends the incarnation. The oldest `kept` unsynced writes survive, and the others are lost. The node
 * restarts after a time, unless it has stopped for good. */
void process_crash(struct cluster *c, node_id id, uint32_t kept) __attribute__((cold));

/* Lets the clock of the node jump ahead, and sets its slowness in per mille. */
void process_set_clock(struct cluster *c, node_id id, int32_t slowness, uint64_t jump_us);

#endif
