/* wall.h - the random jumps of the nodes' wall clocks (cluster_wall_offset_us).
 * Part of the cluster: only its files use it. */
#ifndef WALL_H
#define WALL_H

#include "cluster.h"

/* With the setting wall-jump: makes the clock of a node differ at the start of a run. */
void wall_skew(struct cluster *c, node_id id);
/* With the setting wall-jump: one chance of a jump. */
void wall_tick(struct cluster *c);

#endif
