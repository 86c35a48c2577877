/* stepped_state.h - the state and the disks of the driver of node.h. */
#ifndef STEPPED_STATE_H
#define STEPPED_STATE_H

#include "cluster/world/cluster.h"
#include "node/catalog/file_disk.h"

extern const struct disk_driver record_disk_driver, format_disk_driver;

/* The files of the node. Only a run with format_disk_driver uses them. */
static inline struct file_disk *stepped_file_disk(const struct cluster *c, node_id id) {
    return (struct file_disk *)c->driver_state + id;
}

#endif
