/* disk_files.h - the disks that consist of files (sim/files/files.h), and their faults. A hosted node
 * always has one, and a built-in node with disk=files or disk=sectors (sim/node/file_disk.h). Part of
 * the cluster: only its files use it. */
#ifndef DISK_FILES_H
#define DISK_FILES_H

#include "cluster.h"

/* ---- the storage code of a built-in node, whose failure is a FACT_UNUSABLE ---- */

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

/* ---- other faults ---- */

/* Prepares a hosted node's files for its next event. */
void disk_files_prepare(struct cluster *c, node_id id);
/* The action that plans this tear. */
struct action disk_files_tear(const struct cluster *c, node_id id, struct files_tear tear);
/* Chooses the outcome of a crash of a hosted node. */
struct files_loss disk_files_choose_loss(struct cluster *c, node_id id);
/* Leaves its files as that crash does, and returns the number of lost writes. */
uint32_t disk_files_crash(struct cluster *c, node_id id, uint32_t kept);
/* A hosted node that has just restarted may crash at one of the file calls of its recovery. */
void disk_files_interrupt_recovery(struct cluster *c, node_id id) __attribute__((cold));

/* Chooses the sector of an ACTION_CORRUPT, and what happens to it. False: none was chosen. */
bool disk_files_choose_corruption(struct cluster *c, enum choice_label label,
                                  struct action *corruption) __attribute__((cold));
/* Carries out that action. False: the node refuses to start from the result. */
bool disk_files_corrupt(struct cluster *c, const struct action *corruption) __attribute__((cold));

#endif
