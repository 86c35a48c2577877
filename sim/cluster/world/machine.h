/* machine.h - the state machine of a node, which is a hash over the commands that were applied. */
#ifndef MACHINE_H
#define MACHINE_H

#include "cluster.h"

/* True if enough entries were applied since that index, and no snapshot is being written. */
bool machine_is_snapshot_due(const struct cluster *c, node_id id, uint64_t last_snapshot);
/* Chooses when the node is offered a snapshot, and returns the time until then. */
uint32_t machine_schedule_snapshot(struct cluster *c, node_id id);
/* One read is served from the state machine as it is now, or refused. `read_index` is the one that the
 * node reports, or 0. */
void machine_end_read(struct cluster *c, node_id id, const struct node_read *read,
                      uint64_t read_index);
/* True if the state machine of the checks has files of its own. */
bool machine_has_files(const struct cluster *c);
/* Decides how the crash of the node hits those files. */
void machine_crash(struct cluster *c, node_id id);

#endif
