/* threaded_status.h - reads the status and the entries of a node with threads, and defers a status that
 * meets a lock which a waiting thread holds for writing. All functions are for the current process. */
#ifndef THREADED_STATUS_H
#define THREADED_STATUS_H

#include "linux/kernel/kernel.h"

/* Follows the node's start(), whose status is never deferred. */
void threaded_status_start(const struct host_config *config, void *node);
/* Follows every later event, when all threads wait. It may let them run again. */
void threaded_status_end_event(void);

void threaded_status_read(struct host_status *out);
void threaded_status_read_entry(uint64_t index, struct host_entry *out);

/* The observer passes a lock of pthreads. `writer` is the place of the id of its writer, or of 0. */
void threaded_status_pass_lock(const int *writer);

#endif
