/* check_disk.h - writes and what becomes durable: vote-once (5.2), terms that never fall
 * (monotonic), and recovery (5.1). */
#ifndef CHECK_DISK_H
#define CHECK_DISK_H

#include "observation.h"
#include "shadow.h"

/* How a write has changed the durable log. */
struct disk_change {
    struct log_key before; /* The key of the log before the write. */
    bool has_log;          /* The write holds entries or a snapshot. */
    bool is_rewrite;       /* It has replaced entries. */
    bool is_recovery;      /* The node votes again with this write. */
};

/* FACT_WRITE */
void check_disk_write(struct checks *k, const struct observation *o);
/* The oldest pending write becomes durable or, with FACT_GONE, is lost. REQUIRES: a write is pending. */
struct disk_change check_disk_durable(struct checks *k, const struct observation *o);
/* After a restart: the disk holds more than the shadow, whose oldest pending write may be it. */
bool check_disk_lags(const struct checks *k, const struct observation *o);
/* After a restart: the disk holds what the shadow holds, and the pending writes left are lost. */
void check_disk_recovered(struct checks *k, const struct observation *o);
/* FACT_CORRUPTION. REQUIRES: no write is pending. */
void check_disk_corrupted(struct checks *k, const struct observation *o);
/* FACT_WIPE */
void check_disk_wiped(struct checks *k, const struct observation *o);
void check_disk_compare(struct checks *k, const struct observation *o);
/* Lets the entry tree forget what all nodes have compacted long ago. */
void check_disk_forget_compacted(struct checks *k);

#endif
