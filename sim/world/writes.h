/* writes.h - the writes of a node: issued, pending, durable. Part of the cluster: only its files
 * use it. */
#ifndef WRITES_H
#define WRITES_H

#include "cluster.h"

/* Issues the write that the effects of the node's step announce. */
void writes_issue(struct cluster *c, node_id id);
/* Issues an empty write, which stands for a sync of a hosted node. */
void writes_issue_sync(struct cluster *c, node_id id, uint64_t sequence);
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
/* The oldest pending write is on the disk. */
const struct disk_write *writes_store(struct cluster *c, node_id id);
/* Notes the configurations among the entries from that index on, which a hosted node has changed. */
void writes_note_members(struct cluster *c, node_id id, uint64_t from);
/* Finds the last configuration of the log after a start. */
void writes_find_members(struct cluster *c, node_id id);

#endif
