/* applier.h - runs the state machine of a node of node.h, which only says what to apply. A hosted
 * node does all this by its own calls. */
#ifndef APPLIER_H
#define APPLIER_H

#include "cluster/world/cluster.h"

/* These carry out what the effects of the node's step announce. */
void applier_stage_chunk(struct cluster *c, node_id id); /* A chunk of a snapshot. */
void applier_restore(struct cluster *c, node_id id); /* A snapshot replaces the state machine. */
void applier_apply(struct cluster *c, node_id id);   /* Entries are applied. */
void applier_answer(struct cluster *c, node_id id);  /* Clients are answered; reads end. */
/* The node wants a snapshot of its state machine as it is now: the next offer is of this state. */
void applier_want_snapshot(struct cluster *c, node_id id);

/* Schedules a snapshot if enough entries were applied since the last one. */
void applier_compact_if_due(struct cluster *c, node_id id);
/* A snapshot begins, of the state machine as it is now. */
void applier_begin_snapshot(struct cluster *c, node_id id);
/* A snapshot is complete. Returns the event that offers it to the node. */
struct node_event applier_end_snapshot(struct cluster *c, node_id id);

#endif
