/* disk_files.h - with disk=files or disk=sectors, runs the storage code of a built-in node
 * (sim/node/file_disk.h). Part of the cluster: only its files use it. A failure of that code is a
 * FACT_UNUSABLE. */
#ifndef DISK_FILES_H
#define DISK_FILES_H

#include "cluster.h"

/* Does nothing for a disk of records, as does the next one. */
void disk_files_clear(struct cluster *c, node_id id);
/* A node that starts stores all that it has found on its disk. */
void disk_files_start(struct cluster *c, node_id id);

/* Stores a write that the disk has just taken, which changes the log from `from` on. */
void disk_files_save(struct cluster *c, node_id id, uint64_t from);
/* Sets the disk of a node that is down to what its files hold. False: it cannot start from them. */
bool disk_files_load(struct cluster *c, node_id id) __attribute__((cold));

/* False if a start of the node, which is down, must not be interrupted. */
bool disk_files_may_interrupt(const struct cluster *c, node_id id) __attribute__((cold));
/* Carries out an ACTION_INTERRUPT. False: it is impossible. */
bool disk_files_interrupt(struct cluster *c, const struct action *a) __attribute__((cold));

#endif
