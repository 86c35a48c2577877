/* hosted_disk.h - the disk of a hosted node: its own files in the simulated file system. */
#ifndef HOSTED_DISK_H
#define HOSTED_DISK_H

#include "hosted_state.h"

/* Prepares the files for the node's next event. */
void hosted_disk_prepare(struct cluster *c, node_id id);
/* Counts the first injected error that an incarnation has got, and notes each failed read. */
void hosted_disk_count_error(struct cluster *c, node_id id);
/* Follows each step. It cancels the interruption of a recovery that has ended. */
void hosted_disk_follow_recovery(struct cluster *c, node_id id, bool has_fired);
/* Chooses whether the node crashes within the event that it has just handled, if that has many writes. */
void hosted_disk_interrupt_writes(struct cluster *c, node_id id);

#endif
