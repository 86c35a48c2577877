/* downtime.h - what happens to the disk of a node while it is down: its state machine turns out to be
 * durable, or the disk is wiped or corrupted. REQUIRES, in all functions: the node is down. */
#ifndef DOWNTIME_H
#define DOWNTIME_H

#include "cluster.h"

/* Chooses these consequences of the crash that has just happened, and when the node restarts. */
void downtime_begin(struct cluster *c, node_id id);

/* The state machine is durable as it was when the node crashed. */
void downtime_store(struct cluster *c, node_id id);
/* Empties the disk. */
void downtime_wipe(struct cluster *c, node_id id);
/* True if the disk was corrupted, and the node has not repaired it. */
static inline bool downtime_is_corrupt(const struct cluster *c, node_id id) {
    return c->processes[id].is_corrupt || c->disks[id].is_damaged;
}
/* Completes an ACTION_CORRUPT. False: none was chosen, or Raft would not survive it. */
[[nodiscard]] bool downtime_choose_corruption(struct cluster *c, struct action *corruption,
                                              bool is_restart);
/* The driver has corrupted the disk. Unless the node can start from it, it is gone for good. */
void downtime_note_corruption(struct cluster *c, node_id id, bool can_start, bool had_snapshot);

#endif
