/* kv_maintenance.h - the requests between the fill of a store and its restart. Each node that runs gets every
 * own operation once, and is then offered a snapshot, so that the restart loads what these have written. */
#ifndef KV_MAINTENANCE_H
#define KV_MAINTENANCE_H

#include "cluster/world/cluster.h"

/* The clients send nothing else until it has ended. Returns false if the nodes are no store. */
[[nodiscard]] bool kv_maintenance_begin(struct cluster *c);
bool kv_maintenance_is_running(const struct cluster *c);
/* Takes at most one step of a node. Returns true if the next one follows at once. REQUIRES: it is running. */
bool kv_maintenance_next(struct cluster *c);
/* Hits COVERAGE_FULL_STORE_READ if a node has restarted since. REQUIRES: the final reads are done. */
void kv_maintenance_count_read(struct cluster *c);

#endif
