/* writes.h - the writes of a node: issued, pending, durable. */
#ifndef WRITES_H
#define WRITES_H

#include "cluster.h"

/* Appends an empty write to the queue of the node's disk, for the driver to fill. */
struct disk_write *writes_add(struct cluster *c, node_id id, uint64_t sequence);
/* The disk begins to sync the writes that were added, unless it is already syncing. */
void writes_submit(struct cluster *c, node_id id);
/* If the limit of pending writes is reached, the node waits for the oldest one. */
void writes_make_room(struct cluster *c, node_id id);
/* The oldest `count` pending writes become durable, and packets that waited for them leave.
 * REQUIRES: at least `count` writes are pending. */
void writes_sync(struct cluster *c, node_id id, uint32_t count);
/* Chooses how many writes a sync that ends now makes durable; 0: the disk hangs. */
uint32_t writes_sync_count(struct cluster *c, node_id id);
/* True if a sync that ends now fails, since the disk is full. An operating system reports the failure
 * of a write once. */
bool writes_sync_fails(const struct cluster *c, node_id id);
/* The oldest pending write fails: its number. A sync that ends later reports it, and all that are
 * pending now, as durable. */
uint64_t writes_fail(struct cluster *c, node_id id) __attribute__((cold));
/* The disk of a live node completes no write until that time. */
void writes_hang(struct cluster *c, node_id id, uint64_t until_us) __attribute__((cold));

#endif
