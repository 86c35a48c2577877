/* machine.h - the state machine of a node, which is a hash over the commands that were applied.
 * Part of the cluster: only its files use it. */
#ifndef MACHINE_H
#define MACHINE_H

#include "cluster.h"

/* These carry out what the effects of the node's step announce. */
void machine_stage_chunk(struct cluster *c, node_id id); /* A chunk of a snapshot. */
void machine_restore(struct cluster *c, node_id id); /* A snapshot replaces the state machine. */
void machine_apply(struct cluster *c, node_id id);   /* Entries are applied. */
void machine_answer(struct cluster *c, node_id id);  /* Clients are answered; reads end. */
/* One read is served from the state machine as it is now, or refused. */
void machine_end_read(struct cluster *c, node_id id, const struct node_read *read);
/* Schedules a snapshot of the state machine if enough entries were applied since the last one.
 * Called after a step that applied entries or reported a durable write. */
void machine_compact_if_due(struct cluster *c, node_id id);
/* True if the state machine of the checks has files of its own. */
bool machine_has_files(const struct cluster *c);
/* Decides how the crash of the node hits those files. */
void machine_crash(struct cluster *c, node_id id);
/* A snapshot begins, of the state machine as it is now. */
void machine_begin_snapshot(struct cluster *c, node_id id);
/* A snapshot is complete: the event that offers it to the node. */
struct node_event machine_end_snapshot(struct cluster *c, node_id id);
/* The node wants a snapshot of its state machine as it is now: the next offer is of this state. */
void machine_want_snapshot(struct cluster *c, node_id id);

#endif
