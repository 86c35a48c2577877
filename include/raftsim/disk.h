/* disk.h - the stable storage of one node: its durable state and its pending writes.
 *
 *     durable state <-- sync -- [write 7][write 8][write 9] <-- disk_write()
 *                               a crash keeps the first k of these and loses the others */
#ifndef DISK_H
#define DISK_H

#include "node.h"

enum {
    DISK_WRITES_MAX = 256
}; /* Limit of pending writes, which together hold more than a full log. At the limit, the writer
    * waits. */

/* One atomic write. */
struct disk_write {
    uint64_t sequence;
    uint64_t term; /* Valid if has_vote, as is `vote`. */
    bool has_vote, has_snapshot, has_words;
    bool is_recovering; /* From the node's view when it issued the write. */
    node_id vote;
    uint32_t entry_count;
    uint64_t from; /* The first of `entries`; the log ends after them. 0: the log is unchanged. */
    struct node_snapshot snapshot;  /* Valid if has_snapshot: replaces the entries up to its
                                     * index. */
    struct node_image image;        /* Valid if has_snapshot. */
    uint64_t words[NODE_WORDS_MAX]; /* Valid if has_words. */
    struct node_entry entries[NODE_WRITE_MAX];
};

struct disk {
    /* Durable. */
    uint64_t term;
    node_id vote;
    struct node_snapshot snapshot;
    struct node_image image; /* The image of `snapshot`. */
    uint32_t entry_count;
    struct node_entry entries[NODE_LOG_MAX]; /* The entries from snapshot.index + 1 on. */
    uint64_t words[NODE_WORDS_MAX];          /* For the node's own use. */
    /* With NODE_HAS_STORE: the state machine includes all entries up to this
     * index. If it is 0 or not above the snapshot, the state machine starts from the snapshot. */
    uint64_t applied;
    uint64_t applied_state; /* Private to the simulator. */
    /* Entries up to this index survived after a gap that a lost write left in the
     * log; 0: none. They are unusable. */
    uint64_t torn_to;
    /* With NODE_HAS_RECOVERY: durable entries after `entries` are corrupt. They
     * stay on the disk until a write replaces the log from that index on. If the snapshot is
     * corrupt, there are no entries, and the disk shows the node's initial snapshot at index 0. */
    bool is_damaged;
    /* The remaining fields are private to the simulator. */
    bool is_recovering; /* The durable state says that the node does not vote. */
    node_set voters;    /* The initial voters, if this node is one of them. */
    /* Pending: a ring, the oldest at `first`. */
    uint32_t first, pending;
    struct disk_write writes[DISK_WRITES_MAX];
};

static inline uint64_t disk_last(const struct disk *d) {
    return d->snapshot.index + d->entry_count;
}

/* ---- for the simulator; a node in a shared library only reads its disk ---- */
#ifndef __cplusplus

/* Resets the disk to that of a node that has never run. */
void disk_clear(struct disk *d);
/* Initialises the disk for a member of the initial configuration: it holds only a snapshot at index
 * 0 with these voters. */
void disk_bootstrap(struct disk *d, node_set voters);
/* Returns a slot for the next write; the caller sets every field that the write uses. REQUIRES:
 * fewer than DISK_WRITES_MAX writes are pending. */
struct disk_write *disk_write(struct disk *d);
/* Makes the oldest pending write durable; the write stays readable until the next disk_write().
 * REQUIRES: a write is pending. */
const struct disk_write *disk_sync(struct disk *d);
/* Loses the oldest pending write, although later ones may become durable. The entries that it would
 * have replaced become unreadable, as do all entries written after them, because a log is read only
 * up to its first gap. A snapshot would have replaced an entry of another term at its index.
 * REQUIRES: a write is pending. */
const struct disk_write *disk_skip(struct disk *d);
/* Drops the pending writes, as a crash does. */
void disk_lose(struct disk *d);
/* Corrupts the entry at `index`, which also loses all later entries. If the snapshot includes that
 * entry, all entries are lost, as if the node had never received any. REQUIRES: the disk holds the
 * entry, and no write is pending. */
void disk_damage(struct disk *d, uint64_t index);

/* Serialises the durable state and the pending writes, without their sequence numbers. */
void disk_save(const struct disk *d, struct bytes_writer *w);
/* The first of the pending writes gets the number `sequence`. If the reader has failed, the disk is
 * undefined, but may be cleared. */
void disk_load(struct disk *d, uint64_t sequence, struct bytes_reader *r);

#endif
#endif
