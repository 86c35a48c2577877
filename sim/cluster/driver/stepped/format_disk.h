/* format_disk.h - with disk=files or disk=sectors, each durable write of a built-in node goes through
 * its storage code (sim/node/catalog/file_disk.h). A failure of that code is a FACT_UNUSABLE. */
#ifndef FORMAT_DISK_H
#define FORMAT_DISK_H

#include "cluster/world/cluster.h"

/* A node that starts stores all that it has found on its disk. */
void format_disk_start(struct cluster *c, node_id id);

#endif
