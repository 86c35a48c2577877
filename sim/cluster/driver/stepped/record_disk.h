/* record_disk.h - the disk of node.h, on which each write is atomic. The disk of raft/storage.h queues
 * the same writes, so its driver shares these functions of struct disk_driver. */
#ifndef RECORD_DISK_H
#define RECORD_DISK_H

#include "cluster/world/cluster.h"

void record_disk_do_nothing(struct cluster *c, node_id id);
uint32_t record_disk_unsynced(const struct cluster *c, node_id id);
uint64_t record_disk_durable_last(const struct cluster *c, node_id id);
uint64_t record_disk_durable_version(const struct cluster *c, node_id id);
bool record_disk_is_synced(const struct cluster *c, node_id id, uint64_t index);
struct files_loss record_disk_choose_loss(struct cluster *c, node_id id);
/* Performs an ACTION_TEAR. */
enum action_status record_disk_tear(struct cluster *c, const struct action *a);
/* True if a corruption is chosen at this time, and then `label` is that of its choice. */
bool record_disk_may_corrupt(const struct cluster *c, node_id id, bool is_restart,
                             enum choice_label *label);

#endif
