/* fault.h - crashes, pauses, partitions and hung disks of the fault phase. Part of the cluster. */
#ifndef FAULT_H
#define FAULT_H

#include "cluster.h"
#include "partition.h"

/* Chooses for each kind of fault whether it happens now. */
void fault_tick(struct cluster *c) __attribute__((cold));

/* These faults happen at once. A node that is down neither crashes nor pauses. */
void fault_crash(struct cluster *c, node_id id);
void fault_pause(struct cluster *c, node_id id);
void fault_hang(struct cluster *c, node_id id); /* The disk hangs for a chosen time. */
void fault_isolate(struct cluster *c, node_id id);
/* Cuts the links of a partition. */
void fault_partition(struct cluster *c, const struct partition *p);
/* The node stops for good: it crashes if it is alive, and does not restart by itself. */
void fault_stop(struct cluster *c, node_id id);

/* The node is due to restart. If its disk is corrupt, it may be corrupted again first, or the node
 * may crash in its first step. */
void fault_restart(struct cluster *c, node_id id) __attribute__((cold));
/* A sync of the node ends. True: a write has failed, and none becomes durable. */
bool fault_sync(struct cluster *c, node_id id);
/* Chooses how a node with tasks runs them in its next event. */
void fault_schedule(struct cluster *c, node_id id);
/* With the setting wall-jump: makes the node's wall clock differ at the start of a run. */
void fault_skew_wall(struct cluster *c, node_id id);
/* Lets the wall clock of one node jump, at half of the calls. */
void fault_move_wall(struct cluster *c);

#endif
